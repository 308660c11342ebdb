package io.vertikv.sql.analysis;

import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Predicates;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.schema.ExtensionDefinition;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import io.vertikv.sql.type.TextStyle;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes a term as PostgreSQL does, with the casts that analysis has added. The text parses back to the same meaning, here and there.
 * The plain form has parentheses around each operation, and the pretty form has fewer.
 */
final class TermText {
  /** Stands for a line break until the text is {@linkplain #finished finished}, so that indenting changes no literal. */
  static final String BREAK = "\0";
  private static final int CASE_INDENT = 4;
  private static final Map<String, String> TRIMS = Map.of("btrim", "BOTH ", "ltrim", "LEADING ", "rtrim", "TRAILING ");

  /** What a text is at its top, which decides where the pretty form has parentheses. */
  enum Shape {
    ATOM, PRODUCT, SUM, OPERATION, NOT, AND, OR, QUANTIFIED
  }

  /** @param text without parentheses around it */
  record Piece(String text, Shape shape) {
    Piece(String text) { this(text, Shape.ATOM); }
  }

  private final StatementScope reader;
  private final Function<Term, Piece> given;
  private final boolean pretty;
  private final Map<Term, Term> bound = new HashMap<>();
  private long charactersWritten;

  /**
   * @param reader whose settings the text is for; null for a text to be stored
   * @param given writes columns and subqueries; it gives null for other terms
   */
  TermText(StatementScope reader, Function<Term, Piece> given, boolean pretty) {
    this.reader = reader;
    this.given = given;
    this.pretty = pretty;
  }

  static String indented(String text, int blanks) { return text.replace(BREAK, BREAK + " ".repeat(blanks)); }

  static String finished(String text) {
    return Stream.of(text.split(BREAK, -1)).map(String::stripTrailing).collect(Collectors.joining("\n"));
  }

  /** For a place that casts the value by itself. */
  static Term uncast(Term term) {
    return isImplicitCast(term) ? uncast(operandOf(term)) : term;
  }

  private static boolean isCast(Term term) {
    return term instanceof Applied applied && applied.form() == Applied.Form.CAST;
  }

  private static boolean isImplicitCast(Term term) {
    return isCast(term) && ((Applied) term).name().equals("implicit");
  }

  private static Term operandOf(Term term) { return ((Applied) term).argument(0); }

  String text(Term term) { return within(term, Shape.QUANTIFIED); }

  String list(List<Term> terms) { return terms.stream().map(this::text).collect(Collectors.joining(", ")); }

  /** @param weakest the last shape that needs no parentheses here */
  String within(Term term, Shape weakest) {
    return within(piece(term), weakest);
  }

  private String within(Piece piece, Shape weakest) {
    // BETWEEN and ORDER BY 1 repeat a term, so a short statement can have a long text.
    charactersWritten += piece.text.length();
    if (charactersWritten > StatementScope.VALUE_LENGTH_MAX)
      throw SqlState.STATEMENT_TOO_COMPLEX.error("the text of an expression is too long");
    return piece.shape.compareTo(pretty ? weakest : Shape.ATOM) <= 0 ? piece.text : "(" + piece.text + ")";
  }

  private String atom(Term term) { return within(term, Shape.ATOM); }

  private Piece piece(Term term) {
    if (term instanceof Term.Variable && bound.containsKey(term)) return piece(bound.get(term));
    Piece own = given.apply(term);
    if (own != null) return own;
    if (term instanceof Term.Constant constant) return new Piece(constant(constant, constant.type()));
    if (!(term instanceof Applied applied)) throw SqlError.unsupported("the text of this expression");
    return switch (applied.form()) {
      case CALL -> call(applied);
      case SPECIAL -> special(applied);
      case CAST -> cast(applied);
      case KEYWORD -> new Piece(keyword(applied));
      case AND -> junction(applied, Shape.AND);
      case OR -> junction(applied, Shape.OR);
      case COALESCE -> new Piece("COALESCE(" + list(applied.arguments()) + ")");
      case CASE -> branches("", applied, UnaryOperator.identity());
      case LET -> let(applied);
      case MEMBER -> quantified(applied.argument(0), "= ANY", applied.argument(1));
      case ANY, ALL -> quantified(operandOf(applied.argument(2)),
          ((Applied) applied.argument(2)).name() + " " + applied.form(), applied.argument(1));
    };
  }

  private static String literal(String text) { return "'" + text.replace("'", "''") + "'"; }

  private String declaration(ColumnType type) {
    return reader == null || type.user() == null ? type.declaration() : UserTypes.shown(reader, type);
  }

  private String constant(Term.Constant constant, ColumnType type) {
    String label = type.is(PgType.UNKNOWN) ? "" : "::" + declaration(type);
    if (constant.value() == null) return "NULL" + label;
    if (constant.value() instanceof Boolean truth) return truth.toString();
    String text = TextForm.write(type, constant.value(),
        reader == null ? new TextStyle(ZoneOffset.UTC, false) : reader.context().settings().style());
    boolean isPlainNumber = !text.startsWith("-")
        && (type.is(PgType.INT4) || (type.is(PgType.NUMERIC) && text.contains(".")));
    return !isPlainNumber ? literal(text) + label : type.modifier() < 0 ? text : text + label;
  }

