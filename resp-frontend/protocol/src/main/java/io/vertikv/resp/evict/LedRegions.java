package io.vertikv.resp.evict;

import io.vertikv.txn.region.SharedLease;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The regions that a store leads, and which of them a round of eviction has to visit. Any thread.
 *
 * <p>A lower bound must hold since before the planner has got the store's previous answer. So the store counts its answers, each region
 * notes that count when it is measured, and a bound is valid only if it rests on a measurement with a lower count than the round's.
 */
final class LedRegions {
  /**
   * @param sampleKeys   how many of its keys the region has to sample
   * @param answersSoFar the store's answers up to that of the previous round; 0: the store has missed that round
   */
  record Visit(RegionEviction region, RoundRequest request, long sampleKeys, long answersSoFar) {}

  /**
   * Each region is either among the visited ones or in the sum.
   *
   * @param idleLeastBytes the lower bound of the regions in the sum
   */
  record Round(List<Visit> visits, SizeSum idle, long idleLeastBytes) {}

  private final LongSupplier nanoTime;
  private final Map<Long, RegionEviction> all = new TreeMap<>();
  private final Set<Long> active = new TreeSet<>();
  private final IdleRegions idle = new IdleRegions();
  private final SampleRotation rotation = new SampleRotation();
  /** The regions that were measured after the last answer. */
  private final Set<Long> late = new TreeSet<>();
  private long answers;
  private long answeredRound;

  LedRegions(LongSupplier nanoTime) { this.nanoTime = nanoTime; }

  synchronized void add(long id, RegionEviction region) {
    all.put(id, region);
    active.add(id);
  }

  /** Null: the region was not led here. */
  synchronized RegionEviction remove(long id) {
    idle.remove(id);
    active.remove(id);
    rotation.set(id, 0);
    return all.remove(id);
  }

  synchronized boolean has(long id) { return all.containsKey(id); }

  synchronized List<RegionEviction> all() { return List.copyOf(all.values()); }

  /** Returns the number of answers so far. */
  synchronized long measured(long id) {
    late.add(id);
    return answers;
  }

  synchronized void setEvictableKeys(long id, long keys) { rotation.set(id, keys); }

  /** The figures hold until {@link #becameActive}. @param lease see {@link IdleRegions}; valid until {@link #becameUnsettled} */
  synchronized void becameIdle(long id, SizeSum figures, SharedLease lease) {
    active.remove(id);
    idle.put(id, figures, lease);
  }

  synchronized void becameUnsettled(long id) { idle.dropLease(id); }

  synchronized void becameActive(long id) {
    idle.remove(id);
    if (all.containsKey(id)) active.add(id);
  }

  /** Before the answer to that round is sent. */
  synchronized void answered(long round) {
    if (round == answeredRound) return;
    answeredRound = round;
    answers++;
    late.clear();
  }

  synchronized Round round(RoundRequest request, boolean visitsAll) {
    Map<Long, Long> quotas = rotation.next(request.sampleShare());
    Set<Long> wanted = new TreeSet<>(visitsAll ? all.keySet() : request.orders().keySet());
    wanted.addAll(quotas.keySet());
    if (request.samples()) {
      wanted.addAll(late);
      idle.addUnproven(wanted, nanoTime.getAsLong());
    }
    wanted.forEach(this::becameActive);
    long answersSoFar = answeredRound == request.number() - 1 ? answers : 0;
    List<Visit> visits = active.stream()
        .map(id -> new Visit(all.get(id), request, quotas.getOrDefault(id, 0L), answersSoFar)).toList();
    return new Round(visits, idle.sum(), request.samples() && answersSoFar > 0 ? idle.sum().bytes() : 0);
  }
}
