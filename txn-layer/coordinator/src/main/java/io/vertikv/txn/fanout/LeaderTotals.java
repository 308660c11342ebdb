package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.SharedLease;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The leaders of one loop, with running totals of their counters. A query adds each leader that it has found settled to a total, and the
 * leader withdraws at its next change. So a query visits only the leaders that have run something since the last query. On that loop.
 */
public final class LeaderTotals {
  /** What the leaders of one total have in common. The first byte keeps apart the key spaces, of which a query may want only some. */
  private record Group(SharedLease lease, long settingsNumber, int firstByte) {}

  private final Map<Long, Leader> all = new LinkedHashMap<>();
  /** The leaders that are in no total. */
  private final Set<Leader> unsummed = new LinkedHashSet<>();
  private final Map<Group, Total> totals = new LinkedHashMap<>();
  /** The summed leaders that have keys with a TTL. */
  private final NavigableSet<Leader> expiring = new TreeSet<>(
      Comparator.<Leader>comparingLong(leader -> leader.settled.nextDueMillis())
          .thenComparingLong(leader -> leader.id));

  /** The replica begins to serve. */
  public void add(long region, CountedReplica replica) {
    remove(region);
    Leader leader = new Leader(region, replica);
    all.put(region, leader);
    unsummed.add(leader);
  }

  public void remove(long region) {
    Leader leader = all.remove(region);
    if (leader == null) return;
    leader.withdraw();
    unsummed.remove(leader);
  }

  /** Adds the totals that are exact at this moment to the report, and returns the leaders that are left to visit. */
  List<Leader> report(CounterQuery query, ExpiryTime time, long nowNanos, CounterReport report) {
    // Several sections are asked for only after a fault, and cut through every total.
    if (query.sections().size() > 1) return List.copyOf(all.values());
    while (!expiring.isEmpty() && mayHaveExpired(expiring.first().settled, time)) expiring.first().withdraw();
    KeyRange section = query.sections().getFirst();
    for (Total total : List.copyOf(totals.values())) {
      if (total.liesOutside(section)) continue;
      if (total.group.settingsNumber == query.settingsNumber() && total.group.lease.holds(nowNanos))
        total.report(section, report);
      else new ArrayList<>(total.leaders).forEach(Leader::withdraw);
    }
    return List.copyOf(unsummed);
  }

  /** Readers on other loops advance a region's time of expiry unnoticed, so this assumes the latest time that a region may have. */
  private static boolean mayHaveExpired(CountedReplica.Settled settled, ExpiryTime time) {
    return settled.nextDueMillis() != Long.MAX_VALUE
        && (!time.mayFall() || settled.nextDueMillis() < time.wallMillis() + ExpiryTime.FALL_MILLIS_MIN);
  }

  /** A replica that serves, and its part in a total. */
  final class Leader {
    private final long id;
    private final CountedReplica replica;
    private final Runnable changed = this::withdraw;
    /** Null: the leader is in no total, and the fields below are void. */
    private Total total;
    private CountedReplica.Settled settled;
    private byte[] start;
    private long digest;

    private Leader(long id, CountedReplica replica) {
      this.id = id;
      this.replica = replica;
    }

    CountedReplica replica() { return replica; }

    /** After the replica's refresh: enters its counters into a total, if the next query can probably use them. True: it has done so. */
    boolean sumIfSettled(ExpiryTime time, long nowNanos) {
      if (!unsummed.contains(this)) return false;
      settled = replica.watch(changed);
      if (settled == null || mayHaveExpired(settled, time) || !settled.lease().holds(nowNanos)) return false;
      start = replica.range().start();
      digest = replica.digest();
      Group group = new Group(settled.lease(), replica.settings().number(), start.length == 0 ? 0 : start[0]);
      total = totals.computeIfAbsent(group, _ -> new Total(group, replica.settings()));
      total.leaders.add(this);
      total.count(this, 1);
      if (settled.nextDueMillis() != Long.MAX_VALUE) expiring.add(this);
      unsummed.remove(this);
      return true;
    }

    private void withdraw() {
      if (total == null) return;
      expiring.remove(this);
      total.count(this, -1);
      total.leaders.remove(this);
      if (total.leaders.isEmpty()) totals.remove(total.group);
      total = null;
      unsummed.add(this);
    }
  }

  /** The sums of the leaders of one group. */
  private static final class Total {
    private final Group group;
    private final SharedSettings settings;
    private final NavigableSet<Leader> leaders = new TreeSet<>(
        Comparator.<Leader, byte[]>comparing(leader -> leader.start, Arrays::compareUnsigned)
            .thenComparingLong(leader -> leader.id));
    private long[] counters = new long[0];
    private long digest;

    Total(Group group, SharedSettings settings) {
      this.group = group;
      this.settings = settings;
    }

    void count(Leader leader, int sign) {
      long[] own = leader.settled.counters();
      if (own.length > counters.length) counters = Arrays.copyOf(counters, own.length);
      for (int i = 0; i < own.length; i++) counters[i] += sign * own[i];
      digest += sign * leader.digest;
    }

    boolean liesOutside(KeyRange section) {
      return Arrays.compareUnsigned(leaders.last().start, section.start()) < 0
          || !section.unbounded() && Arrays.compareUnsigned(leaders.first().start, section.end()) >= 0;
    }

    /** The leaders that begin outside the section withdraw first. */
    void report(KeyRange section, CounterReport report) {
      while (!leaders.isEmpty() && !section.contains(leaders.first().start)) leaders.first().withdraw();
      while (!leaders.isEmpty() && !section.contains(leaders.last().start)) leaders.last().withdraw();
      if (leaders.isEmpty()) return;
      report.settings = settings;
      report.sections().getFirst().count(counters);
      report.sections().getFirst().digest += digest;
    }
  }
}
