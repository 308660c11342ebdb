package io.vertikv.store.health;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Crc;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What {@link RollbackCheck} keeps on disk.
 *
 * <pre>
 * version u8 = 1 | own u64 | count u32 | (store u64 | incarnation u64 | generation u64)* | CRC32C u32 of all before it
 * </pre>
 *
 * @param own the generation of this data folder; 0: it has none yet
 * @param others by store
 */
public record Generations(long own, SortedMap<Long, Seen> others) {
  public static final Generations NONE = new Generations(0, new TreeMap<>());

  private static final int VERSION = 1;

  /** The highest generation that a store has announced, and the incarnation that did. */
  public record Seen(long incarnation, long generation) {
    static final Seen NEVER = new Seen(0, 0);
  }

  public Generations {
    others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).u64(own).u32(others.size());
    others.forEach((store, seen) -> out.u64(store).u64(seen.incarnation()).u64(seen.generation()));
    byte[] body = out.toByteArray();
    return out.u32(Crc.of(body)).toByteArray();
  }

  /** @throws MalformedBytes if the bytes are damaged */
  public static Generations decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "generations");
    long own = in.u64();
    SortedMap<Long, Seen> others = new TreeMap<>();
    for (int left = in.u32(); left > 0; left--) others.put(in.u64(), new Seen(in.u64(), in.u64()));
    if (Crc.of(bytes, 0, in.position()) != in.u32()) throw new MalformedBytes("a wrong checksum");
    in.expectEnd();
    return new Generations(own, others);
  }
}
