package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Turns PostgreSQL's expressions into the engine's, and refuses the functions that no client may call. */
public final class Dialect {
  /** The engine refuses these too, because sessions are not its administrators. */
  private static final Set<String> OF_CODE_OR_FILES = Set.of("FILE_READ", "FILE_WRITE", "CSVREAD", "CSVWRITE",
      "LINK_SCHEMA", "PG_READ_FILE", "PG_READ_BINARY_FILE", "PG_LS_DIR", "LO_IMPORT", "LO_EXPORT");
  /** They take memory or time without a limit, or are about the engine's own sessions. */
  private static final Set<String> NOT_SUPPORTED = Set.of("SPACE", "EXPAND", "SECURE_RAND", "RAWTOHEX", "STRINGENCODE",
      "REGEXP_SUBSTR", "XMLATTR", "XMLCDATA", "XMLCOMMENT", "XMLNODE", "XMLTEXT", "ABORT_SESSION",
      "CANCEL_SESSION", "INSERT", "HASH");
  private static final Set<String> PADDED_TYPES = Set.of("char", "character", "nchar", "binary");
  private static final BigDecimal PADDED_LENGTH_MAX = BigDecimal.valueOf(65_535);
  private static final Map<String, List<SqlToken>> WORDS = Map.of("current_user", Tokens.template("getpgusername()"),
      "session_user", Tokens.template("getpgusername()"), "current_role", Tokens.template("getpgusername()"));
  private static final Set<String> BEFORE_TABLE = Set.of("table", "into", "references", "exists");
  private static final Set<String> AFTER_COLUMNS = Set.of("values", "overriding");
  private static final Set<String> AFTER_FULL = Set.of("join", "outer");
  private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%", "at");
  private static final Set<String> NO_ALIAS = Set.of("where", "join", "left", "right", "inner", "cross", "natural",
      "on",
      "group", "order", "limit", "offset", "union", "except", "intersect", "having", "fetch", "returning", "window");

  /** The engine gives a quotient two digits for each of its divisor's, so that 1 / 3.0 would be 0.333. */
  private static final int DIVISOR_DIGITS_ADDED = 8;

  private final List<SqlToken> in;
  private final List<SqlToken> out = new ArrayList<>();
  private int at;

  private Dialect(List<SqlToken> in) { this.in = in; }

