package io.vertikv.redis.type.generic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.memory.Sweeps;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.redis.type.RedisHash;
import io.vertikv.redis.type.string.RedisString;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A key's reminder stays when its TTL is extended. */
class ExtendedTtlTest {
  private static final Key KEY = new Key(0, new byte[]{'k'});

  private final MemoryTx tx = new MemoryTx();
  private final long start = tx.nowMillis();

  private void set(Key key, long deadlineMillis) { RedisString.of(tx, key).set(new byte[1], deadlineMillis); }

  private long reminder() { return tx.reminders().get(KEY.header()); }

  @Test
  void theSweepMovesTheReminderAndDoesNotWriteTheKey() {
    set(KEY, start + 100);
    set(KEY, start + 200);
    set(KEY, start + 300);
    assertEquals(start + 100, reminder());
    byte[] stored = tx.data().get(KEY.header());
    tx.advance(101);
    assertEquals(1, Keyspace.size(tx, 0));
    Sweeps.expire(tx, 10);
    assertEquals(start + 300, reminder());
    assertSame(stored, tx.data().get(KEY.header()));
    tx.advance(200);
    Sweeps.expire(tx, 10);
    assertNothingIsLeft();
  }

  @Test
  void aNameThatIsTooLongForItsRemovalGetsNoTtl() {
    Key ofZeros = new Key(0, new byte[6 << 20]);
    set(ofZeros, 0);
    assertThrows(CommandError.class, () -> set(ofZeros, start + 100));
    assertTrue(KeyEntry.of(tx, ofZeros).remove());
    set(new Key(0, new byte[5 << 20]), start + 100);

    RedisHash hash = RedisHash.of(tx, KEY);
    hash.put(new byte[13 << 20], new byte[1], 0);
    assertThrows(CommandError.class, () -> hash.expire(new byte[13 << 20], start + 100));
  }

  @Test
  void aTransactionWhoseClockIsBehindTheSweepLosesNoExpiry() {
    for (long deadline : new long[]{150, 300}) {
      tx.clock(start);
      set(KEY, start + 100);
      set(KEY, start + 200);
      tx.advance(101);
      Sweeps.expire(tx, 10);
      tx.clock(start + 99);
      set(KEY, start + deadline);
      tx.clock(start + deadline + 1);
      Sweeps.expire(tx, 10);
      assertNothingIsLeft();
    }
  }

  @Test
  void eachKeyWithATtlHasOneReminderAndIsSweptOnTime() {
    Random random = new Random(43);
    Map<Key, Long> deadlines = new HashMap<>();
    for (int step = 0; step < 20_000; step++) {
      Key key = new Key(0, new byte[]{(byte) random.nextInt(8)});
      switch (random.nextInt(12)) {
        case 0 -> {
          KeyEntry.of(tx, key).remove();
          deadlines.remove(key);
        }
        case 1, 2 -> tx.advance(random.nextInt(30));
        case 3 -> {
          Sweeps.expire(tx, Integer.MAX_VALUE);
          deadlines.values().removeIf(deadline -> deadline != 0 && deadline < tx.nowMillis());
        }
        default -> {
          deadlines.put(key, random.nextInt(20) == 0 ? 0 : tx.nowMillis() + 40 + random.nextInt(10));
          set(key, deadlines.get(key));
        }
      }
      assertEquals(deadlines.size(), tx.data().size(), "keys at step " + step);
      assertEquals(deadlines.values().stream().filter(deadline -> deadline != 0).count(),
          tx.reminders().size() + tx.orphans().size(), "reminders at step " + step);
    }
  }

  private void assertNothingIsLeft() {
    assertTrue(tx.data().isEmpty(), "keys");
    assertTrue(tx.reminders().isEmpty() && tx.orphans().isEmpty(), "reminders");
  }
}
