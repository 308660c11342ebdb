package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.StoredCounters;
import java.util.Map;
import org.h2.schema.Sequence;
import org.h2.table.Table;
import org.h2.util.HasSQL;

/** SQL functions on sequences, which count in the store. H2 calls each public method under its name with underscores. */
public final class SequenceFunctions {
  private SequenceFunctions() {}

  static long counterId(Sequence sequence) {
    StatementScope scope = StatementScope.current();
    Long known = scope.database.counterIds.get(sequence);
    if (known != null) return known;
    // Only a change of the schema meets a new sequence.
    long id = scope.context.counters().newId();
    scope.database.counterIds.put(sequence, id);
    return id;
  }

  private static StoredCounters.Counter counter(Sequence sequence) {
    // A number that is taken cannot be given back, so an outdated catalog must show first.
    StatementScope.current().transaction.confirm();
    return new StoredCounters.Counter(counterId(sequence), sequence.getName(), sequence.getStartValue(),
        sequence.getIncrement(),
        sequence.getMinValue(), sequence.getMaxValue(), sequence.getCycle().isCycle(), sequence.getCacheSize());
  }

  private static SqlContext writer() {
    SqlContext context = StatementScope.current().context;
    if (!context.settings().isReadOnly()) return context;
    throw SqlState.READ_ONLY_SQL_TRANSACTION.error("cannot change a sequence in a read-only transaction");
  }

  static long next(Sequence sequence) {
    StoredCounters.Counter counter = counter(sequence);
    long value = writer().counters().next(counter, StatementScope.current().transaction);
    writer().currentValues().putLast(counter.id(), value);
    return value;
  }

  /** @param name or an OID */
  private static Sequence sequence(String name) {
    if (CatalogFunctions.relation(name) instanceof Sequence sequence) return sequence;
    throw SqlState.UNDEFINED_TABLE.error("sequence \"" + name + "\" does not exist");
  }

  public static Long nextval(String name) { return name == null ? null : next(sequence(name)); }

  public static Long currval(String name) {
    if (name == null) return null;
    Long value = StatementScope.current().context.currentValues().get(counterId(sequence(name)));
    if (value != null) return value;
    throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE
        .error("currval of sequence \"" + name + "\" is not yet defined in this session");
  }

  public static long lastval() {
    Map.Entry<Long, Long> last = StatementScope.current().context.currentValues().lastEntry();
    if (last == null)
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("lastval is not yet defined in this session");
    return last.getValue();
  }

  public static Long setval(String name, long value) { return setval(name, value, true); }

  public static Long setval(String name, long value, boolean used) {
    if (name == null) return null;
    StoredCounters.Counter counter = counter(sequence(name));
    writer().counters().set(counter, value, used);
    if (used) writer().currentValues().putLast(counter.id(), value);
    return value;
  }

  public static String pgGetSerialSequence(String table, String column) {
    Sequence sequence = CatalogFunctions.relation(table) instanceof Table found
        ? found.getColumn(column).getSequence()
        : null;
    return sequence == null ? null : sequence.getSQL(HasSQL.QUOTE_ONLY_WHEN_REQUIRED);
  }
}
