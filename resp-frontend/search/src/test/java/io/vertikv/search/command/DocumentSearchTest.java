package io.vertikv.search.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.search.aggregate.DividedIndex;
import io.vertikv.search.read.ReadCommand;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** FT.SEARCH and FT.TAGVALS. The answers for hashes are those of RediSearch 8.0.2, but for the order of equal hits. */
class DocumentSearchTest {
  private static final String STORY = "Hello world, the quick brown foxes jump over the lazy dog. Nothing to see here at all but many"
      + " words one two three four five six seven eight nine ten eleven twelve and a fox again at the very end of it";

  private final DividedIndex hashes = new DividedIndex(
      "PAYLOAD_FIELD p SCHEMA t TEXT u TEXT SORTABLE n NUMERIC g TAG l GEO"
          + " v VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2")
      .write("HSET a t `" + STORY + "` u `Big Fox` n 1.50 g Ab,C v <0,0> p pay l 2.35,48.85",
          "HSET b t small u `A cat` n 0.1234567890123456 g b v <0,1>", "HSET c x 1");

  /** The same from one store and from three. */
  private static String search(DividedIndex index, String words) {
    String whole = index.ask(DocumentSearch.COMMAND, 1, "FT.SEARCH i " + words);
    assertEquals(whole, index.ask(DocumentSearch.COMMAND, 3, "FT.SEARCH i " + words), words);
    return whole;
  }

  private void check(String... wordsAndReplies) { check(hashes, wordsAndReplies); }

  private static void check(DividedIndex index, String... wordsAndReplies) {
    for (int i = 0; i < wordsAndReplies.length; i += 2)
      assertEquals(wordsAndReplies[i + 1], search(index, wordsAndReplies[i]), wordsAndReplies[i]);
  }

  @Test
  void optionsChooseWhatAHitShows() {
    check("-@g:{ab|b}", "[1 c {x 1}]",
        "* LIMIT 0 0", "[3]",
        "* RETURN 0", "[3 a b c]",
        "* RETURN 5 n g AS h nothing", "[3 a {n 1.5 h Ab,C} b {n 0.123456789012 h b} c {}]",
        "* SORTBY u WITHSORTKEYS WITHPAYLOADS NOCONTENT", "[3 b nil $a cat a pay $big fox c nil nil]",
        "* SORTBY n DESC WITHSORTKEYS RETURN 2 g n LIMIT 0 1", "[3 a #1.5 {n 1.5 g Ab,C}]",
        "* SORTBY t DESC NOCONTENT", "[3 b a c]",
        "* FILTER n (0.2 +inf NOCONTENT", "[1 a]",
        "* GEOFILTER l 2.3 48.8 10 km NOCONTENT", "[1 a]",
        "* INKEYS 2 c z NOCONTENT", "[1 c]",
        "big INFIELDS 1 t", "[0]",
        "jumping NOCONTENT", "[1 a]",
        "jumping VERBATIM", "[0]",
        "`the fox` NOSTOPWORDS", "[0]",
        "`*=>[KNN 2 @v $b]` PARAMS 2 b <0,3> DIALECT 2 RETURN 2 g __v_score",
        "[2 b {__v_score 4 g b} a {__v_score 9 g Ab,C}]",
        "`@v:[VECTOR_RANGE 4 $b]=>{$YIELD_DISTANCE_AS: d} | @g:{c}` PARAMS 2 b <0,3> DIALECT 2 SORTBY d RETURN 1 d",
        "[2 b {d 4} a {}]");
  }

