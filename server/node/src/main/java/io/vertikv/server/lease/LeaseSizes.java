package io.vertikv.server.lease;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Estimates what each lease keeps on one store. Changes are ordered by time, so a lease's share is a key range. Replaced versions are not, and
 * {@code gc.retention} keeps some too: a snapshot lease is charged with what they have grown by since it was first seen. For one thread at a time; blocks.
 */
public final class LeaseSizes {
  /** The automatic limit is never lower: a disk that others have filled does not end a lease that would free next to nothing. */
  private static final long AUTO_BYTES_MIN = 64 << 20;

  /** A replica that has leases. @param changeLogs the keys at which they lie */
  public record Replica(KeyRange range, List<byte[]> changeLogs, RetentionLeases leases) {}

  /** What a lease keeps in one replica. */
  private record Share(RetentionLease lease, long changeBytes, long versionBytes) {}

  /** What a lease keeps in all replicas. */
  private static final class Total {
    /** The number of shares with each timestamp. */
    final NavigableMap<Long, Integer> fromTs = new TreeMap<>();
    /** The regions that keep changes for the lease. */
    final Set<Long> withChanges = new HashSet<>();
    long untilMillis;
    long changeBytes;
    long versionBytes;
    /** The least that replaced versions have taken during the lease's life. */
    long versionBytesBefore = Long.MAX_VALUE;

    /** @param sign 1 adds the share, and -1 takes it away */
    void count(long region, Share share, int sign) {
      if (sign > 0 && share.changeBytes > 0) withChanges.add(region);
      else withChanges.remove(region);
      fromTs.merge(share.lease.fromTs(), sign, (before, more) -> before + more == 0 ? null : before + more);
      untilMillis = Math.max(untilMillis, share.lease.untilMillis());
      changeBytes += sign * share.changeBytes;
      versionBytes += sign * share.versionBytes;
    }
  }

  private final ToLongFunction<KeyRange> historyBytes;
  /** By region. */
  private final Map<Long, List<Share>> shares = new HashMap<>();
  /** By the lease's name. */
  private final Map<Bytes, Total> totals = new HashMap<>();

  /** @param historyBytes estimates a range of the family HISTORY */
  public LeaseSizes(ToLongFunction<KeyRange> historyBytes) {
    this.historyBytes = historyBytes;
  }

  /**
   * @param configured {@code disk.lease-max}; 0: as much as is still free, which is half of what would be free without the lease
   * @param spareBytes what is free above {@code disk.free-min}
   */
  public static long bytesMax(long configured, long spareBytes) {
    return configured > 0 ? configured : Math.max(AUTO_BYTES_MIN, spareBytes);
  }

  /** Measures a replica, in place of what was known of its region. */
  public void put(long region, Replica replica) {
    long versionBytes = replica.leases.keep(RetentionLease.Kind.SNAPSHOT)
        ? historyBytes.applyAsLong(HistoryKeys.versionsOf(replica.range))
        : 0;
    List<Share> own = replica.leases.all().stream().map(lease -> new Share(lease, changeBytes(replica, lease),
        lease.kinds().contains(RetentionLease.Kind.SNAPSHOT) ? versionBytes : 0)).toList();
    remove(region);
    shares.put(region, own);
    for (Share share : own) totals.computeIfAbsent(share.lease.name(), _ -> new Total()).count(region, share, 1);
  }

  /** The region has no replica here, or no lease. */
  public void remove(long region) {
    List<Share> own = shares.remove(region);
    if (own != null) for (Share share : own) totals.get(share.lease.name()).count(region, share, -1);
  }

  /** The regions whose share of the lease a renewal can lower. */
  public Set<Long> regionsWithChanges(Bytes lease) {
    return totals.containsKey(lease) ? Set.copyOf(totals.get(lease).withChanges) : Set.of();
  }

  /** Forgets all replicas, but not what the versions of these leases took at their start. The caller measures all replicas again. */
  public void reset(Set<Bytes> continued) {
    List.copyOf(shares.keySet()).forEach(this::remove);
    totals.keySet().retainAll(continued);
  }

  /** The leases of the cluster's record, the largest first. A replica that was measured before a renewal has the earlier timestamp. */
  public List<LeaseReadings.Usage> usages(RetentionLeases record) {
    Map<Bytes, Long> bytes = new HashMap<>();
    for (LeaseReadings.Usage measured : usages(0)) bytes.put(measured.name(), measured.bytes());
    return record.all().stream()
        .map(lease -> new LeaseReadings.Usage(lease.name(), lease.fromTs(), bytes.getOrDefault(lease.name(), 0L)))
        .sorted(Comparator.comparingLong(LeaseReadings.Usage::bytes).reversed()).toList();
  }

  /** The regions' own leases that have not lapsed, the largest first. */
  public List<LeaseReadings.Usage> usages(long nowMillis) {
    totals.values().removeIf(total -> total.fromTs.isEmpty());
    List<LeaseReadings.Usage> usages = new ArrayList<>();
    totals.forEach((name, total) -> {
      boolean lapsed = total.untilMillis <= nowMillis;
      total.versionBytesBefore = lapsed ? Long.MAX_VALUE : Math.min(total.versionBytesBefore, total.versionBytes);
      if (lapsed) return;
      usages.add(new LeaseReadings.Usage(name, total.fromTs.firstKey(),
          total.changeBytes + total.versionBytes - total.versionBytesBefore));
    });
    usages.sort(Comparator.comparingLong(LeaseReadings.Usage::bytes).reversed());
    return List.copyOf(usages);
  }

  private long changeBytes(Replica replica, RetentionLease lease) {
    if (!lease.kinds().contains(RetentionLease.Kind.CHANGES)) return 0;
    return replica.changeLogs.stream()
        .mapToLong(log -> historyBytes.applyAsLong(ChangeLog.between(log, lease.fromTs(), Long.MAX_VALUE - 1))).sum();
  }
}
