package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.Handover;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;

/** The places inside of the stores at which an aimed fault can strike. Nothing happens at a place until a fault sets it. */
public final class FaultPoints {
  /** A part of a snapshot. */
  public static final String INGESTION = "an ingestion";

  private final SimScheduler time;
  /** By region. */
  private final Map<Long, Long> decisionsLateUntilNanos = new HashMap<>();
  private Consumer<SimNode> jointAppendListener = _ -> {};
  private Consumer<SimReplica> partListener = _ -> {};
  /** By the store and the group. */
  private final Map<List<Long>, Long> silentUntilNanos = new HashMap<>();
  private BiConsumer<Long, String> snapshotListener = (_, _) -> {};
  private LongSupplier requestDelayNanos = () -> 0;
  private ToLongBiFunction<SimStore, Handover> handoverListener = (_, _) -> 0;

  FaultPoints(SimScheduler time) { this.time = time; }

  /** The listener hears of each part of a joint append, before the node's log gets it. */
  public void onJointAppend(Consumer<SimNode> listener) {
    jointAppendListener = listener;
  }

  void appendsJointly(SimNode node) { jointAppendListener.accept(node); }

  /** The listener hears of each leader that is about to propose its part of a replicated joint commit. */
  public void onJointPart(Consumer<SimReplica> listener) {
    partListener = listener;
  }

  void proposesPart(SimReplica leader) { partListener.accept(leader); }

  /** For so long, the Raft messages of this store's replica are lost. Its other groups go on. */
  public void silence(long store, long group, long nanos) {
    silentUntilNanos.put(List.of(store, group), time.nowNanos() + nanos);
  }

  public void endSilences() { silentUntilNanos.clear(); }

  /** The store's transport for Raft, which loses what {@link #silence} names. */
  Transport silenceable(long self, Transport transport) {
    return new Transport() {
      @Override
      public void send(long store, GroupMessage message) {
        if (silentUntilNanos.isEmpty()
            || silentUntilNanos.getOrDefault(List.of(self, message.group()), 0L) <= time.nowNanos())
          transport.send(store, message);
      }

      @Override
      public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
        transport.request(store, payload, deadlineNanos, reply);
      }

      @Override
      public void flush() { transport.flush(); }
    };
  }

  /** The listener hears the id of a store that is in the middle of a snapshot, and of which part. */
  public void onSnapshotStep(BiConsumer<Long, String> listener) {
    snapshotListener = listener;
  }

  void snapshotStep(long store, String part) { snapshotListener.accept(store, part); }

  /** For so long, the commits and rollbacks of transactions over several regions do not reach this region. */
  public void delayDecisions(long region, long nanos) {
    decisionsLateUntilNanos.put(region, time.nowNanos() + nanos);
  }

  /** How much later the operation reaches the region; 0: at once. */
  long delayNanos(long region, RegionOperation operation) {
    long nanos = decisionsLateUntilNanos.getOrDefault(region, 0L) - time.nowNanos();
    return nanos > 0 && operation.toString().equals(Decision.class.getSimpleName()) ? nanos : 0;
  }

  /** The listener hears of each handover that a store receives, and returns by how many nanoseconds its coordinator gets it later. */
  public void onHandover(ToLongBiFunction<SimStore, Handover> listener) {
    handoverListener = listener;
  }

  /** @param takeOver runs on the calling loop, at once or later */
  void receivesHandover(SimStore store, Handover handover, Runnable takeOver) {
    long nanos = handoverListener.applyAsLong(store, handover);
    SimLoop loop = (SimLoop) time.running();
    if (nanos == 0) takeOver.run();
    else time.handOverAfter(nanos, () -> loop.execute(takeOver));
  }

  /** @param nanos draws the delay of each request for a {@link #delayable} handler; 0: that request is not delayed */
  public void delayRequests(LongSupplier nanos) {
    requestDelayNanos = nanos;
  }

  /** The requests then arrive on the home loop. */
  RequestDispatcher.RequestHandler delayable(SimStore store, RequestDispatcher.RequestHandler handler) {
    return (from, payload, answer) -> {
      long nanos = requestDelayNanos.getAsLong();
      if (nanos == 0) handler.asked(from, payload, answer);
      else time.handOverAfter(nanos, () -> store.loop().execute(() -> handler.asked(from, payload, answer)));
    };
  }
}
