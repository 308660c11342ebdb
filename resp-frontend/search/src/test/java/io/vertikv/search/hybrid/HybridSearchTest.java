package io.vertikv.search.hybrid;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.search.aggregate.DividedIndex;
import java.util.List;
import org.junit.jupiter.api.Test;

class HybridSearchTest {
  private static final String SEARCH = "SEARCH red SCORER DISMAX ";

  private final DividedIndex index = new DividedIndex("SCHEMA t TEXT g TAG "
      + "v VECTOR HNSW 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2 p VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC IP")
      .write(
          "HSET a t `red red red` g x v <9> p <1>", "HSET b t `red red` g y v <1> p <-1>", "HSET c t blue g x v <0>",
          "HSET d t blue g y v <3>");

  private void check(String expected, String words) {
    for (int stores : new int[]{1, 3})
      assertEquals(expected, index.ask(HybridSearch.COMMAND, stores, "FT.HYBRID i " + words), words);
  }

  private void checkRows(int total, String rows, String words) {
    check("{total_results " + total + " results [" + rows + "] warnings []}", words);
  }

  @Test
  void reciprocalRanksAreAddedByDefault() {
    checkRows(3, "{__score 0.0322580645161 __key b} {__score 0.016393442623 __key a} {__score 0.016393442623 __key c}",
        SEARCH + "VSIM @v $q KNN 4 K 2 EF_RUNTIME 50 PARAMS 2 q <0>");
    checkRows(2, "{__score 0.5 __key a} {__score 0.5 __key c}",
        SEARCH + "VSIM @v <0> COMBINE RRF 4 CONSTANT 1 WINDOW 1");
  }

  @Test
  void theCountOfSubqueriesMayComeFirst() {
    String rest = SEARCH + "VSIM @v <0> COMBINE RRF 4 CONSTANT 1 WINDOW 1";
    checkRows(2, "{__score 0.5 __key a} {__score 0.5 __key c}", "2 " + rest);
    for (String count : List.of("1 ", "3 ")) check("FT.HYBRID currently supports only two subqueries", count + rest);
    for (String words : List.of("2 VSIM @v <0>", "2 2 " + rest, "two " + rest))
      check("SEARCH argument is required", words);
  }

  @Test
  void aLinearScoreWeighsTheTextsScoreAndTheSimilarity() {
    checkRows(3, "{near 1 both 10 __key c} {text 2 near 0.5 both 7 __key b} {text 3 both 3 __key a}", SEARCH
        + "YIELD_SCORE_AS text VSIM @v <0> RANGE 2 RADIUS 1 YIELD_SCORE_AS near "
        + "COMBINE LINEAR 6 ALPHA 1 BETA 10 YIELD_SCORE_AS both");
    checkRows(2, "{s 1 __score 0.7 __key a} {s 0 __score 0 __key b}",
        "SEARCH none VSIM @p <1> KNN 4 K 5 YIELD_SCORE_AS s COMBINE LINEAR");
  }

  @Test
  void aVectorWithoutADirectionHasNoSimilarity() {
    DividedIndex cosine = new DividedIndex("SCHEMA t TEXT v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC COSINE")
        .write("HSET a v <0>", "HSET b v <1>");
    assertEquals("{total_results 2 results [{__score 0.7 __key b} {__score 0 __key a}] warnings []}",
        cosine.ask(HybridSearch.COMMAND, 1, "FT.HYBRID i SEARCH none VSIM @v <1> COMBINE LINEAR"));
  }

  @Test
  void theFilterOfTheVectorLeavesTheTextAlone() {
    for (String filter : List.of("@g:{y}", "3 @g:{y} POLICY ADHOC"))
      checkRows(2, "{__key b} {__key a}", SEARCH + "VSIM @v <0> KNN 2 K 1 FILTER " + filter + " LOAD 1 @__key");
  }

  @Test
  void laterStepsSeeTheCombinedRows() {
    checkRows(4, "{g x}", SEARCH + "VSIM @v <0> LOAD 1 @g LIMIT 1 1");
    checkRows(1, "{g y n 2 m 4}",
        SEARCH
            + "VSIM @v <0> LOAD 1 @g GROUPBY 1 @g REDUCE COUNT 0 AS n APPLY @n*2 AS m SORTBY 2 @g DESC FILTER @g=='y'");
  }

  @Test
  void whatIsWrongOrMissingIsNamed() {
    check("VSIM argument is required", SEARCH);
    check("Expected a VECTOR field `t`", SEARCH + "VSIM @t <0>");
    check("Missing required argument K", SEARCH + "VSIM @v <0> KNN 0");
    check("No such parameter `q`", SEARCH + "VSIM @v $q");
    check("Missing value for BETA", SEARCH + "VSIM @v <0> COMBINE LINEAR 2 ALPHA 1");
    check("WITHCURSOR is not supported in FT.HYBRID", SEARCH + "VSIM @v <0> WITHCURSOR");
    check("Vector expressions are not allowed in FT.HYBRID SEARCH",
        "SEARCH `*=>[KNN 1 @v $q]` VSIM @v $q PARAMS 2 q <0>");
  }
}
