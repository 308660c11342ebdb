/** Many clients that ask a simulated cluster for more than its processors can do. Start at {@link io.vertikv.proof.sim.crowd.Crowd}. */
package io.vertikv.proof.sim.crowd;
