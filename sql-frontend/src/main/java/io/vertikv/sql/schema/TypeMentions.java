package io.vertikv.sql.schema;

import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumType;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The enum types and labels in the stored expressions of a table. Their text names a type only as {@code ::schema.name}, and a label only
 * in a literal right before that. So the text can follow a renaming without analysis, also in a session that only sees the result.
 */
public final class TypeMentions {
  private static final String QUOTED = "(?:\"[^\"]*+\")++";
  private static final String LITERAL = "(?:'[^']*+')++";
  private static final String NAME = "(?:" + QUOTED + "|\\w++)";
  /** Other literals and quoted names match too, so that the search passes what is within them. */
  private static final Pattern PART = Pattern.compile("(?<literal>" + LITERAL + ")?::(?<type>" + NAME + "\\." + NAME
      + ")(?<array>\\[])?|" + LITERAL + "|" + QUOTED);

  private TypeMentions() {}

  /** @param expression may be null */
  public static boolean includes(String expression, TypeDefinition type) {
    String name = type.type().qualifiedName();
    if (expression == null || !expression.contains(name)) return false;
    for (Matcher part = PART.matcher(expression); part.find();) if (name.equals(part.group("type"))) return true;
    return false;
  }

  /** @param before the types as the expressions name them @param after has them under the same OIDs, unless they were dropped */
  public static TableDefinition renamed(TableDefinition table, List<TypeDefinition> before, SqlCatalog after) {
    Map<String, TypeDefinition> byName = new HashMap<>();
    for (TypeDefinition type : before)
      if (after.type(type.oid()) != null) byName.put(type.type().qualifiedName(), type);
    UnaryOperator<String> rename = text -> text == null ? null : PART.matcher(text).replaceAll(part -> {
      TypeDefinition old = byName.get(part.group("type"));
      return Matcher
          .quoteReplacement(old == null ? part.group() : renamed(part, old.type(), after.type(old.oid()).type()));
    });
    TableDefinition changed = table.withEachColumn(column -> column.withExpression(rename.apply(column.expression()))
        .withOnUpdate(rename.apply(column.options().onUpdate())));
    for (TableConstraint.Check check : table.constraints(TableConstraint.Check.class))
      changed = changed
          .with(new TableConstraint.Check(check.oid(), check.name(), rename.apply(check.expression()),
              check.validated()));
    return changed;
  }

  private static String renamed(MatchResult mention, EnumType old, EnumType renamed) {
    ColumnType type = mention.group("array") == null ? ColumnType.of(old) : ColumnType.of(old).asArray();
    String cast = "::" + type.withUser(renamed).declaration();
    String literal = mention.group("literal");
    if (literal == null) return cast;
    // Renaming must not fail: a temporary table may name a label of a dropped type, whose name another type has taken.
    UnaryOperator<Object> relabel = each -> each instanceof String label
        && old.labels().named(label) instanceof EnumValue before
        && renamed.labels().ranked(before.rank()) instanceof EnumValue after ? after.label() : each;
    ColumnType texts = type.array() ? PgType.TEXT.single().asArray() : PgType.TEXT.single();
    Object value = TextForm.read(texts, literal.substring(1, literal.length() - 1).replace("''", "'"), ZoneOffset.UTC);
    Object relabelled = value instanceof List<?> items ? items.stream().map(relabel).toList() : relabel.apply(value);
    return "'" + TextForm.write(texts, relabelled, ZoneOffset.UTC).replace("'", "''") + "'" + cast;
  }
}
