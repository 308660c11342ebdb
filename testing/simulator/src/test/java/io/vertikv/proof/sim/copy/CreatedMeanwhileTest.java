package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A transaction creates a key that another client creates and deletes before the commit. The key is absent both times, so there is no conflict. */
class CreatedMeanwhileTest extends SitesFixture {
  /** Too long for a header, and for one segment of a string. */
  private static final String OURS = "a".repeat(100_000);
  private static final String THEIRS = "b".repeat(100_000);
  /** Several rounds of the garbage collection. */
  private static final int COLLECTING_MILLIS = 2_000;

  private static List<String> words(String line, String value) {
    return List.of(line.replace("VALUE", value).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"HSET k f VALUE, HVALS k", "SADD k VALUE, SMEMBERS k", "ZADD k 1 VALUE, ZRANGE k 0 -1",
      "RPUSH k VALUE, LRANGE k 0 -1", "SET k VALUE, MGET k"})
  void itsValueOutlastsTheGarbageOfTheOtherOneAtThePrimaryAndTheStandby(String write, String read) throws IOException {
    Site primary = site("primary");
    Site standby = standbyOf(primary);
    ClusterLink transaction = link(primary);
    ClusterLink other = link(primary);

    transaction.call("BEGIN");
    transaction.call(words(write, OURS));
    other.call(words(write, THEIRS));
    other.call("DEL", "k");
    transaction.call("COMMIT");
    world.pass(COLLECTING_MILLIS);

    for (Site site : List.of(primary, standby)) {
      var values = ReplyParts.items(call(site, read));
      assertEquals(1, values.size(), site.name());
      assertTrue(OURS.equals(ReplyParts.text(values.getFirst())), site.name());
    }
  }
}
