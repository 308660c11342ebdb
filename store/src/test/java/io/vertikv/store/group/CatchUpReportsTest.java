package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.group.catchup.CatchUpReports;
import io.vertikv.store.group.catchup.StoreLag;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.NoTransport;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CatchUpReportsTest {
  private static final long MIB = 1 << 20;

  private final HandLoop loop = new HandLoop();
  private final List<String> requests = new ArrayList<>();
  private final CatchUpReports returning = new CatchUpReports(loop, new NoTransport(loop));
  private final CatchUpReports first = new CatchUpReports(loop, new Wire(1));
  private final CatchUpReports second = new CatchUpReports(loop, new Wire(2));

  private String secondPasses() {
    returning.sumUp(StoreLag.NONE);
    return returning.progress().text();
  }

  @Test
  void theReportsOfAllLeadersAddUpAndTheirFallGivesTheTimeLeft() {
    first.send(Map.of(3L, new StoreLag(8, 0, 100 * MIB, 0)));
    assertEquals("8 regions, 100 MiB, time left unknown", secondPasses());
    second.send(Map.of(3L, new StoreLag(2, 2, 0, 200 * MIB)));
    assertEquals("10 regions (2 by snapshot), 300 MiB, time left unknown", secondPasses());
    first.send(Map.of(3L, new StoreLag(7, 0, 90 * MIB, 0)));
    assertEquals("9 regions (2 by snapshot), 290 MiB, about 29 s left", secondPasses());
    first.send(Map.of());
    second.send(Map.of());
    assertEquals("", secondPasses());
  }

  @Test
  void aSmallGainOnTheLogsGivesNoTimeForLargeSnapshots() {
    first.send(Map.of(3L, new StoreLag(3, 2, 2 * MIB, 500 * MIB)));
    secondPasses();
    first.send(Map.of(3L, new StoreLag(3, 2, MIB, 500 * MIB)));
    assertEquals("3 regions (2 by snapshot), 501 MiB, time left unknown", secondPasses());
  }

  @Test
  void theReportOfALeaderThatHasDiedExpires() {
    first.send(Map.of(3L, new StoreLag(1, 0, MIB, 0)));
    for (int i = 0; i < 4; i++) assertEquals("1 region, 1 MiB, time left unknown", secondPasses());
    assertEquals("", secondPasses());
  }

  @Test
  void whatIsReceivedAndNotAppliedIsStillLacking() {
    returning.sumUp(new StoreLag(3, 0, 5 * MIB, 0));
    assertEquals(new StoreLag(3, 0, 5 * MIB, 0), returning.progress().lag());
  }

  @Test
  void nothingIsSentWhileNoStoreIsBehind() {
    first.send(Map.of(3L, new StoreLag(4, 1, 2, 3)));
    for (int i = 0; i < 3; i++) first.send(Map.of());
    assertEquals(List.of("370104010203", "370100000000"), requests);
  }

  @Test
  void aMalformedReportChangesNothing() {
    returning.asked(1, HexFormat.of().parseHex("370104"), _ -> requests.add("answered"));
    assertEquals("", secondPasses());
    assertTrue(requests.isEmpty());
  }

  private final class Wire implements Transport {
    private final long from;

    Wire(long from) { this.from = from; }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no group is here"); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      requests.add(HexFormat.of().formatHex(payload));
      returning.asked(from, payload, reply::answered);
    }

    @Override
    public void flush() {}
  }
}
