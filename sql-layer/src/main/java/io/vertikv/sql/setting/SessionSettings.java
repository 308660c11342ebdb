package io.vertikv.sql.setting;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of one connection. Only for its thread. */
public final class SessionSettings {
  public static final String DATABASE = "vertikv";
  /** The version of PostgreSQL whose protocol and catalog are followed. */
  public static final String VERSION = "15.0";
  private static final int VALUE_LENGTH_MAX = 1_024;
  private static final Map<String, String> ZONES = ZoneId.getAvailableZoneIds().stream()
      .collect(Collectors.toUnmodifiableMap(name -> name.toLowerCase(Locale.ROOT), name -> name));
  private static final Pattern DURATION = Pattern.compile("(\\d{1,9}) *(ms|s|min|h|)$");
  private static final Map<String, Long> UNIT_MILLIS = Map.of("", 1L, "ms", 1L, "s", 1_000L, "min", 60_000L, "h",
      3_600_000L);

  /**
   * @param reported clients are told when it changes
   * @param normal returns the value as it is shown, or null to refuse it
   */
  private record Known(String name, String byDefault, boolean reported, UnaryOperator<String> normal) {}

  /** What a rollback returns to. */
  public record Saved(Map<String, String> ofSession, Map<String, String> ofTransaction) {}

  private static final Map<String, Known> KNOWN = Stream.of(
      new Known("application_name", "", true, UnaryOperator.identity()),
      new Known("client_min_messages", "notice", false, UnaryOperator.identity()),
      new Known("extra_float_digits", "1", false, UnaryOperator.identity()),
      new Known("search_path", "\"$user\", public", false, UnaryOperator.identity()),
      new Known("TimeZone", "UTC", true, SessionSettings::zoneName),
      new Known("statement_timeout", "0", false, value -> DURATION.matcher(value).matches() ? value : null),
      new Known("default_transaction_read_only", "off", true, SessionSettings::onOrOff),
      new Known("transaction_read_only", "off", false, SessionSettings::onOrOff),
      fixed("default_transaction_isolation", "serializable", false, "serializable|repeatable read|read (un)?committed"),
      fixed("transaction_isolation", "serializable", false, "serializable|repeatable read|read (un)?committed"),
      fixed("client_encoding", "UTF8", true, "'?(utf-?8|unicode|sql_ascii)'?"),
      fixed("server_encoding", "UTF8", true, "utf8"),
      fixed("server_version", VERSION, true, VERSION),
      fixed("server_version_num", "150000", false, "150000"),
      fixed("DateStyle", "ISO, MDY", true, "iso(, *[a-z]{3})?"),
      fixed("IntervalStyle", "postgres", true, "postgres|iso_8601"),
      fixed("integer_datetimes", "on", true, "on"),
      fixed("standard_conforming_strings", "on", true, "on"),
      fixed("synchronous_commit", "on", false, "on|off|local"),
      fixed("check_function_bodies", "off", false, "on|off|true|false"),
      fixed("row_security", "off", false, "on|off"),
      fixed("xmloption", "content", false, "content"),
      fixed("default_tablespace", "", false, ""),
      fixed("default_table_access_method", "heap", false, "heap"),
      fixed("bytea_output", "hex", false, "hex"),
      fixed("lock_timeout", "0", false, "0"),
      fixed("idle_in_transaction_session_timeout", "0", false, "0"),
      fixed("max_identifier_length", "63", false, "63"),
      fixed("max_index_keys", "32", false, "32"))
      .collect(Collectors.toUnmodifiableMap(known -> known.name.toLowerCase(Locale.ROOT), known -> known));

  /** By the name as it is shown. The later map wins. */
  private final Map<String, String> atStart = new HashMap<>();
  private final Map<String, String> ofSession = new HashMap<>();
  private final Map<String, String> ofTransaction = new HashMap<>();
  private final Map<String, String> told = new HashMap<>();
  /** Null until the transaction changes a setting. */
  private Saved atBegin;
  private boolean untold = true;
  private ZoneId zone;
  private List<String> searchPath;
  private long timeoutMillis;

  /** @param given in the client's first message */
  public SessionSettings(Map<String, String> given) {
    KNOWN.values().forEach(known -> atStart.put(known.name, known.byDefault));
    given.forEach((name, value) -> atStart.put(known(name).name, normal(known(name), value)));
    changed();
  }

