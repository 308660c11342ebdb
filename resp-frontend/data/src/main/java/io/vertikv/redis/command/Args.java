package io.vertikv.redis.command;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ReplyItems;
import io.vertikv.redis.reply.ReplyMeter;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * A command's arguments: slices of one array, the name first. The array is what a socket read brought, shared by all
 * commands of the read; nothing is copied before a handler asks for it.
 */
public final class Args {
  /** A longer one is not kept, since the limits on waiting commands do not count its copies. */
  public static final int KEPT_KEY_BYTES_MAX = 128;

  private final byte[] buffer;
  /** Start and end of argument i at 2i and 2i + 1. */
  private final int[] bounds;
  private final int count;
  private final int db;
  private final Databases databases;
  private ReplyMeter meter = ReplyMeter.NONE;
  private Caller caller;
  /** Routing, looking ahead and the handler all need it. Null: not yet made. */
  private Key firstKey;
  /** Null: only the first one is kept. */
  private Key[] keys;
  private ScriptListener listener;
  private boolean fromScript;

  /** Takes ownership of both arrays. */
  public Args(byte[] buffer, int[] bounds, int count, int db) {
    this(buffer, bounds, count, db, null);
  }

  private Args(byte[] buffer, int[] bounds, int count, int db, Databases databases) {
    this.buffer = buffer;
    this.bounds = bounds;
    this.count = count;
    this.db = db;
    this.databases = databases;
  }

  /** Arguments that do not come from a socket: a script's, a test's. */
  public static Args of(int db, byte[]... arguments) {
    int total = 0;
    for (byte[] a : arguments) total += a.length;
    byte[] buffer = new byte[total];
    int[] bounds = new int[2 * arguments.length];
    int at = 0;
    for (int i = 0; i < arguments.length; i++) {
      System.arraycopy(arguments[i], 0, buffer, at, arguments[i].length);
      bounds[2 * i] = at;
      at += arguments[i].length;
      bounds[2 * i + 1] = at;
    }
    return new Args(buffer, bounds, arguments.length, db);
  }

  /** Number of arguments, the command's name included. */
  public int count() { return count; }

  /** The stored database that the command works on: behind the number that SELECT chose, see {@link Databases}. */
  public int db() {
    return db;
  }

  /** The stored database behind a number that the client named, as MOVE and COPY do. */
  public int stored(int number) {
    return databases == null ? number : databases.stored(number);
  }

  /** The number by which clients know {@link #db}. */
  public int dbNumber() {
    return databases == null ? db : databases.numberOf(db);
  }

  /** Numbers that the client may name are below it. */
  public int databaseCount() {
    return databases == null ? Databases.COUNT : databases.count();
  }

  /** The same arguments for a run: {@link #db} was a number that SELECT chose, now it is the database behind it. */
  public Args boundTo(Databases databases) {
    return databases.usual() ? this : new Args(buffer, bounds, count, databases.stored(db), databases).by(caller);
  }

  /** The same arguments, for a run whose reply is measured. */
  public Args measuredBy(ReplyMeter meter) {
    this.meter = meter;
    return this;
  }

  /** The same arguments, of a script or a command on a range whose user is restricted; null: it is not. */
  public Args by(Caller caller) {
    this.caller = caller;
    return this;
  }

  /** Null: whatever it calls is allowed. */
  public Caller caller() { return caller; }

  /** True if a standby, a following node or a restore has sent the command, to write this incomplete copy. */
  public boolean writes(IncompleteCopy copy) {
    return caller != null && caller.writesCopy() && caller.restores() == (copy == IncompleteCopy.OF_BACKUP);
  }

  /** False if the command {@linkplain #writes writes a copy}. */
  public boolean isOfClient() {
    return caller == null || !caller.writesCopy();
  }

  /** True if the command has the caller of a restricted user. */
  public boolean isRestricted() {
    return caller != null && caller.restricts();
  }

  /** See {@link Caller#deadline}. */
  public long deadline() {
    return caller == null ? 0 : caller.deadline();
  }

  /** For a command on a range of raw keys. False: it must leave SQL's keys alone. */
  public boolean mayUseSql() {
    return !isRestricted() && (caller == null || !caller.restoresWithoutSql());
  }

  /** The token that the {@link WriteFence} must have for this command to write. */
  public long writer() {
    return caller == null ? WriteFence.CLIENTS : caller.writer();
  }

  /** The same arguments, for one run of a script. */
  public Args heardBy(ScriptListener listener) {
    this.listener = listener;
    return this;
  }

  /** Null unless it is a script that runs. */
  public ScriptListener listener() { return listener; }

  /** Marks the arguments of a command that a script is about to run. */
  public void markFromScript() {
    fromScript = true;
  }

  public boolean isFromScript() { return fromScript; }

  /** Refuses a reply of this length, if it would be refused afterwards; see {@link ReplyMeter#expects}. */
  public void expectReply(long bytes) {
    meter.expects(bytes);
  }

  /** Where the items of a reply go that is as long as the data. */
  public List<RespReply> replyItems() {
    return new ReplyItems(meter);
  }

  /** The same arguments in the database behind a number, by a map that has changed since they were bound. */
  public Args in(int number, Databases map) {
    return new Args(buffer, bounds, count, map.stored(number), map);
  }

