package io.vertikv.search.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.hybrid.HybridSearch;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.read.ReadCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generated pipelines have the same result on one store as on several. The documents have many equal values, and lack some. */
class DividedAggregationTest {
  private static final int PIPELINES = 600;
  private static final List<String> QUERIES = List.of("*", "red", "`red|blue` ADDSCORES", "`@n:[2 7]`",
      "`*=>[KNN 25 @v $q]`",
      "`blue=>[KNN 7 @v $q AS d]`", "`@v:[VECTOR_RANGE 4 $q]=>{$YIELD_DISTANCE_AS: d}`",
      "red ADDSCORES SCORER BM25STD.NORM");
  /** {@code #} stands for a property. None fails: a store may meet a failing row that the others' rows would have displaced. */
  private static final List<String> EXPRESSIONS = List.of("exists(#)", "case(exists(#), #, NULL)",
      "case(exists(#), floor(abs(#) / 2), 1)", "case(exists(#), split(to_str(#), 'e '), split(''))",
      "exists(#) && strlen(to_str(#)) != 3", "case(exists(#), upper(#), 'none')");
  private static final List<String> REDUCERS = List.of("COUNT 0", "SUM 1 #", "AVG 1 #", "MIN 1 #", "MAX 1 #",
      "TOLIST 1 #",
      "COUNT_DISTINCT 1 #", "COUNT_DISTINCTISH 1 #", "QUANTILE 2 # 0.3", "FIRST_VALUE 1 #", "FIRST_VALUE 4 # BY # DESC",
      "RANDOM_SAMPLE 2 # 3");

