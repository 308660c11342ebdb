package io.vertikv.proof.sim.ledger;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.proof.check.online.LeaseLosses;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.RowObservers;
import io.vertikv.txn.region.cache.CacheBudget;
import io.vertikv.txn.region.cache.RowHandovers;
import io.vertikv.txn.region.execute.ColdReader;
import io.vertikv.txn.region.execute.ColdReads;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.execute.RoundOrder;
import io.vertikv.txn.region.execute.Rounds;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.merge.MergeState;
import io.vertikv.txn.region.replica.RegionHost;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A store outside of the cluster that has a replica of every region, applies the agreed logs one entry at a time, never crashes
 * and never takes a snapshot: what the others hold must be what it held when it was where they are.
 */
public final class ReferenceStore {
  /** A check of the counters reads the region, so it follows only one in so many entries, and each split and merge. */
  private static final int ENTRIES_PER_COUNT = 32;

  private final MemoryEngine engine = new MemoryEngine();
  private final Loop idle;
  private final TimestampSource timestamps;
  private final RegionConfig config;
  private final WatchedChanges format;
  private final Map<Long, Copy> copies = new TreeMap<>();
  private final Map<Long, Copy> merged = new TreeMap<>();
  private final Set<SharedSettings> settings = new HashSet<>(Set.of(SharedSettings.NONE));

  private long appliedEntries;
  private boolean checksCounters;

  private final class Copy {
    final long region;
    final RegionExecutor executor;
    /** What it had applied when it began. */
    final long base;
    /** By what was applied since. */
    final List<RegionDigest> digests = new ArrayList<>();
    RegionRecord record;
    /** Null: the region is not frozen. */
    MergeState.Frozen frozen;

    Copy(long region, RegionRecord record) {
      this.region = region;
      this.record = record;
      Region begun = new Region(region, record.range(), record.epoch(), Membership.UNINITIALISED);
      executor = new RegionExecutor(
          new RegionExecutor.Parts(begun, idle, engine, timestamps, Runnable::run, Runnable::run,
              new ColdReader(new ColdReads(engine, Runnable::run, 1, idle::nanoTime), idle),
              new Rounds(idle, new RoundOrder()), Runnable::run,
              Runnable::run,
              RegionTimings.NONE,
              new SplittableRandom(0), new CacheBudget(config.versionCacheBytesMax()), new RowHandovers(),
              new WorkBudget(config.workBytesMax()), new HistoryHolds(config.retentionMillis()),
              ClusterVersion.newest(), new MonotonicClocks(0, idle::nanoTime, 0), new CommittedChanges(),
              new RowObservers(), format, Optional.empty()),
          config, engine, (target, entries) -> {});
      base = RegionHost.appliedIndex(engine, region);
      look();
    }

    void look() { digests.add(RegionDigest.of(engine, region, record.range())); }
  }

  public ReferenceStore(Loop idle, TimestampSource timestamps, RegionConfig config, ChangeFormat format,
      List<FoundedRegion> regions) {
    this.idle = idle;
    this.timestamps = timestamps;
    this.config = config;
    this.format = new WatchedChanges(format);
    EngineBatch batch = new EngineBatch();
    for (FoundedRegion region : regions) region.put(batch);
    engine.write(batch);
    for (FoundedRegion region : regions) copies.put(region.id(), new Copy(region.id(), region.record()));
    mustCoverTheKeySpace();
  }

  /** Without those that were merged. */
  Set<Long> regions() {
    return copies.keySet();
  }

  /** Says which regions have come into being by it. */
  List<Long> apply(long region, LogEntry entry) {
    EngineBatch batch = new EngineBatch();
    Copy copy = copies.get(region);
    copy.executor.apply(List.of(entry), batch);
    if (entry.kind() == EntryKind.MEMBERSHIP) GroupRecord.put(region, (MembershipPayload) entry.payload(), batch);
    engine.write(batch);
    engine.flush();
    appliedEntries++;
    RegionRecord before = copy.record;
    copy.record = RegionRecord.read(engine, region).orElseThrow();
    copy.look();
    checkThaw(copy);
    AppliedState state = AppliedState.read(engine, region, ReadTier.DISK);
    settings.add(state.settings);
    format.applied(state.commitTs);
    boolean sameRange = before.range().equals(copy.record.range());
    List<Long> born = sameRange ? List.of() : born();
    if (checksCounters && (!sameRange || entry.index() % ENTRIES_PER_COUNT == 0)) {
      RegionCounters.check(engine, region, copy.record.range());
      for (long child : born) RegionCounters.check(engine, child, copies.get(child).record.range());
    }
    return born;
  }

