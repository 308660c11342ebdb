package io.vertikv.store.rpc.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
  private final List<String> said = new ArrayList<>();
  private final RefusalLog refusals = new RefusalLog(said::add);
  private long nowNanos = 1;

  private void seconds(int count) {
    nowNanos += TimeUnit.SECONDS.toNanos(count);
    refusals.tell(nowNanos);
  }

  @Test
  void whoTriesAgainAndAgainIsNamedOnceAndThenOnceAMinute() {
    for (int second = 0; second < 120; second++) {
      refusals.refused("10.0.0.1:" + (40_000 + second), "store 1 was wanted, this is 9", nowNanos);
      seconds(1);
    }
    assertEquals(List.of("refused the connection from 10.0.0.1:40000: store 1 was wanted, this is 9",
        "refused 59 more connections from 10.0.0.1: store 1 was wanted, this is 9",
        "refused 60 more connections from 10.0.0.1: store 1 was wanted, this is 9"), said);
  }

  @Test
  void whoStaysAwayForAMinuteIsForgotten() {
    refusals.refused("10.0.0.1:1", "why", nowNanos);
    seconds(60);
    refusals.refused("10.0.0.1:2", "why", nowNanos);
    assertEquals(2, said.size());
  }

  @Test
  void aFloodOfReasonsIsCounted() {
    for (int i = 0; i < RefusalLog.KINDS_MAX + 7; i++) refusals.refused("10.0.0.1:1", "reason " + i, nowNanos);
    assertEquals(RefusalLog.KINDS_MAX, said.size());
    seconds(60);
    assertEquals("refused 7 more connections, for other reasons or from elsewhere", said.getLast());
    refusals.refused("10.0.0.2:1", "why", nowNanos);
    assertEquals("refused the connection from 10.0.0.2:1: why", said.getLast());
  }
}
