package io.vertikv.sql.ddl;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.ObjectTraits;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.table.StoredRow;
import io.vertikv.sql.table.TableLoad;
import io.vertikv.sql.table.TableRows;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumLabels;
import io.vertikv.sql.type.EnumType;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Creates a table as another database has it, in one change of the schema. The two share no OIDs and no ids, so other objects are
 * found by their names, and the rows are written anew. A table that is replaced keeps its OID, and with it its views and privileges.
 */
public final class TableImport {
  /** A foreign key that is NOT VALID until its rows are checked. */
  public record UncheckedKey(QualifiedName table, String name) {}

  /** @param leftOut for people */
  public record Imported(long rows, List<UncheckedKey> unchecked, List<String> leftOut) {}

  private final StatementScope source;
  private final TableDefinition original;
  private final CatalogChange change;
  private final QualifiedName name;
  /** Null if the table is new. */
  private final TableDefinition replaced;
  private final long oid;
  /** The OIDs here, by those at the source. */
  private final Map<Long, Long> oids = new HashMap<>();

  /** @param original of the source's catalog */
  public TableImport(StatementScope source, TableDefinition original, StatementScope target, QualifiedName name,
      boolean replaces) {
    this.source = source;
    this.original = original;
    this.name = name;
    change = new CatalogChange(target, null);
    replaced = replaces && name.in(target.catalog()) instanceof TableDefinition table ? table : null;
    oid = replaced == null ? change.newOid() : replaced.oid();
    oids.put(original.oid(), oid);
  }

  /** Leaves the catalog to be stored in the target's scope. @param progress hears the number of rows so far */
  public Imported run(LongConsumer progress) {
    List<ColumnDefinition> columns = original.columns().stream().map(each -> each.withType(here(each.type()))).toList();
    TableDefinition bare = new TableDefinition(oid, name.schema(), name.name(), columns, List.of(), List.of(),
        TableLayout.empty(0)).withColumns(columns, original.layout().missing());
    if (replaced == null) create(bare, original.oid());
    else change.put(bare);
    source.catalog().sequencesOf(original.oid()).forEach(this::addOwnSequence);
    original.columns().forEach(this::addColumn);
    original.indexes().forEach(this::addIndex);
    ImportedReferences references = new ImportedReferences(change, oid);
    for (TableConstraint constraint : original.constraints()) addConstraint(constraint, references);
    if (replaced != null) {
      references.keepThoseTo(replaced);
      dropOtherSequences();
    }
    addComments();
    change.work(oid).discardRows();
    change.settle();
    long rows = fill(progress);
    List<UncheckedKey> unchecked = references.finish();
    change.finish();
    return new Imported(rows, unchecked, references.leftOut());
  }

  private TableDefinition table() { return change.table(oid); }

  /** With the owner and the privileges of an object of the source. A schema that was dropped comes back too. */
  private void create(CatalogObject object, long like) {
    if (!(object instanceof SchemaDefinition)) {
      SchemaDefinition schema = source.catalog().schema(object.schema());
      if (schema != null && !change.catalog().hasSchema(schema.name()))
        create(new SchemaDefinition(change.newOid(), schema.name()), schema.oid());
      if (object instanceof TypeDefinition) TypeStatements.claim(change, object.schema(), object.name());
      else ObjectNames.claim(change, object.schema(), object.name(), false);
    }
    change.create(object);
    ObjectTraits traits = source.catalog().traits(like);
    change.alterTraits(object.oid(),
        _ -> traits.withComment(like, null).withComment(object.oid(), traits.comments().get(like)));
  }

  private ColumnType here(ColumnType type) {
    return type.user() == null ? type : type.withUser(typeHere(type.user().oid()));
  }

  /** An enum type is created if it is missing. One that exists stays as it is, because other tables may use it. */
  private EnumType typeHere(long oidAtSource) {
    TypeDefinition old = source.catalog().type(oidAtSource);
    if (change.catalog().type(old.schema(), old.name()) == null) {
      List<String> labels = old.labels().values().stream().map(EnumValue::label).toList();
      create(TypeDefinition.of(change.newTypeOid(old.schema()), old.schema(), old.name(),
          EnumLabels.of(labels, change::newOid)), old.oid());
    }
    return change.catalog().type(old.schema(), old.name()).type();
  }

