package io.vertikv.sql.analysis;

import static io.vertikv.sql.text.SqlExpr.call;
import static io.vertikv.sql.text.SqlExpr.operator;
import static io.vertikv.sql.text.SqlExpr.special;
import static io.vertikv.sql.text.SqlExpr.string;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.type.CalendarUnit;
import io.vertikv.sql.type.PgType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spells H2's functions as PostgreSQL's, so that a dump of a stored expression loads there. The helper functions that earlier releases
 * put into stored expressions are among them.
 */
final class H2Calls {
  private static final Map<String, String> NAMES = pairs("""
      lcase=lower ucase=upper text_left=left text_right=right truncate=trunc database=current_database
      schema=current_schema getpgusername=current_user any=bool_or some=bool_or any_value=min bit_and_agg=bit_and
      bit_or_agg=bit_or bit_xor_agg=bit_xor stddevp=stddev_pop var=var_samp varp=var_pop timestampadd=dateadd
      timestampdiff=datediff day_of_week=dayofweek""");
  private static final Map<String, String> FIELDS = pairs("""
      year=year quarter=quarter month=month day=day hour=hour minute=minute day_of_month=day dayofmonth=day
      day_of_year=doy dayofyear=doy iso_week=week iso_year=isoyear iso_week_year=isoyear iso_day_of_week=isodow""");
  private static final Map<String, String> OPERATORS = pairs("bitand=& bitor=| bitxor=# bitnot=~");
  private static final SqlExpr HALF = new SqlExpr.Literal(PgType.NUMERIC, new BigDecimal("0.5"));

  private final TermAnalyzer terms;
  private final SqlExpr.Call written;
  private final List<SqlExpr> arguments;
  private final SqlExpr first;
  private final SqlExpr last;

  H2Calls(TermAnalyzer terms, SqlExpr.Call written) {
    this.terms = terms;
    this.written = written;
    arguments = written.arguments();
    first = arguments.isEmpty() ? null : arguments.getFirst();
    last = arguments.isEmpty() ? null : arguments.getLast();
  }

  private static Map<String, String> pairs(String text) {
    return Stream.of(text.split("\\s+")).map(pair -> pair.split("=", 2))
        .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
  }

  private static SqlExpr cast(SqlExpr value, PgType type) { return new SqlExpr.Cast(value, type.single()); }

  private static SqlExpr choice(SqlExpr... branches) { return new SqlExpr.Case(null, List.of(branches)); }

  private SqlExpr renamed(String name, List<SqlExpr> values) {
    return new SqlExpr.Call(name, values, written.distinct(), written.order(), false, written.filter(), written.over());
  }

  /** Null if the call stays as it is. */
  SqlExpr respelled() {
    String name = written.name();
    if (NAMES.containsKey(name)) return renamed(NAMES.get(name), arguments);
    if (OPERATORS.containsKey(name) && arguments.size() == (name.equals("bitnot") ? 1 : 2))
      return new SqlExpr.Operator(OPERATORS.get(name), arguments);
    if (FIELDS.containsKey(name) && arguments.size() == 1)
      return cast(call("extract", string(FIELDS.get(name)),
          first instanceof SqlExpr.Literal ? cast(first, PgType.TIMESTAMP) : first), PgType.INT4);
    if (name.equals("decode") && arguments.size() > 2) return decode();
    if (name.startsWith("json_") && first instanceof SqlExpr.Literal(_, Boolean keepsNulls))
      return json(keepsNulls, arguments.subList(1, arguments.size()));
    return switch (name + "/" + arguments.size()) {
      case "ifnull/2", "nvl/2" -> special("coalesce", first, last);
      case "nvl2/3" -> choice(special("is not null", first), arguments.get(1), last);
      case "casewhen/3" -> choice(first, arguments.get(1), last);
      case "rand/0" -> call("random");
      case "random_uuid/0", "uuid/0" -> call("gen_random_uuid");
      case "random_uuid/1" -> first.equals(SqlExpr.integer(4)) ? call("gen_random_uuid") : null;
      case "curdate/0" -> cast(call("now"), PgType.DATE);
      case "curtime/0" -> cast(call("now"), PgType.TIME);
      case "locate/2" -> call("strpos", last, first);
      case "instr/2" -> call("strpos", first, last);
      case "array_length/1" -> call("cardinality", first);
      case "array_get/2" -> special("subscript", first, last);
      case "array_contains/2" ->
        operator(">", call("cardinality", call("array_positions", first, last)), SqlExpr.integer(0));
      case "array_slice/3" -> new SqlExpr.Special("slice", arguments);
      case "system_range/2", "system_range/3" ->
        call("generate_series", arguments.stream().map(each -> cast(each, PgType.INT8)).toList());
      case "rownum/0" -> new SqlExpr.Call("row_number", arguments, false, List.of(), false, null,
          new QuerySyntax.Window(null, List.of(), List.of(), "", List.of()));
      case "ratio_to_report/1" -> operator("/", cast(first, PgType.FLOAT8),
          special("nullif", renamed("sum", List.of(cast(first, PgType.FLOAT8))), SqlExpr.integer(0)));
      case "listagg/1", "listagg/2", "group_concat/1", "group_concat/2" -> joined();
      case "mode/1", "stats_mode/1" -> sorted("mode", List.of(), false);
      case "median/1" -> call("trim_scale", operator("*", operator("+", middle(false), middle(true)), HALF));
      case "extract/2", "date_part/2", "date_trunc/2", "dateadd/3", "datediff/3" -> withField();
      case "as_text/1", "text_operand/1" -> cast(first, PgType.TEXT);
      case "joined/1", "aggregated/1" -> first;
      case "regclass_name/1" -> cast(cast(first, PgType.REGCLASS), PgType.TEXT);
      case "like_matches/3", "ilike_matches/3" ->
        operator(name.startsWith("i") ? "~~*" : "~~", first, call("like_escape", arguments.get(1), last));
      case "get_bit/2", "set_bit/3", "bit_count/1" -> {
        if (first instanceof SqlExpr.Literal(_, byte[] _)) throw SqlError.unsupported("a bit string");
        yield null;
      }
      default -> null;
    };
  }