  @Test
  void scoresFollowRedisFormulas() {
    DividedIndex index = new DividedIndex("SCORE_FIELD s SCHEMA t TEXT").write("HSET a t `red red fish`",
        "HSET b t red s 0.5", "HSET c t `blue fish`");
    check(index, "red WITHSCORES NOCONTENT", "[2 a 0.566580 b 0.295431]",
        "red WITHSCORES NOCONTENT SCORER BM25STD.NORM", "[2 a 1.00000 b 0.521429]",
        "red WITHSCORES NOCONTENT SCORER TFIDF", "[2 a 1.00000 b 0.500000]",
        "`red | blue=>{$weight: 5}` WITHSCORES NOCONTENT SCORER DISMAX", "[3 c 5.00000 a 2.00000 b 1.00000]");
  }

  @Test
  void aPatternScoresLikeAWordWithTheWeightOfItsField() {
    DividedIndex index = new DividedIndex("SCHEMA title TEXT WEIGHT 5 body TEXT")
        .write("HSET a title camp body lantern", "HSET b title lantern body camp",
            "HSET c title tent body `lantern lantern`", "HSET d title tent");
    String ofWord = search(index, "lantern VERBATIM WITHSCORES NOCONTENT");
    assertEquals("[3 b 0.632810 c 0.468469 a 0.356675]", ofWord);
    for (String pattern : List.of("lant*", "%lantarn%", "*tern", "*ante*", "w'l?nt*'"))
      check(index, pattern + " WITHSCORES NOCONTENT DIALECT 2", ofWord);
    check(index, "`lant* camp` SLOP 1 SCORER DISMAX WITHSCORES NOCONTENT", "[2 a 6.00000 b 6.00000]");
  }

  @Test
  void wordsOfTheQueryAreMarkedAndSummarized() {
    check("fox HIGHLIGHT FIELDS 1 u TAGS < > RETURN 2 u g", "[1 a {u Big <Fox> g Ab,C}]",
        "fox SUMMARIZE LEN 3 FRAGS 2 SEPARATOR | HIGHLIGHT RETURN 2 t u",
        "[1 a {t <b>foxes</b> jump|a <b>fox</b> again| u <b>Fox</b>|}]",
        "fox SUMMARIZE FIELDS 1 t LEN 4 RETURN 2 t u",
        "[1 a {t brown foxes jump over... and a fox again at...  u Big Fox}]",
        "@u:big SUMMARIZE LEN 4 RETURN 1 t",
        "[1 a {t Hello world, the quick brown foxes jump over the lazy dog. Nothing to see}]",
        "`sma* -cat*` HIGHLIGHT", "[0]",
        "`sma* -@t:cat` HIGHLIGHT RETURN 2 t u DIALECT 2", "[1 b {t <b>small</b> u A cat}]");
  }

