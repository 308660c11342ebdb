/**
 * A simulated machine: clocks, loops, disk and network, and the production classes put together on them. Begin with
 * {@code SimNode}.
 */
package io.vertikv.proof.sim.node;
