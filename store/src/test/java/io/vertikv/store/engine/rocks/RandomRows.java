package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.Random;
import java.util.stream.IntStream;

/** Rows with numbers as keys, and values that do not compress. */
final class RandomRows {
  private RandomRows() {}

  static byte[] key(int number) { return new ByteWriter().u8('r').u32(number).toByteArray(); }

  static KeyRange range(int from, int to) { return new KeyRange(key(from), key(to)); }

  static byte[] value(int number, int round, int bytes) {
    byte[] value = new byte[bytes];
    new Random(31L * number + round).nextBytes(value);
    return value;
  }

  /** In batches of about 128 KiB. */
  static void put(RocksEngine engine, IntStream numbers, int round, int bytes) {
    EngineBatch batch = new EngineBatch();
    numbers.forEach(number -> {
      batch.put(Family.WRITE, key(number), value(number, round, bytes));
      if (batch.sizeBytes() < 128 << 10) return;
      engine.write(batch);
      batch.clear();
    });
    engine.write(batch);
  }

  /** The numbers below {@code count}, which must not be a multiple of 7,919, in no order. */
  static IntStream shuffled(int count) {
    return IntStream.range(0, count).map(i -> (int) (7919L * i % count));
  }

  static void check(RocksEngine engine, IntStream numbers, int round, int bytes) {
    numbers.forEach(number -> assertArrayEquals(value(number, round, bytes),
        engine.get(Family.WRITE, key(number), ReadTier.DISK), "row " + number));
  }
}