  @Test
  void pagesOverSeveralStoresNeitherRepeatNorSkipAKey() {
    DividedIndex index = new DividedIndex("SCHEMA n NUMERIC v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
    for (int i = 0; i < 30; i++) index.write("HSET k" + i + " n " + i % 2 + " v <" + i + ">");
    check(index, "* NOCONTENT LIMIT 8 4", "[30 k8 k9 k10 k11]",
        "* NOCONTENT SORTBY n DESC LIMIT 13 4", "[30 k3 k1 k28 k26]",
        "* NOCONTENT LIMIT 30 4", "[30]",
        "`*=>[KNN 5 @v $b]` PARAMS 2 b <20> DIALECT 2 NOCONTENT LIMIT 1 9", "[5 k19 k21 k18 k22]",
        "`*=>[KNN 5 @v $b]` PARAMS 2 b <20> DIALECT 2 RETURN 1 n SORTBY n DESC LIMIT 1 2", "[5 k19 {n 1} k22 {n 0}]",
        "`*=>[KNN 20 @v $b AS d]` PARAMS 2 b <20> DIALECT 2 NOCONTENT SORTBY d LIMIT 1 2", "[20 k19 k21]",
        "`*=>[KNN 3 @v $b AS d]` PARAMS 2 b <20> DIALECT 2 NOCONTENT SORTBY d DESC LIMIT 0 1", "[3 k21]",
        "`*=>[KNN 5 @v $b]` PARAMS 2 b <20> DIALECT 2 LIMIT 0 0", "[5]");
  }

  @Test
  void jsonHasSeveralValuesForAField() {
    DividedIndex index = new DividedIndex("ON JSON SCHEMA $.t[*] AS t TEXT $.g AS g TAG INDEXMISSING $.n AS n NUMERIC"
        + " $.v[*] AS v VECTOR FLAT 6 TYPE FLOAT16 DIM 2 DISTANCE_METRIC L2")
        .write("JSON.SET a $ `{\"t\":[\"red fish\",\"blue\"],\"g\":\"x, y\",\"n\":[7,2]}`",
            "JSON.SET b $ {\"g\":true,\"n\":5,\"v\":[[9,9],[0,1]]}", "JSON.SET c $ {\"n\":\"5\"}",
            "JSON.SET d $ {\"n\":null}");
    check(index, "@g:{true} SORTBY n", "[1 b {n 5 $ {\"g\":true,\"n\":5,\"v\":[[9,9],[0,1]]}}]",
        "`@g:{x\\,\\ y}` RETURN 4 t $.n AS m", "[1 a {t red fish m [7,2]}]",
        "`@n:[1 2]` RETURN 2 t n DIALECT 3", "[1 a {t [\"red fish\",\"blue\"] n [[7,2]]}]",
        "`\"fish blue\"`", "[0]",
        "* SORTBY n NOCONTENT", "[3 b a d]",
        "ismissing(@g) DIALECT 2 NOCONTENT", "[1 d]",
        "`*=>[KNN 9 @v $b AS d]` PARAMS 2 b <0> DIALECT 2 RETURN 1 d", "[1 b {d 1}]");
  }

  @Test
  void theFilterAndTheLanguageFieldDecideWhatIsIndexed() {
    DividedIndex index = new DividedIndex(
        "FILTER @n>1&&startswith(@__key,'k') LANGUAGE_FIELD lang SCHEMA t TEXT n NUMERIC")
        .write("HSET k1 n 1 t Kinder", "HSET k2 n 2 t Kinder lang German", "HSET k3 n 3 t Kinder", "HSET x n 4",
            "HSET k5 t x");
    check(index, "* NOCONTENT", "[2 k2 k3]", "kindern LANGUAGE german", "[1 k2 {n 2 t Kinder}]");
    check(index.write("HSET k2 n 0"), "* NOCONTENT", "[1 k3]");
  }

  @Test
  void wrongOptionsAreRefused() {
    check("* foo", "Unknown argument `foo` at position 1 for <main>",
        "* EXPLAINSCORE", "ERR EXPLAINSCORE is not supported",
        "* SCORER bm25", "No such scorer bm25",
        "* SORTBY zz", "Property `zz` not loaded nor in schema",
        "* LIMIT 1 0", "The `offset` of the LIMIT must be 0 when `num` is 0",
        "* LIMIT 0 1000001", "LIMIT exceeds maximum of 1000000",
        "* LIMIT -1 1", "LIMIT needs two numeric arguments",
        "* RETURN 2 n AS", "RETURN path AS name - must be accompanied with NAME",
        "* RETURN 2000000000 n", "Bad arguments for RETURN: Expected an argument, but none provided",
        "* FILTER n x 2", "Bad lower range: x",
        "* HIGHLIGHT FIELDS 1 zz", "No such property `zz`",
        "* PARAMS 1 a", "Parameters must be specified in PARAM VALUE pairs",
        "* DIALECT 5", "DIALECT requires a non negative integer >=1 and <= 4");
  }

  @Test
  void resp3HasMaps() {
    assertEquals("{attributes [] format STRING results [{id c score 1.00000 extra_attributes {x 1} values []}]"
        + " total_results 3 warning []}",
        DividedIndex
            .shown(hashes.run(DocumentSearch.COMMAND, 2, DividedIndex.args("FT.SEARCH i * WITHSCORES LIMIT 2 1"), 3)));
  }

  @Test
  void tagValuesAreListedOnce() {
    hashes.write("HSET d g B,gone", "HSET d g B");
    assertEquals("[ab b c]", hashes.ask(TagValues.COMMAND, 3, "FT.TAGVALS i g"));
    assertEquals("Not a tag field", hashes.ask(TagValues.COMMAND, 1, "FT.TAGVALS i t"));
    assertEquals("No such field", hashes.ask(TagValues.COMMAND, 1, "FT.TAGVALS i zz"));
  }

  @Test
  void theBytesOfAStoresPartArePinned() {
    assertEquals(
        "02" + "0000000000000000" + "02" + "0162" + "0000000000000000" + "4010000000000000" + "02056120636174" + "00"
            + "0161" + "0000000000000000" + "4022000000000000" + "020762696720666f78" + "01" + "0403706179"
            + "0c02040167040441622c43",
        part(DocumentSearch.COMMAND,
            "FT.SEARCH i `*=>[KNN 2 @v $b]` PARAMS 2 b <0,3> DIALECT 2 SORTBY u RETURN 1 g LIMIT 1 1 WITHPAYLOADS"));
    assertEquals(
        "01" + "3ff0000000000000" + "01" + "0161" + "3ff0000000000000" + "013ff8000000000000" + "01" + "05" + "0c00",
        part(DocumentSearch.COMMAND, "FT.SEARCH i @g:{c} SORTBY n NOCONTENT WITHSCORES"));
    assertEquals("02616201620163", part(TagValues.COMMAND, "FT.TAGVALS i g"));
  }

  private String part(ReadCommand command, String words) {
    return HexFormat.of().formatHex(hashes.parts(command, 1, DividedIndex.args(words)).getFirst());
  }

  @Test
  void theDialectsBindOperatorsDifferently() {
    DividedIndex index = new DividedIndex("SCHEMA t TEXT u TEXT").write("HSET 1 t red", "HSET 2 t fish",
        "HSET 3 t `red fish`",
        "HSET 4 t red u fish", "HSET 5 t blue");
    check(index, "`-red fish` NOCONTENT", "[3 1 2 5]",
        "`-red fish` NOCONTENT DIALECT 2", "[1 2]",
        "`@t:red fish` NOCONTENT", "[1 3]",
        "`@t:red fish` NOCONTENT DIALECT 2", "[2 3 4]",
        "`re* fish | blue` NOCONTENT SORTBY t", "[2 4 3]",
        "`re* fish | blue` NOCONTENT SORTBY t DIALECT 2", "[3 5 4 3]",
        "`red ~fish` NOCONTENT", "[3 3 4 1]",
        "`@zz:{x} blue` NOCONTENT", "[1 5]",
        "`@zz:{x} blue` DIALECT 2", "Unknown field at offset 0 near zz");
  }

  @Test
  void wordsAreFoundAsRedisDividesThem() {
    DividedIndex index = new DividedIndex("SCHEMA t TEXT NOSTEM g TAG SEPARATOR ; n NUMERIC")
        .write("HSET k t `3.14 o'neil foo_bar a\\-b ÜBER one the two three` g ` New York ;x@y.z` n -0");
    List<String> finding = List.of("14", "neil", "foo_bar", "a\\-b", "über", "\"one two\"", "(two one)=>{$slop: 0}",
        "(one three)=>{$slop: 1; $inorder: true}", "fo*", "*bar", "*o_b*", "w'?b*r'", "%uber%", "%%%thr%%%", "$p",
        "@g:{new york}", "@g:{\"x@y.z\"}", "@g:{x\\@*}", "@n==0", "@n:[-$n $n]");
    List<String> missing = List.of("foo", "b", "the", "\"two one\"", "(one three)=>{$slop: 0}",
        "(two one)=>{$inorder: true}",
        "f*", "w'?b'", "%tow%", "@g:{york}", "@n:[(0 1]", "@n!=0");
    for (String query : finding) check(index, "`" + query + "` NOCONTENT DIALECT 2 PARAMS 4 p TWO n 1", "[1 k]");
    for (String query : missing) check(index, "`" + query + "` DIALECT 2", "[0]");
  }

  @Test
  void wrongQueriesAreRefused() {
    Map.of("(hello", "Syntax error at offset 1 near hello",
        "@n:{a}", "Expected a TAG field at offset 0 near n",
        "@n:[2 1]", "Invalid numeric range (min > max): @n:[2.000000 1.000000]",
        "@l:[1 2 3 yd]", "Invalid GeoFilter unit",
        "$q", "No such parameter `q`",
        "@g:{\"\"}", "Use `INDEXEMPTY` in field creation in order to index and query for empty strings",
        "ismissing(@g)", "'ismissing' requires defining the field with 'INDEXMISSING' at offset 10 near g",
        "x=>{$phonetic: true}", "ERR PHONETIC is not supported",
        "*=>[KNN 1 @v $b AS n]", "Property `n` already exists in schema",
        "*=>[KNN 1 @v $b EF_RUNTIME 5]", "Error parsing vector similarity parameters: Invalid option")
        .forEach((query, error) -> check("`" + query + "` DIALECT 2 PARAMS 2 b <1,2>", error));
    check("`*=>[KNN 1 @v $b]` DIALECT 2 PARAMS 2 b <1>",
        "Error parsing vector similarity query: query vector blob size (4) does not match index's expected size (8).");
  }

  @Test
  void theCosineOfATinyOrHugeVectorDependsOnlyOnItsDirection() {
    DividedIndex index = new DividedIndex("SCHEMA v VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC COSINE")
        .write("HSET tiny v <-1e-30,0>", "HSET huge v <1e30,0>", "HSET plain v <0,1>");
    check(index, "`*=>[KNN 3 @v $b AS d]` PARAMS 2 b <-1,0> DIALECT 2 RETURN 1 d",
        "[3 tiny {d 0} plain {d 1} huge {d 2}]");
  }

  @Test
  void whatAQueryMultipliesIsCountedBeforeItFillsTheHeap() {
    DividedIndex index = new DividedIndex("ON JSON SCHEMA $.t AS t TEXT").withMemory(8 << 20)
        .write("JSON.SET k $ {\"t\":\"" + "x,".repeat(5000) + "\",\"large\":\"" + "y".repeat(1 << 20) + "\"}");
    String aliases = IntStream.range(0, 2000).mapToObj(i -> " $.large AS a" + i).collect(Collectors.joining());
    for (String words : List.of("`\"" + "x ".repeat(1000) + "\"` NOCONTENT", "* RETURN 6000" + aliases,
        "`" + ("-".repeat(100) + "(x) ").repeat(1000) + "` NOCONTENT DIALECT 2"))
      check(index, words, "ERR the query needs more than half of memory.work; ask for fewer rows or fields");
    check(index, "`" + "\"x x\" ".repeat(100) + "` NOCONTENT", "[1 k]");
  }

  @Test
  void deepAndLongQueriesEndWithAnError() {
    for (String query : List.of("(".repeat(100_000), "-".repeat(100_000) + "x", "x" + "=>{$weight: 2}".repeat(10_000),
        "@t:".repeat(100_000) + "x"))
      assertTrue(search(hashes, "`" + query + "`").endsWith("levels of nesting"), query.substring(0, 20));
    check("x|".repeat(70_000) + "x", "ERR a query is limited to 65536 terms",
        "x".repeat(2000) + "*", "ERR a pattern in a query is limited to 1024 bytes",
        "`@g:{" + "x|".repeat(20_000) + "b}` NOCONTENT", "[1 b]");
  }
}
