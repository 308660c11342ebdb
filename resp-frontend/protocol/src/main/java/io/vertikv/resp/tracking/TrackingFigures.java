package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** How much all loops of this node track, and how much they may. Any thread. */
public final class TrackingFigures {
  /** As in Redis. */
  private static final long KEYS_MAX = 1_000_000;

  private final LongSupplier bytesMax;
  private volatile long keysMax = KEYS_MAX;
  private final AtomicInteger clients = new AtomicInteger();
  private final AtomicLong keys = new AtomicLong();
  private final AtomicLong items = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final Map<Bytes, Integer> prefixes = new ConcurrentHashMap<>();
  private final LongAdder doubts = new LongAdder();

  /** @param bytesMax what all tracked keys may take in memory */
  TrackingFigures(LongSupplier bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** tracking-table-max-keys; 0: no limit but that of memory. */
  public long keysMax() {
    return keysMax;
  }

  public void keysMax(long most) { keysMax = most; }

  boolean isFull() { return keysMax > 0 && keys.get() > keysMax || bytes.get() > bytesMax.getAsLong(); }

  /** The part of the memory that a {@link KeyDirectory} may take from this node's own clients. */
  long directoryBytesMax() {
    return bytesMax.getAsLong() / 2;
  }

  void keys(int change, long bytesChange) {
    keys.addAndGet(change);
    bytes(bytesChange);
  }

  void bytes(long change) { bytes.addAndGet(change); }

  void items(int change) { items.addAndGet(change); }

  void prefix(Bytes prefix, int change) {
    prefixes.merge(prefix, change, (before, more) -> before + more == 0 ? null : Integer.valueOf(before + more));
  }

  int clients(int change) { return clients.addAndGet(change); }

  void doubted() { doubts.increment(); }

  /** Clients with CLIENT TRACKING ON. */
  public int clients() {
    return clients.get();
  }

  public long keys() { return keys.get(); }

  /** Each key once for each client. */
  public long items() {
    return items.get();
  }

  /** What keys and clients take in memory. */
  public long bytes() {
    return bytes.get();
  }

  Collection<Bytes> allPrefixes() { return prefixes.keySet(); }

  public int prefixes() { return prefixes.size(); }

  /** How often all that clients had cached became invalid since a change might not have been heard of. */
  public long doubts() {
    return doubts.sum();
  }
}
