package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.region.RegionOperation;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The places inside of the stores at which an aimed fault can strike. Nothing happens at a place until a fault sets it. */
public final class FaultPoints {
  private final SimScheduler time;
  /** By region. */
  private final Map<Long, Long> decisionsLateUntilNanos = new HashMap<>();
  private Consumer<SimNode> jointAppendListener = _ -> {};
  private LongSupplier directoryDelayNanos = () -> 0;

  FaultPoints(SimScheduler time) { this.time = time; }

  /** The listener hears of each part of a joint append, before the node's log gets it. */
  public void onJointAppend(Consumer<SimNode> listener) {
    jointAppendListener = listener;
  }

  void appendsJointly(SimNode node) { jointAppendListener.accept(node); }

  /** For so long, the commits and rollbacks of transactions over several regions do not reach this region. */
  public void delayDecisions(long region, long nanos) {
    decisionsLateUntilNanos.put(region, time.nowNanos() + nanos);
  }

  /** How much later the operation reaches the region; 0: at once. */
  long delayNanos(long region, RegionOperation operation) {
    long nanos = decisionsLateUntilNanos.getOrDefault(region, 0L) - time.nowNanos();
    return nanos > 0 && operation.toString().equals(Decision.class.getSimpleName()) ? nanos : 0;
  }

  /** @param nanos draws the delay of each request to a key directory; 0: that request is not delayed */
  public void delayKeyDirectories(LongSupplier nanos) {
    directoryDelayNanos = nanos;
  }

  RequestDispatcher.RequestHandler keyDirectory(SimStore store, RequestDispatcher.RequestHandler directory) {
    return (from, payload, answer) -> {
      long nanos = directoryDelayNanos.getAsLong();
      if (nanos == 0) directory.asked(from, payload, answer);
      else time.handOverAfter(nanos, () -> store.loop().execute(() -> directory.asked(from, payload, answer)));
    };
  }
}
