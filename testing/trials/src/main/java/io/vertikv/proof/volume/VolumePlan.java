package io.vertikv.proof.volume;

import io.vertikv.proof.run.Shape;
import java.util.List;
import java.util.Set;

/**
 * What the trial does with one program.
 *
 * @param sizes in bytes, ascending
 * @param probeBytes the size at which the parts run that leave the data in place
 * @param javaFlags for the node, after those that size its memory
 */
record VolumePlan(Shape shape, List<Long> sizes, long probeBytes, Set<VolumePart> parts, long seed,
    KeyClients.Pipelining pipelining, List<String> javaFlags) {
  SeededKeys keys() { return SeededKeys.spread(seed); }

  /** A copy of the plan without the sizes above {@code bytes}. */
  VolumePlan upTo(long bytes) {
    List<Long> smaller = sizes.stream().filter(size -> size <= bytes).toList();
    return new VolumePlan(shape, smaller, Math.min(probeBytes, smaller.getLast()), parts, seed, pipelining, javaFlags);
  }
}
