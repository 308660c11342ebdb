package io.vertikv.search.series;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.command.Args;
import io.vertikv.search.aggregate.DividedIndex;
import io.vertikv.search.command.SearchCommands;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store's rows may have a commit in one region and not yet in another, so LATEST must not read two regions from them. */
class LatestSourcesTest {
  /** The slots of the tags a and b lie in different halves of the database. */
  @ParameterizedTest
  @CsvSource({"{a}source, 2, LATEST, 0", "{b}source, 1, LATEST, 0", "{b}source, 2, LATEST, 1",
      "{b}source, 2, WITHLABELS, 0"})
  void onlyASourceInAnotherRegionNeedsATransaction(String source, int regions, String option, int transactions) {
    DividedIndex index = DividedIndex.ofLabels().write("TS.CREATE " + source).write("TS.CREATE {a}sums LABELS kind sum")
        .write("TS.CREATERULE " + source + " {a}sums AGGREGATION sum 1000").write("TS.ADD " + source + " 1 1");
    Args args = DividedIndex.args("TS.MGET " + option + " FILTER kind=sum");
    assertEquals(transactions, index.remainders(SearchCommands.read(args), regions, args).size());
  }
}