  private Piece cast(Applied cast) {
    Term value = cast.argument(0);
    // A cast with a length is two steps.
    if (isCast(value) && value.type().equals(cast.type().plain())) value = operandOf(value);
    if (value instanceof Term.Constant constant && value.type().equals(cast.type().plain()))
      return new Piece(constant(constant, cast.type()));
    Piece operand = piece(value);
    boolean throughText = Coercions.category(value.type()) == 'S' || Coercions.category(cast.type()) == 'S';
    return new Piece(cast(within(operand, Shape.ATOM), cast.type()),
        pretty && throughText && operand.shape != Shape.ATOM ? Shape.QUANTIFIED : Shape.ATOM);
  }

  private String cast(String value, ColumnType type) {
    return (pretty ? value : "(" + value + ")") + "::" + declaration(type);
  }

  private Piece junction(Applied junction, Shape shape) {
    return new Piece(
        junction.arguments().stream().map(each -> within(each, shape)).collect(Collectors.joining(" " + shape + " ")),
        shape);
  }

  /** Without a cast that PostgreSQL does not need, because it has an operator for the mixed types. */
  private static Term mixed(Term operand, boolean compared) {
    if (!isImplicitCast(operand)) return operand;
    PgType to = operand.type().element();
    boolean needless = switch (operandOf(operand).type().element()) {
      case INT2, INT4 -> to == PgType.INT4 || to == PgType.INT8;
      case FLOAT4 -> true;
      case DATE, TIMESTAMP, NAME -> compared;
      default -> false;
    };
    return needless ? operandOf(operand) : operand;
  }

  private Piece operator(Applied operation, boolean compares) {
    String symbol = operation.name().toUpperCase(Locale.ROOT);
    boolean mixes = compares || symbol.matches("[-+*/]");
    List<Term> operands = operation.arguments().stream().map(each -> mixes ? mixed(each, compares) : each).toList();
    if (operands.size() == 1) return new Piece(symbol + " " + atom(operands.getFirst()), Shape.OPERATION);
    Shape shape = symbol.matches("[-+]") ? Shape.SUM : symbol.matches("[*/%]") ? Shape.PRODUCT : Shape.OPERATION;
    String left = within(operands.getFirst(), shape == Shape.OPERATION ? Shape.ATOM : shape);
    return new Piece(
        left + " " + symbol + " " + within(operands.getLast(), shape == Shape.SUM ? Shape.PRODUCT : Shape.ATOM), shape);
  }

  private Piece quantified(Term value, String operator, Term array) {
    return new Piece(atom(mixed(value, true)) + " " + operator + " (" + atom(mixed(array, true)) + ")",
        Shape.QUANTIFIED);
  }

  private Piece special(Applied special) {
    String name = special.name();
    if (Predicates.isComparison(name) || name.equals("is distinct from")) return operator(special, true);
    if (name.startsWith("is "))
      return new Piece(atom(special.argument(0)) + " " + name.toUpperCase(Locale.ROOT), Shape.OPERATION);
    if (name.startsWith("field ")) {
      Term row = special.argument(0);
      return new Piece("(" + text(row) + ")."
          + quotedIfNeeded(row.type().fields().get(Integer.parseInt(name.substring("field ".length()))).name()));
    }
    return switch (name) {
      case "not" -> special.argument(0) instanceof Applied member && member.form() == Applied.Form.MEMBER
          && !member.inputs().hasSubquery()
              ? quantified(member.argument(0), "<> ALL", member.argument(1))
              : new Piece("NOT " + within(special.argument(0), Shape.OPERATION), Shape.NOT);
      case "array" -> new Piece(array(special));
      case "subscript", "slice" -> new Piece(
          (special.argument(0) instanceof Term.Variable column ? text(column) : "(" + text(special.argument(0)) + ")")
              + special.arguments().stream().skip(1).map(each -> text(uncast(each)))
                  .collect(Collectors.joining(":", "[", "]")));
      case "row", "greatest", "least" ->
        new Piece(name.toUpperCase(Locale.ROOT) + "(" + list(special.arguments()) + ")");
      case "pg_typeof" -> new Piece(name + "(" + list(special.arguments()) + ")");
      default -> throw SqlError.unsupported("the text of " + name);
    };
  }

  private String array(Applied array) {
    List<Term> items = array.arguments();
    if (items.isEmpty()) return "ARRAY[]::" + declaration(array.type());
    // IN on a varchar casts the whole array, and reading the stored text has moved that cast to the items.
    if (items.stream()
        .allMatch(item -> isCast(item) && item.type().is(PgType.TEXT)
            && operandOf(item) instanceof Term.Constant(ColumnType type, _) && type.is(PgType.VARCHAR)))
      return cast("ARRAY[" + list(items.stream().map(TermText::operandOf).toList()) + "]", array.type());
    return "ARRAY[" + list(items) + "]";
  }

