package io.vertikv.sql.system;

import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.MissingFunctions;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.type.NamedOid;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** pg_proc: the built-in functions, and by name those that pg_type refers to, since drivers recognize arrays by them. */
final class FunctionRows {
  /** Above the functions of pg_type. */
  private static final long FIRST_OID = 7_000;

  /** @param function null for one of pg_type */
  private record Listed(long oid, String name, SqlFunction function) {}

  private FunctionRows() {}

  static Map<String, Consumer<SystemRows>> sources() { return Map.of("pg_proc", FunctionRows::functions); }

  static void register(FunctionTable table) {
    table.add("pg_function_is_visible(oid) bool stable", call -> all(call.scope()).containsKey(call.integer(0)) ? true : null);
    for (String name : List.of("function_result", "function_arguments", "function_identity_arguments", "functiondef", "function_sqlbody"))
      table.add("pg_get_" + name + "(oid) text stable", call -> {
        if (all(call.scope()).containsKey(call.integer(0))) throw SqlError.unsupported("the declaration of a built-in function");
        return null;
      });
  }

  private static Map<Long, Listed> all(StatementScope scope) {
    return scope.shared(Listed.class, () -> {
      Map<Long, Listed> all = new TreeMap<>();
      for (SqlFunction function : scope.engine().functions().all())
        if (Character.isLetter(function.name().charAt(0))) all.put(FIRST_OID + all.size(), new Listed(FIRST_OID + all.size(), function.name(), function));
      for (Object[] type : SystemTables.named(StatementScope.PG_CATALOG, "pg_type").rows().apply(scope))
        for (Object cell : type) if (cell instanceof NamedOid(long oid, String name) && oid != 0) all.put(oid, new Listed(oid, name, null));
      return all;
    });
  }

  private static void functions(SystemRows rows) {
    for (Listed listed : all(rows.scope()).values()) {
      rows.add("oid proname prosrc prokind provolatile proargtypes", listed.oid, listed.name, listed.name, "f", "i", List.of());
      SqlFunction function = listed.function;
      if (function == null) continue;
      boolean set = function.kind() == SqlFunction.Kind.SET;
      rows.set("prokind proretset proisstrict prorettype", set || function.kind() == SqlFunction.Kind.SCALAR ? "f" : "a", set, function.strict(), function.result().oid());
      rows.set("provolatile", function.volatility().name().substring(0, 1).toLowerCase(Locale.ROOT));
      rows.set("pronargs proargtypes", function.parameters().size(), function.parameters().stream().map(each -> each.type().oid()).toList());
    }
  }

  /** 0 if there is none. */
  static long oid(StatementScope scope, List<String> name) {
    if (name.size() > 1 && !name.get(name.size() - 2).equals(StatementScope.PG_CATALOG)) return 0;
    List<Listed> found = all(scope).values().stream().filter(each -> each.name.equals(name.getLast())).toList();
    if (found.size() == 1) return found.getFirst().oid;
    if (!found.isEmpty() || MissingFunctions.includes(name.getLast())) throw SqlError.unsupported("the OID of the function " + name.getLast());
    return 0;
  }

  /** Null if there is none. */
  static String shown(StatementScope scope, long oid) {
    Listed found = all(scope).get(oid);
    return found == null ? null : (scope.engine().functions().named(found.name).size() > 1 ? "pg_catalog." : "") + quotedIfNeeded(found.name);
  }
}
