package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.table.ExistingRows;
import io.vertikv.sql.text.OperatorParser;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The actions of one ALTER TABLE. As in PostgreSQL, they run by their kind and not as they are written. */
final class TableActions {
  private enum Pass { DROP, TYPE, ADD, OTHER }

  private final CatalogChange change;
  private final TableElements elements;

  private TableActions(CatalogChange change, long oid) {
    this.change = change;
    elements = new TableElements(change, oid);
  }

  static void run(CatalogChange change, TableDefinition table, TokenReader in) {
    ExistingRows.requireNoDeferredChecks(change.scope(), table, "ALTER TABLE");
    TableActions actions = new TableActions(change, table.oid());
    List<List<SqlToken>> all = Tokens.split(in.rest(), ",");
    for (Pass pass : Pass.values()) {
      for (List<SqlToken> action : all)
        if (passOf(new TokenReader(action)) == pass) actions.run(new TokenReader(action));
      actions.elements.finish(TableElements.Phase.DEFAULTS);
    }
    actions.elements.finish(TableElements.Phase.FOREIGN_KEYS);
  }

  private static Pass passOf(TokenReader in) {
    if (in.has("add")) return Pass.ADD;
    if (in.skip("alter")) {
      in.skip("column");
      in.next();
    }
    return in.has("drop") ? Pass.DROP : in.has("type") || in.has("set", "data") ? Pass.TYPE : Pass.OTHER;
  }

  private TableDefinition table() { return elements.table(); }

  private void run(TokenReader in) {
    if (table().isTemporary() && (in.has("set", "logged") || in.has("set", "unlogged")))
      throw SqlState.INVALID_TABLE_DEFINITION
          .error("cannot change logged status of table \"" + table().name() + "\" because it is temporary");
    if (in.skip("add")) add(in);
    else if (in.skip("drop")) drop(in);
    else if (in.skip("alter", "constraint")) retime(in);
    else if (in.skip("alter")) alterColumn(in);
    else if (in.skip("validate", "constraint")) {
      String name = in.name();
      elements.later(TableElements.Phase.FOREIGN_KEYS, () -> validate(CatalogChange.constraint(table(), name)));
    } else if (in.skip("owner", "to")) GrantStatements.changeOwner(change, table().oid(), in);
    else if (in.skip("enable", "trigger", "all"))
      change.alterTraits(table().oid(), traits -> traits.skippingForeignKeys(false));
    else if (in.skip("disable", "trigger", "all")) {
      if (!change.scope().rights().isAdministrator())
        throw SqlState.INSUFFICIENT_PRIVILEGE.error("only an administrator may turn foreign keys off");
      change.alterTraits(table().oid(), traits -> traits.skippingForeignKeys(true));
    } else if (!skipTuning(in)) {
      SchemaStatements.refuse(in, "disable trigger", "enable row level security", "enable", "disable", "force", "no",
          "inherit", "of", "not of", "attach partition",
          "detach partition", "replica identity", "cluster on", "set");
      throw in.unexpected();
    }
    in.expectEnd();
  }

  /** Passes an action that only tunes PostgreSQL's storage or planner, or asks for what holds anyway. */
  static boolean skipTuning(TokenReader in) {
    boolean tunes = ((in.has("set") || in.has("reset")) && in.peek(1).isGroup()) || Stream
        .of("set statistics", "set storage", "set logged", "set unlogged", "set without",
            "enable trigger user", "disable trigger user", "disable row level security")
        .anyMatch(words -> in.has(words.split(" ", -1)));
    if (tunes) in.rest();
    return tunes;
  }

  private void add(TokenReader in) {
    in.skip("column");
    if (in.peek().isGroup()) {
      int firstNew = table().columns().size();
      elements.readAll(in);
      ColumnClause.place(elements, firstNew, in);
    } else if (in.skip("if", "not", "exists") && table().positionOf(in.peek().text()) >= 0)
      change.failUnless(true, SqlState.DUPLICATE_COLUMN,
          CatalogChange.describe("column", in.rest().getFirst().text(), table()) + " already exists");
    else elements.read(in);
  }

  private void drop(TokenReader in) {
    if (in.skip("primary", "key")) {
      if (table().primaryKey() == null)
        throw SqlState.UNDEFINED_OBJECT.error("table \"" + table().name() + "\" has no primary key");
      new Drops(change, in).constraint(table().keyOf(table().primaryKey()));
      return;
    }
    boolean isConstraint = !in.skip("column") && in.skip("constraint");
    boolean ifExists = in.skip("if", "exists");
    List<String> names = in.peek().isGroup() ? in.names() : List.of(in.name());
    Drops drops = new Drops(change, in);
    for (String name : names) {
      if (ifExists && (isConstraint ? table().constraint(name) == null : table().positionOf(name) < 0))
        change.failUnless(true, SqlState.UNDEFINED_OBJECT,
            CatalogChange.describe(isConstraint ? "constraint" : "column", name, table()) + " does not exist");
      else if (isConstraint) drops.constraint(CatalogChange.constraint(table(), name));
      else drops.column(table(), CatalogChange.column(table(), name));
    }
  }

