package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.text.TokenReader;
import java.util.LinkedHashMap;
import java.util.List;

/** CREATE SEQUENCE and ALTER SEQUENCE. A sequence that counts differently gets a new counter, so a rollback finds the old one unchanged. */
final class SequenceStatements {
  private SequenceStatements() {}

  static void create(CatalogChange change, TokenReader in, Persistence persistence) {
    boolean ifNotExists = in.skip("if", "not", "exists");
    List<String> name = in.nameParts();
    SequenceOptions options = new SequenceOptions(in);
    String schema = ObjectNames.schemaFor(change, name, persistence);
    if (!ObjectNames.claim(change, schema, name.getLast(), ifNotExists)) return;
    SequenceDefinition sequence = options.define(change.newOid(schema), schema, name.getLast(), change.newId(schema));
    change.create(sequence);
    alter(change, sequence, options);
  }

  /** For a serial or an identity. */
  static SequenceDefinition createFor(CatalogChange change, TableDefinition table, ColumnDefinition column,
      SequenceOptions options) {
    String name = options.name() == null
        ? ObjectNames.forRelation(change.catalog(), table, List.of(column.name()), "seq")
        : options.name().getLast();
    ObjectNames.claim(change, table.schema(), name, false);
    SequenceDefinition sequence = options.forColumn(column.type())
        .define(change.newOid(table.schema()), table.schema(), name, change.newId(table.schema()))
        .ownedBy(table.oid(), column.number());
    change.create(sequence);
    change.alterTraits(sequence.oid(), traits -> traits.withOwner(change.catalog().traits(table.oid()).owner()));
    if (options.restarts()) alter(change, sequence, options);
    return change.catalog().sequence(sequence.oid());
  }

  static void alter(CatalogChange change, SequenceDefinition old, SequenceOptions options) {
    SequenceDefinition sequence = options.alter(old);
    if (options.owner() != null) sequence = owned(change, sequence, options.owner());
    if (options.restarts() || !continues(old.counter(), sequence.counter())) {
      StoredCounters.Access counters = change.scope().context().counters();
      StoredCounters.CounterState state = options.restarts()
          ? new StoredCounters.CounterState(options.restart(sequence.counter()), false)
          : counters.finalState(old.counter(), change.scope().transaction());
      SequenceOptions.requireWithin("RESTART", state.lastValue(), sequence.counter());
      sequence = withNewCounter(change, sequence);
      if (state.called() || state.lastValue() != sequence.counter().start())
        counters.set(sequence.counter(), state.lastValue(), state.called());
    }
    change.put(sequence);
  }

  /** Whether the stored number and the blocks of all processes stay right. */
  private static boolean continues(StoredCounters.Counter old, StoredCounters.Counter next) {
    return next.start() == old.start() && next.step() == old.step() && next.block() == old.block()
        && next.min() <= old.min() && next.max() >= old.max();
  }

  /** It is at its start, and currval stays. */
  static SequenceDefinition withNewCounter(CatalogChange change, SequenceDefinition sequence) {
    long id = change.newId(sequence.schema());
    LinkedHashMap<Long, Long> current = change.scope().context().currentValues();
    if (current.containsKey(sequence.counter().id())) current.putFirst(id, current.get(sequence.counter().id()));
    return sequence.withCounter(id);
  }

  static boolean isIdentity(SqlCatalog catalog, SequenceDefinition sequence) {
    return sequence.table() != 0
        && catalog.table(sequence.table()).column(sequence.column()).sequence() == sequence.oid();
  }

  private static SequenceDefinition owned(CatalogChange change, SequenceDefinition sequence, List<String> column) {
    if (isIdentity(change.catalog(), sequence))
      throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot change ownership of identity sequence");
    if (column.equals(List.of("none"))) return sequence.ownedBy(0, 0);
    if (column.size() == 1) throw SqlState.SYNTAX_ERROR.error("invalid OWNED BY option");
    TableDefinition table = ObjectNames.table(change, column.subList(0, column.size() - 1));
    change.requireOwner(table.oid());
    if (!table.schema().equals(sequence.schema()))
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("sequence must be in same schema as table it is linked to");
    return sequence.ownedBy(table.oid(), CatalogChange.column(table, column.getLast()).number());
  }
}
