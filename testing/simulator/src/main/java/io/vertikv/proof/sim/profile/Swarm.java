package io.vertikv.proof.sim.profile;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.store.raftlog.writer.SyncMode;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The features of one run, and which of them have acted in it. Each is drawn from the seed and its own name, so a new
 * feature changes no other draw. A run with everything would get nothing done; one with few features reaches deep states
 * (Groce et al., "Swarm testing", 2012).
 */
public final class Swarm {
  /** One in this many runs with eviction may evict any key; one in this many with snapshots must keep them all, or asked for search has no other workload. */
  private static final int RUNS_PER_VARIANT = 4;
  /** The documented causes of TOOOLD: an unreachable node, SWAPDB, and an old cluster version. */
  private static final Set<SimFeature> END_SNAPSHOTS = Set.of(SimFeature.PARTITIONS, SimFeature.PAUSES,
      SimFeature.MESSAGE_LOSS, SimFeature.SLOW_NETWORK, SimFeature.STORMS, SimFeature.FLUSHES, SimFeature.UPGRADE,
      SimFeature.CUT_LINKS, SimFeature.LONG_DELAYS, SimFeature.STOPPED_NODES);

  private final SimRandom random;
  private final Set<SimFeature> forced = EnumSet.noneOf(SimFeature.class);
  private final Set<SimFeature> present = EnumSet.noneOf(SimFeature.class);
  private final Set<SimFeature> acted = EnumSet.noneOf(SimFeature.class);
  private final Set<SimFeature> actedUnderFaults = EnumSet.noneOf(SimFeature.class);
  private final boolean focused;
  /** The run asks for no feature. */
  private final boolean isFree;
  private final boolean copySite;
  private final boolean snapshotsSurvive;
  private final boolean cacheIsAlone;
  private final boolean hasOnlyHistories;
  private boolean healed;

  /**
   * @param with    present whatever the seed draws, with their prerequisites
   * @param without absent, unless they are in {@code with}
   * @param focused the run looks for one thing, so it draws no other workloads or parts of the cluster
   */
  public Swarm(SimRandom random, Focus focus, Set<SimFeature> with, Set<SimFeature> without, boolean focused) {
    this.random = random;
    this.focused = focused;
    copySite = focus == Focus.COPY_SITE;
    with.forEach(this::force);
    focus.with().forEach(this::force);
    Set<SimFeature> absent = EnumSet.noneOf(SimFeature.class);
    absent.addAll(without);
    absent.addAll(focus.without());
    if (focused) absent.addAll(SimFeature.SICKNESSES);
    if (focused || copySite) absent.add(SimFeature.LONG_ABSENCES);
    if (!Collections.disjoint(forced, SimFeature.NEED_OTHERS)) absent.add(SimFeature.SINGLE_NODE);
    if (!Collections.disjoint(forced, SimFeature.NEED_FOUNDERS)) absent.add(SimFeature.GROWTH);
    if (SimFeature.SICKNESSES.stream().anyMatch(each -> forced.contains(each) && !SimFeature.SLOWING.contains(each)))
      absent.add(SimFeature.RECOVERY);
    isFree = !focused && forced.isEmpty();
    if (!isFree) absent.addAll(SimFeature.OF_FREE_RUNS);
    draw(absent);
    if (has(SimFeature.SECOND_COPY)) {
      for (SimFeature each : SimFeature.values())
        if (!each.isOfCopies() && !SimFeature.AT_COPY_SITES.contains(each)) absent.add(each);
      draw(absent);
    }
    if (has(SimFeature.SINGLE_NODE)) absent.addAll(SimFeature.NEED_OTHERS);
    else if (has(SimFeature.GROWTH)) absent.addAll(SimFeature.NEED_FOUNDERS);
    draw(absent);
    if (isFree && has(SimFeature.REPLICA_LOWERING)) absent.addAll(SimFeature.PREVENT_LOWERING);
    draw(absent);
    snapshotsSurvive = focus == Focus.SNAPSHOTS
        || !focused && Collections.disjoint(forced, END_SNAPSHOTS) && isVariant(SimFeature.SNAPSHOTS);
    // During an upgrade the cache may never begin.
    cacheIsAlone = focused
        ? has(SimFeature.EVICTION)
        : forced.isEmpty() && isVariant(SimFeature.EVICTION) && !has(SimFeature.UPGRADE);
    if (snapshotsSurvive) absent.addAll(END_SNAPSHOTS);
    // Beside many workloads, search gets few of the steps.
    boolean searchIsAlone = forced.equals(Set.of(SimFeature.SEARCH, SimFeature.FRONT_END))
        && isVariant(SimFeature.SEARCH);
    for (SimFeature each : SimFeature.values()) {
      boolean writes = each.kind() == SimFeature.Kind.HISTORY || each.kind() == SimFeature.Kind.WORKLOAD
          || each == SimFeature.SERVICE_CHECK;
      if (cacheIsAlone && writes && each != SimFeature.EVICTION) absent.add(each);
      if (searchIsAlone && writes && each != SimFeature.SEARCH) absent.add(each);
      if (has(SimFeature.WRITE_FENCE) && (writes || each == SimFeature.UPGRADE)) absent.add(each);
    }
    draw(absent);
    hasOnlyHistories = present.stream()
        .noneMatch(each -> each.kind() == SimFeature.Kind.WORKLOAD && each != SimFeature.DIRECT_REQUESTS);
  }

