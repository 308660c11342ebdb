package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.schema.TypeMentions;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.table.ExistingRows;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.TypeNames;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Removes objects together with their parts. Other objects that depend on them go only with CASCADE. */
final class Drops {
  private final CatalogChange change;
  private final boolean cascades;
  /** The server drops on its own, so it checks no owner and sends no notice. */
  private final boolean silent;
  /** OIDs of what the statement drops in any case. */
  private final Set<Long> named = new HashSet<>();

  /** Reads CASCADE or RESTRICT. */
  Drops(CatalogChange change, TokenReader in) { this(change, cascades(in), false); }

  private Drops(CatalogChange change, boolean cascades, boolean silent) {
    this.change = change;
    this.cascades = cascades;
    this.silent = silent;
  }

  /** Drops temporary objects whose time has ended, and all that depends on them. */
  static void silently(CatalogChange change, List<Long> oids) {
    Drops drops = new Drops(change, true, true);
    drops.named.addAll(oids);
    oids.forEach(drops::object);
  }

  static boolean cascades(TokenReader in) {
    return !in.skip("restrict") && (in.skip("cascade", "constraints") || in.skip("cascade"));
  }

  /** Reads what follows DROP and the kind. H2 also has IF EXISTS after the names. */
  static void run(CatalogChange change, String kind, TokenReader in) {
    if (kind.equals("index")) in.skip("concurrently");
    boolean ifExists = in.skip("if", "exists");
    List<ColumnType> types = kind.equals("type") ? in.list(TypeNames::read) : List.of();
    List<List<String>> names = types.isEmpty() ? in.list(TokenReader::nameParts) : List.of();
    ifExists |= in.skip("if", "exists");
    Drops drops = new Drops(change, in);
    for (List<String> name : names) drops.named.add(drops.find(kind, name, ifExists));
    for (ColumnType type : types) drops.named.add(TypeStatements.toDrop(change, type, ifExists));
    for (long oid : new TreeSet<>(drops.named)) drops.object(oid);
  }

  private SqlCatalog catalog() { return change.catalog(); }

  private long find(String kind, List<String> name, boolean ifExists) {
    if (kind.equals("schema") || kind.equals("extension")) {
      CatalogObject found = kind.equals("schema")
          ? change.schema(name.getLast(), ifExists)
          : Extensions.find(change, name.getLast(), ifExists);
      return found == null ? 0 : found.oid();
    }
    if (ObjectNames.lookUp(change, name, ifExists) != 0) return ObjectNames.find(change, kind, name, false);
    change.failUnless(ifExists, kind.equals("index") ? SqlState.UNDEFINED_OBJECT : SqlState.UNDEFINED_TABLE,
        kind + " \"" + name.getLast() + "\" does not exist");
    return 0;
  }

  /** Before a dependent object is dropped. @param holder the object that is or has it */
  private void allow(CatalogObject holder, String part, String dropped) {
    if (silent || named.contains(holder.oid())) return;
    String dependent = part + holder.kind() + " " + holder.name();
    if (!cascades) {
      throw SqlState.DEPENDENT_OBJECTS_STILL_EXIST
          .error(
              "cannot drop " + dropped + " because other objects depend on it\n" + dependent + " depends on " + dropped)
          .with('H', "Use DROP ... CASCADE to drop the dependent objects too.");
    }
    change.requireOwner(holder.oid());
    change.notice(SqlState.SUCCESSFUL_COMPLETION, "drop cascades to " + dependent);
  }

  /** Does nothing if it has gone already. */
  void object(long oid) {
    if (catalog().holder(oid) == null) return;
    if (!silent) change.requireOwner(oid);
    CatalogObject object = catalog().object(oid);
    if (object == null) {
      index(catalog().index(oid).table(), catalog().index(oid).index());
      return;
    }
    named.add(oid);
    String dropped = object.kind() + " " + object.name();
    if (object instanceof SchemaDefinition) {
      dependents(catalog().all(CatalogObject.class).stream()
          .filter(each -> each.oid() != oid && each.schema().equals(object.name())
              && !(each instanceof SequenceDefinition sequence && sequence.table() != 0))
          .toList(), dropped);
    }
    if (object instanceof SequenceDefinition sequence && !named.contains(sequence.table())
        && SequenceStatements.isIdentity(catalog(), sequence))
      throw SqlState.DEPENDENT_OBJECTS_STILL_EXIST
          .error("cannot drop " + dropped + " because an identity column requires it");
    if (object instanceof Relation relation) {
      dependents(viewsOf(catalog(), oid, 0), dropped);
      for (TableDefinition table : catalog().all(TableDefinition.class, each -> !named.contains(each.oid())))
        expressions(table, (text, type) -> StoredExpressions.usesRelation(change.scope(), table, text, type, relation),
            dropped);
    }
    if (object instanceof TypeDefinition type) usesOf(type, dropped);
    if (object instanceof TableDefinition table) {
      ExistingRows.requireNoDeferredChecks(change.scope(), table, "DROP TABLE");
      foreignKeys(oid, _ -> true, dropped);
      for (SequenceDefinition sequence : catalog().sequencesOf(oid)) object(sequence.oid());
    }
    change.remove(oid);
  }

  /** @param column a number; 0 for any use of the relation */
  static List<ViewDefinition> viewsOf(SqlCatalog catalog, long relation, int column) {
    return catalog.all(ViewDefinition.class).stream()
        .filter(view -> view.uses().stream()
            .anyMatch(use -> use.oid() == relation && (column == 0 || use.used().contains(column))))
        .toList();
  }

