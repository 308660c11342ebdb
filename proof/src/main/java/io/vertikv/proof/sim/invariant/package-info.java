/** What must hold after every step, and the record of what the cluster has agreed on. */
package io.vertikv.proof.sim.invariant;
