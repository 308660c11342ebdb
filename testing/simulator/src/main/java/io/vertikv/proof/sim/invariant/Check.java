package io.vertikv.proof.sim.invariant;

import io.vertikv.proof.sim.node.SimCluster;

/** Something that must hold after every step. A check looks at {@link SimCluster#scope}, so that its cost does not grow with a sized run. */
public interface Check {
  /** Throws {@code SimViolation}. */
  void look(SimCluster cluster);
}
