package io.vertikv.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Databases;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.string.RedisString;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.ExpiredKeys;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.cache.RouteCache;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HousekeepingTest implements RegionGateway {
  private static final long SECOND = 1_000;
  private static final long HOUR = 3_600 * SECOND;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final SweepTurns turns = new SweepTurns(loop);
  private final MemoryTx tx = new MemoryTx();
  private final ExpiredKeys expired = new ExpiredKeys(new KeyspaceEvents(new Channels()),
      new NodeDatabases(new Databases(1), RouteCache::new));
  private final Housekeeping housekeeping = new Housekeeping(loop, turns, this, this::look,
      new Housekeeping.Pace(100, 10), expired);
  private long writes;
  private int looks;
  private int operations;
  private int underWay;
  private int underWayMax;

  private long look() {
    looks++;
    return writes;
  }

  @Override
  public void submit(RegionOperation operation) {
    tx.clock(loop.wallMillis());
    operation.run(tx);
    tx.commit();
    loop.execute(operation::completed);
  }

  @Override
  public void flush() {}

  private void set(String name, long ttlMillis) { set(tx, name, ttlMillis); }

  private void set(MemoryTx tx, String name, long ttlMillis) {
    tx.clock(loop.wallMillis());
    RedisString.of(tx, new Key(0, name.getBytes(StandardCharsets.US_ASCII))).set(new byte[1],
        tx.nowMillis() + ttlMillis);
    tx.commit();
    writes++;
  }

  private void comeToRest() {
    housekeeping.start();
    loop.elapse(5 * SECOND);
    looks = 0;
  }

  private void setWriter(long writer) {
    byte[] content = new WriteFence(writer, Bytes.EMPTY).writeTo(new ByteWriter()).toByteArray();
    tx.settle(new SharedSettings(tx.settings().number() + 1, Bytes.of(content)));
    tx.commit();
  }

  @Test
  void aRegionWithoutWritesIsNotLookedAt() {
    comeToRest();
    loop.elapse(24 * HOUR);
    assertEquals(0, looks);
  }

  @Test
  void aRestEndsWhenTheNextKeyIsDue() {
    set("soon", 60 * SECOND);
    set("late", 5 * HOUR);
    comeToRest();
    loop.elapse(55 * SECOND);
    assertEquals(0, looks);
    loop.elapse(1);
    assertEquals(1, expired.count());
    loop.elapse(5 * HOUR - 60 * SECOND);
    assertEquals(2, expired.count());
  }

  @Test
  void aWriteEndsTheRestAndBringsTheAlarmForward() {
    set("late", HOUR);
    comeToRest();
    set("soon", 10 * SECOND);
    housekeeping.wake();
    loop.elapse(11 * SECOND);
    assertEquals(1, expired.count());
  }

  @Test
  void aJumpOfTheClockIsNoticed() {
    set("late", HOUR);
    comeToRest();
    loop.step(HOUR);
    housekeeping.wake();
    loop.elapse(1);
    assertEquals(1, expired.count());
  }

  @Test
  void aStandbyRestsTooAndRemovesWhatIsDueOnceItIsPromoted() {
    setWriter(7);
    set("soon", 60 * SECOND);
    comeToRest();
    loop.elapse(50 * SECOND);
    assertEquals(0, looks);
    loop.elapse(50 * SECOND);
    assertEquals(0, expired.count());
    setWriter(WriteFence.CLIENTS);
    loop.elapse(SECOND);
    assertEquals(1, expired.count());
  }

  /** Another region of the loop, with keys that expire in a minute. Its operations take so long. */
  private void startRegion(int keys, long operationMillis) {
    MemoryTx own = new MemoryTx();
    for (int i = 0; i < keys; i++) set(own, "k" + i, 60 * SECOND);
    RegionGateway slow = new RegionGateway() {
      @Override
      public void submit(RegionOperation operation) {
        operations++;
        underWayMax = Math.max(underWayMax, ++underWay);
        own.clock(loop.wallMillis());
        operation.run(own);
        own.commit();
        loop.schedule(operationMillis, () -> {
          underWay--;
          operation.completed();
        });
      }

      @Override
      public void flush() {}
    };
    new Housekeeping(loop, turns, slow, () -> 0, new Housekeeping.Pace(100, 10), expired).start();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 200, 2_000})
  void keysThatExpireInManyRegionsAtOnceGoInBoundedRoundsAndThenCostNothing(int regions) {
    for (int i = 0; i < regions; i++) startRegion(30, 1);
    loop.elapse(59 * SECOND);
    operations = 0;
    loop.elapse(SECOND + 10 + 3L * regions);
    assertEquals(30L * regions, expired.count());
    assertEquals(regions == 2 ? SweepTurns.ROUNDS_MIN : SweepTurns.ROUNDS_MAX, underWayMax);
    loop.elapse(10 * SECOND);
    assertTrue(operations <= 9 * regions, operations + " operations");
    operations = 0;
    loop.elapse(HOUR);
    assertEquals(0, operations);
  }

  @Test
  void regionsThatDoNotAnswerHoldUpTheOthersOnlyBriefly() {
    for (int i = 0; i < SweepTurns.ROUNDS_MIN; i++) startRegion(1, HOUR);
    loop.elapse(200);
    set("soon", 1);
    housekeeping.start();
    loop.elapse(SECOND);
    assertEquals(0, expired.count());
    // Each of the regions has two jobs that hang, one after the other.
    loop.elapse(2 * SweepTurns.TURN_MILLIS_MAX);
    assertEquals(1, expired.count());
  }
}
