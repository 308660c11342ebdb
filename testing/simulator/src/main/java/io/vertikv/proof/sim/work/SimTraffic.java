package io.vertikv.proof.sim.work;

import io.vertikv.proof.check.Verdict;
import io.vertikv.store.engine.EngineReader;

/** The clients of one workload, or of several, and their replies. */
public interface SimTraffic {
  /** Writes that clients were told are done. */
  default long acknowledged() {
    return 0;
  }

  default long reads() { return 0; }

  default long unknown() { return 0; }

  /** After each step that may have changed a replica. Throws {@code SimViolation}. */
  default void check() {}

  /** From here on the clients begin only these requests. Only the workloads of sized runs heed it. */
  default void allow(ClientLoad load) {}

  /** The faults have ended. */
  default void heal() {}

  /** Nothing new is begun. */
  void stop();

  /** After {@link #stop}: every client has its replies, and the last checks are done. */
  boolean idle();

  /** The run is over, whatever came of it. */
  default void close() {}

  /** Why it is not idle. */
  default String complaint() {
    return "a client still waits";
  }

  /** @param replica any one, when all hold the same */
  default Verdict judge(EngineReader replica) {
    return new Verdict.Holds();
  }
}