  /** @param applies the run's keys are Redis', and all its splits divide the counters */
  public void checkCounters(boolean applies) {
    checksCounters = applies;
  }

  /** A region may thaw only when its merge cannot be committed any more, because the left region has left the epoch of the freeze. */
  private void checkThaw(Copy right) {
    MergeState.Frozen before = right.frozen;
    right.frozen = MergeState.read(engine, right.region).orElse(MergeState.NONE).frozen();
    if (before == null || right.frozen != null) return;
    Copy left = copies.get(before.left());
    SimViolation.check(left == null || !left.record.epoch().equals(before.leftEpoch()),
        "region %s thaws while region %s can still take it over", right.region, before.left());
  }

  private List<Long> born() {
    List<Long> born = new ArrayList<>();
    Map<Long, RegionRecord> all = RegionRecord.all(engine);
    copies.forEach((id, copy) -> {
      if (!all.containsKey(id)) merged.put(id, copy);
    });
    copies.keySet().retainAll(all.keySet());
    all.forEach((id, record) -> {
      if (copies.containsKey(id)) return;
      copies.put(id, new Copy(id, record));
      born.add(id);
    });
    mustCoverTheKeySpace();
    return born;
  }

  /** Without gap or overlap. */
  private void mustCoverTheKeySpace() {
    List<KeyRange> ranges = copies.values().stream().map(copy -> copy.record.range())
        .sorted((one, other) -> Arrays.compareUnsigned(one.start(), other.start())).toList();
    for (int i = 0; i < ranges.size(); i++) {
      byte[] before = i == 0 ? new byte[0] : ranges.get(i - 1).end();
      SimViolation.check(Arrays.equals(before, ranges.get(i).start()), "regions do not cover the key space: %s",
          ranges);
    }
    SimViolation.check(ranges.getLast().unbounded(), "regions do not cover the key space: %s", ranges);
  }

  // ---- what all have agreed on

  public LeaseLosses losses() { return format; }

  public FilterJournals journals() { return format.journals(); }

  /** The name of a lease that some region has in its own state, and that has not lapsed by this time. */
  public Optional<String> anyLease(long nowMillis) {
    return copies.keySet().stream()
        .flatMap(region -> AppliedState.read(engine, region, ReadTier.DISK).leases.at(nowMillis).all().stream())
        .map(lease -> new String(lease.name().array(), StandardCharsets.ISO_8859_1)).findFirst();
  }

  /** What a region's replicas begin with: everything up to here is its parent's. */
  long base(long region) {
    return copy(region).base;
  }

  private Copy copy(long region) { return copies.getOrDefault(region, merged.get(region)); }

  boolean isMerged(long region) { return merged.containsKey(region); }

  /** False for entries of a region that were applied only after it was merged. */
  public boolean hasDigestAt(long region, long index) {
    return index - copy(region).base < copy(region).digests.size();
  }

  /** The region that ends where this one begins; 0: there is none. */
  public long leftOf(KeyRange range) {
    for (Copy each : copies.values())
      if (range.start().length > 0 && Arrays.equals(each.record.range().end(), range.start())) return each.region;
    return 0;
  }

  /** What an engine must hold of the region that has applied that far; somebody has. */
  public RegionDigest digestAt(long region, long index) {
    Copy copy = copy(region);
    return copy.digests.get((int) (index - copy.base));
  }

  /** True if some region has had these settings. */
  public boolean hasHad(SharedSettings shared) {
    return settings.contains(shared);
  }

  /** The one that has the key now. */
  public long regionAt(byte[] key) {
    for (Copy each : copies.values()) if (each.record.range().contains(key)) return each.region;
    throw new SimViolation("nobody has a key");
  }

  public Membership membership(long region) { return GroupRecord.membership(engine, region).orElseThrow(); }

  public PeerAddresses addresses(long region) { return GroupRecord.addresses(engine, region).orElseThrow(); }

  public long appliedEntries() { return appliedEntries; }

  public EngineReader engine() { return engine; }
}
