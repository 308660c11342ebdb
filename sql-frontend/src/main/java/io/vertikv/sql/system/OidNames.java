package io.vertikv.sql.system;

import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.type.ByteText;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types that show an OID as a name, with their casts. */
enum OidNames {
  CLASS(PgType.REGCLASS, "relation", SqlState.UNDEFINED_TABLE),
  TYPE(PgType.REGTYPE, "type", SqlState.UNDEFINED_OBJECT),
  PROC(PgType.REGPROC, "function", SqlState.UNDEFINED_FUNCTION),
  PROCEDURE(PgType.REGPROCEDURE, "function", SqlState.UNDEFINED_FUNCTION),
  NAMESPACE(PgType.REGNAMESPACE, "schema", SqlState.INVALID_SCHEMA_NAME),
  ROLE(PgType.REGROLE, "role", SqlState.UNDEFINED_OBJECT);

  /** The only regprocedure. Rails finds the types of arrays by it. */
  private static final NamedOid ARRAY_INPUT = new NamedOid(750, "array_in(cstring,oid,integer)");
  private static final int TEXT_LENGTH_MAX = 1_024;
  private static final Pattern DIGITS = Pattern.compile("\\d+");
  /** Unlike in a statement, a part without quotes may have any characters. */
  private static final Pattern PART = Pattern
      .compile("\\G\\s*+(?:\"((?:[^\"]|\"\")*+)\"|([^\\s.\"][^\\s.]*+))\\s*+(\\.|\\z)");
  private static final Pattern CAPITALS = Pattern.compile("[A-Z]+");

  private final PgType type;
  private final String noun;
  private final SqlState missing;

  OidNames(PgType type, String noun, SqlState missing) {
    this.type = type;
    this.noun = noun;
    this.missing = missing;
  }

  static void register(FunctionTable table) {
    for (OidNames kind : values()) kind.addCasts(table, kind.type.catalogName());
    table.add("pg_table_is_visible(oid) bool stable", call -> isVisible(call.scope(), call.integer(0)));
    table.add("pg_type_is_visible(oid) bool stable",
        call -> TypeRows.isVisible(call.scope(), call.integer(0)));
    table.add("pg_statistics_obj_is_visible(oid) bool stable", _ -> null);
    for (String fixed : List.of("pg_collation", "pg_opclass", "pg_opfamily", "pg_operator"))
      table.add(fixed + "_is_visible(oid) bool stable",
          call -> TableShapes.named(fixed).fixedRows().stream().anyMatch(row -> row[0].equals(call.get(0)))
              ? true
              : null);
  }

  private static Object isVisible(StatementScope scope, long oid) {
    Relation relation = RelationNames.withOid(scope.catalog(), oid);
    return relation == null ? null : RelationNames.isVisible(scope, relation);
  }

  private void addCasts(FunctionTable table, String name) {
    for (String from : List.of("text", "varchar", "name", "bpchar"))
      table.addCast("(" + from + ") " + name + " stable",
          this == CLASS && (from.equals("text") || from.equals("varchar"))
              ? FunctionTable.Coercion.IMPLICIT
              : FunctionTable.Coercion.EXPLICIT,
          call -> value(call.scope(), read(call.scope(), call.get(0).toString())));
    for (String from : List.of("oid", "int2", "int4", "int8"))
      table.addCast("(" + from + ") " + name + " stable", FunctionTable.Coercion.IMPLICIT,
          call -> value(call.scope(), number(call.get(0).toString())));
    table.addCast("(" + name + ") oid", FunctionTable.Coercion.IMPLICIT, call -> call.get(0, NamedOid.class).oid());
    table.addCast("(" + name + ") int8", FunctionTable.Coercion.ASSIGNMENT, call -> call.get(0, NamedOid.class).oid());
    table.addCast("(" + name + ") int4", FunctionTable.Coercion.ASSIGNMENT,
        call -> (long) (int) call.get(0, NamedOid.class).oid());
    table.add("to_" + name + "(text) " + name + " stable", call -> {
      long oid = find(call.scope(), call.text(0));
      return oid == 0 ? null : value(call.scope(), oid);
    });
  }

  private static long number(String text) { return (Long) TextForm.read(PgType.OID.single(), text, ZoneOffset.UTC); }

  private long read(StatementScope scope, String text) {
    return text.equals("-") ? 0 : DIGITS.matcher(text).matches() ? number(text) : existing(scope, text);
  }

  long existing(StatementScope scope, String text) {
    long oid = find(scope, text);
    if (oid != 0) return oid;
    List<String> parts = this == TYPE ? List.of(text) : parts(text);
    if (parts.size() == 2
        && RelationNames.schemaOid(scope.catalog(), scope.catalog().resolveSchema(parts.getFirst())) == 0)
      throw NAMESPACE.absent(parts.getFirst());
    throw absent(String.join(".", parts));
  }

  SqlError absent(String name) { return missing.error(noun + " \"" + name + "\" does not exist"); }

  /** 0 if there is none. */
  private long find(StatementScope scope, String text) {
    if (text.length() > TEXT_LENGTH_MAX)
      throw SqlError.unsupported("a name of more than " + TEXT_LENGTH_MAX + " characters");
    return switch (this) {
      case CLASS -> RelationNames.oid(scope, parts(text));
      case TYPE -> TypeRows.oid(scope, text);
      case PROC -> FunctionRows.oid(scope, parts(text));
      case PROCEDURE -> arrayInput(text.equals(ARRAY_INPUT.name())).oid();
      case NAMESPACE -> RelationNames.schemaOid(scope.catalog(), onlyPart(text));
      case ROLE -> RoleRows.names(scope).containsValue(onlyPart(text)) ? RoleRows.oid(onlyPart(text)) : 0;
    };
  }

  NamedOid value(StatementScope scope, long oid) {
    String name = oid == 0 ? "-" : switch (this) {
      case CLASS -> RelationNames.shown(scope, oid);
      case TYPE -> TypeRows.shown(scope, oid, null);
      case PROC -> FunctionRows.shown(scope, oid);
      case PROCEDURE -> arrayInput(oid == ARRAY_INPUT.oid()).name();
      case NAMESPACE -> quoted(RelationNames.schemaName(scope.catalog(), oid));
      case ROLE -> quoted(RoleRows.names(scope).get(oid));
    };
    return new NamedOid(oid, name == null ? Long.toString(oid) : name);
  }

  private static NamedOid arrayInput(boolean isMeant) {
    if (!isMeant) throw SqlError.unsupported("a regprocedure other than " + ARRAY_INPUT);
    return ARRAY_INPUT;
  }

  private static String quoted(String name) { return name == null ? null : quotedIfNeeded(name); }

  private static String onlyPart(String text) {
    List<String> parts = parts(text);
    if (parts.size() > 1) throw SqlState.INVALID_NAME.error("invalid name syntax");
    return parts.getFirst();
  }

  private static List<String> parts(String text) {
    List<String> parts = new ArrayList<>();
    for (Matcher part = PART.matcher(text); part.find();) {
      parts.add(ByteText.name(part.group(1) != null
          ? part.group(1).replace("\"\"", "\"")
          : CAPITALS.matcher(part.group(2)).replaceAll(letters -> letters.group().toLowerCase(Locale.ROOT))));
      if (part.group(3).isEmpty()) return parts;
    }
    throw SqlState.INVALID_NAME.error("invalid name syntax");
  }
}
