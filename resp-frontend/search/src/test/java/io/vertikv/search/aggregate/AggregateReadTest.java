package io.vertikv.search.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AggregateReadTest {
  private final DividedIndex shop = new DividedIndex(
      "SCHEMA name TEXT brand TAG SORTABLE price NUMERIC tags TAG "
          + "v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2")
      .write(
          "HSET p:1 name `red shoe` brand Acme price 10.50 tags a,b v <1>",
          "HSET p:2 name `blue shoe` brand acme price 30 tags b v <2>",
          "HSET p:3 name `red red hat` brand Best price 20 tags b,c v <3> note x",
          "HSET p:4 name scarf v <4>");

  private static void check(DividedIndex index, String expected, String queryAndSteps) {
    for (int stores : new int[]{1, 3})
      assertEquals(expected, index.ask(AggregateRead.COMMAND, stores, "FT.AGGREGATE i " + queryAndSteps),
          queryAndSteps);
    assertEquals(0, index.memory.taken);
  }

  private void check(String expected, String queryAndSteps) { check(shop, expected, queryAndSteps); }

  @Test
  void loadGivesWhatADocumentHas() {
    check("[2 {__key p:1 cost 10.5} {__key p:3 cost 20 note x}]", "red LOAD 5 @__key @price AS cost note");
    check("[1 {twice 21 v 1 name red shoe brand Acme price 10.50 tags a,b}]",
        "`@price:[0 11]` LOAD * APPLY @price*2 AS twice APPLY 1 AS v");
    check("[4 {} {}]", "* LIMIT 0 2");
  }

  @Test
  void aSortableFieldNeedsNoLoadAndIsThenInLowerCase() {
    check("[3 {brand nil n 1} {brand acme n 2} {brand best n 1}]", "* GROUPBY 1 @brand REDUCE COUNT 0 AS n");
    check("[4 {brand nil} {brand Acme} {brand Best} {brand acme}]", "* LOAD 1 @brand GROUPBY 1 @brand");
    check("Property `price` not loaded nor in pipeline", "* FILTER @price>1");
  }

  @Test
  void rowsWithoutTheSortedPropertyComeLast() {
    check("[4 {price 10.5} {price 20} {price 30} {}]", "* SORTBY 1 @price");
    check("[4 {price 30} {price 20} {price 10.5} {}]", "* SORTBY 2 @price DESC");
    check("[4 {price 20 name red red hat}]", "* SORTBY 2 @price DESC LIMIT 1 1 LOAD 1 @name");
    check("[3 {price 20}]", "* SORTBY 1 @price MAX 2 FILTER @price>15");
    check("[2]", "* LOAD 1 price FILTER `exists(@price) && @price > 15` LIMIT 0 0");
  }

  @Test
  void reducersPassOverMissingValues() {
    check("[1 {sum 60.5 avg 20.1666666667 min 10.5 max 30 deviation 9.75106831754 median 20 brands 2 about 2}]", """
        * GROUPBY 0 REDUCE SUM 1 @price AS sum REDUCE AVG 1 @price AS avg REDUCE MIN 1 @price AS min
        REDUCE MAX 1 @price AS max REDUCE STDDEV 1 @price AS deviation REDUCE QUANTILE 2 @price 0.5 AS median
        REDUCE COUNT_DISTINCT 1 @brand AS brands REDUCE COUNT_DISTINCTISH 1 @brand AS about""");
    check("[1 {__generated_aliastolistbrand [acme best] dearest blue shoe first red shoe sample [x]}]", """
        * LOAD 1 note GROUPBY 0 REDUCE TOLIST 1 @brand REDUCE FIRST_VALUE 4 @name BY @price DESC AS dearest
        REDUCE FIRST_VALUE 1 @name AS first REDUCE RANDOM_SAMPLE 2 @note 3 AS sample""");
    check("[1 {sum nan min inf}]", "scarf GROUPBY 0 REDUCE SUM 1 @price AS sum REDUCE MIN 1 @price AS min");
  }

  @Test
  void aListPutsARowIntoTheGroupOfEachItem() {
    check("[2 {n 1 tags [a c]} {n 3 tags [b]}]", "-scarf LOAD 1 tags APPLY split(@tags) AS tag "
        + "GROUPBY 1 @tag REDUCE COUNT 0 AS n GROUPBY 1 @n REDUCE TOLIST 1 @tag AS tags");
  }

  @Test
  void theNearestOfAllStoresAreChosenBeforeAnyStep() {
    // The step would fail for p:4, which is among the nearest of its store.
    check("[2 {d 0 price 10.5 x 11.5} {d 1 price 30 x 31}]",
        "`*=>[KNN 2 @v $q AS d]` LOAD 1 price APPLY @price+1 AS x PARAMS 2 q <1> DIALECT 2");
    check("[1 {n 3}]", "`*=>[KNN 3 @v $q]` GROUPBY 0 REDUCE COUNT 0 AS n PARAMS 2 q <1> DIALECT 2");
    check("[2 {d 1} {d 0}]",
        "`@v:[VECTOR_RANGE 1 $q]=>{$YIELD_DISTANCE_AS: d}` SORTBY 2 @d DESC PARAMS 2 q <4> DIALECT 2");
  }

  @Test
  void scoresAreAddedOnRequest() {
    check("[2 {__score 2 __key p:3} {__score 1 __key p:1}]",
        "red SCORER DISMAX ADDSCORES LOAD 1 __key SORTBY 2 @__score DESC");
    check("[1 {__score 1 __key p:3}]", "red SCORER BM25STD.NORM ADDSCORES LOAD 1 __key FILTER @__score==1");
  }

  @Test
  void matchedTermsAreThoseOfTheQueryThatADocumentHas() {
    check("[3 {all [red shoe] one [red]} {all [blue shoe] one [blue]} {all [red] one [red]}]",
        "`(red|blue|sho*) -scarf` VERBATIM APPLY matched_terms() AS all APPLY matched_terms(1) AS one");
    check("[4 {none nil}]", "* LIMIT 0 1 APPLY matched_terms() AS none");
  }

  @Test
  void aJsonPathGivesItsFirstMatchOrFromDialectThreeAllMatches() {
    DividedIndex json = new DividedIndex("ON JSON SCHEMA $.n[*] AS n NUMERIC")
        .write("JSON.SET a $ {\"n\":[1,5],\"s\":\"x\"}", "JSON.SET b $ {\"n\":[1,2],\"s\":null}");
    check(json, "[2 {n 1 s x} {n 1 s nil}]", "* LOAD 4 n $.s AS s");
    check(json, "[2 {n [1,5] m 2}]", "* LOAD 1 n APPLY @n+1 AS m LIMIT 0 1 DIALECT 3");
    check(json, "[1 {n [1,2] c 2}]", "* GROUPBY 1 @n REDUCE COUNT 0 AS c DIALECT 3");
    check(json, "[2 {$ {\"n\":[1,5],\"s\":\"x\"}}]", "* LOAD * LIMIT 0 1");
  }

  @Test
  void aSortableFieldOfJsonKeepsItsCase() {
    DividedIndex json = new DividedIndex("ON JSON SCHEMA $.t AS t TEXT SORTABLE")
        .write("JSON.SET a $ {\"t\":\"ada\"}", "JSON.SET b $ {\"t\":\"Bob\"}");
    check(json, "[2 {t Bob} {t ada}]", "* SORTBY 1 @t");
  }

  @Test
  void theFirstValueIsNotThatOfANullAndTheLeastKeyDecidesTies() {
    DividedIndex json = new DividedIndex("ON JSON SCHEMA $.n AS n NUMERIC").write("JSON.SET aa $ {\"n\":2}",
        "JSON.SET c $ {\"n\":2}", "JSON.SET b $ {\"n\":null}", "JSON.SET a $ {}");
    for (int dialect : new int[]{2, 3})
      check(json, "[1 {first a least c greatest c}]", """
          * LOAD 1 __key GROUPBY 0 REDUCE FIRST_VALUE 1 @__key AS first REDUCE FIRST_VALUE 3 @__key BY @n AS least
          REDUCE FIRST_VALUE 4 @__key BY @n DESC AS greatest DIALECT\s""" + dialect);
  }

  @Test
  void resp3HasAMapWithTheTotal() {
    assertEquals(
        "{attributes [] format STRING results [{extra_attributes {name scarf} values []}] "
            + "total_results 1 warning []}",
        DividedIndex
            .shown(shop.run(AggregateRead.COMMAND, 1, DividedIndex.args("FT.AGGREGATE i scarf LOAD 1 name"), 3)));
  }

  @Test
  void badStepsAreRefusedByName() {
    check("Unknown argument `RETURN` at position 1 for <main>", "* RETURN 1 a");
    check("Bad arguments for GROUPBY: Unknown property `brand`. Did you mean `@brand`?", "* GROUPBY 1 brand");
    check("No such property `note`", "* GROUPBY 1 @note");
    check("No such reducer: median", "* GROUPBY 0 REDUCE median 0");
    check("ERR the reducer COLLECT is not supported", "* GROUPBY 0 REDUCE COLLECT 0");
    check("Property `brand` specified more than once", "* GROUPBY 1 @brand REDUCE COUNT 0 AS brand");
    check("LOAD cannot be applied after projectors or reducers", "* GROUPBY 0 LOAD 1 name");
    check("Property `price` not loaded nor in schema", "* GROUPBY 0 SORTBY 1 @price");
    check("Bad arguments for LOAD: Expected an argument, but none provided", "* LOAD 2000000000 a");
    check("FORMAT EXPAND is not supported", "* FORMAT EXPAND");
    check("ERR a query may have at most 256 steps", "*" + " FILTER 1".repeat(257));
    check("ERR a query may have at most 4096 properties", "* GROUPBY 0 REDUCE COUNT 0"
        + IntStream.range(0, 4096).mapToObj(i -> " REDUCE COUNT 0 AS n" + i).collect(Collectors.joining()));
  }

  @Test
  void onlyWhatAStepKeepsNeedsMemory() {
    DividedIndex large = new DividedIndex("SCHEMA n NUMERIC");
    for (int i = 0; i < 1000; i++) large.write("HSET k" + i + " n " + i + " text " + i + "x".repeat(1000));
    large.memory.bytesMax = 200_000;
    String tooLarge = "ERR the query needs more than half of memory.work; ask for fewer rows or fields";
    String steps = "* LOAD 2 n text APPLY upper(@text) AS text ";

    check(large, "[1 {last 999}]", steps + "GROUPBY 0 REDUCE FIRST_VALUE 4 @n BY @n DESC AS last");
    check(large, "[1000 {n 999 text 1003}]", steps + "SORTBY 2 @n DESC MAX 1 APPLY strlen(@text) AS text");
    for (String keeping : List.of("", "GROUPBY 1 @text", "GROUPBY 0 REDUCE TOLIST 1 @text", "SORTBY 1 @n MAX 500"))
      check(large, tooLarge, steps + keeping);
  }

  @Test
  void aKeyForWhichTheFilterOfItsIndexIsTooCostlyIsLeftOut() {
    DividedIndex filtered = new DividedIndex("FILTER " + "exists(@t)&&".repeat(3000) + "1 SCHEMA n NUMERIC")
        .write("HSET a n 1 t x", "HSET b n 2 t " + "x".repeat(100_000));
    check(filtered, "[1 {n 1}]", "* LOAD 1 n");
  }

  @Test
  void aProductOfListsEndsAtTheDeadline() {
    shop.nanosMax = 1000;
    check("Timeout limit was reached",
        "* APPLY split('" + "a,".repeat(1000) + "') AS a APPLY @a AS b APPLY @a AS c GROUPBY 3 @a @b @c");
  }

  @Test
  void estimatesAreCloseAndDoNotDependOnTheStores() {
    DividedIndex many = new DividedIndex("SCHEMA n NUMERIC");
    for (int i = 1; i <= 10_000; i++) many.write("HSET k" + i + " n " + (1_700_000_000 + i));
    String command = "FT.AGGREGATE i * GROUPBY 0 REDUCE COUNT_DISTINCT 1 n AS exact REDUCE COUNT_DISTINCTISH 1 n AS about "
        + "REDUCE QUANTILE 2 n 0.99 AS tail";
    String whole = many.ask(AggregateRead.COMMAND, 1, command);
    List<Long> numbers = Pattern.compile("\\d+").matcher(whole).results().map(match -> Long.valueOf(match.group()))
        .toList();

    assertEquals(whole, many.ask(AggregateRead.COMMAND, 5, command));
    assertEquals(10_000, numbers.get(1));
    assertTrue(Math.abs(numbers.get(2) - 10_000) < 1000, whole);
    assertTrue(Math.abs(numbers.get(3) - 1_700_009_900) < 5, whole);
  }

  @Test
  void theBytesOfAPartArePinned() {
    assertEquals("0101010700000003703a3302403400000000000003017800040103017801",
        part("hat LOAD 3 price note none APPLY split(@note) AS list APPLY NULL AS nothing"));
    assertEquals("0101030462657374010140340000000000000000000000000000403400000000000001403400"
        + "000000000000000000000000000001403400000000000001010da619203954bbfd0401030462"
        + "6573740700000003703a33030462657374000123b83cfb20546899030462657374", part("""
            hat GROUPBY 1 @brand REDUCE COUNT 0 REDUCE SUM 1 price REDUCE MAX 1 price REDUCE STDDEV 1 price
            REDUCE QUANTILE 2 price 1 REDUCE COUNT_DISTINCT 1 brand REDUCE TOLIST 1 brand REDUCE FIRST_VALUE 1 brand
            REDUCE RANDOM_SAMPLE 2 brand 1"""));
  }

  private String part(String queryAndSteps) {
    Args args = DividedIndex.args("FT.AGGREGATE i " + queryAndSteps);
    return HexFormat.of().formatHex(shop.parts(AggregateRead.COMMAND, 1, args).getFirst());
  }
}
