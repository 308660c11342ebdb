package io.vertikv.placement.tso;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Answers other stores' requests for timestamps, on any one loop. A leader that has none at the moment holds a request until it has some. Its lease
 * has gaps if its round trips take most of an election timeout, and a store that only asked again could meet a gap each time.
 */
public final class TimestampServer implements RequestDispatcher.RequestHandler {
  /** The asking store sends another request after this time. */
  static final long HOLD_MILLIS_MAX = TimestampClient.PATIENCE_MILLIS;
  /** A store has few requests under way, so only a faulty one reaches this limit. */
  static final int HELD_MAX = 4096;

  private record Held(int count, Consumer<byte[]> answer) {}

  private final Loop loop;
  private final Transport transport;
  private final PlacementGroup oracle;
  private final ArrayDeque<Held> held = new ArrayDeque<>();
  /** Set while requests are held. */
  private Loop.Cancellable timer;
  private boolean awaitsOracle;

  /** @param transport of that loop */
  public TimestampServer(Loop loop, Transport transport, PlacementGroup oracle) {
    this.loop = loop;
    this.transport = transport;
    this.oracle = oracle;
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    int count;
    try {
      count = TimestampWire.count(payload);
    } catch (MalformedBytes e) {
      answer.accept(TimestampWire.encode(new TimestampWire.Answer.Refused(e.getMessage())));
      return;
    }
    TimestampWire.Answer now = answer(count);
    if (now instanceof TimestampWire.Answer.NotNow && held.size() < HELD_MAX) hold(new Held(count, answer));
    else answer.accept(TimestampWire.encode(now));
  }

  private TimestampWire.Answer answer(int count) {
    if (!oracle.leads()) return new TimestampWire.Answer.Elsewhere(oracle.leaderStore());
    TimestampRun run = oracle.next(count);
    if (run.count() == 0) return new TimestampWire.Answer.NotNow();
    // Read after the allocation, so that the notice covers every lease that is older than these timestamps.
    return new TimestampWire.Answer.Given(run, oracle.leases().stored().notice());
  }

  private void hold(Held request) {
    if (held.isEmpty()) timer = loop.schedule(HOLD_MILLIS_MAX, () -> answerHeld(false));
    held.add(request);
    awaitOracle();
  }

  private void awaitOracle() {
    if (awaitsOracle) return;
    awaitsOracle = true;
    oracle.whenAvailable(loop, () -> {
      awaitsOracle = false;
      answerHeld(true);
    });
  }

  private void answerHeld(boolean mayWait) {
    while (!held.isEmpty()) {
      TimestampWire.Answer now = answer(held.peek().count);
      if (mayWait && now instanceof TimestampWire.Answer.NotNow) break;
      held.remove().answer.accept(TimestampWire.encode(now));
    }
    if (held.isEmpty()) timer.cancel();
    else awaitOracle();
    transport.flush();
  }
}
