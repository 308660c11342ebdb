package io.vertikv.client;

import io.vertx.core.buffer.Buffer;

/**
 * Internal: what a commit of the SQL layer requires of a key that its transaction does not read.
 *
 * @param value null unless the state is {@link State#IS}
 * @param lockName of a lock on the key's row, which no session may hold or wait for; 0: none
 */
public record Expectation(Buffer key, State state, Buffer value, long lockName) {
  /** A key that has a time to live is in none of these. */
  public enum State { ABSENT, IS, PRESENT, ANY }
}
