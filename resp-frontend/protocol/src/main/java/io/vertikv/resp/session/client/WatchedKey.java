package io.vertikv.resp.session.client;

import io.vertikv.redis.command.Databases;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;

/**
 * A key as WATCH saw it. EXEC asks whether it was touched since; by Redis' rules (multi.c) a key counts as touched
 *
 * <ul>
 * <li>when it was written, even with what it had before, or deleted, or when it has expired since;
 * <li>not when it had already expired and was merely removed since;
 * <li>when SWAPDB put another database under its number and the key is in either of the two.
 * </ul>
 *
 * When it was swapped and swapped back, nobody knows what could be seen in between: it was touched.
 *
 * Every write to a value puts its header, so the header's version tells.
 *
 * @param followed the key was absent or expired, and its leader notes its deletes. Once it is absent, {@code version} is compared with its
 *                 {@linkplain io.vertikv.txn.Execution#absentVersions absent version}.
 */
public record WatchedKey(Key named, int stored, long since, Version version, boolean existed, boolean expired,
    boolean followed) {
  /** Number and name as the client says them. */
  public static WatchedKey see(Tx tx, Databases databases, Key named) {
    int stored = databases.stored(named.db());
    byte[] header = new Key(stored, named.name()).header();
    byte[] record = tx.get(header);
    boolean expired = record != null && !KeyEntry.isAlive(tx, header, Header.decode(record));
    return new WatchedKey(named, stored, databases.since(named.db()), tx.version(header), record != null, expired,
        false);
  }

  /** Of keys that this transaction has just seen, those that do not live become {@link #followed}. A coordinator needs one reading for all. */
  public static List<WatchedKey> followDead(List<WatchedKey> seen, Tx tx) {
    List<byte[]> dead = seen.stream().filter(key -> !key.lived()).map(WatchedKey::storedHeader).toList();
    if (dead.isEmpty()) return seen;
    PrimitiveIterator.OfLong versions = Arrays.stream(tx.execution().absentVersions(dead)).iterator();
    List<WatchedKey> all = new ArrayList<>(seen.size());
    for (WatchedKey key : seen) all.add(key.lived() ? key : key.follow(versions.nextLong()));
    return all;
  }

  private WatchedKey follow(long absentVersion) {
    return new WatchedKey(named, stored, since, existed ? version : () -> absentVersion, existed, expired, true);
  }

  public byte[] header(Databases databases) { return new Key(databases.stored(named.db()), named.name()).header(); }

  private byte[] storedHeader() { return new Key(stored, named.name()).header(); }

  private boolean lived() { return existed && !expired; }

  public static boolean anyTouched(List<WatchedKey> watched, Tx tx, Databases databases) {
    List<WatchedKey> absent = new ArrayList<>(0);
    for (WatchedKey then : watched) {
      WatchedKey now = see(tx, databases, then.named);
      if (then.followed && !now.existed && now.stored == then.stored && now.since == then.since) absent.add(then);
      else if (then.differsFrom(now)) return true;
    }
    if (absent.isEmpty()) return false;
    long[] versions = absent.stream().mapToLong(key -> key.version.commitTs()).toArray();
    return !tx.execution().stayedAbsent(absent.stream().map(WatchedKey::storedHeader).toList(), versions);
  }

  private boolean differsFrom(WatchedKey now) {
    if (now.stored != stored) return lived() || now.lived();
    if (now.since != since) return true;
    if (lived() && !now.lived()) return true;
    if (!lived() && !now.existed) return !existed && writtenSince(now);
    return version.commitTs() != now.version.commitTs();
  }

  /** Absent then and absent now, and not followed: a version that is gone without a trace was collected, not written. */
  private boolean writtenSince(WatchedKey now) {
    long commitTs = now.version.commitTs();
    return commitTs != 0 && commitTs != version.commitTs();
  }
}
