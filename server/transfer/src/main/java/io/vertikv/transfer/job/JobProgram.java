package io.vertikv.transfer.job;

import java.io.IOException;

/** What the coordinator does for one kind of job. Any coordinator may run either method again. Blocks; for one thread. */
interface JobProgram {
  /** Goes on from what the journal has. */
  void run() throws IOException;

  /** When the outcome is final and the workers have stopped: removes the leases, files and records that must not stay. */
  void cleanUp() throws IOException;
}
