package io.vertikv.store.health;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.ToIntFunction;

/** One store's round trips to the others. Every store keeps such a table of every other store, so the table is two arrays. */
public final class RoundTrips {
  private static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;
  /** 2^64 divided by the golden ratio, which is odd. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** In ascending order. */
  private final long[] stores;
  private final int[] micros;
  private final long digest;

  private RoundTrips(long[] stores, int[] micros) {
    this.stores = stores;
    this.micros = micros;
    long sum = stores.length;
    for (int i = 0; i < stores.length; i++) sum = mixed(mixed(sum, stores[i]), micros[i]);
    digest = sum;
  }

  private static long mixed(long sum, long value) {
    long product = (sum + value) * MULTIPLIER;
    return product ^ (product >>> Integer.SIZE);
  }

  /** A hash of the whole table, which is the same on all stores. */
  long digest() {
    return digest;
  }

  public static <T> RoundTrips of(SortedMap<Long, T> byStore, ToIntFunction<T> micros) {
    List<Map.Entry<Long, T>> entries = List.copyOf(byStore.entrySet());
    return new RoundTrips(entries.stream().mapToLong(Map.Entry::getKey).toArray(),
        entries.stream().map(Map.Entry::getValue).mapToInt(micros).toArray());
  }

  /** @throws MalformedBytes if the table is cut off or out of order */
  static RoundTrips read(ByteReader in) {
    int count = in.u32();
    if (count < 0 || count > in.remaining() / ENTRY_BYTES)
      throw new MalformedBytes("no room for " + count + " round trips");
    long[] stores = new long[count];
    int[] micros = new int[count];
    for (int i = 0; i < count; i++) {
      stores[i] = in.u64();
      micros[i] = in.u32();
      if (i > 0 && stores[i] <= stores[i - 1])
        throw new MalformedBytes("the round trips are not in the order of their stores");
    }
    return new RoundTrips(stores, micros);
  }

  void write(ByteWriter out) {
    out.u32(stores.length);
    for (int i = 0; i < stores.length; i++) out.u64(stores[i]).u32(micros[i]);
  }

  boolean has(long store) { return Arrays.binarySearch(stores, store) >= 0; }

  /** The table must have the store; see {@link ProbedStatus#reaches}. */
  public int microsTo(long store) {
    return micros[Arrays.binarySearch(stores, store)];
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RoundTrips that && Arrays.equals(stores, that.stores) && Arrays.equals(micros, that.micros);
  }

  @Override
  public int hashCode() { return 31 * Arrays.hashCode(stores) + Arrays.hashCode(micros); }
}