  private SqlExpr decode() {
    List<SqlExpr> branches = new ArrayList<>(arguments.subList(1, arguments.size()));
    for (int i = 0; i < branches.size() - 1; i += 2)
      branches.set(i, special("not", special("is distinct from", first, branches.get(i))));
    if (branches.size() % 2 == 0) branches.add(SqlExpr.Literal.NULL);
    return new SqlExpr.Case(null, branches);
  }

  private SqlExpr joined() {
    List<QuerySyntax.Order> order = written.order().stream()
        .filter(key -> !key.expression().equals(SqlExpr.Literal.NULL))
        .toList();
    return new SqlExpr.Call("string_agg", List.of(cast(first, PgType.TEXT), arguments.size() == 1 ? string(",") : last),
        written.distinct(),
        order.isEmpty() && written.distinct() ? List.of(new QuerySyntax.Order(first, false, false)) : order, false,
        written.filter(), written.over());
  }

  private SqlExpr middle(boolean upper) {
    return cast(sorted("percentile_disc", List.of(HALF), upper), PgType.NUMERIC);
  }

  private SqlExpr sorted(String name, List<SqlExpr> direct, boolean descending) {
    List<QuerySyntax.Order> order = written.order().isEmpty()
        ? List.of(new QuerySyntax.Order(first, descending, false))
        : written.order();
    return new SqlExpr.Call(name, direct, written.distinct(), order, true, written.filter(), written.over());
  }

  private SqlExpr json(boolean keepsNulls, List<SqlExpr> values) {
    String name = switch (written.name()) {
      case "json_array" -> "json_build_array";
      case "json_object" -> "json_build_object";
      case "json_arrayagg" -> "json_agg";
      case "json_objectagg" -> "json_object_agg";
      default -> null;
    };
    return name == null
        ? null
        : call("json_compact", renamed(name, values), new SqlExpr.Literal(PgType.BOOL, keepsNulls));
  }

  /** H2 writes the field of a time without quotes, and has names of its own for some. */
  private SqlExpr withField() {
    List<SqlExpr> changed = new ArrayList<>(arguments);
    if (first instanceof SqlExpr.Name(List<String> parts) && parts.size() == 1
        && (arguments.size() == 3 || isField(parts.getFirst())))
      changed.set(0, string(parts.getFirst()));
    else if (!(first instanceof SqlExpr.Literal(_, String field))) return null;
    else if (written.name().equals("dateadd") && terms.term(last).type().is(PgType.DATE)) {
      if (field.equalsIgnoreCase("day")) return operator("+", last, cast(arguments.get(1), PgType.INT4));
      if (!field.matches("(?i).*(hour|minute|second)|hh|mi|n|(s|m|mc|n)?s|epoch")) return null;
      changed.set(2, cast(last, PgType.TIMESTAMP));
    } else if (written.name().equals("extract") && field.matches("day_?of_?week")) return call(field, last);
    else if (arguments.size() == 2 && !FIELDS.getOrDefault(field, field).equals(field))
      changed.set(0, string(FIELDS.get(field)));
    else return null;
    return renamed(written.name(), changed);
  }

  private boolean isField(String name) {
    Term column = terms.names.column(name);
    return (FIELDS.containsKey(name) || CalendarUnit.named(name) != null)
        && (column == null || Coercions.category(column.type()) != 'S');
  }
}
