package io.vertikv.search.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.aggregate.DividedIndex;
import io.vertikv.search.index.SearchRound;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** FT.SEARCH has the ranks, scores and pages of one store, however the keys are divided. */
class DividedSearchTest {
  private static final int QUERIES = 400;
  private static final List<String> WORDS = List.of("bread", "breads", "soup", "cheese", "cheddar", "wine");
  private static final String DEEP = "FT.SEARCH i * SORTBY n RETURN 1 n LIMIT 20 2";

  private final Random random = new Random(100);

  private String any(List<String> choices) { return choices.get(random.nextInt(choices.size())); }

  private String any(String... choices) { return any(List.of(choices)); }

  private String text() {
    return Stream.generate(() -> any(WORDS)).limit(1 + random.nextInt(3)).collect(Collectors.joining(" "));
  }

  @Test
  void generatedQueriesDoNotDependOnTheStores() {
    DividedIndex index = new DividedIndex(
        "SCHEMA t TEXT WEIGHT 3 u TEXT n NUMERIC v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
    for (int i = 0; i < 90; i++)
      index.write("HSET k" + i + " t `" + text() + "` u `" + text() + "` v <" + random.nextInt(20) + ">"
          + (i % 7 == 0 ? "" : " n " + random.nextInt(6)));
    Set<Integer> rounds = new TreeSet<>();
    for (int i = 0; i < QUERIES; i++) {
      String clause = any("*", "bread|soup|cheese", "che* ~wine", "%soap%|@t:bread", text(), "-wine|soup");
      String command = "FT.SEARCH i `(" + clause + ")" + any("", "", "=>[KNN 40 @v $b AS d]", "=>[KNN 3 @v $b AS d]")
          + "` PARAMS 2 b <9> DIALECT 2 SCORER " + any("BM25STD", "BM25STD.NORM", "BM25", "TFIDF", "DISMAX");
      command += any("", " WITHSCORES") + any(" NOCONTENT", " RETURN 2 t n", " RETURN 1 u")
          + any("", "", " SORTBY n", " SORTBY t DESC", command.contains("KNN") ? " SORTBY d" : "") + " LIMIT "
          + any("0", "2", "21", "38") + " " + any("1", "2", "10");
      String whole = index.ask(DocumentSearch.COMMAND, 1, command);
      assertTrue(whole.startsWith("["), command + ": " + whole);
      assertEquals(1, index.partBytes().size(), command);
      assertEquals(whole, index.ask(DocumentSearch.COMMAND, 2 + random.nextInt(5), command), command);
      rounds.add(index.partBytes().size());
    }
    assertEquals(Set.of(1, 2, 3), rounds);
  }

  private static DividedIndex numbered(int documents, int bytes) {
    DividedIndex index = new DividedIndex("SCHEMA n NUMERIC v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
    for (int i = 0; i < documents; i++)
      index.write("HSET k" + i + " n " + i + " v <" + i + "> body " + "x".repeat(bytes));
    return index;
  }

  @Test
  void aDeepPageLoadsOnlyItsOwnHits() {
    DividedIndex index = numbered(1000, 6000);
    for (String command : List.of("FT.SEARCH i * SORTBY n LIMIT 990 10",
        "FT.SEARCH i `*=>[KNN 1000 @v $b]` PARAMS 2 b <0> DIALECT 2 LIMIT 990 10",
        "FT.AGGREGATE i * LOAD * SORTBY 1 @n LIMIT 990 10", "FT.AGGREGATE i * LOAD 2 n body LIMIT 990 10")) {
      for (int stores : List.of(1, 3)) {
        String reply = index.ask(SearchCommands.read(DividedIndex.args(command)), stores, command);
        assertEquals(IntStream.range(990, 1000).mapToObj(n -> "n " + n).toList(),
            Pattern.compile("n \\d+").matcher(reply).results().map(MatchResult::group).toList(), command);
        assertTrue(Collections.max(index.partBytes()) < 100_000, command + ": " + index.partBytes());
      }
    }
  }

  private static String nearest(int count, String steps) {
    return "FT.AGGREGATE i `*=>[KNN " + count + " @v $b AS d]` " + steps + " PARAMS 2 b <0> DIALECT 2";
  }

  private static String hybrid(String steps) {
    return "FT.HYBRID i SEARCH * VSIM @v <0> KNN 2 K 30 COMBINE LINEAR 2 WINDOW 30 " + steps;
  }

  private static String ask(DividedIndex index, int stores, String command) {
    return index.ask(SearchCommands.read(DividedIndex.args(command)), stores, command);
  }

  @Test
  void noStoreSendsTheFieldsOfALargeDocumentThatIsNotOnThePage() {
    DividedIndex index = numbered(30, 1);
    for (int i = 0; i < 30; i++) if (i != 3 && i != 4) index.write("HSET k" + i + " body " + "y".repeat(1_100_000));
    for (String command : List.of("FT.SEARCH i * SORTBY n LIMIT 3 2", "FT.AGGREGATE i * LOAD * LIMIT 3 2",
        "FT.AGGREGATE i * LOAD * SORTBY 1 @n LIMIT 3 2", "FT.AGGREGATE i `@n:[3 inf]` LOAD * SORTBY 1 @n MAX 2",
        "FT.AGGREGATE i * LOAD 2 n body SORTBY 1 @n LIMIT 3 2 APPLY strlen(@body) AS length WITHCURSOR",
        "FT.AGGREGATE i * ADDSCORES SCORER BM25STD.NORM LOAD * SORTBY 1 @n LIMIT 3 2", nearest(30, "LOAD * LIMIT 3 2"),
        nearest(30, "LOAD 2 n body FILTER @n==3||@n==4"), nearest(30, "LOAD 2 n body SORTBY 1 @d LIMIT 3 2"),
        nearest(30, "LOAD 2 n body LIMIT 3 2 GROUPBY 2 @n @body"), hybrid("LOAD * LIMIT 3 2"),
        hybrid("LOAD 2 @n @body FILTER @n>2 SORTBY 1 @n MAX 2"))) {
      for (int stores : List.of(1, 3)) {
        Args args = DividedIndex.args(command);
        RespReply reply = index.run(SearchCommands.read(args), stores, args, 2);
        assertTrue(Collections.max(index.partBytes()) < 10_000, command + ": " + index.partBytes());
        String shown = DividedIndex.shown(reply instanceof RespReply.Attributed(_, RespReply rows) ? rows : reply);
        assertEquals(List.of("body x", "body x", "n 3", "n 4"),
            Pattern.compile("\\bn \\d+|body \\w").matcher(shown).results().map(MatchResult::group).sorted().toList(),
            command);
      }
    }
  }

  @Test
  void smallCandidatesNeedNoFurtherRound() {
    DividedIndex index = numbered(30, 100);
    for (String command : List.of("FT.AGGREGATE i * LOAD * SORTBY 1 @n LIMIT 3 2", nearest(30, "LOAD * LIMIT 3 2"),
        hybrid("LOAD * LIMIT 3 2"))) {
      assertEquals(ask(index, 1, command), ask(index, 3, command));
      assertEquals(1, index.partBytes().size(), command);
    }
  }

  @Test
  void aRankedPageFollowsWritesBetweenTheRoundsAndEndsThoughEachRoundHasOne() {
    for (String command : List.of(nearest(30, "LOAD 2 n body LIMIT 20 1"), hybrid("LOAD 2 @n @body LIMIT 20 1"))) {
      DividedIndex index = numbered(30, 1);
      index.betweenRounds(() -> index.write("DEL k20"));
      assertTrue(ask(index, 3, command).contains("n 21 body x}]"), command);
      assertEquals(3, index.partBytes().size(), command);
      index.betweenRounds(() -> index.write("DEL k" + (20 + index.partBytes().size())));
      assertTrue(ask(index, 3, command).contains("n 25 body x}]"), command);
      assertEquals(5, index.partBytes().size(), command);
    }
  }

  @Test
  void eachStoreSendsOnlyItsShareOfALargePage() {
    DividedIndex index = numbered(60, 100_000);
    String command = "FT.SEARCH i * SORTBY n LIMIT 0 20";
    assertEquals(index.ask(DocumentSearch.COMMAND, 1, command), index.ask(DocumentSearch.COMMAND, 2, command));
    assertTrue(Collections.max(index.partBytes()) < 1_500_000, index.partBytes()::toString);
  }

  @Test
  void aHitThatChangesBetweenTheRoundsGivesWayToTheNext() {
    DividedIndex index = numbered(30, 1);
    index.betweenRounds(() -> index.write("HSET k20 n 100"));
    assertEquals("[30 k21 {n 21} k22 {n 22}]", index.ask(DocumentSearch.COMMAND, 3, DEEP));
    assertEquals(3, index.partBytes().size());
    index.betweenRounds(() -> index.write("DEL k21", "HSET new n 20.5"));
    assertEquals("[30 new {n 20.5} k22 {n 22}]", index.ask(DocumentSearch.COMMAND, 3, DEEP));
  }

  @Test
  void aRowThatChangesBetweenTheRoundsGivesWayToTheNextAlsoInACursor() {
    for (String cursor : List.of("", " WITHCURSOR")) {
      DividedIndex index = numbered(30, 1);
      index.betweenRounds(() -> index.write("HSET k20 n 100", "DEL k19"));
      Args args = DividedIndex.args("FT.AGGREGATE i * LOAD 2 n body SORTBY 1 @n LIMIT 20 2" + cursor);
      RespReply reply = index.run(SearchCommands.read(args), 3, args, 2);
      if (reply instanceof RespReply.Attributed(_, RespReply rows)) reply = rows;
      assertEquals((cursor.isEmpty() ? "[29 " : "[") + "{n 21 body x} {n 22 body x}]", DividedIndex.shown(reply));
      assertEquals(3, index.partBytes().size());
    }
  }

  @Test
  void anOlderClusterAnswersInOneRound() {
    DividedIndex index = numbered(30, 1).with(SearchRound.Protocol.ONE_ROUND);
    assertEquals("[30 k20 {n 20} k21 {n 21}]", index.ask(DocumentSearch.COMMAND, 3, DEEP));
    assertEquals(1, index.partBytes().size());
    index = new DividedIndex("SCHEMA t TEXT").with(SearchRound.Protocol.ONE_ROUND).write("HSET a t bread",
        "HSET b t soup");
    assertEquals("[1 a]", index.ask(DocumentSearch.COMMAND, 3, "FT.SEARCH i bread NOCONTENT"));
    assertEquals(1, index.partBytes().size());
  }
}
