package io.vertikv.redis.index;

import io.vertikv.redis.reply.CommandError;

/**
 * Finds the faults of a definition that only the search module can find, such as an unknown function in its filter. That
 * module lies above this one, so {@link CatalogCommands} takes the check from Java's {@code ServiceLoader}. Any thread.
 */
public interface DefinitionCheck {
  /** @throws CommandError no store could build the index */
  void check(IndexSpec index);
}
