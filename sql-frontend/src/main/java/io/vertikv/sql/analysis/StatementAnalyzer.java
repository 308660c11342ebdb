package io.vertikv.sql.analysis;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.CommonTable;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.DataStatements;
import io.vertikv.sql.text.QueryParser;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The analysis of one statement: its variables and parameters, and the relations that it uses. */
public final class StatementAnalyzer {
  /** Views and BETWEEN are expanded, so a short statement can have a large plan. */
  private static final int STEPS_MAX = 1_000_000;
  private static final long STEP_BYTES = 48;

  /** @param through the view that names the relation; may be null @param lock what the use takes on a table */
  public record Right(Privilege privilege, Relation relation, ViewDefinition through, LockClaim.Mode lock) {}

  /**
   * @param changes those within WITH, which run even if their rows are not read
   * @param slots how many variables it has
   * @param sources how many tables, subqueries and functions it has in FROM or as targets; 0 if none of them is a table
   * @param readsZone a literal depends on the time zone
   * @param readsClock a literal names the present time
   */
  public record Analyzed(RowSource rows, List<ResultColumn> columns, List<CommonTable> changes,
      List<ColumnType> parameters, List<Right> rights, int slots, int sources, boolean readsZone, boolean readsClock) {}

  /** @param readsZone a literal depends on the time zone */
  public record View(List<ResultColumn> columns, List<ViewDefinition.Use> uses, boolean readsZone) {}

  private record Mention(QuerySyntax.Table name, Relation relation, List<Term.Variable> columns) {}

  final StatementScope scope;
  final Coercions coercions;
  final ColumnOrigins origins = new ColumnOrigins();
  final List<Right> rights = new ArrayList<>();
  final List<CommonTable> changes = new ArrayList<>();
  /** The columns that the statement names. */
  final Set<Term.Variable> used = new HashSet<>();
  /** The columns that a star leaves out. */
  final Set<Term.Variable> invisible = new HashSet<>();

  private final List<Mention> mentions = new ArrayList<>();
  /** Null unless the text of a view is wanted. */
  Meanings meanings;
  int sources;
  boolean readsTables;
  private int slots;
  private int steps;

  /** @param parameters null where the type is to be inferred */
  StatementAnalyzer(StatementScope scope, ColumnType... parameters) {
    this.scope = scope;
    coercions = new Coercions(scope, parameters);
  }

  /**
   * The result holds for as long as the catalog, the search path and the time zone stay.
   *
   * @param moment by which literals are read; null: the session's zone, and the time of each run
   */
  public static Analyzed analyze(StatementScope scope, SqlStatement.Data statement, List<ColumnType> declared,
      Preparation.Moment moment) {
    ColumnType[] parameters = Arrays.copyOf(declared.toArray(ColumnType[]::new),
        Math.max(declared.size(), statement.parameters()));
    Arrays.setAll(parameters, i -> parameters[i] == null ? null : UserTypes.resolved(scope, parameters[i]));
    StatementAnalyzer analyzer = new StatementAnalyzer(scope, parameters);
    analyzer.coercions.prepared = moment;
    RowSource rows = new QueryAnalyzer(new NameScope(analyzer, null)).statement(statement.syntax());
    return new Analyzed(rows, analyzer.origins.columnsOf(rows), analyzer.changes,
        Arrays.stream(parameters).map(type -> type == null ? PgType.TEXT.single() : type).toList(),
        analyzer.rights, analyzer.slots, analyzer.readsTables ? analyzer.sources : 0,
        analyzer.coercions.readsZone, analyzer.coercions.readsClock);
  }

  /** @param stored it comes from the catalog, so H2 may have written it */
  public static View view(StatementScope scope, List<SqlToken> query, boolean stored) {
    if (DataStatements.parse(query).locks()) throw SqlError.unsupported("a view that locks rows");
    StatementAnalyzer analyzer = new StatementAnalyzer(scope);
    if (!stored) analyzer.coercions.named = new LinkedHashSet<>();
    RowSource rows = analyzer.coercions.leniency.during(stored,
        () -> new QueryAnalyzer(new NameScope(analyzer, null)).typed(new TokenReader(query).whole(QueryParser::query)));
    Map<List<String>, ViewDefinition.Use> uses = new LinkedHashMap<>();
    for (Mention each : analyzer.mentions) {
      ViewDefinition.Use use = uses.computeIfAbsent(each.name.name(),
          name -> new ViewDefinition.Use(name, each.relation.oid(), new TreeMap<>(), new TreeSet<>()));
      for (int i = 0; i < each.columns.size(); i++) {
        ColumnDefinition column = each.relation.columns().get(i);
        use.columns().put(column.number(), column.name());
        if (analyzer.used.contains(each.columns.get(i))) use.used().add(column.number());
      }
    }
    return new View(analyzer.origins.columnsOf(rows),
        QueryStages.both(uses.values(), stored ? Set.of() : analyzer.coercions.named), analyzer.coercions.readsZone);
  }

  RowSource rowsOf(ViewDefinition view, QuerySyntax query) {
    ViewDefinition outer = coercions.view;
    coercions.view = view;
    RowSource rows = coercions.leniency.during(true, () -> new QueryAnalyzer(new NameScope(this, view)).typed(query));
    coercions.view = outer;
    return rows;
  }

  void mention(QuerySyntax.Table name, Relation relation, List<Term.Variable> columns) {
    mentions.add(new Mention(name, relation, columns));
  }

  void note(Consumer<Meanings> entry) { if (meanings != null) entry.accept(meanings); }

  void step() {
    scope.check();
    scope.hold(STEP_BYTES);
    if (++steps > STEPS_MAX)
      throw SqlState.STATEMENT_TOO_COMPLEX.error("the statement has more than " + STEPS_MAX + " parts");
  }

  int slots() { return slots; }

  Term.Variable variable(String name, ColumnType type) {
    step();
    return new Term.Variable(type, slots++, name);
  }

  List<Term.Variable> variables(Relation relation) {
    return relation.columns().stream().map(column -> variable(column.name(), column.type())).toList();
  }

  List<Term.Variable> copies(List<Term.Variable> columns) {
    return columns.stream().map(column -> variable(column.name(), column.type())).toList();
  }

  /** A column of a query's result, with the origin of its output. */
  Term.Variable output(String name, Term term) {
    return origins.passed(term, variable(name, term.type()));
  }

  /** The column in which a block passes the term on. Subqueries find a variable only under its own slot. */
  Term.Variable columnFor(Term term) {
    return term instanceof Term.Variable own ? own : variable("", term.type());
  }

  /** Computes the value once for a body that uses it several times. */
  Term let(String construct, Term value, UnaryOperator<Term> body) {
    Term typed = coercions.known(value);
    Term.Variable name = variable("", typed.type());
    Term result = body.apply(name);
    return new Applied(Applied.Form.LET, construct, result.type(), null, List.of(name, typed, result));
  }
}
