package io.vertikv.redis.datatype.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.memory.Sweeps;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.RedisHash;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.list.ListEnd;
import io.vertikv.redis.type.list.RedisList;
import io.vertikv.redis.type.string.RedisString;
import io.vertikv.redis.type.zset.RedisZset;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueCopyTest {
  private final MemoryTx tx = new MemoryTx();
  private final Key from = new Key(0, "from\0here".getBytes(StandardCharsets.US_ASCII));
  private final Key to = new Key(1, "to a longer name".getBytes(StandardCharsets.US_ASCII));

  private void move() {
    KeyEntry source = KeyEntry.of(tx, from);
    ValueCopy.run(tx, DataTypes.of(source.header()), source, KeyEntry.of(tx, to));
    source.remove();
    while (Sweeps.collect(tx, 50)) assertTrue(tx.data().size() > 1);
  }

  @Test
  void aSortedSetMovesWithBothItsOrders() {
    RedisZset zset = RedisZset.of(tx, from);
    for (int i = 0; i < 300; i++) zset.put(Numbers.text(i), Double.NaN, 300 - i);
    zset.save();
    int stored = tx.data().size();
    move();
    assertEquals(stored, tx.data().size());
    RedisZset moved = RedisZset.of(tx, to);
    assertEquals(300, moved.size());
    assertEquals(1, moved.score(Numbers.text(299)));
    List<Slice> ordered = new ArrayList<>();
    moved.range(0, 0, Direction.FORWARD, (member, score) -> ordered.add(member));
    assertEquals(299, ordered.getFirst().toLong());
  }

  @Test
  void aListAndAHashMoveWhole() {
    RedisList list = RedisList.of(tx, from);
    byte[][] elements = new byte[5_000][];
    for (int i = 0; i < elements.length; i++) elements[i] = Numbers.text(i);
    list.push(ListEnd.TAIL, elements);
    list.save();
    move();
    RedisList moved = RedisList.of(tx, to);
    assertEquals(5_000, moved.size());
    moved.get(4_321, (array, offset, length) -> assertEquals(4_321, new Slice(array, offset, length).toLong()));
    KeyEntry.of(tx, to).remove();
    RedisHash hash = RedisHash.of(tx, from);
    for (int i = 0; i < 1_000; i++) hash.put(Numbers.text(i), Numbers.text(-i));
    hash.save();
    move();
    assertEquals(-777, RedisHash.of(tx, to).get(Numbers.text(777)).toLong());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFieldWithATtlIsNotCopiedToANameThatIsTooLongForItsRemoval(boolean inSteps) {
    StagingTx staging = new StagingTx();
    if (inSteps) staging.bytesAtOnceMax(1);
    RedisHash hash = RedisHash.of(staging, from);
    hash.put(new byte[(12 << 20) - 1_000], new byte[1], staging.nowMillis() + 100);
    hash.save();
    staging.commit();
    copy(staging, to);
    assertEquals(inSteps, KeyEntry.of(staging, to).header().generation() == StagingTx.STAGED_GENERATION);

    CommandError refusal = assertThrows(CommandError.class, () -> copy(staging, new Key(0, new byte[1_000])));

    assertTrue(refusal.text().contains("with a TTL"), refusal::text);
  }

  private void copy(Tx in, Key target) {
    KeyEntry source = KeyEntry.of(in, from);
    ValueCopy.run(in, DataTypes.of(source.header()), source, KeyEntry.of(in, target));
  }

  @Test
  void whatOneEntryCannotHoldIsNotCopied() {
    for (long at = 0; at <= RedisString.WHOLE_BYTES_MAX; at += 1 << 20) {
      RedisString.of(tx, from).setRange(at, new byte[1 << 20], 0, 1 << 20);
    }
    assertThrows(CommandError.class, () -> ValueCopy.run(tx, DataTypes.of(KeyEntry.of(tx, from).header()),
        KeyEntry.of(tx, from), KeyEntry.of(tx, to)));
  }
}
