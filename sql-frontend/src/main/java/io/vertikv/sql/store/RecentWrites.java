package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;

/**
 * What a process has just committed, which a follower's replica may still lack, and the keys on which a {@link GuessingTransaction} has
 * just failed. All of it is a hint: a key has one slot and shares it with other keys, and a race may lose a note. Any thread.
 */
final class RecentWrites {
  private static final int SLOTS = 4_096;
  /** Of a key and its value. */
  private static final int ENTRY_BYTES_MAX = 1 << 10;
  /** A follower applies a commit within this time, and then knows the writes of other processes too. */
  private static final long VALUE_NANOS = 2_000_000_000L;
  /** After so many failures in a row, the statements on a key take locks for a while. */
  private static final int FAILURES_MAX = 2;
  private static final long CONTENDED_NANOS = 1_000_000_000L;

  private record Written(KeyValue entry, long nanos) {}

  private record Failures(int keyHash, int count, long nanos) {}

  private final AtomicReferenceArray<Written> written = new AtomicReferenceArray<>(SLOTS);
  private final AtomicReferenceArray<Failures> failures = new AtomicReferenceArray<>(SLOTS);
  private final LongSupplier nanos;

  RecentWrites(LongSupplier nanos) { this.nanos = nanos; }

  /** Keys often differ only in their last bytes, so the hash is mixed. */
  private static int slotOf(Buffer key) {
    return (key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - Integer.numberOfTrailingZeros(SLOTS));
  }

  /** @param value null for a deletion */
  static boolean fits(Buffer key, Buffer value) {
    return key.length() + (value == null ? 0 : value.length()) <= ENTRY_BYTES_MAX;
  }

  /** @param entry one that {@link #fits} */
  void committed(KeyValue entry) {
    written.set(slotOf(entry.key()), new Written(entry, nanos.getAsLong()));
  }

  /** Null if the process has not written the key lately. */
  KeyValue get(Buffer key) {
    Written last = written.get(slotOf(key));
    return last != null && last.entry.key().equals(key) && nanos.getAsLong() - last.nanos < VALUE_NANOS
        ? last.entry
        : null;
  }

  void guessFailed(Buffer key) {
    int count = failuresOf(key) instanceof Failures before ? Math.min(before.count + 1, FAILURES_MAX) : 1;
    failures.set(slotOf(key), new Failures(key.hashCode(), count, nanos.getAsLong()));
    written.set(slotOf(key), null);
  }

  void guessHeld(Buffer key) {
    if (failuresOf(key) != null) failures.set(slotOf(key), null);
  }

  boolean isContended(Buffer key) {
    return failuresOf(key) instanceof Failures last && last.count == FAILURES_MAX
        && nanos.getAsLong() - last.nanos < CONTENDED_NANOS;
  }

  private Failures failuresOf(Buffer key) {
    Failures last = failures.get(slotOf(key));
    return last != null && last.keyHash == key.hashCode() ? last : null;
  }
}
