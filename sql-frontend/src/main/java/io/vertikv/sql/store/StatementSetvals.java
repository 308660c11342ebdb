package io.vertikv.sql.store;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.StoredCounters.CounterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The calls of setval that the tries of one statement have made. A {@link Restart} cannot undo them, and a repetition would set the
 * sequence back behind the numbers that others have drawn since. For the session's thread.
 */
public final class StatementSetvals {
  /** By the id of the counter. */
  private final Map<Long, CounterState> stored = new HashMap<>();
  /** The counters that were set more than once. Their calls are not kept, because there may be one for each row. */
  private final Set<Long> setOften = new HashSet<>();
  /** The counters that an earlier try has set, and this one has not reached. */
  private final Set<Long> ahead = new HashSet<>();

  StatementSetvals() {}

  /** Before and after a statement. */
  public void clear() {
    stored.clear();
    setOften.clear();
    ahead.clear();
  }

  /** The statement begins again. */
  public void restart() { ahead.addAll(stored.keySet()); }

  /**
   * True if an earlier try has made this call, which then counts as repeated.
   *
   * @throws SqlError if an earlier try has set the counter in another way
   */
  boolean skip(long counter, CounterState state) {
    if (!ahead.remove(counter)) return false;
    if (setOften.contains(counter) || !state.equals(stored.get(counter)))
      throw SqlState.SERIALIZATION_FAILURE.error("the statement must begin again, but its setval has taken effect");
    return true;
  }

  void add(long counter, CounterState state) { if (stored.put(counter, state) != null) setOften.add(counter); }
}
