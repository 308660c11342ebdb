package io.vertikv.sql.plan;

import java.util.List;
import java.util.stream.Stream;

/** The combinations of rows from at least one source for which all conditions are true. */
public record JoinedRows(List<Joined> sources, List<Term> where) {
  public JoinedRows(RowSource source) { this(List.of(new Joined(source)), List.of()); }

  public List<Term.Variable> variables() { return Joined.variables(sources); }

  public JoinedRows join(JoinedRows other) {
    return new JoinedRows(Stream.concat(sources.stream(), other.sources.stream()).toList(),
        Stream.concat(where.stream(), other.where.stream()).toList());
  }

  public JoinedRows filtered(Term condition) {
    return condition.equals(Term.Constant.TRUE)
        ? this
        : join(new JoinedRows(List.of(), Predicates.conjuncts(condition)));
  }

  /** Several sources on the right become a query of their own, which runs for each row on the left. */
  public JoinedRows leftJoin(JoinedRows right, Term on) {
    JoinedRows matching = right.filtered(on);
    Joined first = right.sources.getFirst();
    Joined optional = right.sources.size() == 1
        ? new Joined(first.source(), first.present(), matching.where)
        : new Joined(matching.whole(), null, List.of());
    return join(new JoinedRows(List.of(optional), List.of()));
  }

  /** A left join, and the rows on the right that have no match. */
  public JoinedRows fullJoin(JoinedRows right, Term on) {
    JoinedRows one = new JoinedRows(new CommonTable(whole(), true).reader(variables()));
    JoinedRows other = new JoinedRows(new CommonTable(right.whole(), true).reader(right.variables()));
    RowSource matched = one.leftJoin(other, on).whole();
    Term matches = new Term.Subquery(Predicates.BOOL, Term.Subquery.Kind.EXISTS,
        one.filtered(on).select(List.of(), List.of()));
    List<Term> padded = Stream.<Term>concat(variables().stream().map(column -> new Term.Constant(column.type(), null)),
        right.variables().stream()).toList();
    return new JoinedRows(new RowSource.Combined(matched.columns(), "union", matched,
        other.filtered(Predicates.not(matches)).select(matched.columns(), padded)));
  }

  private RowSource whole() { return select(variables(), variables()); }

  /** Those of its variables that are needed. */
  public List<Term.Variable> variablesOf(Inputs needed) {
    return variables().stream().filter(needed.variables()::contains).toList();
  }

  /** The variables that the conditions need if they are checked again with newer rows of the tables, besides those of these tables. */
  public List<Term.Variable> rechecked(List<RowSource.Stored> tables) {
    Inputs needed = Inputs.of(where);
    for (Joined each : sources)
      if (each.on() != null && each.present() != null)
        needed = needed.and(Inputs.of(each.on())).and(each.present().inputs());
    for (RowSource.Stored table : tables) needed = needed.without(table.columns());
    return variablesOf(needed);
  }

  public SelectBlock select(List<Term.Variable> columns, List<? extends Term> outputs) {
    return select(columns, outputs, SelectBlock.Arrangement.NONE);
  }

  public SelectBlock select(List<Term.Variable> columns, List<? extends Term> outputs,
      SelectBlock.Arrangement arrangement) {
    return new SelectBlock(columns, this, outputs, false, List.of(), arrangement);
  }
}
