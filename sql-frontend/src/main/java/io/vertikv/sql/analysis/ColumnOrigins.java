package io.vertikv.sql.analysis;

import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.type.ResultColumn;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** The columns of tables and views for which the terms of a statement stand. Drivers use them to find a result's columns in the catalog. */
final class ColumnOrigins {
  /** The number of the system column in pg_attribute. */
  static final int TABLEOID = -6;
  static final int WHOLE_ROW = 0;

  private final Map<Term, ResultColumn.Origin> origins = new IdentityHashMap<>();

  /** A view replaces the origins that its query has given to the variables. */
  void add(Relation relation, List<Term.Variable> variables) {
    for (int i = 0; i < relation.columns().size(); i++) {
      ColumnDefinition column = relation.columns().get(i);
      origins.put(variables.get(i), new ResultColumn.Origin(relation.oid(), column.number(), column.isGenerated()));
    }
  }

  /** For a term that is not one of the relation's own columns. @param relation may be null */
  Term marked(Term term, Relation relation, int number) {
    if (relation != null) origins.put(term, new ResultColumn.Origin(relation.oid(), number, false));
    return term;
  }

  /** Gives the origin of an output, if it has one, to the column in which a query passes the output on. */
  <T extends Term> T passed(Term output, T column) {
    ResultColumn.Origin origin = origins.get(output);
    if (origin != null) origins.put(column, origin);
    return column;
  }

  List<ResultColumn> columnsOf(RowSource rows) {
    return rows.columns().stream().map(
        column -> new ResultColumn(column.name(), column.type(),
            origins.getOrDefault(column, ResultColumn.Origin.NONE)))
        .toList();
  }
}
