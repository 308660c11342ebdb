package io.vertikv.proof.chaos.oracle;

import io.vertikv.placement.tso.TimestampRun;
import io.vertikv.placement.tso.TimestampWire;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * One more store, which wants timestamps all the time: as real ones do, it has one request under way at most. Lives on its
 * loop; what others may look at says so.
 */
final class OracleClient {
  /** One answer that held timestamps. */
  record Given(long store, long sentNanos, long answeredNanos) {}

  private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int DIGITS = 3;
  private static final int PAUSE_MILLIS = 2;

  private final Loop loop;
  private final Transport transport;
  private final List<Long> stores;
  private final IssuedTimestamps handed;
  private Histogram latencies = new Histogram(LONGEST_NANOS, DIGITS);
  private int wanted;
  private int guess;
  private long leader;
  private volatile Given last;

  OracleClient(Loop loop, Transport transport, List<Long> stores, IssuedTimestamps handed) {
    this.loop = loop;
    this.transport = transport;
    this.stores = stores;
    this.handed = handed;
    this.leader = stores.getFirst();
  }

  /** From now on so many in each request; 0: none. Any thread. */
  void want(int count) {
    loop.execute(() -> {
      boolean idle = wanted == 0;
      wanted = count;
      latencies = new Histogram(LONGEST_NANOS, DIGITS);
      if (idle && count > 0) ask();
    });
  }

  /** The latest answer; null: none yet. Any thread. */
  Given last() {
    return last;
  }

  /** On the loop. */
  Histogram latencies() {
    return latencies;
  }

  private void ask() {
    if (wanted > 0) new Request().send();
  }

  private final class Request implements Transport.ReplyTarget {
    private final long store = leader;
    private final long floor = handed.floor();
    private final long sentNanos = loop.nanoTime();

    void send() {
      transport.request(store, TimestampWire.request(wanted), sentNanos + PATIENCE_NANOS, this);
      transport.flush();
    }

    @Override
    public void answered(byte[] payload) {
      switch (TimestampWire.answer(payload)) {
        case TimestampWire.Answer.Given(TimestampRun run, _) -> given(run);
        case TimestampWire.Answer.Elsewhere(long there) -> elsewhere(there);
        case TimestampWire.Answer.NotNow() -> loop.schedule(PAUSE_MILLIS, OracleClient.this::ask);
        case TimestampWire.Answer.Refused(String reason) -> throw new MalformedBytes("refused: " + reason);
      }
    }

    private void given(TimestampRun run) {
      long nowNanos = loop.nanoTime();
      handed.take(run, floor);
      latencies.recordValue(Math.min(nowNanos - sentNanos, LONGEST_NANOS));
      last = new Given(store, sentNanos, nowNanos);
      ask();
    }

    private void elsewhere(long there) {
      if (there == 0 || there == store) {
        another();
        return;
      }
      leader = there;
      ask();
    }

    @Override
    public void failed(Transport.RequestFailure failure) { another(); }

    private void another() {
      leader = stores.get(++guess % stores.size());
      loop.schedule(PAUSE_MILLIS, OracleClient.this::ask);
    }
  }
}
