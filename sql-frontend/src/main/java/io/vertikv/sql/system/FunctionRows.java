package io.vertikv.sql.system;

import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.MissingFunctions;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.type.ByteText;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;

/** pg_cast and pg_proc, which has the built-in functions, and by name those that pg_type refers to, since drivers recognize arrays by them. */
final class FunctionRows {
  /** Above the functions of pg_type. */
  private static final long FIRST_OID = 7_000;

  /** @param function null for one of pg_type */
  private record Listed(long oid, String name, SqlFunction function) {}

  private FunctionRows() {}

  static Map<String, Consumer<SystemRows>> sources() {
    return Map.of("pg_proc", FunctionRows::functions, "pg_cast", FunctionRows::casts);
  }

  static void register(FunctionTable table) {
    table.add("pg_function_is_visible(oid) bool stable",
        call -> all(call.scope()).containsKey(call.integer(0)) ? true : null);
    table.add("nameconcatoid(name, oid) name", call -> specificName(call.text(0), call.integer(1)));
    table.add("oidvectortypes(oidvector) text stable", call -> {
      StringJoiner names = new StringJoiner(", ");
      for (Object type : call.list(0))
        call.scope()
            .allow(names.add(type == null ? "-" : OidNames.TYPE.value(call.scope(), (Long) type).name()).length());
      return names.toString();
    });
    for (String name : List.of("function_result", "function_arguments", "function_identity_arguments", "functiondef",
        "function_sqlbody"))
      table.add("pg_get_" + name + "(oid) text stable", call -> {
        if (all(call.scope()).containsKey(call.integer(0)))
          throw SqlError.unsupported("the declaration of a built-in function");
        return null;
      });
  }

  /** The name by which information_schema tells overloads apart. A long name is cut so that the OID fits. */
  private static String specificName(String name, long oid) {
    String suffix = "_" + oid;
    // The cut of a name counts from its start, so the suffix goes first.
    return ByteText.name(suffix + name).substring(suffix.length()) + suffix;
  }

  private static Map<Long, Listed> all(StatementScope scope) {
    return scope.shared(Listed.class, () -> {
      Map<Long, Listed> all = new TreeMap<>();
      for (SqlFunction function : scope.engine().functions().all())
        if (Character.isLetter(function.name().charAt(0)))
          all.put(FIRST_OID + all.size(), new Listed(FIRST_OID + all.size(), function.name(), function));
      for (Object[] type : SystemTables.named(StatementScope.PG_CATALOG, "pg_type").rows().apply(scope))
        for (Object cell : type)
          if (cell instanceof NamedOid(long oid, String name) && oid != 0) all.put(oid, new Listed(oid, name, null));
      return all;
    });
  }

  private static void functions(SystemRows rows) {
    for (Listed listed : all(rows.scope()).values()) {
      rows.add("oid proname prosrc prokind provolatile proargtypes", listed.oid, listed.name, listed.name, "f", "i",
          List.of());
      SqlFunction function = listed.function;
      if (function == null) continue;
      boolean set = function.kind() == SqlFunction.Kind.SET;
      rows.set("prokind proretset proisstrict prorettype",
          set || function.kind() == SqlFunction.Kind.SCALAR ? "f" : "a", set, function.strict(),
          function.result().oid());
      rows.set("provolatile", letter(function.volatility()));
      rows.set("pronargs proargtypes", function.parameters().size(),
          function.parameters().stream().map(each -> each.type().oid()).toList());
    }
  }

  /** Rails looks here whether {@code lower} takes a column's type. No cast has a function that SQL could call. */
  private static void casts(SystemRows rows) {
    for (PgType from : PgType.values()) {
      for (PgType to : PgType.values()) {
        FunctionTable.Conversion cast = rows.scope().engine().functions().cast(from, to);
        if (cast != null)
          rows.add("oid castsource casttarget castcontext castmethod", FIRST_OID + rows.all().size(), from.oid(),
              to.oid(), letter(cast.coercion()), cast.function() == null ? "b" : "f");
      }
    }
  }

  private static String letter(Enum<?> value) { return value.name().substring(0, 1).toLowerCase(Locale.ROOT); }

  /** 0 if there is none. */
  static long oid(StatementScope scope, List<String> name) {
    if (name.size() > 1 && !name.get(name.size() - 2).equals(StatementScope.PG_CATALOG)) return 0;
    List<Listed> found = all(scope).values().stream().filter(each -> each.name.equals(name.getLast())).toList();
    if (found.size() == 1) return found.getFirst().oid;
    if (!found.isEmpty() || MissingFunctions.includes(name.getLast()))
      throw SqlError.unsupported("the OID of the function " + name.getLast());
    return 0;
  }

  /** Null if there is none. */
  static String shown(StatementScope scope, long oid) {
    Listed found = all(scope).get(oid);
    return found == null
        ? null
        : (scope.engine().functions().named(found.name).size() > 1 ? "pg_catalog." : "") + quotedIfNeeded(found.name);
  }
}
