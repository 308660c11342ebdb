package io.vertikv.sql.system;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.type.PgInterval;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The functions and tables on the server and the connection. */
final class SessionFacts {
  private static final long UTF8 = 6;
  private static final Pattern DURATION = Pattern.compile("(\\d+) *(ms|s|min|h|d|)");
  private static final Map<String, Long> UNIT_MILLIS = Map.of("", 1L, "ms", 1L, "s", 1_000L, "min", 60_000L, "h",
      3_600_000L, "d", 86_400_000L);
  private static final Map<String, String> KEYWORD_KINDS = Map.of("U", "unreserved", "C",
      "unreserved (cannot be function or type name)",
      "T", "reserved (can be function or type name)", "R", "reserved");

  private SessionFacts() {}

  static Map<String, Consumer<SystemRows>> sources() {
    return Map.of("pg_settings", SessionFacts::settings, "pg_timezone_names", SessionFacts::zones);
  }

  static void register(FunctionTable table) {
    table.addSet("pg_get_keywords() (word text, catcode char, barelabel bool, catdesc text, baredesc text) stable",
        _ -> keywords());
    table.add("pg_is_in_recovery() bool volatile", call -> call.scope().context().settings().isAtStandby());
    table.add("pg_my_temp_schema() oid stable",
        call -> call.scope().catalog().hasTemporarySchema() ? SchemaDefinition.TEMPORARY.oid() : 0L);
    table.add("pg_is_other_temp_schema(oid) bool stable", _ -> false);
    table.add("pg_tablespace_location(oid) text stable", _ -> "");
    for (String name : List.of("getdatabaseencoding", "pg_client_encoding"))
      table.add(name + "() name stable", _ -> "UTF8");
    table.add("pg_encoding_to_char(int4) name stable", call -> {
      if (call.integer(0) != UTF8) throw SqlError.unsupported("an encoding other than UTF8");
      return "UTF8";
    });
  }

  /** Its OID; 0 if it is given by the OID of none. @param given a name or an OID */
  static long database(Object given) {
    Object[] row = TableShapes.named("pg_database").fixedRows().getFirst();
    if (given.equals(row[0]) || given.equals(row[1])) return (Long) row[0];
    if (given instanceof String name)
      throw SqlState.INVALID_CATALOG_NAME.error("database \"" + name + "\" does not exist");
    return 0;
  }

  private static Iterator<Object[]> keywords() {
    Map<String, Object[]> rows = new TreeMap<>();
    for (String entry : TableShapes.entries("system-keywords.txt")) {
      List<String> words = TableShapes.words(entry);
      boolean bare = words.get(1).equals("t");
      for (String word : words.subList(2, words.size()))
        rows.put(word, new Object[]{word, words.getFirst(), bare, KEYWORD_KINDS.get(words.getFirst()),
            bare ? "can be bare label" : "requires AS"});
    }
    return rows.values().iterator();
  }

  private static void settings(SystemRows rows) {
    for (String name : SessionSettings.names()) {
      String value = rows.scope().context().settings().get(name);
      rows.add("name setting", name, value);
      Matcher time = DURATION.matcher(value);
      if (name.endsWith("_timeout") && time.matches())
        rows.set("setting unit", Long.parseLong(time.group(1)) * UNIT_MILLIS.get(time.group(2)), "ms");
    }
  }

  private static void zones(SystemRows rows) {
    Instant now = rows.scope().transactionStart();
    for (String name : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
      ZoneRules rules = ZoneId.of(name).getRules();
      rows.add("name utc_offset is_dst", name,
          new PgInterval(0, 0, TimeUnit.SECONDS.toMicros(rules.getOffset(now).getTotalSeconds())),
          rules.isDaylightSavings(now));
    }
  }
}
