package io.vertikv.proof.generate;

import java.util.List;
import java.util.Optional;

/** One {@link TestedType} for each module type; {@code TestedTypesTest} fails if one is missing. */
public final class TestedTypes {
  public static final List<TestedType> ALL = List.of(
      new TestedBloomFilter(),
      new TestedCuckooFilter(),
      new TestedJson(),
      new TestedSeries(),
      new TestedSuggestions(),
      new TestedCountMin(),
      new TestedTopK(),
      new TestedDigest(),
      new TestedVectorSet());

  private TestedTypes() {}

  public static Optional<TestedType> ofCommand(String command) {
    return ALL.stream().filter(type -> type.concerns(command)).findFirst();
  }

  /** By the answer of TYPE. */
  public static Optional<TestedType> named(String name) {
    return ALL.stream().filter(type -> type.name().equals(name)).findFirst();
  }
}
