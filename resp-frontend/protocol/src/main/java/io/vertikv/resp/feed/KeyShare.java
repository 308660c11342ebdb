package io.vertikv.resp.feed;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * One of several parts of the change feed: the keys in a range of hash slots, in every database and key space. Redis keys lie in the order
 * of their slots, so most regions concern only one share.
 *
 * <pre>
 * index varint | count varint
 * </pre>
 */
public record KeyShare(int index, int count) {
  public static final KeyShare ALL = new KeyShare(0, 1);
  public static final int COUNT_MAX = KeyHash.SLOTS;

  /** The commands of the feed that every share gets. All others have their key as the first argument, except XGROUP. */
  private static final List<byte[]> WITHOUT_KEY = Stream
      .of(List.of("FLUSHALL", "FLUSHDB", "SWAPDB", "FUNCTION"), CatalogCommands.WRITES,
          KeySpaces.ORDERED.stream().map(space -> space.command("DELRANGE")).toList())
      .flatMap(List::stream).map(name -> name.getBytes(StandardCharsets.US_ASCII)).toList();
  private static final byte[] XGROUP = "XGROUP".getBytes(StandardCharsets.US_ASCII);

  public static boolean exists(long index, long count) { return index >= 0 && index < count && count <= COUNT_MAX; }

  public boolean isAll() { return count == 1; }

  public boolean has(Span key) {
    return KeyHash.slot(key.bytes(), key.at(), key.length()) * count / KeyHash.SLOTS == index;
  }

  /** Reads one {@link io.vertikv.redis.type.WriteCommand} without copying it, and returns whether this share gets it. */
  public boolean takesNext(ByteReader in, Span word) {
    in.varint();
    long words = in.varint();
    in.sized(word);
    int keyAt = is(word, XGROUP) ? 2 : 1;
    boolean keyless = isWithoutKey(word);
    boolean taken = true;
    for (int i = 1; i < words; i++) {
      in.sized(word);
      if (i == keyAt && !keyless) taken = has(word);
    }
    return taken;
  }

  private static boolean isWithoutKey(Span name) {
    for (byte[] each : WITHOUT_KEY) if (is(name, each)) return true;
    return false;
  }

  private static boolean is(Span word, byte[] name) {
    return Arrays.equals(word.bytes(), word.at(), word.at() + word.length(), name, 0, name.length);
  }

  /**
   * False if no write to these stored keys can concern this share. That is known only of the slots of other shares within one database.
   * The start of a database concerns all shares, because its region logs the FLUSHDB, and so does its catalog of indexes.
   */
  public boolean needs(KeyRange range) {
    if (isAll() || !RedisKeys.chosenDatabases().contains(range.start())) return true;
    int number = RedisKeys.databaseAt(range.start());
    KeyRange database = RedisKeys.database(number);
    if (range.contains(database.start()) || range.contains(RedisKeys.catalog(number)) || !database.contains(range))
      return true;
    return range.overlaps(new KeyRange(RedisKeys.slot(number, firstSlotOf(index)).start(),
        RedisKeys.slot(number, firstSlotOf(index + 1) - 1).end()));
  }

  private int firstSlotOf(int share) { return Math.ceilDiv(share * KeyHash.SLOTS, count); }

  public ByteWriter writeTo(ByteWriter out) { return out.varint(index).varint(count); }

  public static KeyShare readFrom(ByteReader in) {
    long index = in.varint();
    long count = in.varint();
    if (!exists(index, count)) throw new MalformedBytes("share " + index + " of " + count);
    return new KeyShare((int) index, (int) count);
  }
}
