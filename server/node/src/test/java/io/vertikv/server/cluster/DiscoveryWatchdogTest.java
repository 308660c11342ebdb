package io.vertikv.server.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.rpc.StoreAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiscoveryWatchdogTest {
  private static final RandomGenerator NO_JITTER = () -> 0;

  private DiscoveryWatchdog watchdog = new DiscoveryWatchdog(1_000, NO_JITTER);

  @Test
  void aNodeThatHearsAllSubscribersGoesOn() {
    assertEquals(List.of(), restarts(3_600, 3, 3));
  }

  @Test
  void aClusterOfOneNodeGoesOn() {
    for (int second = 0; second < 3_600; second++) {
      if (second % 5 == 0) watchdog.delivered(new StoreAddress("node", 1));
      assertTrue(watchdog.tick(false, 1).isEmpty());
    }
  }

  @Test
  void silenceRestartsDiscoveryAfterLongerAndLongerWaits() {
    assertEquals(IntStream.of(30, 60, 120, 240, 480, 600, 600)
        .mapToObj(seconds -> "no contact with other nodes for " + seconds + " s").toList(), restarts(2_130, 1, 1));
  }

  @Test
  void aPartialViewRestartsDiscoveryUntilAllAreHeard() {
    assertEquals(List.of(partial(120)), restarts(120, 2, 3));
    assertEquals(List.of(), restarts(1, 1, 1));
    assertEquals(List.of(partial(240), partial(480), partial(600)), restarts(1_320, 2, 3));
    assertEquals(List.of(), restarts(1, 3, 3));
    assertEquals(List.of(partial(120)), restarts(120, 2, 3));
  }

  @Test
  void nodesOutwaitAFailedMemberAndRestartAtDifferentTimes() {
    Random random = new Random(1);
    List<String> first = new ArrayList<>();
    for (int node = 0; node < 20; node++) {
      watchdog = new DiscoveryWatchdog(1_000, random);
      assertEquals(List.of(), restarts(59, 2, 3));
      first.add(restarts(61, 2, 3).getFirst());
    }
    assertTrue(first.stream().distinct().count() > 10, first::toString);
  }

  private static String partial(int seconds) { return "only 2 of 3 nodes heard for " + seconds + " s"; }

  /** The nodes that are heard announce themselves every five seconds. The first of them is the watchdog's own. */
  private List<String> restarts(int seconds, int heard, int subscribers) {
    List<String> reasons = new ArrayList<>();
    for (int second = 0; second < seconds; second++) {
      for (int node = 1; second % 5 == 0 && node <= heard; node++) {
        watchdog.delivered(new StoreAddress("node", node));
        if (node > 1) watchdog.contact();
      }
      watchdog.tick(true, subscribers).ifPresent(reasons::add);
    }
    return reasons;
  }
}
