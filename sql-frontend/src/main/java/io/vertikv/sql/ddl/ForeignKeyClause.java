package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A foreign key as it is written. @param referenced empty for the primary key */
record ForeignKeyClause(List<String> columns, List<String> parent, List<String> referenced, Actions actions) {
  record Actions(TableConstraint.Action onDelete, TableConstraint.Action onUpdate) {}

  static ForeignKeyClause read(List<String> columns, TokenReader in) {
    in.expect("references");
    List<String> parent = in.nameParts();
    List<String> referenced = in.peek().isGroup() ? in.names() : List.of();
    // For one column, both mean the same.
    if (!in.skip("match", "simple") && columns.size() == 1) in.skip("match", "full");
    SchemaStatements.refuse(in, "match full", "match partial");
    return new ForeignKeyClause(columns, parent, referenced, actions(in));
  }

  static Actions actions(TokenReader in) {
    for (Actions actions = new Actions(TableConstraint.Action.NO_ACTION, TableConstraint.Action.NO_ACTION);;) {
      if (in.skip("on", "delete")) actions = new Actions(action(in), actions.onUpdate);
      else if (in.skip("on", "update")) actions = new Actions(actions.onDelete, action(in));
      else return actions;
      if (in.peek().isGroup()) throw SqlError.unsupported("an action on some of a foreign key's columns");
    }
  }

  private static TableConstraint.Action action(TokenReader in) {
    for (TableConstraint.Action action : TableConstraint.Action.values())
      if (in.skip(action.name().toLowerCase(Locale.ROOT).split("_", -1))) return action;
    throw in.unexpected();
  }

  static TableConstraint.Timing timing(TokenReader in) {
    Boolean deferrable = null;
    boolean deferred = false;
    while (true) {
      if (in.skip("deferrable")) deferrable = true;
      else if (in.skip("not", "deferrable")) deferrable = false;
      else if (in.skip("initially", "deferred")) deferred = true;
      else if (!in.skip("initially", "immediate")) break;
    }
    if (!deferred)
      return Boolean.TRUE.equals(deferrable)
          ? TableConstraint.Timing.INITIALLY_IMMEDIATE
          : TableConstraint.Timing.NOT_DEFERRABLE;
    if (Boolean.FALSE.equals(deferrable))
      throw SqlState.SYNTAX_ERROR.error("constraint declared INITIALLY DEFERRED must be DEFERRABLE");
    return TableConstraint.Timing.INITIALLY_DEFERRED;
  }

  TableConstraint.ForeignKey define(CatalogChange change, TableDefinition table, String name,
      TableConstraint.Timing timing, boolean validated) {
    // H2 looks for the parent in the schema of the child.
    boolean isBeside = parent.size() == 1 && change.scope().relation(parent) == null
        && change.catalog().oidOf(table.schema(), parent.getFirst()) != 0;
    TableDefinition target = ObjectNames.table(change, isBeside ? List.of(table.schema(), parent.getFirst()) : parent);
    if (table.isTemporary() != target.isTemporary()) {
      String kind = table.isTemporary() ? "temporary" : "permanent";
      throw SqlState.INVALID_TABLE_DEFINITION
          .error("constraints on " + kind + " tables may reference only " + kind + " tables");
    }
    change.scope().require(Privilege.REFERENCES, target, null);
    List<Integer> own = numbers(table, columns);
    if (Set.copyOf(own).size() < own.size()) throw SqlError.unsupported("a foreign key that has a column twice");
    if (referenced.isEmpty() && target.primaryKey() == null)
      throw SqlState.UNDEFINED_OBJECT.error("there is no primary key for referenced table \"" + target.name() + "\"");
    List<Integer> theirs = referenced.isEmpty() ? target.primaryKey().columns() : numbers(target, referenced);
    IndexDefinition index = referenced.isEmpty() ? target.primaryKey() : uniqueIndex(target, theirs);
    if (own.size() != theirs.size())
      throw SqlState.INVALID_FOREIGN_KEY.error("number of referencing and referenced columns for foreign key disagree");
    if (own.stream().anyMatch(number -> table.column(number).isGenerated())
        && (sets(actions.onDelete) || sets(actions.onUpdate) || actions.onUpdate == TableConstraint.Action.CASCADE))
      throw SqlState.SYNTAX_ERROR.error("invalid action for foreign key constraint containing generated column");
    TableConstraint.ForeignKey key = new TableConstraint.ForeignKey(change.newOid(table.schema()), name, own,
        target.oid(), theirs,
        index.oid(), actions.onDelete, actions.onUpdate, timing, validated);
    requireComparable(change.scope(), table, key);
    return key;
  }

  private static boolean sets(TableConstraint.Action action) {
    return action == TableConstraint.Action.SET_NULL || action == TableConstraint.Action.SET_DEFAULT;
  }

  static IndexDefinition uniqueIndex(TableDefinition target, List<Integer> numbers) {
    return target.indexes().stream().filter(each -> each.isUnique() && each.isOn(numbers)).findFirst()
        .orElseThrow(() -> SqlState.INVALID_FOREIGN_KEY.error(
            "there is no unique constraint matching given keys for referenced table \"" + target.name() + "\""));
  }

  static List<Integer> numbers(TableDefinition table, List<String> names) {
    return names.stream().map(name -> CatalogChange.column(table, name).number()).toList();
  }

  static void requireComparable(StatementScope scope, TableDefinition table, TableConstraint.ForeignKey key) {
    for (int i = 0; i < key.columns().size(); i++) {
      ColumnType own = table.column(key.columns().get(i)).type();
      ColumnType theirs = scope.catalog().table(key.parent()).column(key.parentColumns().get(i)).type();
      if (own.isSameAs(theirs) || (ColumnRetyping.isInteger(own) && ColumnRetyping.isInteger(theirs))) continue;
      FunctionTable.Conversion cast = own.array() || theirs.array()
          ? null
          : scope.engine().functions().cast(own.element(), theirs.element());
      if (cast != null && cast.coercion() == FunctionTable.Coercion.IMPLICIT) continue;
      String types = own.sqlName() + " and " + theirs.sqlName();
      if (cast != null && (own.element().category() == 'D' || theirs.is(PgType.FLOAT4)))
        throw SqlError.unsupported("a foreign key between " + types);
      throw SqlState.DATATYPE_MISMATCH.error("foreign key constraint \"" + key.name()
          + "\" cannot be implemented\nKey columns are of incompatible types: " + types + ".");
    }
  }
}
