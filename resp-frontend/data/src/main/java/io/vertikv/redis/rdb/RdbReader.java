package io.vertikv.redis.rdb;

import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Reads an RDB file of Redis 2 to 8, Valkey or KeyDB into commands. It holds one {@link KeyPart} at a time, one string, or the pending entries of one
 * stream, however large the file is. Blocks.
 */
public final class RdbReader {
  /** Hears what the file holds, in its order. An {@link UncheckedIOException} ends the reading. */
  public interface Listener {
    /** False: the key is left out. */
    boolean wants(int db, byte[] key, ValueType type, long expireAtMillis);

    /** A {@link KeyPart}, a library, a script, the time of a field, or a DEL. */
    void command(WriteCommand command);

    /** A string that is one part. A listener that needs no {@link RdbPayload} saves most of the work for a short key. */
    default void string(int db, byte[] key, byte[] value, long expireAtMillis) {
      command(KeyPart.ofString(db, key, value, expireAtMillis).toCommand());
    }

    /** What is in the file and cannot be stored here. */
    void lost(String what);

    /** Such as {@code repl-stream-db}. */
    default void field(String name, String value) {}

    /** The same before it is taken for a text. */
    default void field(String name, byte[] value) {
      field(name, new String(value, StandardCharsets.UTF_8));
    }

    /** What a module saves beside the keys. It must be read to its end. */
    default void moduleData(ModuleId id, ModuleInput items) {
      if (!items.skipRest()) lost("data of the module " + id.name());
    }
  }

  static final int LIBRARY = 0xF5;
  static final int OF_MODULE = 0xF7;
  static final int FIELD = 0xFA;
  static final int EXPIRY_MILLIS = 0xFC;
  static final int DATABASE = 0xFE;
  static final int END = 0xFF;
  private static final int KEY_OF_MODULES = 0xF3;
  private static final int SLOT_SIZES = 0xF4;
  private static final int IDLE_TIME = 0xF8;
  private static final int FREQUENCY = 0xF9;
  private static final int SIZES = 0xFB;
  private static final int EXPIRY_SECONDS = 0xFD;

  private static final int KEYDB_CRON = 64;
  private static final int MAGIC_BYTES = 9;
  private static final int FIRST_WITH_CHECKSUM = 5;

  private final StreamedInput in;
  private final RdbDecoder rdb;
  private final ModuleForm.Lookup modules;
  private final Listener listener;
  private boolean ofValkey;
  private int db;
  private long expireAtMillis;
  private boolean hasModuleData;
  /** KeyDB says when members die behind their key. Null: that was left out. */
  private byte[] lastKey;
  private ValueType lastType;
  private byte[] expiringMember;
  /** Some of its parts were told, and others are to come; null: there is none. */
  private byte[] halfKey;

  private RdbReader(ByteSource source, ModuleForm.Lookup modules, Listener listener) {
    this.modules = modules;
    in = new StreamedInput(source);
    rdb = new RdbDecoder(in, Long.MAX_VALUE);
    this.listener = listener;
  }

  /**
   * Reads up to the end of the RDB and no further.
   *
   * @throws IOException it cannot be read, or is damaged; the keys before were told, and one that breaks off is deleted again
   */
  public static void read(ByteSource source, ModuleForm.Lookup modules, Listener listener) throws IOException {
    try {
      new RdbReader(source, modules, listener).read();
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    } catch (BadPayload bad) {
      throw new StreamCorruptedException("at byte " + source.position() + " it is unreadable: " + bad.getMessage());
    }
  }

  private void read() {
    int version = version();
    try {
      for (int code = in.u8(); code != END; code = in.u8()) record(code);
    } finally {
      if (halfKey != null) listener.command(WriteCommand.of(db, "DEL", halfKey));
    }
    if (version < FIRST_WITH_CHECKSUM) return;
    long computed = in.checksum();
    long said = in.i64();
    if (said != 0 && said != computed) throw BadPayload.content("its checksum is wrong");
  }

