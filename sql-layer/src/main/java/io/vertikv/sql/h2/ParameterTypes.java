package io.vertikv.sql.h2;

import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.h2.engine.SessionLocal;
import org.h2.expression.Parameter;
import org.h2.message.DbException;
import org.h2.table.Column;
import org.h2.value.TypeInfo;
import org.h2.value.Value;

/**
 * Finds the types of parameters that a client has left open. H2 knows those that are compared with a column or assigned to one. Others
 * get the type of a cast or of the nearest column or number, and else text.
 */
final class ParameterTypes {
  private static final Set<String> COUNTS = Set.of("limit", "offset", "first", "next");
  /** What may stand between a parameter and the operand whose type it takes. */
  private static final Set<String> BETWEEN = Set.of("+", "-", "*", "/", "%", "=", "<", ">", "<=", ">=", "<>", "!=",
      "between",
      "and", "in", "not", "any", "all");

  private final SessionLocal session;
  private final ColumnType[] types;
  private final Map<String, ColumnType> columns = new HashMap<>();

  private ParameterTypes(SessionLocal session, ColumnType[] types) {
    this.session = session;
    this.types = types;
  }

  static List<ColumnType> infer(SessionLocal session, SqlStatement.Data statement, List<ColumnType> declared) {
    ColumnType[] types = Arrays.copyOf(declared.toArray(ColumnType[]::new),
        Math.max(declared.size(), statement.parameters()));
    if (!Arrays.asList(types).contains(null)) return List.of(types);
    ParameterTypes inference = new ParameterTypes(session, types);
    List<SqlToken> all = new ArrayList<>(statement.tokens());
    if (statement.upsert() != null && statement.upsert().update() != null) all.addAll(statement.upsert().update());
    Tokens.visit(all, inference::fromCast);
    inference.fromEngine(statement.body());
    for (Column column : TableWords.columns(session, all))
      inference.columns.putIfAbsent(column.getName(), H2Values.typeOf(column.getType()));
    inference.fromNeighbours(all, null);
    return Arrays.stream(types).map(type -> type == null ? PgType.TEXT.single() : type).toList();
  }

  private void offer(SqlToken token, ColumnType type) {
    if (token.isParameter() && token.parameter() <= types.length && types[token.parameter() - 1] == null)
      types[token.parameter() - 1] = type;
  }

  private void fromCast(List<SqlToken> tokens, int at) {
    if (Tokens.at(tokens, at - 1).isOneOf(COUNTS)) offer(tokens.get(at), PgType.INT8.single());
    boolean isCast = Tokens.at(tokens, at + 1).is("::") || at == 0 && Tokens.at(tokens, 1).is("as");
    PgType type = isCast ? PgType.named(Tokens.at(tokens, at + 2).text()) : null;
    if (type == PgType.TIMESTAMP && Tokens.at(tokens, at + 3).is("with")) type = PgType.TIMESTAMPTZ;
    if (type != null) offer(tokens.get(at), new ColumnType(type, Tokens.at(tokens, at + 3).is("array")));
  }

  private void fromEngine(List<SqlToken> tokens) {
    List<Parameter> parameters;
    try {
      parameters = session.prepare(Tokens.sql(tokens, number -> H2Values.parameter(number, types[number - 1])))
          .getParameters();
    } catch (DbException needsTypes) {
      // If the statement has another fault, that shows again when it is planned with all types.
      return;
    }
    for (int i = 0; i < parameters.size(); i++) {
      TypeInfo type = parameters.get(i).getType();
      if (types[i] == null && type.getValueType() != Value.UNKNOWN) types[i] = H2Values.typeOf(type);
    }
  }

  /** @param outer for the parameters of a list, as after IN; may be null */
  private void fromNeighbours(List<SqlToken> tokens, ColumnType outer) {
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (token.isParameter()) {
        ColumnType near = neighbour(tokens, i, -1);
        if (near == null) near = neighbour(tokens, i, 1);
        offer(token, near == null ? outer : near);
      } else if (token.isGroup()) {
        SqlToken before = Tokens.at(tokens, i - 1);
        ColumnType near = before.isOneOf(BETWEEN) && !before.is("and") ? neighbour(tokens, i, -1) : null;
        if (before.is("coalesce"))
          near = typeAt(token.inner(), 0) == null ? typeAt(token.inner(), 2) : typeAt(token.inner(), 0);
        boolean isArray = near != null && (before.is("any") || before.is("all"));
        fromNeighbours(token.inner(), isArray ? new ColumnType(near.element(), true) : near);
      }
    }
  }

  private ColumnType neighbour(List<SqlToken> tokens, int from, int step) {
    int at = from + step;
    if (!Tokens.at(tokens, at).isOneOf(BETWEEN)
        || Tokens.at(tokens, at).is("and") && !Tokens.at(tokens, at - 2).is("between"))
      return null;
    while (Tokens.at(tokens, at).isOneOf(BETWEEN) || Tokens.at(tokens, at).isParameter()) at += step;
    return typeAt(tokens, at);
  }

  private ColumnType typeAt(List<SqlToken> tokens, int start) {
    int at = start;
    while (Tokens.at(tokens, at + 1).is(".")) at += 2;
    SqlToken token = Tokens.at(tokens, at);
    if (token.kind() == SqlToken.Kind.NUMBER)
      return (token.text().matches("\\d{1,9}") ? PgType.INT4 : PgType.NUMERIC).single();
    if (token.isGroup() && Tokens.at(tokens, at - 1).is("count")) return PgType.INT8.single();
    if (token.isGroup() && token.inner().size() <= 3) return typeAt(token.inner(), 0);
    return token.isName() ? columns.get(token.text()) : null;
  }
}
