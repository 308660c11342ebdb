/**
 * The phases of a run with given numbers of stores and regions, and the report of their costs. Start at
 * {@link io.vertikv.proof.sim.sized.SizedPhases}.
 */
package io.vertikv.proof.sim.sized;
