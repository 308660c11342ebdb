package io.vertikv.proof.sim;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.FaultProfile;

/**
 * What makes a run what it is.
 *
 * @param steps events before everything heals
 * @param text  keep the last lines of the trace, for people
 * @param ranges the run is given to transactions over ranges, whatever the seed would draw
 */
public record SimPlan(long seed, long steps, Mutation mutation, boolean text, boolean ranges) {
  public static final long STEPS = 20_000;

  public SimPlan {
    if (steps < 1) throw new IllegalArgumentException("steps must be at least 1: " + steps);
  }

  public SimPlan(long seed, long steps, Mutation mutation, boolean text) { this(seed, steps, mutation, text, false); }

  public static SimPlan of(long seed) { return new SimPlan(seed, STEPS, Mutation.NONE, false); }

  SimPlan withText() { return new SimPlan(seed, steps, mutation, true, ranges); }

  FaultProfile.Need need() { return ranges ? FaultProfile.Need.RANGES : mutation.needs(); }

  /** The command that does it again. */
  public String command() {
    String sabotage = mutation == Mutation.NONE ? "" : " --mutation " + mutation.option();
    return "bin/vertikv trial sim --seed " + seed + (steps == STEPS ? "" : " --steps " + steps) + sabotage
        + (ranges ? " --ranges" : "");
  }
}
