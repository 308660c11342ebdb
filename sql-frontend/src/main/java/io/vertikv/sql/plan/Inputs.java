package io.vertikv.sql.plan;

import io.vertikv.sql.runtime.SqlFunction;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** What a term or a source depends on. @param variables those that are bound outside of it */
public record Inputs(Set<Term.Variable> variables, SqlFunction.Volatility volatility, boolean hasSubquery) {
  public static final Inputs NONE = of(SqlFunction.Volatility.IMMUTABLE);

  public static Inputs of(SqlFunction.Volatility volatility) { return new Inputs(Set.of(), volatility, false); }

  public static Inputs of(Collection<? extends Term> terms) {
    Set<Term.Variable> variables = new HashSet<>();
    SqlFunction.Volatility volatility = SqlFunction.Volatility.IMMUTABLE;
    boolean hasSubquery = false;
    for (Term term : terms) {
      Inputs each = term.inputs();
      variables.addAll(each.variables);
      if (each.volatility.compareTo(volatility) > 0) volatility = each.volatility;
      hasSubquery |= each.hasSubquery;
    }
    return new Inputs(variables, volatility, hasSubquery);
  }

  public Inputs and(Inputs other) {
    Set<Term.Variable> both = variables;
    if (!both.containsAll(other.variables)) {
      both = new HashSet<>(variables);
      both.addAll(other.variables);
    }
    return new Inputs(both, volatility.compareTo(other.volatility) > 0 ? volatility : other.volatility,
        hasSubquery || other.hasSubquery);
  }

  public Inputs without(Collection<? extends Term> bound) {
    Set<Term.Variable> rest = new HashSet<>(variables);
    bound.forEach(rest::remove);
    return new Inputs(rest, volatility, hasSubquery);
  }

  Inputs withSubquery() { return new Inputs(variables, volatility, true); }

  public boolean isVolatile() { return volatility == SqlFunction.Volatility.VOLATILE; }

  /** It has one value for the whole statement. */
  public boolean isFixed() {
    return variables.isEmpty() && !isVolatile();
  }

  /** True if the value follows from literals and parameters alone. */
  public boolean isConstant() {
    return variables.isEmpty() && volatility == SqlFunction.Volatility.IMMUTABLE && !hasSubquery;
  }

  public boolean usesAny(Collection<Term.Variable> others) { return !Collections.disjoint(variables, others); }
}
