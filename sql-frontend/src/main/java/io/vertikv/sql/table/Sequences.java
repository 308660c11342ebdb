package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.type.NamedOid;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The functions on sequences, which count in the store and outside of transactions. */
public final class Sequences {
  private static final long BLOCK_MAX = 4_096;

  private Sequences() {}

  public static void register(FunctionTable table) {
    table.add("nextval(regclass) int8 volatile",
        call -> next(call.scope(), sequence(call, Privilege.USAGE, Privilege.UPDATE)));
    table.add("currval(regclass) int8 volatile",
        call -> current(call.scope(), sequence(call, Privilege.USAGE, Privilege.SELECT)));
    table.add("lastval() int8 volatile", call -> last(call.scope()));
    table.add("setval(regclass, int8) int8 volatile", call -> set(call, true));
    table.add("setval(regclass, int8, bool) int8 volatile", call -> set(call, call.truth(2)));
    table.add("pg_sequence_last_value(regclass) int8 volatile",
        call -> lastValue(call.scope(), sequence(call, Privilege.USAGE, Privilege.SELECT)));
  }

  /** The last number that any session has drawn or reserved; null before the first. */
  public static Long lastValue(StatementScope scope, SequenceDefinition sequence) {
    StoredCounters.CounterState state = scope.context().counters().state(sequence.counter());
    return state.called() ? state.lastValue() : null;
  }

  private static SequenceDefinition sequence(CallArguments call, Privilege either, Privilege or) {
    NamedOid named = call.get(0, NamedOid.class);
    SequenceDefinition sequence = call.scope().catalog().sequence(named.oid());
    if (sequence == null) throw SqlState.WRONG_OBJECT_TYPE.error("\"" + named + "\" is not a sequence");
    if (!call.scope().rights().has(either, sequence.oid())) call.scope().require(or, sequence, null);
    return sequence;
  }

  public static long next(StatementScope scope, SequenceDefinition sequence) {
    StoredCounters.Counter counter = sequence.counter();
    // A statement that has taken many numbers will probably take as many again.
    long taken = scope.shared(counter, AtomicLong::new).getAndIncrement();
    long block = counter.block() == 1 ? 1 : Math.max(counter.block(), Math.min(taken, BLOCK_MAX));
    long value = writable(scope, sequence, "nextval()").next(counter, block, scope.transaction());
    scope.context().currentValues().putLast(counter.id(), value);
    return value;
  }

  private static StoredCounters.Access writable(StatementScope scope, SequenceDefinition sequence, String function) {
    scope.requireWritable(sequence, function);
    // A number that is taken cannot be given back, so whatever makes the statement begin again must show first.
    scope.transaction().open();
    scope.transaction().confirm();
    return scope.context().counters();
  }

  private static long current(StatementScope scope, SequenceDefinition sequence) {
    Long value = scope.context().currentValues().get(sequence.counter().id());
    if (value != null) return value;
    throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE
        .error("currval of sequence \"" + sequence.name() + "\" is not yet defined in this session");
  }

  private static long last(StatementScope scope) {
    Map.Entry<Long, Long> last = scope.context().currentValues().lastEntry();
    if (last == null)
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("lastval is not yet defined in this session");
    return last.getValue();
  }

  private static long set(CallArguments call, boolean used) {
    SequenceDefinition sequence = sequence(call, Privilege.UPDATE, Privilege.UPDATE);
    StoredCounters.Counter counter = sequence.counter();
    long value = call.integer(1);
    StoredCounters.Access counters = writable(call.scope(), sequence, "setval()");
    if (!sequence.isTemporary()) call.scope().transaction().tables().endLeases(false);
    counters.setLive(counter, value, used);
    if (!sequence.isTemporary()) call.scope().transaction().requireCounter(counter);
    LinkedHashMap<Long, Long> current = call.scope().context().currentValues();
    // lastval stays with the sequence of the last nextval.
    if (used && current.replace(counter.id(), value) == null) current.putFirst(counter.id(), value);
    return value;
  }
}
