package io.vertikv.sql.analysis;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable.Coercion;
import io.vertikv.sql.runtime.FunctionTable.Conversion;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.ListText;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.TextForm;
import io.vertikv.sql.type.TimeInput;
import io.vertikv.sql.type.TypeModifiers;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives terms the types that their places need, and so finds the types of literals and parameters. */
final class Coercions {
  private static final Conversion UNCHANGED = new Conversion(Coercion.IMPLICIT, null);
  private static final Pattern MOMENT = Pattern.compile("(?i)now|today|tomorrow|yesterday");

  final H2Leniency leniency;
  final TypeUses types;
  /** The terms are stored as text, so that 'now' must get its value at once. */
  boolean freezesMoments;
  /** By which a prepared statement has first read its literals; may be null. */
  Preparation.Moment prepared;
  boolean readsZone;
  boolean readsClock;
  /** Whose query is being analysed; may be null. */
  ViewDefinition view;
  /** The relations that literals name, and the uses of types. Null unless a view is being defined. */
  Set<ViewDefinition.Use> named;
  private final StatementScope scope;
  private final ColumnType[] parameters;

  Coercions(StatementScope scope, ColumnType[] parameters) {
    this.scope = scope;
    this.parameters = parameters;
    leniency = new H2Leniency(parameters.clone());
    types = new TypeUses(scope, this);
  }

  static boolean isUnknown(Term term) { return term.type().is(PgType.UNKNOWN); }

  static char category(ColumnType type) { return type.array() ? 'A' : type.element().category(); }

  static boolean isPreferred(ColumnType type) { return !type.array() && type.element().isPreferred(); }

  Term parameter(int index) {
    if (index >= parameters.length) throw SqlState.UNDEFINED_PARAMETER.error("there is no parameter $" + (index + 1));
    return new Term.Parameter(parameters[index] == null ? PgType.UNKNOWN.single() : parameters[index], index);
  }

  /** Where any type will do. */
  Term known(Term term) {
    Term newest = term instanceof Term.Parameter parameter ? parameter(parameter.index()) : term;
    return isUnknown(newest) ? implicit(newest, PgType.TEXT.single()) : newest;
  }

  boolean isImplicit(ColumnType from, ColumnType to) { return allows(from, to, Coercion.IMPLICIT); }

  private boolean allows(ColumnType from, ColumnType to, Coercion coercion) {
    Conversion conversion = from.is(PgType.UNKNOWN) ? UNCHANGED : conversion(from, to);
    return conversion != null && conversion.coercion().compareTo(coercion) <= 0;
  }

  Term implicit(Term term, ColumnType type) {
    if (type.is(PgType.INTERVAL) && H2Leniency.isDays(term)) return H2Leniency.asInterval(term);
    if (isImplicit(term.type(), type)) return converted(term, type, false);
    if (isLenient(term, type)) return lenient(term, type);
    throw SqlState.CANNOT_COERCE.error("could not convert type " + term.type().sqlName() + " to " + type.sqlName());
  }

  Term explicit(Term term, ColumnType type) {
    if (type.is(PgType.INTERVAL) && H2Leniency.isDays(term)) return H2Leniency.asInterval(term);
    if (!allows(term.type(), type, Coercion.EXPLICIT))
      throw SqlState.CANNOT_COERCE.error("cannot cast type " + term.type().sqlName() + " to " + type.sqlName());
    Term converted = converted(term, type, true);
    return converted.type().equals(type) ? converted : cast(converted, type, true, null);
  }

  Term assigned(Term term, ColumnType type, String column) {
    if (allows(term.type(), type, Coercion.ASSIGNMENT)) return converted(term, type, false);
    if (isLenient(term, type)) return lenient(term, type);
    throw SqlState.DATATYPE_MISMATCH.error("column \"" + column + "\" is of type " + type.sqlName()
        + " but expression is of type " + term.type().sqlName());
  }