  static List<SqlToken> translate(List<SqlToken> tokens) {
    List<SqlToken> inward = new ArrayList<>(tokens.size());
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      // The catalog's tables and functions are on every search path.
      if (Tokens.has(tokens, i, "pg_catalog", ".")) i++;
      else inward.add(token.inner().isEmpty() ? token : new SqlToken(token.kind(), "", translate(token.inner())));
    }
    Dialect dialect = new Dialect(inward);
    while (dialect.at < inward.size()) dialect.step();
    return PatternOperators.translate(dialect.guardConcatenations());
  }

  private SqlToken peek(int ahead) { return Tokens.at(in, at + ahead); }

  private void replace(int count, List<SqlToken> tokens) {
    at += count;
    out.addAll(tokens);
  }

  /** @param tokens null: the next token is kept */
  private void replaceIfAny(int count, List<SqlToken> tokens) {
    if (tokens == null) keep();
    else replace(count, tokens);
  }

  private void keep() { out.add(in.get(at++)); }

  private void step() {
    SqlToken token = peek(0);
    boolean hasList = token.isName() && peek(1).isGroup();
    // Also where a table is expected, because the engine reads some functions as tables.
    if (hasList && OF_CODE_OR_FILES.contains(upper(token))) throw SqlError.forbidden(upper(token));
    boolean isCall = hasList && !columnsFollow();
    if (isCall) checkCall(token, peek(1).inner());
    if (token.is("::")) cast();
    else if (token.kind() == SqlToken.Kind.SYMBOL && token.text().contains("~~")) like(token.text());
    else if (token.is("&")) bitAnd();
    else if (token.kind() == SqlToken.Kind.NUMBER && peek(-1).is("/")) divisor(token.text());
    else if (isCall && GrowingCalls.includes(upper(token)))
      replace(2, List.of(token, SqlToken.group(GrowingCalls.counted(upper(token), peek(1).inner()))));
    else if (token.kind() == SqlToken.Kind.BRACKETS) subscript(token);
    else if (token.kind() != SqlToken.Kind.WORD) keep();
    else if (token.is("lateral") || Tokens.has(in, at, "similar", "to")
        || token.is("full") && peek(1).isOneOf(AFTER_FULL))
      throw SqlError.unsupported(token.is("full") ? "FULL JOIN" : token.is("similar") ? "SIMILAR TO" : "LATERAL");
    else if ((token.is("except") || token.is("intersect")) && peek(1).is("all"))
      throw SqlError.unsupported(upper(token) + " ALL");
    else if (isLabel()) replace(1, List.of(SqlToken.of(SqlToken.Kind.QUOTED_NAME, token.text())));
    else if (isCall) call(token.text(), peek(1).inner());
    else word(token.text());
  }

  /** A table may have a function's name, and so do MERGE's action and an index's method. */
  private boolean columnsFollow() {
    return peek(peek(-1).is(".") ? -3 : -1).isOneOf(BEFORE_TABLE)
        || peek(0).is("insert") && peek(2).isOneOf(AFTER_COLUMNS)
        || Tokens.has(in, 0, "create", "index") || Tokens.has(in, 0, "create", "unique");
  }

  /** PostgreSQL takes any word as the name of a result's column. */
  private boolean isLabel() {
    return peek(-1).is("as") && (at == in.size() - 1 || peek(1).is(",") || peek(1).is("from"))
        && Tokens.find(in, 0, "select") < at;
  }

  /** As the engine compares names of functions. */
  private static String upper(SqlToken name) {
    return name.text().toUpperCase(Locale.ENGLISH);
  }

  private static void checkCall(SqlToken name, List<SqlToken> arguments) {
    if (NOT_SUPPORTED.contains(upper(name))) throw SqlError.unsupported("the function " + name.text());
    SqlToken length = Tokens.at(arguments, 0);
    if (name.isOneOf(PADDED_TYPES) && length.kind() == SqlToken.Kind.NUMBER && !length.text().startsWith("x")
        && new BigDecimal(length.text()).compareTo(PADDED_LENGTH_MAX) > 0)
      throw SqlState.INVALID_PARAMETER_VALUE.error("length for type char cannot exceed " + PADDED_LENGTH_MAX);
  }

  private void word(String word) {
    switch (word) {
      case "timestamptz" -> replace(1, Tokens.template("timestamp with time zone"));
      case "bpchar" -> replace(1, Tokens.template("varchar"));
      // To the engine it is also an operator.
      case "regexp" -> replace(1, List.of(SqlToken.of(SqlToken.Kind.QUOTED_NAME, word)));
      case "java_object" -> throw SqlError.forbidden("JAVA_OBJECT");
      case "collate" -> {
        if (!Set.of("default", "C", "POSIX").contains(peek(1).text()))
          throw SqlError.unsupported("the collation " + peek(1).text());
        at += 2;
      }
      case "interval" -> replaceIfAny(2, TimeExpressions.interval(peek(1)));
      case "at" -> timeZone();
      case "limit" -> replaceIfAny(2, peek(1).is("all") || peek(1).is("null") ? List.of() : null);
      case "offset" -> replaceIfAny(4,
          peek(2).is("limit") && Operands.end(in, at + 3) == at + 4
              ? translate(List.of(peek(2), peek(3), peek(0), peek(1)))
              : null);
      case "smallserial" -> replace(1, Tokens.template("smallint generated by default as identity"));
      case "match" -> replaceIfAny(2, peek(1).is("simple") ? List.of() : null);
      case "for" -> {
        // All locks are exclusive.
        int words = Tokens.has(in, at + 1, "no", "key", "update") ? 4 : Tokens.has(in, at + 1, "key", "share") ? 3 : 2;
        if (words > 2 || peek(1).is("share")) replace(words, Tokens.template("for update"));
        else keep();
      }
      case "stored" -> {
        if (peek(-1).isGroup() && peek(-2).is("as")) at++;
        else keep();
      }
      case "next", "current" -> {
        // The engine would count in this process alone.
        if (Tokens.has(in, at + 1, "value", "for")) throw SqlError.unsupported("VALUE FOR (use nextval or currval)");
        keep();
      }
      default -> replaceIfAny(1, WORDS.get(word));
    }
  }

  private void call(String name, List<SqlToken> arguments) {
    switch (name) {
      case "operator" -> replace(2, arguments);
      case "timestamptz" -> replace(2, Tokens.template("timestamp($1) with time zone", arguments));
      case "now", "transaction_timestamp" -> replace(2, Tokens.template("current_timestamp"));
      case "current_schema" -> replace(2, List.of(peek(0)));
      case "pg_get_keywords" -> replace(2, List.of(peek(0)));
      case "generate_series", "unnest" -> series();
      case "extract", "date_part", "date_trunc" -> replace(2, TimeExpressions.withField(name, arguments));
      case "left", "right" -> replace(2, Tokens.template("text_" + name + "($1)", arguments));
      case "substring" -> replace(2, substring(arguments));
      case "position" -> {
        List<List<SqlToken>> parts = Tokens.split(arguments, "in");
        replaceIfAny(2, parts.size() == 2 ? Tokens.template("strpos($2, $1)", parts.get(0), parts.get(1)) : null);
      }
      case "any",
          "all" ->
        replaceIfAny(2, arguments.size() == 1 && arguments.getFirst().isString() && !peek(-1).isName()
            ? List.of(peek(0), array(arguments.getFirst().text()))
            : null);
      case "cast" -> replaceIfAny(2, Tokens.has(arguments, arguments.size() - 2, "as")
          ? converted(arguments.subList(0, arguments.size() - 2), arguments.getLast())
          : null);
      default -> keep();
    }
  }

  /** In PostgreSQL the alias of the function also names its column. */
  private void series() {
    if (Tokens.has(out, out.size() - 1, "select")) throw SqlError.unsupported(peek(0).text() + " outside of FROM");
    replace(2, List.of(peek(0), peek(1)));
    if (peek(0).is("as")) keep();
    if (peek(0).isName() && !peek(0).isOneOf(NO_ALIAS) && !peek(1).isGroup())
      replace(1, List.of(peek(0), SqlToken.group(List.of(peek(0)))));
  }

  private static List<SqlToken> substring(List<SqlToken> arguments) {
    TokenReader in = new TokenReader(arguments);
    List<List<SqlToken>> parts = Tokens.split(in.until("for"), "from");
    if (parts.size() == 1 && in.atEnd()) return Tokens.template("substr($1)", arguments);
    return Tokens.template(in.skip("for") ? "substr($1, $2, $3)" : "substr($1, $2)", parts.getFirst(),
        parts.size() == 1 ? Tokens.template("1") : parts.get(1), in.rest());
  }

  private void divisor(String number) {
    replaceIfAny(1, number.matches("\\d*+\\.\\d*+")
        ? Tokens.template("cast(" + number + " as numeric(" + (number.length() + DIVISOR_DIGITS_ADDED) + ", "
            + new BigDecimal(number).scale() + "))")
        : null);
  }

  private void timeZone() {
    if (!Tokens.has(in, at + 1, "time", "zone")) {
      keep();
      return;
    }
    List<SqlToken> time = out.subList(Operands.start(out), out.size());
    int end = Operands.end(in, at + 3);
    List<SqlToken> call = Tokens.template("timezone($1, $2)", translate(in.subList(at + 3, end)), time);
    time.clear();
    replace(end - at, call);
  }

  private void subscript(SqlToken brackets) {
    if (brackets.inner().isEmpty() && !peek(-1).is("array")) replace(1, Tokens.template("array"));
    // This column of pg_index counts from 0.
    else if (peek(-1).text().endsWith("indoption")) replace(1, Tokens.template("[$1 + 1]", brackets.inner()));
    else if (peek(-1).isName() && !peek(-1).is("array")
        && brackets.inner().stream().allMatch(each -> each.isName() || each.is("."))) {
      // Beyond the array's end PostgreSQL gives null, and JDBC's query for foreign keys relies on it.
      List<SqlToken> array = in.subList(peek(-2).is(".") && at >= 3 ? at - 3 : at - 1, at);
      replace(1, Tokens.template("[case when $1 between 1 and cardinality($2) then $1 end]", brackets.inner(), array));
    } else keep();
  }

  private void cast() {
    List<SqlToken> operand = out.subList(Operands.start(out), out.size());
    boolean toArray = peek(2).kind() == SqlToken.Kind.BRACKETS;
    if (toArray && operand.size() == 1 && operand.getFirst().isString())
      operand.set(0, array(operand.getFirst().text()));
    List<SqlToken> converted = toArray || peek(2).isGroup() ? null : converted(List.copyOf(operand), peek(1));
    if (converted == null) keep();
    else {
      operand.clear();
      replace(2, converted);
    }
  }

  private static SqlToken array(String literal) {
    List<SqlToken> elements = new ArrayList<>();
    for (String element : TextForm.elements(literal)) {
      if (!elements.isEmpty()) elements.add(SqlToken.of(SqlToken.Kind.SYMBOL, ","));
      elements
          .add(element == null ? SqlToken.of(SqlToken.Kind.WORD, "null") : SqlToken.of(SqlToken.Kind.STRING, element));
    }
    return SqlToken.group(Tokens.template("array[$1]", elements));
  }

  /** A string as a boolean, a bytea or JSON. */
  public static List<SqlToken> literal(SqlToken string, PgType type) {
    return converted(List.of(string), SqlToken.of(SqlToken.Kind.WORD, type.catalogName()));
  }

  /** Null if the engine's cast does what PostgreSQL's does. */
  private static List<SqlToken> converted(List<SqlToken> operand, SqlToken type) {
    boolean isText = operand.size() == 1 && operand.getFirst().isString();
    boolean isParameter = operand.size() == 1 && operand.getFirst().isParameter();
    return switch (type.text()) {
      case "regclass" -> Tokens.template(isText || isParameter ? "regclass($1)" : "regclass_name($1)", operand);
      case "regtype" -> Tokens.template("format_type($1, null)", operand);
      case "regproc", "name" -> Tokens.template("cast($1 as text)", operand);
      case "json", "jsonb" -> isParameter ? null : Tokens.template("(cast($1 as text) format json)", operand);
      case "text" -> isText || isParameter ? null : Tokens.template("as_text($1)", operand);
      case "numeric", "decimal" ->
        isParameter ? null : Tokens.template("cast($1 as decfloat(" + PgType.NUMERIC_DIGITS + "))", operand);
      case "timestamptz" -> Tokens.template("(cast($1 as timestamp with time zone) at local)", operand);
      case "interval" -> isText ? TimeExpressions.interval(operand.getFirst()) : null;
      case "bool", "boolean" ->
        isText
            ? Tokens.template(TextForm.read(PgType.BOOL.single(), operand.getFirst().text(), null).toString())
            : null;
      case "bytea" -> isText ? bytes(operand.getFirst().text()) : null;
      default -> null;
    };
  }

  private static List<SqlToken> bytes(String literal) {
    return Tokens
        .template("x'" + HexFormat.of().formatHex((byte[]) TextForm.read(PgType.BYTEA.single(), literal, null)) + "'");
  }

  private void like(String symbol) {
    replace(1, Tokens.template((symbol.startsWith("!") ? "not " : "") + (symbol.endsWith("*") ? "ilike" : "like")));
  }

  private void bitAnd() {
    List<SqlToken> left = out.subList(Operands.start(out), out.size());
    int end = Operands.end(in, at + 1);
    if (Tokens.at(out, out.size() - left.size() - 1).isOneOf(ARITHMETIC) || Tokens.at(in, end).isOneOf(ARITHMETIC))
      throw SqlError.unsupported("& beside arithmetic without parentheses");
    List<SqlToken> both = Tokens.template("bitand($1, $2)", left, translate(in.subList(at + 1, end)));
    left.clear();
    replace(end - at, both);
  }

  /** The engine joins strings of any length, so each operand that may be long is counted first. */
  private List<SqlToken> guardConcatenations() {
    if (Tokens.find(out, 0, "||") == out.size()) return out;
    List<SqlToken> guarded = new ArrayList<>();
    for (int i = 0; i < out.size(); i++) {
      guarded.add(out.get(i));
      SqlToken first = Tokens.at(out, i + 1);
      if (!out.get(i).is("||") || !first.isName() && !first.isGroup() || first.is("array") || first.is("null"))
        continue;
      int end = Operands.end(out, i + 1);
      if (Tokens.at(out, end).isOneOf(ARITHMETIC) || Tokens.at(out, end).isString()) continue;
      guarded.addAll(Tokens.template("text_operand($1)", out.subList(i + 1, end)));
      i = end - 1;
    }
    return guarded;
  }
}