  private int version() {
    String magic = new String(in.raw(MAGIC_BYTES), StandardCharsets.ISO_8859_1);
    if (!magic.matches("REDIS\\d{4}|VALKEY\\d{3}")) throw BadPayload.content("it is not an RDB file");
    ofValkey = magic.startsWith("VALKEY");
    // A later version is read as long as it holds nothing that is new.
    return Integer.parseInt(magic.substring((ofValkey ? "VALKEY" : "REDIS").length()));
  }

  private void record(int code) {
    switch (code) {
      case DATABASE -> db = (int) Math.min(rdb.length(), Integer.MAX_VALUE);
      case EXPIRY_SECONDS -> expireAtMillis = Math.max(1, 1000 * in.i32());
      case EXPIRY_MILLIS -> expireAtMillis = Math.max(1, in.i64());
      case FREQUENCY -> in.u8();
      case IDLE_TIME -> skipLengths(1);
      case SIZES -> skipLengths(2);
      case SLOT_SIZES -> skipLengths(3);
      case FIELD -> field(new String(rdb.string(), StandardCharsets.UTF_8), rdb.string());
      case LIBRARY ->
        listener.command(WriteCommand.of(WriteCommand.NO_DATABASE, "FUNCTION", "LOAD", "REPLACE", rdb.string()));
      case OF_MODULE -> moduleData();
      case KEY_OF_MODULES -> skipKeyData();
      default -> key(code, rdb.string());
    }
  }

  private void skipLengths(int count) { for (int i = 0; i < count; i++) rdb.number(); }

  private void field(String name, byte[] value) {
    switch (name) {
      case "lua" -> listener.command(WriteCommand.of(WriteCommand.NO_DATABASE, "SCRIPT", "LOAD", value));
      case "keydb-subexpire-key" -> expiringMember = value;
      case "keydb-subexpire-when" -> memberDies(value);
      default -> listener.field(name, value);
    }
  }

  private void memberDies(byte[] millis) {
    if (lastKey == null || expiringMember == null) return;
    if (lastType == ValueType.HASH)
      listener.command(WriteCommand.of(db, "HPEXPIREAT", lastKey, millis, "FIELDS", 1, expiringMember));
    else listener.lost(named(lastKey) + ": the TTL of the member " + KeyUnits.printable(expiringMember));
  }

  private String named(byte[] key) { return KeyUnits.printable(key) + " of database " + db; }

  private void key(int code, byte[] key) {
    lastKey = null;
    if (hasModuleData) listener.lost(named(key) + ": the metadata of a module");
    if (code == RdbDecoder.MODULE_2) moduleValue(key);
    else if (code == KEYDB_CRON) skipCron(key);
    else if (code == RdbDecoder.ARRAY && !ofValkey) skipArray(key);
    else value(code, key);
    expireAtMillis = 0;
    hasModuleData = false;
  }

  private void value(int code, byte[] key) {
    lastType = typeOf(code);
    boolean wanted = listener.wants(db, key, lastType, expireAtMillis);
    if (wanted) lastKey = key;
    if (lastType == ValueType.STRING) {
      byte[] text = rdb.string();
      if (text.length > PartBuilder.BYTES_MAX) parts(key, wanted).text(text, expireAtMillis);
      else if (wanted) listener.string(db, key, text, expireAtMillis);
    } else if (lastType == ValueType.STREAM) {
      PartCutter parts = parts(key, wanted);
      parts.end(new RdbStreamDecoder(rdb, in, code).read(parts::entry), expireAtMillis);
    } else {
      PartCutter parts = parts(key, wanted);
      elements(code, parts);
      parts.end(expireAtMillis);
    }
    halfKey = null;
  }

  private PartCutter parts(byte[] key, boolean wanted) {
    return new PartCutter(db, key, lastType, part -> {
      if (!wanted) return;
      listener.command(part.toCommand());
      halfKey = key;
    });
  }

  private ValueType typeOf(int code) {
    if (ofValkey && code == RdbDecoder.VALKEY_HASH_WITH_TIMES) return ValueType.HASH;
    ValueType type = ofValkey && code > RdbDecoder.VALKEY_HASH_WITH_TIMES ? null : RdbDecoder.typeOf(code);
    if (type == null) throw BadPayload.content("type " + code + " is unknown, and so is where its value ends");
    return type;
  }

