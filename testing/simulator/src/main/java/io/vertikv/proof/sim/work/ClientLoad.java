package io.vertikv.proof.sim.work;

/** Which requests the clients may begin. */
public enum ClientLoad {
  NONE, READS, READS_AND_WRITES
}
