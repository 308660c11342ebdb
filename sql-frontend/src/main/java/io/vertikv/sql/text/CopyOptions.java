package io.vertikv.sql.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Checks the options of COPY against each other, with PostgreSQL's SQLSTATEs. */
final class CopyOptions {
  private static final Set<String> NAMES = Set.of("format", "freeze", "delimiter", "null", "header", "quote", "escape",
      "force_quote", "force_not_null", "force_null", "encoding");
  /** After a backslash, the text format gives these a meaning, or keeps them for one. */
  private static final String ESCAPED = "\\.abcdefghijklmnopqrstuvwxyz0123456789";

  private final Map<String, SqlToken> options;
  private final boolean copiesIn;

  /** @param options null for one without a value */
  CopyOptions(Map<String, SqlToken> options, boolean copiesIn) {
    this.options = options;
    this.copiesIn = copiesIn;
  }

  CopyFormat format() {
    for (String name : options.keySet()) {
      if (name.equals("convert_selectively")) throw SqlError.unsupported("the COPY option " + name);
      if (!NAMES.contains(name)) throw SqlState.SYNTAX_ERROR.error("option \"" + name + "\" not recognized");
    }
    CopyFormat.Kind kind = kind();
    boolean csv = kind == CopyFormat.Kind.CSV;
    char quote = character("quote", '"');
    boolean quotesAll = options.get("force_quote") instanceof SqlToken value && value.is("*");
    CopyFormat.Forced forced = new CopyFormat.Forced(quotesAll, quotesAll ? List.of() : columns("force_quote"),
        columns("force_not_null"), columns("force_null"));
    CopyFormat format = new CopyFormat(kind, header(), character("delimiter", csv ? ',' : '\t'),
        text("null", csv ? "" : "\\N"), quote, character("escape", quote), forced,
        CopyEncodings.named(text("encoding", "utf8")), flag("freeze"));
    requireApplicable(format);
    requireUnambiguous(format);
    return format;
  }

  private void requireApplicable(CopyFormat format) {
    for (String name : List.of("delimiter", "null"))
      if (format.isBinary() && options.containsKey(name))
        throw SqlState.SYNTAX_ERROR.error("cannot specify " + name.toUpperCase(Locale.ROOT) + " in BINARY mode");
    if (format.isBinary() && format.header() != CopyFormat.Header.NONE)
      throw refused("cannot specify HEADER in BINARY mode");
    if (!copiesIn && format.header() == CopyFormat.Header.MATCH)
      throw refused("cannot use \"match\" with HEADER in COPY TO");
    for (String name : List.of("quote", "escape", "force_quote", "force_not_null", "force_null"))
      if (!format.isCsv() && options.containsKey(name))
        throw refused("COPY " + name.replace('_', ' ') + " available only in CSV mode");
    for (String name : copiesIn ? List.of("force_quote") : List.of("force_not_null", "force_null"))
      if (options.containsKey(name))
        throw refused("COPY " + name.replace('_', ' ') + " only available using COPY " + (copiesIn ? "TO" : "FROM"));
  }

  private static void requireUnambiguous(CopyFormat format) {
    if (format.delimiter() == '\n' || format.delimiter() == '\r')
      throw invalid("COPY delimiter cannot be newline or carriage return");
    if (format.nullText().contains("\n") || format.nullText().contains("\r"))
      throw invalid("COPY null representation cannot use newline or carriage return");
    if (!format.isCsv() && ESCAPED.indexOf(format.delimiter()) >= 0)
      throw invalid("COPY delimiter cannot be \"" + format.delimiter() + "\"");
    if (format.isCsv() && format.delimiter() == format.quote())
      throw invalid("COPY delimiter and quote must be different");
    if (format.nullText().indexOf(format.delimiter()) >= 0)
      throw refused("COPY delimiter must not appear in the NULL specification");
    if (format.isCsv() && format.nullText().indexOf(format.quote()) >= 0)
      throw refused("CSV quote character must not appear in the NULL specification");
  }

  private CopyFormat.Kind kind() {
    String name = text("format", "text");
    for (CopyFormat.Kind kind : CopyFormat.Kind.values()) if (kind.name().equalsIgnoreCase(name)) return kind;
    throw invalid("COPY format \"" + name + "\" not recognized");
  }

  private CopyFormat.Header header() {
    if (options.get("header") instanceof SqlToken value && value.text().equalsIgnoreCase("match"))
      return CopyFormat.Header.MATCH;
    return flag("header") ? CopyFormat.Header.PRESENT : CopyFormat.Header.NONE;
  }

  private boolean flag(String name) {
    if (options.get(name) == null) return options.containsKey(name);
    try {
      return (Boolean) TextForm.read(PgType.BOOL.single(), options.get(name).text(), null);
    } catch (SqlError malformed) {
      throw new SqlError(SqlState.SYNTAX_ERROR, name + " requires a Boolean value", malformed);
    }
  }

  private String text(String name, String byDefault) {
    if (!options.containsKey(name)) return byDefault;
    SqlToken value = options.get(name);
    if (value == null) throw SqlState.SYNTAX_ERROR.error(name + " requires a parameter");
    if (value.isGroup()) throw SqlError.unsupported("a list as the value of the COPY option " + name);
    return value.text();
  }

  private char character(String name, char byDefault) {
    String text = text(name, String.valueOf(byDefault));
    if (text.getBytes(UTF_8).length == 1) return text.charAt(0);
    throw refused("COPY " + name + " must be a single one-byte character");
  }

  private List<String> columns(String name) {
    if (!options.containsKey(name)) return List.of();
    if (!(options.get(name) instanceof SqlToken list && list.isGroup()))
      throw invalid("argument to option \"" + name + "\" must be a list of column names");
    return CopyParser.columns(list.inner().stream()
        .map(each -> each.isString() ? SqlToken.of(SqlToken.Kind.QUOTED_NAME, each.text()) : each).toList());
  }

  private static SqlError refused(String message) { return SqlState.FEATURE_NOT_SUPPORTED.error(message); }

  private static SqlError invalid(String message) { return SqlState.INVALID_PARAMETER_VALUE.error(message); }
}