  /** The forms that may be large are read element by element. */
  private void elements(int code, PartCutter parts) {
    switch (code) {
      case RdbDecoder.LIST, RdbDecoder.SET -> repeat(() -> parts.element(rdb.string()));
      case RdbDecoder.ZSET_AS_TEXT -> repeat(() -> parts.member(rdb.string(), rdb.scoreAsText()));
      case RdbDecoder.ZSET -> repeat(() -> parts.member(rdb.string(), Double.longBitsToDouble(in.i64())));
      case RdbDecoder.HASH -> repeat(() -> parts.field(rdb.string(), rdb.string(), 0));
      case RdbDecoder.VALKEY_HASH_WITH_TIMES ->
        repeat(() -> parts.field(rdb.string(), rdb.string(), rdb.valkeyFieldTime()));
      case RdbDecoder.HASH_WITH_TIMES -> {
        long least = in.i64();
        repeat(() -> {
          long later = rdb.length();
          parts.field(rdb.string(), rdb.string(), later == 0 ? 0 : least + later - 1);
        });
      }
      case RdbDecoder.LIST_OF_ZIPLISTS -> repeat(() -> PackedForms.ziplist(rdb.string()).forEach(parts::element));
      case RdbDecoder.LIST_OF_LISTPACKS -> repeat(() -> {
        if (rdb.length() == RdbDecoder.CONTAINER_PLAIN) parts.element(rdb.string());
        else PackedForms.listpack(rdb.string()).forEach(parts::element);
      });
      default -> parts.all(rdb.value(code));
    }
  }

  private void repeat(Runnable element) { for (long left = rdb.length(); left > 0; left--) element.run(); }

  private void moduleValue(byte[] key) {
    ModuleId id = ModuleId.of(rdb.number());
    ModuleForm form = modules.named(id.name());
    ModuleInput items = new ModuleInput(in);
    if (form == null) listener.lost(named(key) + ": a value of the module " + id.name());
    if (form == null || !listener.wants(db, key, form.tag(), expireAtMillis)) {
      items.skipRest();
      return;
    }
    lastType = form.tag();
    PartCutter parts = parts(key, true);
    try {
      form.cut(id.version(), items, bytes -> parts.piece(new RdbValue.ModulePiece(form.id(), bytes)));
      items.expect(ModuleInput.END);
      parts.end(expireAtMillis);
    } catch (BadPayload bad) {
      if (bad.kind() != BadPayload.Kind.UNSUPPORTED) throw bad;
      items.skipRest();
      if (halfKey != null) listener.command(WriteCommand.of(db, "DEL", key));
      listener.lost(named(key) + ": a value of the module " + id.name() + "; not supported: " + bad.getMessage());
    }
    halfKey = null;
  }

  /** What a module saves beside the keys, such as search indexes. The first item says whether it comes before or after them. */
  private void moduleData() {
    ModuleId id = ModuleId.of(rdb.number());
    ModuleInput items = new ModuleInput(in);
    items.unsigned();
    listener.moduleData(id, items);
  }

  private void skipKeyData() {
    if (ofValkey)
      throw BadPayload.content("it was saved while slots were moved to the node; save it again when that has ended");
    hasModuleData = true;
    repeat(() -> {
      in.u32();
      new ModuleInput(in).skipRest();
    });
  }

  /** The count, perhaps where to insert, then index, kind and value; kinds 1 and 2 are numbers. */
  private void skipArray(byte[] key) {
    long count = rdb.length();
    if (rdb.length() != 0) rdb.number();
    for (; count > 0; count--) {
      rdb.number();
      long kind = rdb.length();
      if (kind == 1 || kind == 2) in.i64();
      else rdb.string();
    }
    listener.lost(named(key) + ": an array");
  }

  /** Script, start, interval, keys, arguments. */
  private void skipCron(byte[] key) {
    rdb.string();
    in.raw(2 * Long.BYTES);
    repeat(rdb::string);
    repeat(rdb::string);
    listener.lost(named(key) + ": a job of KEYDB.CRON");
  }
}
