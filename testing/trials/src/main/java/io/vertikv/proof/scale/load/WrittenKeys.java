package io.vertikv.proof.scale.load;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The keys of a trial, numbered from 0, and the values that each may have. No two writes have the same value. Thread-safe, as long as
 * no thread uses a key while another writes it.
 */
public final class WrittenKeys {
  public static final int VALUE_BYTES = 100;

  private final AtomicLong writes = new AtomicLong();
  private final AtomicLong newKeys = new AtomicLong();
  private final AtomicReferenceArray<String> acknowledged;
  /** The key of each value whose write has an unknown outcome. Such a write may take effect even after a later one. */
  private final Map<String, Integer> uncertain = new ConcurrentHashMap<>();

  public WrittenKeys(int count) { acknowledged = new AtomicReferenceArray<>(count); }

  public int count() { return acknowledged.length(); }

  public static String name(int key) { return "key:" + key; }

  /** The name of a further key, whose value is never checked. */
  String newName() {
    return "new:" + newKeys.incrementAndGet();
  }

  String newValue() {
    String number = "write-" + writes.incrementAndGet();
    return number + ".".repeat(VALUE_BYTES - number.length());
  }

  void acknowledge(int key, String value) { acknowledged.set(key, value); }

  void markUncertain(int key, String value) { uncertain.put(value, key); }

  /** @throws TrialFailed unless the reply is the last acknowledged value of the key, or one whose write has an unknown outcome */
  void check(int key, WireReply reply) {
    String expected = acknowledged.get(key);
    if (reply instanceof WireReply.Text(String value)
        && (value.equals(expected) || uncertain.getOrDefault(value, -1) == key))
      return;
    throw new TrialFailed(
        "an acknowledged write is lost: %s was set to %s, but reads as %.200s".formatted(name(key), expected, reply));
  }
}
