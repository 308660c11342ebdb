package io.vertikv.sql.store;

import io.vertikv.sql.store.StoredCounters.Counter;
import io.vertikv.sql.store.StoredCounters.CounterState;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The counters of one session's temporary sequences and tables. Like the stored ones, they are outside of transactions. */
public final class TemporaryCounters {
  private final Map<Long, CounterState> states = new HashMap<>();
  private long lastId;

  /** Whether the keys or the counter with this id are in a session's memory. Stored ids are positive. */
  public static boolean isTemporary(long id) {
    return id < 0;
  }

  /** For the keys of a temporary table or index, or for a counter. The session never gets an id twice. */
  public long newId() {
    return --lastId;
  }

  CounterState state(Counter counter) {
    return states.getOrDefault(counter.id(), new CounterState(counter.start(), false));
  }

  void set(Counter counter, CounterState state) { states.put(counter.id(), state); }

  long next(Counter counter) {
    CounterState state = state(counter);
    BigInteger following = BigInteger.valueOf(state.lastValue())
        .add(BigInteger.valueOf(state.called() ? counter.step() : 0));
    long value = counter.withinRange(following).longValueExact();
    set(counter, new CounterState(value, true));
    return value;
  }

  /** Forgets all other counters. */
  public void retain(Set<Long> ids) { states.keySet().retainAll(ids); }
}