  Term argument(Term term, PgType type, String construct) {
    if (allows(term.type(), type.single(), Coercion.ASSIGNMENT)) return converted(term, type.single(), false);
    if (isLenient(term, type.single())) return lenient(term, type.single());
    throw SqlState.DATATYPE_MISMATCH
        .error("argument of " + construct + " must be type " + type.sqlName() + ", not type " + term.type().sqlName());
  }

  private boolean isLenient(Term term, ColumnType type) {
    return leniency.converts(term) && allows(term.type(), type, Coercion.EXPLICIT);
  }

  private Term lenient(Term term, ColumnType type) { return converted(explicit(term, type.plain()), type, false); }

  private Term converted(Term term, ColumnType type, boolean explicit) {
    Term value = isUnknown(term) ? typed(term, type.plain()) : term;
    if (!value.type().isSameAs(type)) {
      Conversion conversion = conversion(value.type(), type);
      if (conversion == null) throw SqlState.AMBIGUOUS_PARAMETER.error("inconsistent types deduced for a parameter");
      value = cast(value, type.plain(), explicit, conversion.function());
    }
    if (type.modifier() < 0 || type.modifier() == value.type().modifier()) return value;
    ColumnType single = type.array() ? type.item() : type;
    SqlFunction fit = Applied.function(single, true, SqlFunction.Volatility.IMMUTABLE,
        one -> TypeModifiers.fit(single, one.get(0), explicit));
    return cast(value, type, explicit, type.array() ? forItems(fit) : fit);
  }

  private static Term cast(Term value, ColumnType type, boolean explicit, SqlFunction function) {
    return new Applied(Applied.Form.CAST, explicit ? "explicit" : "implicit", type, function, List.of(value));
  }

  private Term typed(Term unknown, ColumnType type) {
    if (unknown instanceof Term.Parameter(_, int index)) {
      // The protocol cannot look up the name of an object.
      if (parameters[index] == null)
        parameters[index] = namesObjects(type) ? new ColumnType(PgType.TEXT, type.array()) : type;
      return parameter(index);
    }
    if (!(unknown instanceof Term.Constant(_, Object text))) return cast(unknown, PgType.TEXT.single(), false, null);
    if (text == null) return new Term.Constant(type, null);
    if (text instanceof byte[]) {
      if (!type.is(PgType.BYTEA)) throw SqlError.unsupported("a bit string");
      return new Term.Constant(type, text);
    }
    if (type.user() != null) return types.literal(unknown, (String) text, type);
    if (category(type) == 'D' && MOMENT.matcher((String) text).find()) return moment((String) text, type);
    ZoneId zone = type.element() == PgType.TIMESTAMPTZ ? zoneOfLiteral() : scope.zone();
    if (!namesObjects(type)) return new Term.Constant(type, scope.decoded(TextForm.read(type, (String) text, zone)));
    if (!type.array()) return new Term.Constant(type, object((String) text, type));
    List<?> names = (List<?>) TextForm.read(PgType.TEXT.single().asArray(), (String) text, null);
    return new Term.Constant(type,
        ListText.collect(names.stream().map(name -> name == null ? null : object((String) name, type.item()))));
  }

  private ZoneId zoneOfLiteral() {
    if (view != null && view.zone() instanceof ZoneId fixed) return fixed;
    readsZone = true;
    return prepared == null ? scope.zone() : prepared.zone();
  }

  private Term moment(String text, ColumnType type) {
    if (named != null) throw SqlError.unsupported("the literal '" + text + "' in a view");
    readsClock = true;
    if (prepared != null && prepared.now() != null)
      return new Term.Constant(type, TimeInput.read(type.element(), text, prepared.zone(), prepared.now()));
    // Otherwise it stays a text, because a plan may run again on another day.
    return freezesMoments
        ? new Term.Constant(type, castText(text, type))
        : new Term.Constant(PgType.TEXT.single(), text);
  }

  private Object object(String name, ColumnType type) {
    if (type.is(PgType.REGTYPE)) return types.oidOf(name, text -> (NamedOid) castText(text, type));
    if (!type.is(PgType.REGCLASS)) return castText(name, type);
    List<String> written = List.of("", name);
    ViewDefinition.Use use = view == null ? null : view.use(written);
    NamedOid relation = (NamedOid) castText(use == null ? name : Long.toString(use.oid()), type);
    if (named != null && view == null) named.add(new ViewDefinition.Use(written, relation.oid(), Map.of(), Set.of()));
    return relation;
  }

