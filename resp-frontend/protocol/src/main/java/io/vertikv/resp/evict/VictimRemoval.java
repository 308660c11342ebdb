package io.vertikv.resp.evict;

import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.events.ExpiredKeys;
import io.vertikv.resp.evict.VictimSearch.Victim;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Evicts a few keys of one region, by ordinary deletes. Each key is checked again, because it was chosen a round ago. */
final class VictimRemoval implements RegionOperation {
  static final int KEYS_MAX = 512;

  private final List<Victim> victims;
  private final EvictionPolicy policy;
  private final ExpiredKeys events;
  private final BooleanSupplier isStillOrdered;
  private final Consumer<Outcome> then;
  private Outcome outcome;

  /** @param locked the keys that stay because transactions hold them */
  record Outcome(int evictedKeys, int expiredKeys, long bytes, List<Bytes> locked) {
    static final Outcome NONE = new Outcome(0, 0, 0, List.of());
  }

  VictimRemoval(List<Victim> victims, EvictionPolicy policy, ExpiredKeys events, BooleanSupplier isStillOrdered,
      Consumer<Outcome> then) {
    this.victims = victims;
    this.policy = policy;
    this.events = events;
    this.isStillOrdered = isStillOrdered;
    this.then = then;
  }

  /** True while a Redis is followed, or commands are imported or restored: later commands of that source rely on its keys. */
  static boolean isSuspended(Tx tx) {
    return WriteFence.stopsRemovals(tx);
  }

  @Override
  public Mode mode() { return Mode.WRITE; }

  /** A region has one removal under way, and the clients that fill the limit on operations may wait for the room that it makes. */
  @Override
  public boolean is(OperationTrait trait) { return trait == OperationTrait.PART_OF_FAN_OUT; }

  @Override
  public void keys(Consumer<byte[]> each) { victims.forEach(victim -> each.accept(victim.key())); }

  @Override
  public void run(Tx tx) {
    outcome = Outcome.NONE;
    // On a worker not all locks are visible.
    if (tx.execution().hasTime() || !isStillOrdered.getAsBoolean() || isSuspended(tx)) return;
    tx.execution().tally().clear();
    events.begin(tx);
    List<Bytes> locked = new ArrayList<>();
    int evicted = 0;
    long bytes = 0;
    for (Victim victim : victims) {
      if (LeaderDuties.of(tx).isHeld(victim.key())) {
        locked.add(Bytes.of(victim.key()));
        continue;
      }
      KeyEntry entry = KeyEntry.inspect(tx, RedisKeys.keyOf(victim.key()));
      if (entry.exists() && !policy.mayEvict(entry.header().expires())) continue;
      bytes += victim.candidate().bytes();
      if (!entry.remove()) continue;
      EventKind.EVICTED.tell(tx, "evicted", entry.key());
      evicted++;
    }
    events.end(tx);
    outcome = new Outcome(evicted, tx.execution().tally().expiredKeys(), bytes, locked);
  }

  @Override
  public void completed() { then.accept(outcome); }

  /** The next measurement shows what is left to do. */
  @Override
  public void failed(RegionFailure failure) { then.accept(Outcome.NONE); }
}