  /** The same arguments for another database. */
  public Args in(int db) {
    return db == this.db ? this : new Args(buffer, bounds, count, db, databases).by(caller);
  }

  /** Another command of the same run: a script's. Takes ownership of both arrays. */
  public Args another(byte[] buffer, int[] bounds, int count, int db) {
    return new Args(buffer, bounds, count, db, databases);
  }

  /** The same command with other words at its end. */
  public Args endingWith(List<byte[]> words) {
    byte[][] all = new byte[count][];
    int kept = count - words.size();
    for (int i = 0; i < count; i++) all[i] = i < kept ? bytes(i) : words.get(i - kept);
    return of(db, all);
  }

  /** The same arguments in an array of their own, where this one holds much else. */
  public Args compact() {
    int bytes = (int) totalBytes();
    if (buffer.length <= 2L * bytes + 64) return this;
    byte[] own = new byte[bytes];
    int[] ownBounds = new int[2 * count];
    for (int i = 0, at = 0; i < count; i++) {
      System.arraycopy(buffer, offset(i), own, at, length(i));
      ownBounds[2 * i] = at;
      at += length(i);
      ownBounds[2 * i + 1] = at;
    }
    return new Args(own, ownBounds, count, db, databases);
  }

  /** Bytes of all arguments. */
  public long totalBytes() {
    long bytes = 0;
    for (int i = 0; i < count; i++) bytes += length(i);
    return bytes;
  }

  public int length(int i) { return bounds[2 * i + 1] - bounds[2 * i]; }

  /** A copy. */
  public byte[] bytes(int i) { return Arrays.copyOfRange(buffer, bounds[2 * i], bounds[2 * i + 1]); }

  /** Not a copy: read only. */
  public Slice slice(int i) { return new Slice(buffer, offset(i), length(i)); }

  /** The array that holds argument i from {@link #offset} on: read only. */
  public byte[] buffer() { return buffer; }

  public int offset(int i) { return bounds[2 * i]; }

  public byte byteAt(int i, int position) { return buffer[bounds[2 * i] + position]; }

  /** As text; bytes that are not UTF-8 are replaced, so only for names, options and messages. */
  public String text(int i) {
    return new String(buffer, bounds[2 * i], length(i), StandardCharsets.UTF_8);
  }

  /** Case-insensitive comparison with an option's name, given in upper case ASCII. */
  public boolean is(int i, String option) {
    int length = option.length();
    if (length(i) != length) return false;
    for (int k = 0, at = bounds[2 * i]; k < length; k++, at++) {
      int b = buffer[at];
      if (b >= 'a' && b <= 'z') b -= 'a' - 'A';
      if (b != option.charAt(k)) return false;
    }
    return true;
  }

  /** The constant that argument i names, or null. */
  public <E extends Enum<E>> E option(int i, E[] constants) {
    for (E each : constants) if (is(i, each.name())) return each;
    return null;
  }

  /** As {@link #option(int, Enum[])}, where it must name one. */
  public <E extends Enum<E>> E option(int i, E[] constants, CommandError otherwise) {
    E named = option(i, constants);
    if (named == null) throw otherwise;
    return named;
  }

  /** Whether {@link #key(int)} keeps the first argument as a key. */
  public boolean hasShortKey() {
    return count > 1 && length(1) <= KEPT_KEY_BYTES_MAX;
  }

  public Key key(int i) {
    if (keys != null && length(i) <= KEPT_KEY_BYTES_MAX)
      return keys[i] == null ? keys[i] = new Key(db, bytes(i)) : keys[i];
    if (i != 1 || !hasShortKey()) return new Key(db, bytes(i));
    if (firstKey == null) firstKey = new Key(db, bytes(1));
    return firstKey;
  }

  /**
   * Makes the first key with its header's key, unless an earlier command's is the same and can be taken over. Only if it {@link #hasShortKey}, and
   * before another thread gets these arguments.
   *
   * @param earlier an earlier result, or null
   */
  public Key shareKey(Key earlier) {
    if (earlier != null && earlier.db() == db
        && Arrays.equals(earlier.name(), 0, earlier.name().length, buffer, offset(1), offset(1) + length(1)))
      firstKey = earlier;
    Key key = key(1);
    // Commands on several threads may share the key, so none of them may write its fields.
    key.header();
    return key;
  }

  /** From here on {@link #key(int)} makes each short key once. For short commands whose keys are looked up before they run. */
  public void keepKeys() {
    keys = new Key[count];
    keys[1] = firstKey;
  }

  public Key key(int i, int inDb) { return new Key(inDb, bytes(i)); }

  /** @throws CommandError "value is not an integer or out of range" */
  public long integer(int i) {
    return integer(i, CommandError.NOT_AN_INTEGER);
  }

  public long integer(int i, CommandError otherwise) {
    if (!Numbers.isLong(buffer, bounds[2 * i], length(i))) throw otherwise;
    return Numbers.toLong(buffer, bounds[2 * i], length(i));
  }

  /** @throws CommandError "value is not a valid float"; NaN and what no double can hold are refused, infinity is not */
  public double decimal(int i) {
    return decimal(i, CommandError.NOT_A_FLOAT);
  }

  public double decimal(int i, CommandError otherwise) {
    double value = Numbers.toDoubleInRange(buffer, bounds[2 * i], length(i));
    if (Double.isNaN(value)) throw otherwise;
    return value;
  }
}
