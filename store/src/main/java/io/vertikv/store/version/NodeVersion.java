package io.vertikv.store.version;

import java.nio.charset.StandardCharsets;

/**
 * What a node says of its program.
 *
 * @param program the version that the node reports, for people; empty: it does not say
 * @param newest the newest cluster version that it understands, and agrees to
 */
public record NodeVersion(String program, int newest) {
  public static final int PROGRAM_BYTES_MAX = 64;
  /** Of a node that tells none. */
  public static final NodeVersion UNTOLD = new NodeVersion("", Feature.OLDEST);

  public NodeVersion {
    if (newest < Feature.OLDEST || newest > 0xFFFF) throw new IllegalArgumentException("cluster version " + newest);
    if (program.getBytes(StandardCharsets.UTF_8).length > PROGRAM_BYTES_MAX)
      throw new IllegalArgumentException("a version of more than " + PROGRAM_BYTES_MAX + " bytes: " + program);
  }

  /**
   * The number to show. Release 1.1.0 reports 1.0.0, but a cluster version that 1.0.0 lacks. While {@code cluster-version-max} holds
   * such a node at the floor, nothing tells the two releases apart.
   */
  public String release() {
    return program.equals(Release.FLOOR.number()) && newest > Release.FLOOR.clusterVersion()
        ? Release.MISNUMBERED.number()
        : program;
  }

  /** {@code VertiKV 0.2.0 (up to cluster version 2)}. */
  @Override
  public String toString() {
    return program.isEmpty()
        ? "an older VertiKV (up to cluster version " + newest + ")"
        : "VertiKV " + release() + " (up to cluster version " + newest + ")";
  }
}