  private void force(SimFeature feature) {
    forced.add(feature);
    feature.prerequisites().forEach(this::force);
  }

  private void draw(Set<SimFeature> absent) {
    present.clear();
    boolean hasWorkload = forced.stream().anyMatch(each -> each.kind() == SimFeature.Kind.WORKLOAD);
    for (SimFeature each : SimFeature.values()) {
      boolean open = !focused || each.kind() == SimFeature.Kind.FAULT
          || each.kind() == SimFeature.Kind.HISTORY && !hasWorkload;
      boolean possible = open && !absent.contains(each) && present.containsAll(each.prerequisites());
      if (forced.contains(each) || possible && random.of("has " + each.option()).nextInt(100) < each.percent(isFree))
        present.add(each);
    }
    if (!has(SimFeature.FRONT_END)) present.add(SimFeature.DIRECT_REQUESTS);
  }

  private boolean isVariant(SimFeature feature) {
    return has(feature) && random.of("variant of " + feature.option()).nextInt(RUNS_PER_VARIANT) == 0;
  }

  public boolean has(SimFeature feature) { return present.contains(feature); }

  public Set<SimFeature> present() { return Collections.unmodifiableSet(present); }

  /** Whether the run looks for one thing, such as a mutation. */
  public boolean focused() {
    return focused;
  }

  public boolean isFree() { return isFree; }

  /** Whether the run is set up so that an operator can raise and lower the number of replicas. */
  boolean lowersReplicas() {
    return isFree && has(SimFeature.REPLICA_LOWERING);
  }

  public boolean hasDrawnSecondCopy() { return isFree && has(SimFeature.SECOND_COPY); }

  /** See {@link Focus#COPY_SITE}. */
  public boolean isCopySite() { return copySite; }

  SyncMode syncMode() { return has(SimFeature.UNSYNCED_WRITES) ? SyncMode.NEVER : SyncMode.ALWAYS; }

  /** The run was drawn without the faults and settings that may end a snapshot. */
  boolean snapshotsSurvive() {
    return snapshotsSurvive;
  }

  /** No workload needs hundreds of round trips for its verdict. */
  boolean hasOnlyHistories() {
    return hasOnlyHistories;
  }

  boolean endsSnapshots() { return !Collections.disjoint(present, END_SNAPSHOTS); }

  /** Only the workload of eviction writes, so the policy may evict any key, and the size is checked closely. */
  public boolean cacheIsAlone() {
    return cacheIsAlone;
  }

  /** How strong the feature is in this run: 0 if it is absent, and at least half of {@code most} if it was forced. */
  public double rate(SimFeature feature, double most) {
    if (!has(feature)) return 0;
    double least = forced.contains(feature) ? 0.5 : 0.05;
    return most * random.of("rate of " + feature.option()).nextDouble(least, 1);
  }

  /** The feature's own generator, from its start. */
  public RandomGenerator generator(SimFeature feature) {
    return random.of(feature.option());
  }

  /** The feature has had an effect: a fault has struck, or a workload's command has succeeded. */
  public void acts(SimFeature feature) {
    acted.add(feature);
    if (!healed) actedUnderFaults.add(feature);
  }

  /** What acts from here on meets only what the faults have left behind. */
  public void heal() {
    healed = true;
  }

  public boolean isHealed() { return healed; }

  public Set<SimFeature> acted() { return Collections.unmodifiableSet(acted); }

  public Set<SimFeature> actedUnderFaults() { return Collections.unmodifiableSet(actedUnderFaults); }
}
