package io.vertikv.redis.datatype.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.memory.Sweeps;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.ChangeRecord;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.StageRecord;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the background work does with rows that no header names yet. */
class StagedRowsTest {
  private static final long GENERATION = -2;
  private static final Key KEY = new Key(0, new byte[]{'k'});
  private static final byte[] RECORD = RedisKeys.stage(KEY, GENERATION);
  private static final byte[] FIELD = RedisKeys.element(KEY, GENERATION, new byte[]{'f'});
  private static final Header HEADER = Header.ofParts(ValueType.HASH, Encoding.ELEMENTS, 0, GENERATION, 2, new byte[0]);
  private static final long LIFE_MILLIS = 60_000;

  private final MemoryTx tx = new MemoryTx();

  /** Two fields, of which one expires at once. */
  private StageRecord stage(long steps) {
    StageRecord record = new StageRecord(tx.nowMillis() + LIFE_MILLIS, 1, steps, new byte[0]);
    tx.put(RECORD, record.encode());
    tx.remind(RECORD, 0, record.deadlineMillis());
    tx.put(RedisKeys.element(KEY, GENERATION, new byte[]{'g'}), new byte[]{0});
    tx.put(FIELD, new ByteWriter().u8(1).u64(tx.nowMillis()).toByteArray());
    tx.remind(FIELD, 0, tx.nowMillis());
    return record;
  }

  private void sweepAfter(long millis) {
    tx.advance(millis);
    Sweeps.expire(tx, 100);
    Sweeps.collect(tx, 100);
  }

  @Test
  void abandonedRowsStayUntilTheirDeadlineAndLeaveNothing() {
    stage(2);
    sweepAfter(LIFE_MILLIS);
    assertEquals(3, tx.data().size());
    sweepAfter(LIFE_MILLIS);
    assertTrue(tx.data().isEmpty() && tx.reminders().isEmpty());
  }

  @Test
  void aFieldThatExpiresWhileItIsStagedIsRemovedAfterTheCommit() {
    StageRecord record = stage(2);
    sweepAfter(1);
    record.delete(tx, RECORD);
    KeyEntry.of(tx, KEY).write(HEADER);
    sweepAfter(LIFE_MILLIS);
    assertNull(tx.get(FIELD));
    assertEquals(1, KeyEntry.of(tx, KEY).header().size());
    assertTrue(tx.reminders().isEmpty());
  }

  @Test
  void aLateCopyOfTheFirstStepCostsNoRowsOfTheCommittedValue() {
    stage(1);
    KeyEntry.of(tx, KEY).write(HEADER);
    sweepAfter(LIFE_MILLIS + 1);
    assertNull(tx.get(RECORD));
    assertEquals(3, tx.data().size());
  }

  @Test
  void storedBytesArePinned() {
    HexFormat hex = HexFormat.of();
    assertTrue(hex.formatHex(RECORD).endsWith("06fffffffffffffffe"));
    byte[] result = new StagedValue(HEADER, WriteCommand.of(0, "COPY", "s")).encode();
    assertEquals(
        "01" + "0000000000000007" + "0000000000000008" + "09" + "0d01040400fffffffffffffffe02" + "010204434f50590173",
        hex.formatHex(new StageRecord(7, 8, 9, result).encode()));
    List<WriteCommand> changes = ChangeRecord.decode(1,
        List.of(hex.parseHex("01" + "01020344454c0173"), hex.parseHex("0201" + "010204434f50590173" + "03016b")),
        KeyShare.ALL);
    assertEquals(List.of("COPY s k DB 3 REPLACE", "DEL s"), changes.stream()
        .map(command -> IntStream.range(0, command.words().size()).mapToObj(command::text)
            .collect(Collectors.joining(" ")))
        .toList());
  }
}