  private Piece let(Applied let) {
    Term value = let.argument(1);
    bound.put(let.argument(0), value);
    UnaryOperator<Term> compared = comparison -> mixed(((Applied) comparison).argument(1), true);
    return switch (let.name()) {
      case "case" ->
        branches(" " + text(value), (Applied) let.argument(2), comparison -> uncast(compared.apply(comparison)));
      case "nullif" -> new Piece("NULLIF(" + list(List.of(value, compared.apply(operandOf(let.argument(2))))) + ")");
      default -> piece(let.argument(2));
    };
  }

  private Piece branches(String operand, Applied choice, UnaryOperator<Term> when) {
    StringBuilder lines = new StringBuilder(operand);
    for (int i = 1; i < choice.arguments().size(); i += 2)
      lines.append(BREAK + "WHEN ").append(text(when.apply(choice.argument(i - 1)))).append(" THEN ")
          .append(text(choice.argument(i)));
    return new Piece(BREAK + "CASE"
        + indented(lines + BREAK + "ELSE " + text(choice.arguments().getLast()), CASE_INDENT) + BREAK + "END");
  }

  private String keyword(Applied keyword) {
    List<Term> arguments = keyword.argument(0) instanceof Applied call ? call.arguments() : List.of();
    return switch (keyword.name()) {
      case "timezone" -> "(" + atom(arguments.getLast()) + " AT TIME ZONE " + atom(arguments.getFirst()) + ")";
      case "substring" -> "SUBSTRING(" + separated(arguments, " FROM ", " FOR ") + ")";
      case "btrim", "ltrim", "rtrim" -> {
        List<Term> written = written((Applied) keyword.argument(0));
        yield "TRIM(" + TRIMS.get(keyword.name()) + (written.size() == 1 ? "FROM " : "")
            + separated(written.reversed(), " FROM ") + ")";
      }
      default -> keyword.name().toUpperCase(Locale.ROOT)
          + (keyword.type().modifier() < 0 ? "" : "(" + keyword.type().modifier() + ")");
    };
  }

  private String separated(List<Term> terms, String... separators) {
    return IntStream.range(0, terms.size())
        .mapToObj(i -> (i == 0 ? "" : separators[i - 1]) + text(uncast(terms.get(i)))).collect(Collectors.joining());
  }

  private Piece call(Applied call) {
    if (Overloads.isOperator(call.name())) return operator(call, false);
    List<Term> arguments = call.arguments();
    List<String> words = arguments.stream().map(each -> each instanceof Term.Constant(_, String word) ? word : "")
        .toList();
    return new Piece(switch (call.name()) {
      case "position" -> "POSITION((" + separated(arguments.reversed(), ") IN (") + "))";
      case "overlay" -> "OVERLAY(" + separated(arguments, " PLACING ", " FROM ", " FOR ") + ")";
      case "overlaps" -> "((" + separated(arguments, ", ", ") OVERLAPS (", ", ") + "))";
      case String name when name.equals("extract") && words.getFirst().matches("\\w+") ->
        "EXTRACT(" + words.getFirst() + " FROM " + text(uncast(arguments.getLast())) + ")";
      case String name when name.equals("interval_literal") && (words.get(1) + words.get(2)).matches("\\w+") ->
        literal(words.getFirst()) + "::interval "
            + words.stream().skip(1).distinct().collect(Collectors.joining(" to "));
      default -> schemaOf(call.name()) + quotedIfNeeded(call.name()) + "(" + arguments(call) + ")";
    });
  }

  /** In PostgreSQL, the functions of an extension are in the extension's schema. */
  private String schemaOf(String function) {
    if (reader == null || !function.startsWith("uuid_")) return "";
    return reader.catalog().all(ExtensionDefinition.class).stream()
        .filter(each -> each.name().equals("uuid-ossp")
            && !reader.context().settings().searchPath().contains(each.schema()))
        .map(each -> quotedIfNeeded(each.schema()) + ".").findAny().orElse("");
  }

  String arguments(Applied call) {
    if (call.function() == null) return list(call.arguments());
    List<SqlFunction.Parameter> parameters = call.function().parameters();
    List<Term> written = written(call);
    StringJoiner all = new StringJoiner(", ");
    for (int i = 0; i < written.size(); i++) {
      boolean takesAny = parameters.get(Math.min(i, parameters.size() - 1)).type().is(PgType.ANY);
      all.add(takesAny && written.get(i) instanceof Term.Constant(ColumnType type, String text) && type.is(PgType.TEXT)
          ? literal(text)
          : text(written.get(i)));
    }
    return all.toString();
  }

  /** The arguments, without the defaults that analysis has added at the end. */
  private static List<Term> written(Applied call) {
    List<SqlFunction.Parameter> parameters = call.function().parameters();
    int count = call.arguments().size();
    while (count > 0 && count <= parameters.size() && parameters.get(count - 1).byDefault() instanceof String text
        && call.argument(count - 1) instanceof Term.Constant(ColumnType type, Object value)
        && TextForm.read(type, text, ZoneOffset.UTC).equals(value))
      count--;
    return call.arguments().subList(0, count);
  }
}
