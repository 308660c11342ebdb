package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The locks that one batch has taken without waiting, in one round over all its regions. Unlike {@link AcquiredLocks} they need no order, since they
 * cannot be part of a deadlock. They have no heartbeats either: a batch that outlasts them is still checked by its prewrite. On the coordinator's loop.
 */
final class TriedLocks {
  private final Coordinator home;
  private final TransactionId owner;
  /** The units of each request without an answer, by the first of them. */
  private final Map<Bytes, List<byte[]>> unanswered = new LinkedHashMap<>();
  /** The units of each request that may have locked some of them. */
  private final List<List<byte[]>> granted = new ArrayList<>();
  private final Set<Bytes> busy = new HashSet<>();
  private RegionFailure refusal;
  private boolean released;

  TriedLocks(Coordinator home, TransactionId owner) {
    this.home = home;
    this.owner = owner;
  }

  /**
   * @param units at least one, and each once
   * @param onAnswer runs whenever a region has answered
   * @param then gets null if all regions have answered. It does not run after {@link #release}
   */
  void take(Collection<Bytes> units, Runnable onAnswer, Consumer<RegionFailure> then) {
    Collection<List<byte[]>> parts = home.byRegion(units.stream().map(Bytes::array).toList(), Function.identity());
    for (List<byte[]> part : parts) unanswered.put(Bytes.of(part.getFirst()), part);
    for (List<byte[]> part : parts) {
      Lock lock = new Lock(Lock.Intent.TRY, owner, part);
      home.steps().ask(lock, failure -> {
        answered(part, lock, failure);
        if (released) return;
        onAnswer.run();
        if (unanswered.isEmpty()) then.accept(refusal);
      });
    }
  }

  private void answered(List<byte[]> part, Lock lock, RegionFailure failure) {
    unanswered.remove(Bytes.of(part.getFirst()));
    if (failure == null) {
      home.answers().answered(part.getFirst());
      for (byte[] unit : lock.busy()) busy.add(Bytes.of(unit));
    } else {
      refusal = failure instanceof RegionFailure.Unknown
          ? new RegionFailure.Unavailable("no leader has answered")
          : failure;
    }
    // After a failure only the answer may have been lost.
    if (released) free(part);
    else granted.add(part);
  }

  /** The units of the requests that are under way. */
  List<byte[]> unanswered() {
    return unanswered.values().stream().flatMap(List::stream).toList();
  }

  /** True if the unit was tried, and another transaction had it. */
  boolean isBusy(Bytes unit) {
    return busy.contains(unit);
  }

  /** A region that has accepted a prewrite has released all locks of the transaction, and needs no further step. */
  void releasedBy(List<Prewrite> accepted) {
    Set<Bytes> prewritten = new HashSet<>();
    for (Prewrite part : accepted) for (Participant.Held unit : part.held()) prewritten.add(Bytes.of(unit.key()));
    granted.removeIf(part -> part.stream().map(Bytes::of).anyMatch(prewritten::contains));
  }

  /** Releases all locks, also those that are granted later. */
  void release() {
    released = true;
    granted.forEach(this::free);
    granted.clear();
  }

  private void free(List<byte[]> part) {
    home.steps().ask(new Lock(Lock.Intent.FREE, owner, List.of(part.getFirst())), _ -> {});
  }
}
