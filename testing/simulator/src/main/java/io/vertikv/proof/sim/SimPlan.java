package io.vertikv.proof.sim;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.IdleProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.profile.SizedProfile;
import io.vertikv.proof.sim.profile.Swarm;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * What makes a run what it is.
 *
 * @param steps   events before everything heals
 * @param text    keep the last lines of the trace, for people
 * @param ranges  the run is given to transactions over ranges, whatever the seed would draw
 * @param with    features that the run has, whatever the seed would draw
 * @param without features that it lacks
 * @param size    if present, the run is a sized one, to which only the seed, the mutation and {@code text} apply
 */
public record SimPlan(long seed, long steps, Mutation mutation, boolean text, boolean ranges, Set<SimFeature> with,
    Set<SimFeature> without, Optional<ClusterSize> size) {
  public static final long STEPS = 20_000;

  public SimPlan {
    if (steps < 1) throw new IllegalArgumentException("steps must be at least 1: " + steps);
  }

  public SimPlan(long seed, long steps, Mutation mutation, boolean text, boolean ranges, Set<SimFeature> with,
      Set<SimFeature> without) {
    this(seed, steps, mutation, text, ranges, with, without, Optional.empty());
  }

  public static SimPlan of(long seed, Mutation mutation) {
    return new SimPlan(seed, STEPS, mutation, false, false, Set.of(), Set.of());
  }

  public static SimPlan of(long seed, SimFeature... with) {
    return new SimPlan(seed, STEPS, Mutation.NONE, false, false, Set.of(with), Set.of());
  }

  SimPlan withText() { return new SimPlan(seed, steps, mutation, true, ranges, with, without, size); }

  SimPlan withSize(ClusterSize other) {
    return new SimPlan(seed, steps, mutation, text, ranges, with, without, Optional.of(other));
  }

  /** Empty unless the seed has drawn {@link SimFeature#SECOND_COPY} without being asked. That run would exclude most other features. */
  Optional<SimPlan> afterSecondCopy() {
    if (!profile().swarm().hasDrawnSecondCopy()) return Optional.empty();
    Set<SimFeature> absent = EnumSet.of(SimFeature.SECOND_COPY);
    absent.addAll(without);
    return Optional.of(new SimPlan(seed, steps, mutation, text, ranges, with, absent, size));
  }

  /** The features of the seed's run of one cluster, if it has one. */
  Set<SimFeature> featuresOfLastRun() {
    return afterSecondCopy().orElse(this).profile().swarm().present();
  }

  /** Whether the seed's run, or its run after that of a second copy, has one of the features. */
  boolean drawsAny(Set<SimFeature> features) {
    return !Collections.disjoint(features, profile().swarm().present())
        || !Collections.disjoint(features, featuresOfLastRun());
  }

  boolean isIdle() {
    return size.isEmpty() && (with.contains(SimFeature.IDLE_CLUSTER) || mutation.focus() == Focus.IDLE);
  }

  /** Draws the features and knobs, which costs next to nothing. */
  FaultProfile profile() {
    SimRandom random = new SimRandom(seed);
    if (size.isPresent()) return new SizedProfile(random, size.get());
    Focus focus = ranges ? Focus.RANGE_TRANSACTIONS : mutation.focus();
    if (isIdle()) return new IdleProfile(random);
    Set<SimFeature> wanted = new HashSet<>(with);
    wanted.addAll(mutation.needs());
    // Transactions over ranges also meet moving replicas and the change feed, which a focused run does not draw.
    if (ranges && random.of("ranges with moves").nextInt(3) > 0) wanted.add(SimFeature.REPLICA_MOVES);
    if (ranges && random.of("ranges with feed").nextInt(3) == 0) wanted.add(SimFeature.CHANGE_FEED);
    Set<SimFeature> absent = new HashSet<>(without);
    // Faults that a mutation does not need only slow the clients down, so it gets half as many.
    for (SimFeature each : SimFeature.values()) {
      boolean thinned = mutation != Mutation.NONE && each.kind() == SimFeature.Kind.FAULT;
      if (thinned && random.of("spared " + each.option()).nextBoolean()) absent.add(each);
    }
    Swarm swarm = new Swarm(random, focus, wanted, absent, ranges || mutation != Mutation.NONE);
    return new FaultProfile(random, swarm, focus);
  }

  /** The command that does it again. */
  public String command() {
    String sabotage = mutation == Mutation.NONE ? "" : " --mutation " + mutation.option();
    return "bin/vertikv trial sim --seed " + seed + (steps == STEPS ? "" : " --steps " + steps) + sabotage
        + (ranges ? " --ranges" : "") + option("with", with) + option("without", without)
        + size.map(each -> " --stores " + each.stores() + " --regions " + each.regions()).orElse("");
  }

  private static String option(String name, Set<SimFeature> features) {
    return features.isEmpty() ? "" : " --" + name + " " + SimFeature.options(features);
  }
}
