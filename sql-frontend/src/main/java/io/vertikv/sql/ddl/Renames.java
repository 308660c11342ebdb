package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.ExtensionDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.TokenReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** RENAME and SET SCHEMA. Views and keys know objects by their numbers, so only stored expressions are written anew. */
final class Renames {
  private Renames() {}

  /** Reads what follows RENAME. @param oid of a relation or an index */
  static void run(CatalogChange change, long oid, TokenReader in) {
    Relation relation = change.catalog().relation(oid);
    if (relation == null) index(change, oid, newName(in));
    else if (in.has("to")) move(change, List.of(relation), relation.schema(), newName(in));
    else if (relation instanceof TableDefinition table && in.skip("constraint"))
      constraint(change, table, CatalogChange.constraint(table, in.name()), newName(in));
    else {
      in.skip("column");
      column(change, relation, CatalogChange.column(relation, in.name()), newName(in));
    }
  }

  private static String newName(TokenReader in) {
    in.expect("to");
    return in.name();
  }

  static void index(CatalogChange change, long oid, String name) {
    TableDefinition table = change.catalog().index(oid).table();
    ObjectNames.claim(change, table.schema(), name, false);
    TableConstraint key = table.keyOf(table.index(oid));
    if (key != null) table = table.with(key.with(TableElements.freeConstraint(table, name), true));
    change.put(table.with(table.index(oid).named(name)));
  }

  private static void constraint(CatalogChange change, TableDefinition table, TableConstraint constraint, String name) {
    if (constraint instanceof TableConstraint.Key key && table.index(key.index()).name().equals(key.name()))
      index(change, key.index(), name);
    else change.put(table.with(constraint.with(TableElements.freeConstraint(table, name), constraint.validated())));
  }

  static void column(CatalogChange change, Relation relation, ColumnDefinition column, String name) {
    TableElements.requireFreeColumn(relation, name);
    if (relation instanceof TableDefinition table) {
      List<Runnable> rewriting = StoredExpressions.rewriting(change, table,
          (text, type) -> StoredExpressions.usesColumn(change.scope(), table, text, type, column.name()));
      change.put(table.with(column.named(name)));
      rewriting.forEach(Runnable::run);
    } else if (relation instanceof ViewDefinition view) {
      change.put(new ViewDefinition(view.oid(), view.schema(), view.name(),
          view.columns().stream().map(each -> each.equals(column) ? each.named(name) : each).toList(),
          view.query(), view.uses()));
    } else throw SqlState.WRONG_OBJECT_TYPE.error("cannot rename columns of relation \"" + relation.name() + "\"");
  }

  static void setSchema(CatalogChange change, Relation relation, String schema) {
    if (relation instanceof SequenceDefinition sequence && sequence.table() != 0)
      throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot move an owned sequence into another schema");
    if (relation.isTemporary() || schema.equals(SchemaDefinition.TEMPORARY_ALIAS) || CatalogChange.isTemporary(schema))
      throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot move objects into or out of temporary schemas");
    if (!ObjectNames.schemaFor(change, List.of(schema, relation.name())).equals(relation.schema()))
      move(change, Stream.concat(Stream.of(relation), change.catalog().sequencesOf(relation.oid()).stream()).toList(),
          schema, null);
  }

  static void schema(CatalogChange change, SchemaDefinition schema, String name) {
    List<Relation> relations = change.catalog().all(Relation.class).stream()
        .filter(each -> each.schema().equals(schema.name())).toList();
    change.requireOwner(schema.oid());
    for (Relation relation : relations) change.requireOwner(relation.oid());
    move(change, relations, name, null);
    for (TypeDefinition type : change.catalog().all(TypeDefinition.class,
        each -> each.schema().equals(schema.name()))) {
      change.requireOwner(type.oid());
      TypeStatements.replace(change, type.named(name, type.name()));
    }
    change.put(new SchemaDefinition(schema.oid(), name));
    for (ExtensionDefinition each : change.catalog().all(ExtensionDefinition.class))
      if (each.schema().equals(schema.name()))
        change.put(new ExtensionDefinition(each.oid(), name, each.name(), each.version()));
  }

  /** @param newName null if each keeps its name */
  private static void move(CatalogChange change, List<Relation> relations, String schema, String newName) {
    List<Runnable> rewriting = new ArrayList<>();
    for (TableDefinition table : change.catalog().all(TableDefinition.class)) {
      rewriting.addAll(StoredExpressions.rewriting(change, table,
          (text, type) -> text != null && relations.stream()
              .anyMatch(moved -> StoredExpressions.usesRelation(change.scope(), table, text, type, moved))));
    }
    for (Relation relation : relations) {
      String name = newName == null ? relation.name() : newName;
      ObjectNames.claim(change, schema, name, false);
      if (relation instanceof TableDefinition table) {
        if (newName == null)
          for (IndexDefinition index : table.visibleIndexes()) ObjectNames.claim(change, schema, index.name(), false);
        change.put(table.named(schema, name));
      } else if (relation instanceof ViewDefinition view)
        change.put(new ViewDefinition(view.oid(), schema, name, view.columns(), view.query(), view.uses()));
      else change.put(((SequenceDefinition) relation).named(schema, name));
    }
    rewriting.forEach(Runnable::run);
  }
}
