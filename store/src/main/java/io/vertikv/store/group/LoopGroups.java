package io.vertikv.store.group;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.RequestDispatcher;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * All groups of one loop, and what other stores say to them. The messages of a frame are stepped first and each group
 * is pumped once after them, so that what a frame causes leaves in one frame too.
 */
public final class LoopGroups implements Mailbox {
  /** A message for a group that does not exist here: the chance to create it. */
  public interface UnknownGroups {
    /** Null: drop the message. */
    RaftGroup meet(long fromStore, GroupMessage message);
  }

  /** Hears that a group broke over what it was given. */
  public interface Breakdown {
    void broke(RaftGroup group, RuntimeException evidence);
  }

  private final RequestDispatcher requests;
  private final UnknownGroups strangers;
  private final OtherStores stores;
  private final PeerReturns returns;
  /** Null: nobody is told who has left. */
  private RemovalNotices notices;
  /** Null on all loops but the home loop. */
  private StoreHeartbeats heartbeats;
  private Breakdown breakdown = (group, evidence) -> {
    throw evidence;
  };
  private LongPredicate admitted = _ -> true;
  private final LinkedHashMap<Long, RaftGroup> groups = new LinkedHashMap<>();
  private final Set<RaftGroup> touched = new LinkedHashSet<>();

  public LoopGroups(Loop loop, RequestDispatcher requests, UnknownGroups strangers, OtherStores stores) {
    this.stores = stores;
    this.requests = requests;
    this.strangers = strangers;
    returns = new PeerReturns(loop, groups::get, (group, store) -> guard(group, () -> group.liveness().wakeFor(store)));
  }

  /** From now on peers that have left are told so when they send messages. */
  public void tellDeparted(RemovalNotices told) {
    notices = told;
  }

  /** On the home loop, before the start. */
  public void passStoreHeartbeatsTo(StoreHeartbeats receiver) {
    heartbeats = receiver;
  }

  /** From now on what one group throws is told, and the others are not bothered with it. */
  public void onBreakdown(Breakdown told) {
    breakdown = told;
  }

  /** From now on the Raft messages and removal notices of other stores than these are dropped. */
  public void admit(LongPredicate stores) {
    admitted = stores;
  }

  boolean admits(long store) { return admitted.test(store); }

  public void add(RaftGroup group) { groups.put(group.id(), group); }

  public void remove(long group) { groups.remove(group); }

  /** Null: not here. */
  public RaftGroup group(long id) {
    return groups.get(id);
  }

  public Collection<RaftGroup> all() { return groups.values(); }

  @Override
  public void received(long fromStore, List<GroupMessage> messages) {
    if (!admitted.test(fromStore)) return;
    RaftGroup last = null;
    for (int i = 0; i < messages.size(); i++) {
      GroupMessage message = messages.get(i);
      if (message.group() == StoreHeartbeats.GROUP && heartbeats != null) {
        heartbeats.received(fromStore, message.message());
        continue;
      }
      RaftGroup group = groupOf(fromStore, message);
      // A peer id is never used again: what was meant for another peer is from another time.
      if (group == null || group.peer() != message.toPeer()) continue;
      if (notices != null && group.peers().hasLeft(message.message().from())) {
        notices.heardFrom(fromStore, group.id(), message.message().from());
        continue;
      }
      if (message.replicatedIndex() != 0) group.retention().announced(message.replicatedIndex());
      guard(group, () -> group.step(fromStore, message.message()));
      if (group != last) touched.add(group);
      last = group;
    }
    for (RaftGroup group : touched) guard(group, group::pump);
    touched.clear();
  }

  private RaftGroup groupOf(long fromStore, GroupMessage message) {
    RaftGroup here = groups.get(message.group());
    return here != null ? here : strangers.meet(fromStore, message);
  }

  private void guard(RaftGroup group, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException evidence) {
      broke(group, evidence);
    }
  }

  /** Something shows that the group's replica here is broken. */
  void broke(RaftGroup group, RuntimeException evidence) {
    breakdown.broke(group, evidence);
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    requests.asked(fromStore, payload, answer);
  }

  /** About once a second: notifies the groups of links that have opened or broken without an event. */
  public void checkLinks() {
    for (long store : stores.changed()) {
      if (stores.reaches(store)) linkLost(store);
      else connected(store);
    }
  }

  /** This store supports that store no more, so the followers of its leaders campaign unless they hear from them. */
  public void supportWithdrawn(long store) {
    notifyGroups(liveness -> liveness.leadersLost(store));
  }

  @Override
  public void connected(long store) {
    stores.note(store, true);
    notifyGroups(liveness -> liveness.storeFound(store));
    for (RaftGroup group : groups.values()) if (group.liveness().awaitsWakeFor(store)) returns.add(store, group);
    returns.advance();
  }

  @Override
  public void disconnected(long store) {
    requests.disconnected(store);
    linkLost(store);
  }

  private void linkLost(long store) {
    stores.note(store, false);
    returns.storeLost(store);
    stores.supports().of(store).endEpoch();
    notifyGroups(liveness -> liveness.storeLost(store));
  }

  private void notifyGroups(Consumer<PeerLiveness> news) {
    for (RaftGroup group : List.copyOf(groups.values())) guard(group, () -> news.accept(group.liveness()));
  }
}