  private Object castText(String text, ColumnType type) {
    ColumnType from = PgType.TEXT.single();
    return conversion(from, type).function().body().apply(new CallArguments(scope, List.of(from), new Object[]{text}));
  }

  static boolean namesObjects(ColumnType type) { return type.element().name().startsWith("REG"); }

  /** Null if there is none. */
  private Conversion conversion(ColumnType from, ColumnType to) {
    if (from.isSameAs(to)) return UNCHANGED;
    if (to.array() && from.item() != null) {
      Conversion each = conversion(from.item(), to.item());
      return each == null || each.function() == null
          ? each
          : new Conversion(each.coercion(), forItems(each.function()));
    }
    if (from.array() && to.is(PgType.OIDVECTOR) && conversion(from, to.item().asArray()) instanceof Conversion items)
      return new Conversion(Coercion.EXPLICIT, items.function());
    Conversion listed = from.array() || to.array()
        ? null
        : scope.engine().functions().cast(from.element(), to.element());
    if (from.equals(ColumnType.EITHER_JSON) && to.is(PgType.JSONB))
      return new Conversion(Coercion.IMPLICIT, listed.function());
    if (listed != null || (category(from) != 'S' && category(to) != 'S')) return listed;
    // The text of a time depends on settings, and that of an enum value on the catalog.
    boolean isStable = "DTE".indexOf(from.element().category()) >= 0 || "DTE".indexOf(to.element().category()) >= 0;
    return new Conversion(category(to) == 'S' ? Coercion.ASSIGNMENT : Coercion.EXPLICIT,
        Applied.function(to, true, isStable ? SqlFunction.Volatility.STABLE : SqlFunction.Volatility.IMMUTABLE,
            one -> TextForm.read(to.plain(), TextForm.write(from, one.get(0), one.scope().style()),
                one.scope().zone())));
  }

  private static SqlFunction forItems(SqlFunction each) {
    return Applied.function(each.result().asArray(), true, each.volatility(), array -> ListText.collect(array.list(0)
        .stream()
        .map(item -> item == null
            ? null
            : each.body().apply(new CallArguments(array.scope(), List.of(array.type(0).item()), new Object[]{item})))));
  }

  /** As for UNION and CASE; null if the types are of different categories. */
  ColumnType common(List<ColumnType> types) {
    ColumnType best = null;
    for (ColumnType type : types) {
      if (type.is(PgType.UNKNOWN)) continue;
      if (best != null && category(best) != category(type)) return null;
      if (best != null && !Composites.haveSameFields(best, type))
        throw SqlError.unsupported("mixing rows whose fields have different types");
      if (best == null || (!isPreferred(best) && isImplicit(best, type) && !isImplicit(type, best))) best = type;
    }
    if (best == null) return PgType.TEXT.single();
    return types.stream().allMatch(best::equals) || best.equals(ColumnType.EITHER_JSON) ? best : best.plain();
  }

  ColumnType common(List<? extends Term> terms, String construct) {
    ColumnType type = common(terms.stream().map(Term::type).toList());
    if (type == null) type = common(leniency.looseTypes(terms));
    if (type != null) return type;
    throw SqlState.DATATYPE_MISMATCH
        .error(construct + terms.stream().filter(term -> !isUnknown(term)).map(term -> term.type().sqlName()).distinct()
            .collect(Collectors.joining(" and ", " types ", " cannot be matched")));
  }

  List<Term> implicit(List<Term> terms, ColumnType type) {
    return terms.stream().map(term -> implicit(term, type)).toList();
  }

  /** As a key to sort or group by. */
  Term comparable(Term term) {
    Term typed = known(term);
    if (typed.type().element() != PgType.JSON || typed.type().equals(ColumnType.EITHER_JSON)) return typed;
    throw SqlState.UNDEFINED_FUNCTION.error("could not identify an equality operator for type json");
  }
}
