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
    return run.count() == 0 ? new TimestampWire.Answer.NotNow() : new TimestampWire.Answer.Given(run);
  }
}
