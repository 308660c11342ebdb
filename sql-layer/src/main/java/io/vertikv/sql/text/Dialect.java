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
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns PostgreSQL's expressions into the engine's, and refuses the functions that no client may call. */
final class Dialect {
  /** The engine refuses these too, because sessions are not its administrators. */
  private static final Set<String> OF_CODE_OR_FILES = Set.of("FILE_READ", "FILE_WRITE", "CSVREAD", "CSVWRITE",
      "LINK_SCHEMA", "PG_READ_FILE", "PG_READ_BINARY_FILE", "PG_LS_DIR", "LO_IMPORT", "LO_EXPORT");
  /** They take memory or time without a limit, or are about the engine's own sessions. */
  private static final Set<String> NOT_SUPPORTED = Set.of("SPACE", "EXPAND", "SECURE_RAND", "RAWTOHEX", "STRINGENCODE",
      "REGEXP_SUBSTR", "XMLATTR", "XMLCDATA", "XMLCOMMENT", "XMLNODE", "XMLTEXT", "ABORT_SESSION",
      "CANCEL_SESSION");
  private static final Set<String> PADDED_TYPES = Set.of("char", "character", "nchar", "binary");
  private static final BigDecimal PADDED_LENGTH_MAX = BigDecimal.valueOf(10_485_760);
  private static final Map<String, List<SqlToken>> WORDS = Map.of("current_user", Tokens.template("getpgusername()"),
      "session_user", Tokens.template("getpgusername()"), "current_role", Tokens.template("getpgusername()"));
  private static final Set<String> AFTER_FULL = Set.of("join", "outer");
  private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%", "at");
  private static final Set<String> NO_ALIAS = Set.of("where", "join", "left", "right", "inner", "cross", "natural",
      "on",
      "group", "order", "limit", "offset", "union", "except", "intersect", "having", "fetch", "returning", "window");
  private static final Pattern INTERVAL_PART = Pattern
      .compile("(?i)\\s*(-?[\\d.]+)\\s*(year|month|day|hour|minute|second)s?\\s*");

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

  private void keep() { out.add(in.get(at++)); }

  private void step() {
    SqlToken token = peek(0);
    if (token.isName() && peek(1).isGroup()) checkCall(token, peek(1).inner());
    if (token.is("::")) cast();
    else if (token.kind() == SqlToken.Kind.SYMBOL && token.text().contains("~~")) like(token.text());
    else if (token.is("&")) bitAnd();
    else if (token.kind() == SqlToken.Kind.BRACKETS) subscript(token);
    else if (token.kind() != SqlToken.Kind.WORD) keep();
    else if (token.is("lateral") || Tokens.has(in, at, "similar", "to")
        || token.is("full") && peek(1).isOneOf(AFTER_FULL))
      throw SqlError.unsupported(token.is("full") ? "FULL JOIN" : token.is("similar") ? "SIMILAR TO" : "LATERAL");
    else if (isLabel()) replace(1, List.of(SqlToken.of(SqlToken.Kind.QUOTED_NAME, token.text())));
    else if (peek(1).isGroup()) call(token.text(), peek(1).inner());
    else word(token.text());
  }

  /** PostgreSQL takes any word as the name of a result's column. */
  private boolean isLabel() {
    return peek(-1).is("as") && (at == in.size() - 1 || peek(1).is(",") || peek(1).is("from"))
        && Tokens.find(in, 0, "select") < at;
  }

  private static void checkCall(SqlToken name, List<SqlToken> arguments) {
    // As the engine compares names of functions.
    String upper = name.text().toUpperCase(Locale.ENGLISH);
    if (OF_CODE_OR_FILES.contains(upper)) throw SqlError.forbidden(upper);
    if (NOT_SUPPORTED.contains(upper)) throw SqlError.unsupported("the function " + name.text());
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
      case "interval" -> interval();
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
      default -> {
        if (WORDS.containsKey(word)) replace(1, WORDS.get(word));
        else keep();
      }
    }
  }

  private void call(String name, List<SqlToken> arguments) {
    switch (name) {
      case "operator" -> replace(2, arguments);
      case "timestamptz" -> replace(2, Tokens.template("timestamp($1) with time zone", arguments));
      case "now", "transaction_timestamp" -> replace(2, Tokens.template("current_timestamp"));
      case "current_schema" -> replace(2, List.of(peek(0)));
      case "pg_get_keywords" -> replace(2, List.of(peek(0)));
      case "generate_series" -> series();
      case "cast" -> {
        List<SqlToken> converted = Tokens.has(arguments, arguments.size() - 2, "as")
            ? converted(arguments.subList(0, arguments.size() - 2), arguments.getLast())
            : null;
        if (converted == null) keep();
        else replace(2, converted);
      }
      default -> keep();
    }
  }

  /** In PostgreSQL the alias of the function also names its column. */
  private void series() {
    if (Tokens.has(out, out.size() - 1, "select")) throw SqlError.unsupported("generate_series outside of FROM");
    replace(2, List.of(peek(0), peek(1)));
    if (peek(0).is("as")) keep();
    if (peek(0).isName() && !peek(0).isOneOf(NO_ALIAS) && !peek(1).isGroup())
      replace(1, List.of(peek(0), SqlToken.group(List.of(peek(0)))));
  }

  /** {@code interval '1 day 2 hours'} becomes a sum. */
  private void interval() {
    Matcher part = INTERVAL_PART.matcher(peek(1).isString() ? peek(1).text() : "");
    StringJoiner sum = new StringJoiner(" + ", "(", ")");
    int end = 0;
    for (; part.region(end, peek(1).isString() ? peek(1).text().length() : 0).lookingAt(); end = part.end())
      sum.add("interval '" + part.group(1) + "' " + part.group(2));
    if (end > 0 && end == peek(1).text().length()) replace(2, Tokens.template(sum.toString()));
    else keep();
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
    List<SqlToken> converted = toArray ? null : converted(List.copyOf(operand), peek(1));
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

  /** Null if the engine's cast does what PostgreSQL's does. */
  private static List<SqlToken> converted(List<SqlToken> operand, SqlToken type) {
    boolean isText = operand.size() == 1 && operand.getFirst().isString();
    boolean isParameter = operand.size() == 1 && operand.getFirst().isParameter();
    return switch (type.text()) {
      case "regclass" -> Tokens.template(isText || isParameter ? "regclass($1)" : "regclass_name($1)", operand);
      case "regtype" -> Tokens.template("format_type($1, null)", operand);
      case "regproc", "name" -> Tokens.template("cast($1 as text)", operand);
      case "json", "jsonb" -> isParameter ? null : Tokens.template("(cast($1 as text) format json)", operand);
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