  /** It keeps its value. The accepted ones ask for nothing that this value does not give. */
  private static Known fixed(String name, String value, boolean reported, String accepted) {
    Pattern pattern = Pattern.compile(accepted, Pattern.CASE_INSENSITIVE);
    return new Known(name, value, reported, given -> pattern.matcher(given).matches() ? value : null);
  }

  private static String onOrOff(String value) {
    return (Boolean) TextForm.read(PgType.BOOL.single(), value, null) ? "on" : "off";
  }

  /** @throws SqlError if there is none */
  public static ZoneId zoneNamed(String name) { return zoneOf(zoneName(name)); }

  private static String zoneName(String value) {
    String name = ZONES.getOrDefault(value.toLowerCase(Locale.ROOT), value);
    try {
      zoneOf(name);
      return name;
    } catch (DateTimeException unknown) {
      throw new SqlError(SqlState.INVALID_PARAMETER_VALUE, "time zone \"" + value + "\" not recognized", unknown);
    }
  }

  /** As in POSIX, an offset with a prefix or with minutes counts westward. */
  private static ZoneId zoneOf(String name) {
    String offset = name.replaceFirst("^(GMT|UTC)(?=[-+])", "");
    if (!offset.startsWith("+") && !offset.startsWith("-")) return ZoneId.of(name);
    int seconds = ZoneOffset.of(offset).getTotalSeconds();
    return ZoneOffset.ofTotalSeconds(offset.equals(name) && !name.contains(":") ? seconds : -seconds);
  }

  private static Known known(String name) {
    Known known = KNOWN.get(name.toLowerCase(Locale.ROOT));
    if (known == null) throw SqlState.UNDEFINED_OBJECT.error("unrecognized configuration parameter \"" + name + "\"");
    return known;
  }

  private static String normal(Known known, String value) {
    String normal = value.length() > VALUE_LENGTH_MAX ? null : known.normal.apply(value);
    if (normal == null) throw SqlError.unsupported("the value \"" + value + "\" of " + known.name);
    return normal;
  }

  public static String shownName(String name) { return known(name).name; }

  public static List<String> names() { return KNOWN.values().stream().map(Known::name).sorted().toList(); }

  public String get(String name) {
    String shown = shownName(name);
    return ofTransaction.getOrDefault(shown, ofSession.getOrDefault(shown, atStart.get(shown)));
  }

  /** @param value null: the one at the start @param local until the transaction ends */
  public void set(String name, String value, boolean local) {
    Known known = known(name);
    String normal = value == null ? atStart.get(known.name) : normal(known, value);
    if (atBegin == null) atBegin = save();
    ofTransaction.remove(known.name);
    (local || known.name.startsWith("transaction_") ? ofTransaction : ofSession).put(known.name, normal);
    changed();
  }

  public void reset() {
    if (atBegin == null) atBegin = save();
    ofSession.clear();
    changed();
  }

  public Saved save() { return new Saved(Map.copyOf(ofSession), Map.copyOf(ofTransaction)); }

  public void restore(Saved saved) {
    ofSession.clear();
    ofSession.putAll(saved.ofSession);
    ofTransaction.clear();
    ofTransaction.putAll(saved.ofTransaction);
    changed();
  }

  public void endTransaction(boolean committed) {
    if (atBegin == null) return;
    restore(committed ? new Saved(Map.copyOf(ofSession), Map.of()) : atBegin);
    atBegin = null;
  }

  private void changed() {
    untold = true;
    zone = zoneOf(get("timezone"));
    searchPath = Arrays.stream(get("search_path").split(",")).map(name -> name.replace("\"", "").strip()).toList();
    timeoutMillis = DURATION.matcher(get("statement_timeout")).results()
        .mapToLong(time -> Long.parseLong(time.group(1)) * UNIT_MILLIS.get(time.group(2))).findFirst().orElseThrow();
  }

  /** Tells the settings that clients follow and that have changed since the last call. */
  public void report(BiConsumer<String, String> client) {
    if (!untold) return;
    untold = false;
    for (Known known : KNOWN.values()) {
      String value = get(known.name);
      if (known.reported && !value.equals(told.put(known.name, value))) client.accept(known.name, value);
    }
  }

  public boolean isReadOnly() {
    return ofTransaction.getOrDefault("transaction_read_only", get("default_transaction_read_only")).equals("on");
  }

  public ZoneId zone() { return zone; }

  public List<String> searchPath() { return searchPath; }

  /** 0: none. */
  public long timeoutMillis() { return timeoutMillis; }
}