  private final Random random = new Random(86);
  private final DividedIndex index = new DividedIndex(
      "SCHEMA t TEXT g TAG SORTABLE n NUMERIC f NUMERIC v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
  private List<String> properties;
  private int named;

  DividedAggregationTest() {
    for (int i = 0; i < 150; i++)
      index.write("HSET k" + i + " t `" + any(List.of("red", "blue", "red blue", "red red green")) + "` v <"
          + random.nextInt(8) + "> f " + random.nextInt(1000) / 7.0
          // A store cannot send such a field before the page is located.
          + (i % 50 == 0 ? " large " + "x".repeat(SearchRound.EARLY_BYTES_MAX) : "")
          + (random.nextInt(5) == 0 ? "" : " n " + random.nextInt(10))
          + (random.nextInt(5) == 0 ? "" : " g " + any(List.of("One", "one", "two", "three"))));
  }

  @Test
  void theResultDoesNotDependOnTheStores() {
    int withRows = 0;
    for (int i = 0; i < PIPELINES; i++) {
      String command = "FT.AGGREGATE i " + any(QUERIES) + steps() + " PARAMS 2 q <3> DIALECT 2";
      String whole = index.ask(AggregateRead.COMMAND, 1, command);
      assertTrue(whole.startsWith("["), command + ": " + whole);
      assertEquals(whole, index.ask(AggregateRead.COMMAND, 2 + random.nextInt(6), command), command);
      assertEquals(whole, ofOneRound(AggregateRead.COMMAND, command), command);
      assertEquals(whole, ofUnmarkedRows(AggregateRead.COMMAND, 1 + i % 4, command), command);
      if (whole.contains("{")) withRows++;
    }
    assertTrue(withRows > PIPELINES * 2 / 3, "pipelines with rows: " + withRows);
  }

  private String ofUnmarkedRows(ReadCommand command, int stores, String words) {
    String reply = index.with(SearchRound.Protocol.UNMARKED_ROWS).ask(command, stores, words);
    index.with(SearchRound.Protocol.MARKED_ROWS);
    return reply;
  }

  /** A store then sends the rows before the offset too. */
  private String ofOneRound(ReadCommand command, String words) {
    Args args = DividedIndex.args(words);
    return DividedIndex.shown(index.merge(command, index.parts(command, 1, args), args));
  }

  @Test
  void theHybridResultDoesNotDependOnTheStores() {
    for (int i = 0; i < PIPELINES / 6; i++) {
      String command = "FT.HYBRID i SEARCH " + any(List.of("red", "blue|green", "* SCORER BM25STD.NORM"))
          + " VSIM @v <3> "
          + any(List.of("", "KNN 2 K 15 FILTER blue", "RANGE 2 RADIUS 4")) + " COMBINE "
          + any(List.of("RRF", "LINEAR")) + " 4 WINDOW " + (1 + random.nextInt(40)) + " YIELD_SCORE_AS s" + steps();
      String whole = index.ask(HybridSearch.COMMAND, 1, command);
      assertTrue(whole.startsWith("{"), command + ": " + whole);
      assertEquals(whole, index.ask(HybridSearch.COMMAND, 2 + random.nextInt(6), command), command);
      assertEquals(whole, ofOneRound(HybridSearch.COMMAND, command), command);
      assertEquals(whole, ofUnmarkedRows(HybridSearch.COMMAND, 1 + i % 4, command), command);
    }
  }

  @Test
  void thePagesOfACursorHaveEachRowOnce() {
    for (int i = 0; i < 60; i++) {
      String command = "FT.AGGREGATE i " + any(QUERIES)
          + any(List.of(" LOAD 1 __key", " LOAD 2 __key f FILTER @f<40", steps()))
          + " PARAMS 2 q <3> DIALECT 2";
      if (command.contains("LIMIT") || command.contains("FIRST_VALUE")) continue;
      int stores = 1 + random.nextInt(4);
      List<RespReply> all = ((RespReply.Array) index.run(AggregateRead.COMMAND, 1, DividedIndex.args(command), 2))
          .items();
      assertEquals(sorted(all.subList(1, all.size())),
          sorted(read(command + " WITHCURSOR COUNT " + (1 + random.nextInt(30)), stores)), command);
    }
    assertEquals(47, read("FT.AGGREGATE i * LIMIT 0 47 WITHCURSOR COUNT 10", 3).size());
  }

  @Test
  void anUnsortedCursorHoldsNoRows() {
    Args args = DividedIndex.args("FT.AGGREGATE i * LOAD * WITHCURSOR COUNT 10");
    CursorRows first = CursorRows.in(index.run(AggregateRead.COMMAND, 3, args, 2));
    assertEquals(10, first.rows().size());
    assertTrue(AggregateCursor.open(null, args, first).heapBytes() < 2000);
  }

  private List<RespReply> read(String command, int stores) {
    Args args = DividedIndex.args(command);
    CursorRows first = CursorRows.in(index.run(AggregateRead.COMMAND, stores, args, 2));
    List<RespReply> rows = new ArrayList<>(first.rows());
    for (AggregateCursor cursor = AggregateCursor.open(null, args, first); cursor.rowsLeft() > 0;) {
      CursorRows page = CursorRows.in(index.run(AggregateRead.COMMAND, stores, cursor.nextQuery(), 2));
      rows.addAll(page.rows());
      cursor = cursor.behind(page);
    }
    return rows;
  }

  private static List<String> sorted(List<RespReply> rows) {
    return rows.stream().map(DividedIndex::shown).sorted().toList();
  }

  private String steps() {
    properties = new ArrayList<>(List.of("@t", "@g", "@n", "@f"));
    StringBuilder steps = new StringBuilder(random.nextInt(4) == 0 ? " LOAD 4 t n f large" : " LOAD 3 t n f");
    boolean isSorted = false;
    for (int left = random.nextInt(6); left > 0; left--) {
      switch (random.nextInt(5)) {
        case 0 -> steps.append(filled(" APPLY `" + any(EXPRESSIONS) + "`")).append(alias());
        case 1 -> steps.append(filled(" FILTER `" + any(EXPRESSIONS) + "`"));
        case 2 -> {
          steps.append(grouping());
          isSorted = false;
        }
        case 3 -> {
          if (!isSorted)
            steps.append(" SORTBY 4 " + any(properties) + " DESC " + any(properties) + any(List.of(" ASC", " DESC"))
                + " MAX " + random.nextInt(50));
          isSorted = true;
        }
        default -> {
          steps.append(" LIMIT " + any(List.of("0", "1", "1", "30", "110")) + " "
              + (1 + random.nextInt(random.nextBoolean() ? 3 : 60)));
          // A later SORTBY would take the place of this LIMIT, before the properties that it names.
          isSorted = true;
        }
      }
    }
    return steps.toString();
  }

  private String grouping() {
    List<String> keys = Stream.generate(() -> any(properties)).limit(random.nextInt(3)).distinct().toList();
    List<String> reducers = Stream.generate(() -> filled(" REDUCE " + any(REDUCERS))).limit(1 + random.nextInt(3))
        .toList();
    properties = new ArrayList<>(keys);
    StringBuilder step = new StringBuilder(" GROUPBY " + keys.size() + " " + String.join(" ", keys));
    for (String reducer : reducers) step.append(reducer).append(alias());
    return step.toString();
  }

  private String alias() {
    properties.add("@p" + ++named);
    return " AS p" + named;
  }

  private String filled(String pattern) { return pattern.replace("#", any(properties)); }

  private String any(List<String> choices) { return choices.get(random.nextInt(choices.size())); }
}