  /** A copy leaves the names of indexes and sequences to its original. */
  private String nameOfPart(String old) {
    if (name.name().equals(original.name())) return old;
    return name.name() + (old.startsWith(original.name() + "_") ? old.substring(original.name().length()) : "_" + old);
  }

  private String free(String wanted) {
    String free = ObjectNames.fitting(wanted, "");
    for (int number = 1; change.catalog().oidOf(name.schema(), free) != 0; number++)
      free = ObjectNames.fitting(wanted, Integer.toString(number));
    if (!free.equals(wanted))
      change.notice(SqlState.WARNING, wanted + " exists or is too long, so the table gets " + free);
    return free;
  }

  /** That of a replaced table never goes back, because its numbers may be in use elsewhere. */
  private void addOwnSequence(SequenceDefinition old) {
    String column = original.column(old.column()).name();
    SequenceDefinition present = change.old().sequencesOf(oid).stream()
        .filter(each -> !oids.containsValue(each.oid())
            && (each.name().equals(nameOfPart(old.name())) || replaced.column(each.column()).name().equals(column)))
        .findFirst().orElse(null);
    SequenceDefinition sequence;
    if (present == null) {
      sequence = copy(old, change.newOid(), new QualifiedName(name.schema(), free(nameOfPart(old.name()))));
      create(sequence, old.oid());
    } else if (isBehind(present, old) && staysBehind(present, old))
      sequence = copy(old, present.oid(), QualifiedName.of(present));
    else {
      // After a restart of the sequence, the numbers that processes have reserved may be those of restored rows.
      change.scope().context().counters().revoke(present.counter());
      sequence = present;
    }
    change.put(sequence.ownedBy(oid, old.column()));
    oids.put(old.oid(), sequence.oid());
  }

  private SequenceDefinition copy(SequenceDefinition old, long newOid, QualifiedName as) {
    SequenceDefinition copy = new SequenceDefinition(newOid, as.schema(), old.type(), old.counter(), 0, 0)
        .named(as.schema(), as.name()).withCounter(change.newId(as.schema()));
    StoredCounters.CounterState state = source.context().counters().state(old.counter());
    change.scope().context().counters().set(copy.counter(), state.lastValue(), state.called());
    return copy;
  }

  private boolean isBehind(SequenceDefinition present, SequenceDefinition old) {
    return isBehind(change.scope().context().counters().state(present.counter()), old);
  }

  /** Others can draw numbers while the rows are copied, and the import must then begin again. A sequence that is kept needs no such check. */
  private boolean staysBehind(SequenceDefinition present, SequenceDefinition old) {
    return isBehind(change.scope().context().counters().finalState(present.counter(), change.scope().transaction()),
        old);
  }

  private boolean isBehind(StoredCounters.CounterState now, SequenceDefinition old) {
    StoredCounters.CounterState then = source.context().counters().state(old.counter());
    if (now.lastValue() == then.lastValue()) return then.called() && !now.called();
    return old.counter().step() > 0 ? now.lastValue() < then.lastValue() : now.lastValue() > then.lastValue();
  }

  private void dropOtherSequences() {
    for (SequenceDefinition sequence : change.old().sequencesOf(oid)) {
      if (oids.containsValue(sequence.oid())) continue;
      change.put(sequence.ownedBy(0, 0));
      new Drops(change, new TokenReader(List.of())).object(sequence.oid());
    }
  }

  private void addColumn(ColumnDefinition old) {
    ColumnDefinition column = old.withType(here(old.type()))
        .withGeneration(old.generation(), old.isIdentity() ? oids.get(old.sequence()) : 0)
        .withExpression(expression(old.expression(), old.type()))
        .withOnUpdate(expression(old.options().onUpdate(), old.type()));
    change.put(table().with(column));
  }

