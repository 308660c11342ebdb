package io.vertikv.sql.analysis;

import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumType;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.ListText;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import io.vertikv.sql.type.UserType;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The types and enum labels in a statement. A view's query stays as it was written, so the view notes what each name and label meant,
 * and means the same after they were renamed.
 */
final class TypeUses {
  private final StatementScope scope;
  private final Coercions coercions;
  /** The constants that the literals of views have become. */
  private final Map<Term, Term> constants = new IdentityHashMap<>();

  TypeUses(StatementScope scope, Coercions coercions) {
    this.scope = scope;
    this.coercions = coercions;
  }

  ColumnType resolved(ColumnType type) {
    if (!(type.user() instanceof UserType.Written(List<String> name))) return type;
    if (noted(name) instanceof ColumnType known) return type.array() ? known.asArray() : known;
    ColumnType found = coercions.leniency.isStored() ? UserTypes.stored(scope, type) : UserTypes.resolved(scope, type);
    note(keyOf(name), found, found.array() && !type.array() ? Set.of(found.oid()) : Set.of());
    return found;
  }

  /** For a cast that is written as a call. Null if the name is not that of a type. */
  ColumnType called(String function) {
    List<String> name = List.of(function);
    if (noted(name) instanceof ColumnType known) return known;
    return coercions.view != null || UserTypes.named(scope, name) == null
        ? null
        : resolved(ColumnType.of(new UserType.Written(name)));
  }

  private static List<String> keyOf(List<String> name) { return QueryStages.both(List.of("", ""), name); }

  /** Null unless the view has noted the name. */
  private ColumnType noted(List<String> name) {
    ViewDefinition.Use use = coercions.view == null ? null : coercions.view.use(keyOf(name));
    return use == null ? null : typeOf(use);
  }

  private ColumnType typeOf(ViewDefinition.Use use) {
    ColumnType single = ColumnType.of(scope.catalog().type(use.oid()).type());
    return use.used().isEmpty() ? single : single.asArray();
  }

  /** For a literal of the type regtype. @param cast reads a name or a number */
  NamedOid oidOf(String name, Function<String, NamedOid> cast) {
    List<String> key = List.of("", name, "", "");
    if (coercions.view != null && coercions.view.use(key) instanceof ViewDefinition.Use use)
      return cast.apply(Long.toString(typeOf(use).oid()));
    NamedOid found = cast.apply(name);
    if (UserType.isTypeOid(found.oid()) || UserType.isTypeOid(found.oid() - UserType.ARRAY_OFFSET)) {
      ColumnType type = ColumnType.ofOid((int) found.oid());
      if (scope.catalog().type(type.user().oid()) != null)
        note(key, type, type.array() ? Set.of(type.oid()) : Set.of());
    }
    return found;
  }

  /** @param type an enum type or its array */
  Term literal(Term written, String text, ColumnType type) {
    Term constant = new Term.Constant(type, scope.decoded(type.array() ? values(text, type) : value(text, type)));
    if (coercions.view != null) constants.put(written, constant);
    return constant;
  }

  /** What a view's literal means, whose label may have been renamed; null for any other term. */
  Term constantOf(Term written) {
    return constants.get(written);
  }

  private List<Object> values(String text, ColumnType type) {
    List<?> labels = (List<?>) TextForm.read(PgType.TEXT.single().asArray(), text, null);
    return ListText.collect(labels.stream().map(label -> label == null ? null : value((String) label, type)));
  }

  private EnumValue value(String label, ColumnType type) {
    EnumType enumType = type.enumType();
    if (coercions.view == null && coercions.named == null) return enumType.read(label);
    List<String> key = List.of("", Long.toString(enumType.oid()), label);
    if (coercions.view != null && coercions.view.use(key) instanceof ViewDefinition.Use use)
      for (EnumValue each : enumType.labels().values()) if (use.used().contains((int) each.oid())) return each;
    EnumValue value = enumType.read(label);
    note(key, type, Set.of((int) value.oid()));
    return value;
  }

  private void note(List<String> key, ColumnType type, Set<Integer> used) {
    if (coercions.named != null && coercions.view == null)
      coercions.named.add(new ViewDefinition.Use(key, type.user().oid(), Map.of(), used));
  }
}
