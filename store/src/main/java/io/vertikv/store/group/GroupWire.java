package io.vertikv.store.group;

import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.message.Envelope;
import io.vertikv.store.group.catchup.CatchUpBudget;
import io.vertikv.store.group.catchup.CatchUpLane;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The way of all groups of one loop to other stores. Whatever they send in a turn leaves together: the first message asks
 * for one flush behind what the loop has queued. How many may ask for votes at a time is decided here too, and which may send old entries.
 */
public final class GroupWire {
  private final Loop loop;
  private final Transport transport;
  private final ElectionLimiter elections = new ElectionLimiter();
  private final RefusedEntries refused = new RefusedEntries();
  private final OtherStores stores;
  private final CatchUpBudget budget;
  private final BooleanSupplier announces;
  private final Map<Long, CatchUpLane> lanes = new HashMap<>();
  private BooleanSupplier mayLeadAlone = () -> true;
  private boolean flushing;

  /** For groups whose peers catch up at any rate. */
  public GroupWire(Loop loop, Transport transport, OtherStores stores) {
    this(loop, transport, stores, new CatchUpBudget(0, RaftConfig.defaults().inflightBytesMax()), () -> true);
  }

  /** @param announces whether the cluster's version lets leaders announce what all peers have */
  public GroupWire(Loop loop, Transport transport, OtherStores stores, CatchUpBudget budget,
      BooleanSupplier announces) {
    this.budget = budget;
    this.announces = announces;
    this.stores = stores;
    this.loop = loop;
    this.transport = transport;
  }

  /** Before the groups start: a group's only voter waits for this condition before it first leads. */
  public void leadAloneOnly(BooleanSupplier when) {
    mayLeadAlone = when;
  }

  boolean mayLeadAlone() { return mayLeadAlone.getAsBoolean(); }

  ElectionLimiter elections() { return elections; }

  RefusedEntries refused() { return refused; }

  OtherStores stores() { return stores; }

  boolean announces() { return announces.getAsBoolean(); }

  CatchUpLane laneTo(long store) { return lanes.computeIfAbsent(store, _ -> new CatchUpLane(loop, budget, store)); }

  /** @param replicatedIndex see {@link GroupMessage} */
  void send(long group, long store, Envelope envelope, long replicatedIndex) {
    transport.send(store, new GroupMessage(group, envelope.to(), envelope.message(), replicatedIndex));
    if (flushing) return;
    flushing = true;
    loop.execute(this::flush);
  }

  private void flush() {
    flushing = false;
    transport.flush();
  }
}
