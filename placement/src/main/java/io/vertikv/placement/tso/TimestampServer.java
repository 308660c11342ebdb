package io.vertikv.placement.tso;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestDispatcher;
import java.util.function.Consumer;

/** Answers other stores' requests for timestamps, on any loop and at once. */
public final class TimestampServer implements RequestDispatcher.RequestHandler {
  private final PlacementGroup oracle;

  public TimestampServer(PlacementGroup oracle) { this.oracle = oracle; }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    answer.accept(TimestampWire.encode(answer(payload)));
  }

  private TimestampWire.Answer answer(byte[] payload) {
    int count;
    try {
      count = TimestampWire.count(payload);
    } catch (MalformedBytes e) {
      return new TimestampWire.Answer.Refused(e.getMessage());
    }
    if (!oracle.leads()) return new TimestampWire.Answer.Elsewhere(oracle.leaderStore());
    TimestampRun run = oracle.next(count);
    if (run.count() == 0) return new TimestampWire.Answer.NotNow();
    // Read after the allocation, so that the notice covers every lease that is older than these timestamps.
    return new TimestampWire.Answer.Given(run, oracle.leases().stored().notice());
  }
}
