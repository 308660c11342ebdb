package io.vertikv.proof.sim.node;

/**
 * The processor time of each kind of work that the simulator sees at a store's ports. The figures are estimates: they make a GET and a SET cost
 * about what they cost on a server, and make small batches dearer than large ones.
 */
enum CpuCost {
  /** A thread that had no work gets a core. */
  WAKE_UP(4_000),
  /** A task of a loop or worker, without the work that the other constants count. */
  TASK(500),
  /** Each tick of a replica reads the clock, so passes over replicas have a cost too. */
  CLOCK_READ(100),
  SOCKET_READ(4_000),
  SOCKET_WRITE(6_000),
  /** A message between stores, at each end. */
  MESSAGE(2_000),
  /** A byte that is received, sent, or written to the log or the engine. */
  BYTE(4),
  /** An operation is submitted to a region or a coordinator. */
  OPERATION(2_000),
  /** Each execution of a command on data, also within a script and after a conflict. */
  COMMAND(2_000),
  /** Each execution of a script, without its commands. */
  SCRIPT(10_000),
  /** A get, or the opening of a cursor. */
  ENGINE_READ(2_000),
  CURSOR_ROW(300),
  /** A change in a batch of the engine. */
  ENGINE_WRITE(4_000),
  /** The system calls that write and sync a batch of the log. */
  LOG_SYNC(20_000);

  final long nanos;

  CpuCost(long nanos) { this.nanos = nanos; }
}