  /** @param text may be null @throws SqlError it needs something that is missing here, such as an extension */
  private String expression(String text, ColumnType type) {
    RowExpression old = text == null ? null : StoredExpressions.analyse(source, original, text, type).orElse(null);
    if (old == null) return text;
    for (ColumnType named : old.types()) typeHere(named.user().oid());
    String here = old.relations().isEmpty()
        ? text
        : old.text(StoredExpressions.columnNames(original), this::named, false);
    RowExpression _ = RowExpression.of(change.scope(), table(), here, here(type));
    return here;
  }

  /** What an expression calls a relation of the source here. A shared sequence is created if it is missing. */
  private String named(long relation) {
    if (oids.containsKey(relation)) return QualifiedName.of(change.catalog().relation(oids.get(relation))).toString();
    Relation old = source.catalog().relation(relation);
    if (old == null) throw SqlError.unsupported("restoring an expression that names an index");
    QualifiedName same = QualifiedName.of(old);
    if (old instanceof SequenceDefinition sequence) {
      if (!(same.in(change.catalog()) instanceof SequenceDefinition present))
        create(copy(sequence, change.newOid(), same), relation);
      else if (isBehind(present, sequence))
        change.notice(SqlState.WARNING, "the shared sequence " + same + " is behind that of the backup; see setval");
    }
    return same.toString();
  }

  /** The hidden ones are made anew for the foreign keys. */
  private void addIndex(IndexDefinition old) {
    if (old.hidden()) return;
    oids.put(old.oid(), change.newOid());
    change.put(table().with(new IndexDefinition(oids.get(old.oid()), free(nameOfPart(old.name())),
        old.layout().withId(0), false, old.method(), old.operatorClasses())));
  }

  private void addConstraint(TableConstraint old, ImportedReferences references) {
    long own = change.newOid();
    String called = old.name();
    TableConstraint constraint = switch (old) {
      case TableConstraint.Key key -> new TableConstraint.Key(own,
          key.name().equals(original.index(key.index()).name()) ? table().index(oids.get(key.index())).name() : called,
          oids.get(key.index()));
      case TableConstraint.Check check ->
        new TableConstraint.Check(own, called, expression(check.expression(), PgType.BOOL.single()), check.validated());
      case TableConstraint.ForeignKey key -> {
        TableDefinition parent = source.catalog().table(key.parent());
        yield references.from(own, key.with(called, key.timing(), key.validated()),
            parent.oid() == original.oid() ? name : QualifiedName.of(parent), parent.namesOf(key.parentColumns()));
      }
    };
    if (constraint == null) return;
    oids.put(old.oid(), own);
    change.put(table().with(constraint));
  }

  private void addComments() {
    Map<Long, String> comments = new TreeMap<>();
    source.catalog().traits(original.oid()).comments().forEach((subject, text) -> {
      if (subject < SqlCatalog.FIRST_OID || oids.containsKey(subject))
        comments.put(oids.getOrDefault(subject, subject), text);
    });
    change.alterTraits(oid,
        now -> new ObjectTraits(now.owner(), now.grants(), now.defaults(), comments, now.skipsForeignKeys()));
  }

  /** No expression runs: the values stay as they were stored, and a check may depend on the time. */
  private long fill(LongConsumer progress) {
    Supplier<StoredRow> rows = TableRows.of(source, original).all(0);
    List<ColumnDefinition> plain = table().columns().stream()
        .map(column -> column.withGeneration(ColumnDefinition.Generation.NONE, 0)).toList();
    AtomicLong count = new AtomicLong();
    return TableLoad.fill(change.scope(),
        new TableDefinition(oid, name.schema(), name.name(), plain, table().indexes(), List.of(), table().layout()),
        () -> {
          progress.accept(count.getAndIncrement());
          StoredRow row = rows.get();
          return row == null ? null : withLabelsHere(row.values(), plain);
        });
  }

  /** Enum values are matched by their labels, because the type here may have other ranks. */
  private Object[] withLabelsHere(Object[] values, List<ColumnDefinition> columns) {
    for (int i = 0; i < values.length; i++) {
      ColumnType type = columns.get(i).type();
      if (type.user() != null && values[i] != null)
        values[i] = TextForm.read(type, TextForm.write(type, values[i], source.zone()), source.zone());
    }
    return values;
  }
}