  private void retime(TokenReader in) {
    String name = in.name();
    if (!(CatalogChange.constraint(table(), name) instanceof TableConstraint.ForeignKey key))
      throw SqlState.WRONG_OBJECT_TYPE
          .error(CatalogChange.describe("constraint", name, table()) + " is not a foreign key constraint");
    change.put(table().with(key.with(name, ForeignKeyClause.timing(in), key.validated())));
  }

  private void validate(TableConstraint constraint) {
    if (constraint instanceof TableConstraint.Key)
      throw SqlState.WRONG_OBJECT_TYPE.error(CatalogChange.describe("constraint", constraint.name(), table())
          + " is not a foreign key or check constraint");
    if (constraint.validated()) return;
    change.put(table().with(constraint.with(constraint.name(), true)));
    change.work(table().oid()).check(constraint.oid());
  }

  private void alterColumn(TokenReader in) {
    in.skip("column");
    if (in.skip("if", "exists") && table().positionOf(in.peek().text()) < 0) {
      in.rest();
      return;
    }
    ColumnDefinition column = CatalogChange.column(table(), in.name());
    SchemaStatements.refuse(in, "set compression", "options");
    if (in.skip("set", "not", "null")) put(column.withNotNull(true));
    else if (in.skip("drop", "not", "null") || in.skip("set", "null")) allowNull(column);
    else if (in.skip("set", "default"))
      put(StoredExpressions.assign(change.scope(), table(), plain(column), OperatorParser.expression(in)));
    else if (in.skip("drop", "default")) put(plain(column).withExpression(null));
    else if (in.skip("drop", "identity")) dropGeneration(column, column.isIdentity(), "an identity", in);
    else if (in.skip("drop", "expression")) dropGeneration(column, column.isGenerated(), "a stored generated", in);
    else if (in.skip("add", "generated")) addIdentity(column, in);
    else if (in.skip("rename", "to")) Renames.column(change, table(), column, in.name());
    // H2 also takes a type without a word before it.
    else if (in.skip("type") || in.skip("set", "data", "type")
        || !in.peek().isOneOf(Set.of("set", "reset", "restart", "drop", "add")))
      ColumnRetyping.run(elements, column, in);
    else if (!skipTuning(in)) alterIdentity(column, in);
  }

  private void put(ColumnDefinition column) { change.put(table().with(column)); }

  private String describe(ColumnDefinition column) { return CatalogChange.describe("column", column.name(), table()); }

  private ColumnDefinition plain(ColumnDefinition column) {
    if (column.generation() == ColumnDefinition.Generation.NONE) return column;
    throw SqlState.SYNTAX_ERROR
        .error(describe(column) + (column.isIdentity() ? " is an identity column" : " is a generated column"));
  }

  private void allowNull(ColumnDefinition column) {
    if (!column.isIdentity() && table().primaryKey() != null
        && table().primaryKey().columns().contains(column.number()))
      throw SqlState.INVALID_TABLE_DEFINITION.error("column \"" + column.name() + "\" is in a primary key");
    put((column.isGenerated() ? column : plain(column)).withNotNull(false));
  }

  private void dropGeneration(ColumnDefinition column, boolean has, String kind, TokenReader in) {
    boolean ifExists = in.skip("if", "exists");
    if (has) put(column.withGeneration(ColumnDefinition.Generation.NONE, 0));
    else
      change.failUnless(ifExists, SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          describe(column) + " is not " + kind + " column");
    if (has && column.isIdentity()) new Drops(change, in).object(column.sequence());
  }

  private void addIdentity(ColumnDefinition column, TokenReader in) {
    if (!column.notNull() || column.isIdentity() || column.expression() != null)
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE
          .error(describe(column) + " must be NOT NULL, and have no default or identity, before identity can be added");
    put(ColumnClause.identity(change, table(), column, in));
  }

  private void alterIdentity(ColumnDefinition column, TokenReader in) {
    ColumnDefinition.Generation kind = column.generation();
    List<SqlToken> words = new ArrayList<>();
    while (!in.atEnd()) {
      if (in.skip("set", "generated")) kind = ColumnClause.identityKind(in);
      else if (!in.skip("set")) words.add(in.next());
    }
    SequenceOptions options = new SequenceOptions(new TokenReader(words));
    if (!column.isIdentity())
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error(describe(column) + " is not an identity column");
    put(column.withGeneration(kind, column.sequence()));
    change.requireOwner(column.sequence());
    SequenceStatements.alter(change, change.catalog().sequence(column.sequence()), options);
  }
}
