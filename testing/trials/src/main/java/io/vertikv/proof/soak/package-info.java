/**
 * {@code vertikv trial soak}: the clients and faults of the other trials at once, for a long time, to find what a node leaks. Read
 * {@link io.vertikv.proof.soak.SoakTrial} for the rounds, and {@link io.vertikv.proof.run.LeakRule} for what counts as growth.
 */
package io.vertikv.proof.soak;
