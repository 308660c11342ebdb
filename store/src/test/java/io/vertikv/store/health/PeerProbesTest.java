package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerProbesTest {
  private static final int SHORT_BYTES = 39;
  private static final ProbedStatus.Clocks CLOCKS = new ProbedStatus.Clocks(0, 0, true);

  private final List<Store> stores = new ArrayList<>();
  private long roundTripMicros = 500;
  private long nowNanos;
  private int longestAnswer;

  @ParameterizedTest
  @CsvSource({"5, true, 39", "50, true, 39", "50, false, 631"})
  void anIdleAnswerHasOneSizeOnceTheVersionAllowsIt(int count, boolean shortAnswers, int bytes) {
    start(count, shortAnswers);
    roundTripMicros = 300;
    rounds(2);
    assertEquals(bytes, longestAnswer);
    assertTrue(statusOfStore1().reaches(count - 1));
  }

  @Test
  void aLostLinkAndALongerRoundTripAreTold() {
    start(5, true);
    stores.get(1).probes.disconnected(4);
    stores.getFirst().probes.probe(1);
    assertFalse(statusOfStore1().reaches(4));
    roundTripMicros = 100_000;
    rounds(60);
    assertEquals(100_000, statusOfStore1().roundTrips().microsTo(3), 2_100);
    longestAnswer = 0;
    rounds(1);
    assertEquals(SHORT_BYTES, longestAnswer);
  }

  @Test
  void aShortAnswerNeedsTheRoundTripsOfItsProbe() {
    RoundTrips trips = RoundTrips.of(new TreeMap<>(Map.of(2L, 100)), Integer::intValue);
    ProbedStatus status = new ProbedStatus(CLOCKS, ProbedStatus.Pace.HEALTHY, 7, trips);
    assertEquals("1b", HexFormat.of().formatHex(ProbeWire.request(null)));
    assertEquals("1b70a3b86aba0902a9", HexFormat.of().formatHex(ProbeWire.request(trips)));
    byte[] answer = ProbeWire.answer(ProbeWire.request(trips), status);
    assertEquals("02" + "00".repeat(16) + "01" + "00".repeat(17) + "00000007", HexFormat.of().formatHex(answer));
    assertEquals(status, ProbeWire.decode(answer, trips));
    assertThrows(MalformedBytes.class, () -> ProbeWire.decode(answer, null));
  }

  @Test
  void anAnswerWithPressureHasVersionsOfItsOwn() {
    RoundTrips trips = RoundTrips.of(new TreeMap<>(Map.of(2L, 100)), Integer::intValue);
    ProbedStatus status = new ProbedStatus(CLOCKS, new ProbedStatus.Pace(0, 0, 0, 0, false, 100), 7, trips);
    String common = "00".repeat(16) + "01" + "00".repeat(17) + "64" + "00000007";
    byte[] shortAnswer = ProbeWire.answer(ProbeWire.request(trips), status);
    assertEquals("04" + common, HexFormat.of().formatHex(shortAnswer));
    assertEquals(status, ProbeWire.decode(shortAnswer, trips));
    assertThrows(MalformedBytes.class, () -> ProbeWire.decode(shortAnswer, null));
    byte[] whole = ProbeWire.answer(ProbeWire.request(null), status);
    assertEquals("03" + common + "00000001" + "0000000000000002" + "00000064", HexFormat.of().formatHex(whole));
    assertEquals(status, ProbeWire.decode(whole, trips));
    whole[0] = 9;
    assertThrows(MalformedBytes.class, () -> ProbeWire.decode(whole, trips));
  }

  @ParameterizedTest
  @CsvSource({"0, '', 05, 06", "100, 64, 07, 08"})
  void anAnswerWithAMonotonicClockHasVersionsOfItsOwn(int pressure, String pressureHex, String version,
      String shortVersion) {
    RoundTrips trips = RoundTrips.of(new TreeMap<>(Map.of(2L, 100)), Integer::intValue);
    ProbedStatus status = new ProbedStatus(CLOCKS.withMonotonic(0x4000_0000_0000_0102L),
        new ProbedStatus.Pace(0, 0, 0, 0, false, pressure), 7, trips);
    String common = "00".repeat(16) + "01" + "4000000000000102" + "00".repeat(17) + pressureHex + "00000007";
    byte[] shortAnswer = ProbeWire.answer(ProbeWire.request(trips), status);
    assertEquals(shortVersion + common, HexFormat.of().formatHex(shortAnswer));
    assertEquals(status, ProbeWire.decode(shortAnswer, trips));
    assertThrows(MalformedBytes.class, () -> ProbeWire.decode(shortAnswer, null));
    byte[] whole = ProbeWire.answer(ProbeWire.request(null), status);
    assertEquals(version + common + "00000001" + "0000000000000002" + "00000064", HexFormat.of().formatHex(whole));
    assertEquals(status, ProbeWire.decode(whole, trips));
    whole[0] = (byte) (whole[0] + 4);
    assertThrows(MalformedBytes.class, () -> ProbeWire.decode(whole, trips));
  }

  private ProbedStatus statusOfStore1() { return stores.getFirst().probes.answers().get(1L).status(); }

  private void start(int count, boolean shortAnswers) {
    for (long id = 0; id < count; id++) stores.add(new Store(id, count, shortAnswers));
    rounds(2);
    longestAnswer = 0;
  }

  private void rounds(int count) {
    for (int i = 0; i < count; i++) stores.forEach(store -> store.probes.everySecond());
  }

  /** A request is answered within the call, and moves the clock by a round trip. */
  private final class Store implements Loop, Transport {
    final long id;
    final PeerProbes probes;

    Store(long id, int count, boolean shortAnswers) {
      this.id = id;
      List<Long> others = LongStream.range(0, count).filter(other -> other != id).boxed().toList();
      probes = new PeerProbes(this, this, new PeerProbes.Sources(() -> others, () -> CLOCKS,
          () -> ProbedStatus.Pace.HEALTHY, () -> 0, () -> shortAnswers));
    }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      nowNanos += roundTripMicros * 1_000;
      stores.get((int) store).probes.asked(id, payload, answer -> {
        longestAnswer = Math.max(longestAnswer, answer.length);
        reply.answered(answer);
      });
    }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no Raft here"); }

    @Override
    public void flush() {}

    @Override
    public void execute(Runnable task) { throw new AssertionError("no tasks here"); }

    @Override
    public Cancellable schedule(long delayMillis, Runnable task) { throw new AssertionError("no timers here"); }

    @Override
    public long nanoTime() { return nowNanos; }

    @Override
    public long wallMillis() { throw new AssertionError("no wall clock here"); }

    @Override
    public boolean inLoop() { return true; }
  }
}
