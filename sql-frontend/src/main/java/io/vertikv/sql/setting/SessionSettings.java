package io.vertikv.sql.setting;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.setting.KnownSettings.Known;
import io.vertikv.sql.type.SqlValues;
import io.vertikv.sql.type.TextStyle;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** The settings of one connection. Only for its thread. */
public final class SessionSettings {
  public static final String DATABASE = "vertikv";
  /** The version of PostgreSQL whose protocol and catalog are followed. */
  public static final String VERSION = "15.0";
  private static final String LEVEL = "transaction_isolation";
  private static final String READ_ONLY = "transaction_read_only";
  private static final String IN_HOT_STANDBY = "in_hot_standby";
  public static final Set<String> MODES = Set.of(LEVEL, READ_ONLY, "transaction_deferrable");
  private static final int VALUE_LENGTH_MAX = 8_192;
  private static final int CUSTOM_SETTINGS_MAX = 100;
  private static final Pattern SCHEMA = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^,\\s]+");

  /** What a rollback returns to. */
  public record Saved(Map<String, String> ofSession, Map<String, String> ofTransaction) {}

  /** By the name as it is shown. The later map wins. */
  private final Map<String, String> atStart = new HashMap<>();
  private final Map<String, String> ofSession = new HashMap<>();
  private final Map<String, String> ofTransaction = new HashMap<>();
  private final Map<String, String> told = new HashMap<>();
  /** Null until the transaction changes a setting. */
  private Saved atBegin;
  private boolean untold = true;
  /** Else every transaction is serializable, whichever level it asks for. */
  private final boolean levelsCount;
  private boolean hasQueried;
  private BooleanSupplier standby = () -> false;
  private TextStyle style;
  private List<String> searchPath;
  private long timeoutMillis;

  /** @param given in the client's first message @param ofServer what differs between servers or users */
  public SessionSettings(Map<String, String> given, Map<String, String> ofServer) {
    KnownSettings.all().forEach(known -> atStart.put(known.name(), known.byDefault()));
    atStart.putAll(ofServer);
    levelsCount = !atStart.get("default_transaction_isolation").equals("serializable");
    given.forEach((name, value) -> atStart.put(defined(name).name(), normal(known(name), value)));
    changed();
  }

  /** As in PostgreSQL, a standby shows in_hot_standby and transaction_read_only as on, and leaves the default as it is. */
  public void followRole(BooleanSupplier isStandby) {
    standby = isStandby;
  }

  public boolean isAtStandby() { return standby.getAsBoolean(); }

  private static Known known(String name) {
    Known known = KnownSettings.named(name);
    if (known == null) throw unrecognized(name);
    return known;
  }

  private static SqlError unrecognized(String name) {
    return SqlState.UNDEFINED_OBJECT.error("unrecognized configuration parameter \"" + name + "\"");
  }

  /** A custom setting exists from its first use on, also after a rollback. */
  private Known defined(String name) {
    Known known = known(name);
    if (!atStart.containsKey(known.name()) && atStart.size() >= KnownSettings.all().size() + CUSTOM_SETTINGS_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a session may have " + CUSTOM_SETTINGS_MAX + " custom settings");
    atStart.putIfAbsent(known.name(), known.byDefault());
    return known;
  }

  private String normal(Known known, String value) {
    if (value.length() > VALUE_LENGTH_MAX)
      throw SqlError.unsupported("a setting of more than " + VALUE_LENGTH_MAX + " characters");
    if (value.equals(user()) && (known.name().equals("role") || known.name().equals("session_authorization")))
      return value;
    String normal = known.normal().apply(value);
    if (normal == null) throw SqlError.unsupported("the value \"" + value + "\" of " + known.name());
    return normal;
  }

  private String user() { return atStart.get("session_authorization"); }

  public static String shownName(String name) { return known(name).name(); }

  public static List<String> names() {
    return KnownSettings.all().stream().map(Known::name).sorted(String.CASE_INSENSITIVE_ORDER).toList();
  }

  public String get(String name) {
    String value = find(name);
    if (value == null) throw unrecognized(name);
    return value;
  }

  /** Null if there is no such setting. */
  public String find(String name) {
    Known known = KnownSettings.named(name);
    if (known == null) return null;
    String shown = known.name();
    return (shown.equals(IN_HOT_STANDBY) || shown.equals(READ_ONLY)) && isAtStandby() ? "on" : chosen(shown);
  }

  private String chosen(String shown) {
    if (!levelsCount && (shown.equals(LEVEL) || shown.equals("default_" + LEVEL))) return "serializable";
    if (MODES.contains(shown) && !ofTransaction.containsKey(shown)) {
      // A default that is set within a transaction counts from the next one.
      return (atBegin == null ? ofSession : atBegin.ofSession).getOrDefault("default_" + shown,
          atStart.get("default_" + shown));
    }
    return ofTransaction.getOrDefault(shown, ofSession.getOrDefault(shown, atStart.get(shown)));
  }

  /** Of a setting that is a time. */
  public long millis(String name) {
    String value = get(name);
    return value.equals("0") ? 0 : SettingUnits.MILLISECONDS.read(value);
  }

  /** @param value null: the one at the start @param local until the transaction ends */
  public void set(String name, String value, boolean local) {
    Known known = defined(name);
    String normal = value != null
        ? normal(known, value)
        : atStart.get((MODES.contains(known.name()) ? "default_" : "") + known.name());
    if (hasQueried && levelsCount && known.name().equals(LEVEL) && !normal.equals(get(LEVEL)))
      throw SqlState.ACTIVE_SQL_TRANSACTION.error("SET TRANSACTION ISOLATION LEVEL must be called before any query");
    if (value != null && known.name().equals(READ_ONLY) && normal.equals("off") && isAtStandby())
      throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot set transaction read-write mode during recovery");
    if (hasQueried && known.name().equals(READ_ONLY) && isReadOnly() && normal.equals("off"))
      throw SqlState.ACTIVE_SQL_TRANSACTION.error("transaction read-write mode must be set before any query");
    if (atBegin == null) atBegin = save();
    ofTransaction.remove(known.name());
    (local || MODES.contains(known.name()) ? ofTransaction : ofSession).put(known.name(), normal);
    changed();
  }

  public void reset() {
    if (atBegin == null) atBegin = save();
    ofSession.clear();
    ofTransaction.keySet().retainAll(MODES);
    changed();
  }

  /** An estimate of what {@link #save} keeps. */
  public long heapBytes() {
    return SqlValues.bytes(ofSession.values().toArray()) + SqlValues.bytes(ofTransaction.values().toArray());
  }

  public Saved save() { return new Saved(Map.copyOf(ofSession), Map.copyOf(ofTransaction)); }

  public void restore(Saved saved) {
    ofSession.clear();
    ofSession.putAll(saved.ofSession);
    ofTransaction.clear();
    ofTransaction.putAll(saved.ofTransaction);
    changed();
  }

  /** While a transaction is open in the store, its modes are fixed. */
  public void fixModes(boolean fixed) {
    hasQueried = fixed;
  }

  public void endTransaction(boolean committed) {
    if (atBegin == null) return;
    restore(committed ? new Saved(Map.copyOf(ofSession), Map.of()) : atBegin);
    atBegin = null;
  }

  private void changed() {
    untold = true;
    style = new TextStyle(ZoneSetting.zone(get("timezone")), get("intervalstyle").equals("iso_8601"));
    searchPath = SCHEMA.matcher(get("search_path")).results()
        .map(
            name -> name.group(1) == null ? name.group().toLowerCase(Locale.ROOT) : name.group(1).replace("\"\"", "\""))
        .map(name -> name.equals("$user") ? user() : name).distinct().toList();
    timeoutMillis = millis("statement_timeout");
  }

  /** Tells the settings that clients follow and that have changed since the last call. */
  public void report(BiConsumer<String, String> client) {
    if (!untold && isAtStandby() == "on".equals(told.get(IN_HOT_STANDBY))) return;
    untold = false;
    for (String name : KnownSettings.REPORTED) {
      String value = get(name);
      if (!value.equals(told.put(name, value))) client.accept(name, value);
    }
  }

  /** As the client has chosen. The regions refuse the writes at a standby, because they know of a switchover first. */
  public boolean isReadOnly() {
    return chosen(READ_ONLY).equals("on");
  }

  /** @param verb names the statement or function that would write */
  public void requireWritable(String verb) {
    if (isReadOnly())
      throw SqlState.READ_ONLY_SQL_TRANSACTION.error("cannot execute " + verb + " in a read-only transaction");
  }

  public ZoneId zone() { return style.zone(); }

  public TextStyle style() { return style; }

  public List<String> searchPath() { return searchPath; }

  /** 0: none. */
  public long timeoutMillis() { return timeoutMillis; }
}
