package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.region.RegionFailure;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of a {@link RouteConfig}: which values are refused, and what a client hears at them. */
class RouteLimitsTest {
  private static RouteConfig config(int[] of) {
    return new RouteConfig(true, of[9], of[10], of[11], 0, false,
        new RouteConfig.Limits(of[0], of[1], of[2], of[3], of[4], of[5], of[6], of[7], of[8]));
  }

  /** The settings are numbered as in {@link #config}, and all others have the value 10. */
  @ParameterizedTest
  @CsvSource({"0, 1", "1, 10", "2, 1", "3, 1", "4, 1", "5, 1", "6, 10", "7, 1", "8, 0", "9, 1", "10, 1", "11, 1"})
  void aSettingIsRefusedBelowItsLeastValue(int setting, int least) {
    int[] values = new int[12];
    Arrays.fill(values, 10);
    values[setting] = least;
    assertTrue(config(values).requestIds());
    values[setting]--;
    assertThrows(IllegalArgumentException.class, () -> config(values));
  }

  @Test
  void aReplyThatIsTooLongLeavesAWriteUnknownAndRefusesARead() {
    RouteCluster cluster = RouteCluster.ledBy(2, RouteCluster.withLimits(RouteConfig.defaults(),
        new RouteConfig.Limits(9, 999, 999, 999, 5, 9, 999, 9, 9)));
    Note write = Note.write("write");
    Note read = Note.read("read");
    cluster.run(write, read);
    cluster.time.pass(10_000);
    assertInstanceOf(RegionFailure.Unknown.class, write.failure);
    assertTrue(assertInstanceOf(RegionFailure.Busy.class, read.failure).isReplyTooLong());
    assertEquals(List.of("write"), cluster.notebook.lines.stream().filter("write"::equals).toList());
  }
}
