package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.Verdict;
import io.vertikv.store.engine.EngineReader;

/** All clients of a run, and what they were told. */
public interface SimTraffic {
  /** Writes that clients were told are done. */
  long acknowledged();

  long reads();

  long unknown();

  /** Nothing new is begun. */
  void stop();

  /** After {@link #stop}: everybody has heard of everything. */
  boolean idle();

  /** @param replica any one, when all hold the same */
  Verdict judge(EngineReader replica);
}