  private void dependents(List<? extends CatalogObject> objects, String dropped) {
    for (CatalogObject each : objects) {
      allow(each, "", dropped);
      named.add(each.oid());
    }
    for (CatalogObject each : objects) object(each.oid());
  }

  private void usesOf(TypeDefinition type, String dropped) {
    for (TableDefinition table : catalog().all(TableDefinition.class, each -> !named.contains(each.oid()))) {
      for (ColumnDefinition column : table.columns()) {
        boolean depends = type.columnsOf(table).contains(column) || (column.isGenerated()
            && TypeMentions.includes(column.expression(), type));
        // A generated column may have gone with an earlier one.
        if (!depends || change.table(table.oid()).positionOf(column.name()) < 0) continue;
        allow(table, "column " + column.name() + " of ", dropped);
        ExistingRows.requireNoDeferredChecks(change.scope(), table, "ALTER TABLE");
        column(change.table(table.oid()), column);
      }
      expressions(change.table(table.oid()), (text, _) -> TypeMentions.includes(text, type), dropped);
    }
    dependents(viewsOf(catalog(), type.oid(), 0), dropped);
  }

  /** @param depends takes the text of an expression, which may be null, and its type */
  private void expressions(TableDefinition table, BiPredicate<String, ColumnType> depends, String dropped) {
    for (ColumnDefinition column : table.columns()) {
      if (!depends.test(column.expression(), column.type())) continue;
      allow(table, "default value for column " + column.name() + " of ", dropped);
      change.put(change.table(table.oid()).with(column.withGeneration(ColumnDefinition.Generation.NONE, 0)));
    }
    for (ColumnDefinition column : change.table(table.oid()).columns()) {
      if (!depends.test(column.options().onUpdate(), column.type()))
        continue;
      allow(table, "ON UPDATE for column " + column.name() + " of ", dropped);
      change.put(change.table(table.oid()).with(column.withOnUpdate(null)));
    }
    for (TableConstraint each : table.constraints()) {
      if (!(each instanceof TableConstraint.Check check)
          || !depends.test(check.expression(), PgType.BOOL.single()))
        continue;
      allow(table, "constraint " + check.name() + " on ", dropped);
      part(check.oid());
    }
  }

  private void foreignKeys(long parent, Predicate<TableConstraint.ForeignKey> depends, String dropped) {
    for (SqlCatalog.Referrer child : catalog().referrers(parent)) {
      if (!depends.test(child.key())) continue;
      allow(child.table(), "constraint " + child.key().name() + " on ", dropped);
      part(child.key().oid());
    }
  }

  private void part(long oid) {
    change.alterTraits(oid, traits -> traits.withComment(oid, null));
    change.put(((TableDefinition) catalog().holder(oid)).without(oid));
  }

  private void index(TableDefinition table, IndexDefinition index) {
    if (table.keyOf(index) != null) {
      throw SqlState.DEPENDENT_OBJECTS_STILL_EXIST
          .error("cannot drop index " + index.name() + " because constraint " + table.keyOf(index).name() + " on table "
              + table.name() + " requires it");
    }
    foreignKeys(table.oid(), key -> key.parentIndex() == index.oid(), "index " + index.name());
    part(index.oid());
  }

  void constraint(TableConstraint constraint) {
    part(constraint.oid());
    if (!(constraint instanceof TableConstraint.Key key)) return;
    SqlCatalog.TableIndex of = catalog().index(key.index());
    // A key of format 1 may use an index that is not its own.
    if (of.index().name().equals(key.name()) || (of.index().isPrimary() && of.table().keyOf(of.index()) == null))
      index(of.table(), of.index());
  }

  void column(TableDefinition table, ColumnDefinition column) {
    long oid = table.oid();
    int number = column.number();
    String dropped = "column " + column.name() + " of table " + table.name();
    dependents(viewsOf(catalog(), oid, number), dropped);
    for (ColumnDefinition other : table.columns()) {
      if (!StoredExpressions.usesColumn(change.scope(), table, other.expression(), other.type(), column.name()))
        continue;
      allow(table, "column " + other.name() + " of ", dropped);
      column(change.table(oid), other);
    }
    for (TableConstraint constraint : change.table(oid).constraints())
      if (uses(table, constraint, column)) part(constraint.oid());
    foreignKeys(oid, key -> key.parentColumns().contains(number), dropped);
    for (IndexDefinition index : change.table(oid).indexes()) if (index.columns().contains(number)) part(index.oid());
    change.put(change.table(oid).with(column.withGeneration(ColumnDefinition.Generation.NONE, 0)));
    for (SequenceDefinition sequence : catalog().sequencesOf(oid))
      if (sequence.column() == number) object(sequence.oid());
    change.alterTraits(oid, traits -> traits.withComment(number, null));
    TableDefinition rest = change.table(oid);
    change.put(rest.withColumns(rest.columns().stream().filter(each -> each.number() != number).toList(),
        rest.layout().missing()));
  }

  private boolean uses(TableDefinition table, TableConstraint constraint, ColumnDefinition column) {
    return switch (constraint) {
      case TableConstraint.Key key -> table.index(key.index()).columns().contains(column.number());
      case TableConstraint.ForeignKey key -> key.columns().contains(column.number());
      case TableConstraint.Check check ->
        StoredExpressions.usesColumn(change.scope(), table, check.expression(), PgType.BOOL.single(), column.name());
    };
  }
}
