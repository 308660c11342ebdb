package io.vertikv.proof.sim;

import static io.vertikv.proof.sim.QuietCluster.SETTLING_MILLIS;
import static io.vertikv.proof.sim.QuietCluster.STORES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.ledger.RegionCounters;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each region's counters are true for its own keys, so a flush may stop anywhere. */
class DividedCountersTest {
  private static final int KEYS = 200;
  private static final int ROUNDS = 80;

  private final QuietCluster quiet = new QuietCluster(1);
  private final SimCluster cluster = quiet.cluster();

  @AfterEach
  void closeStores() { quiet.close(); }

  private static List<String> commands(String format) {
    return IntStream.range(0, KEYS).mapToObj(format::formatted).toList();
  }

  private static List<byte[]> slots(int... slots) {
    return IntStream.of(slots).mapToObj(slot -> RedisKeys.slot(0, slot).start()).toList();
  }

  private void fill() {
    quiet.send(1, commands("SET plain%d v")).await();
    quiet.send(1, commands("SET expiring%d v EX 900")).await();
    quiet.send(1, commands("HSET large field%d " + "v".repeat(100))).await();
  }

  private void split(int... slots) {
    int before = regions().size();
    quiet.beginSplit(slots(slots));
    quiet.pass(SETTLING_MILLIS);
    assertEquals(before + slots.length, regions().size());
  }

  private List<SimReplica> regions() {
    return cluster.replicas().stream().filter(each -> each.executor().serving()).toList();
  }

  private long assertDbsizeEqualsKeys() {
    long keys = WireReply.items(quiet.ask(2, "KEYS *")).size();
    assertEquals(keys, WireReply.number(quiet.ask(2, "DBSIZE")));
    for (SimReplica each : cluster.replicas())
      RegionCounters.check(each.store().held(), each.region(), each.executor().region().range());
    return keys;
  }

  @Test
  void aSplitDividesTheCountersWhileKeysComeAndGo() {
    fill();
    // No write is awaited, so some are under way when the keys are counted.
    for (int round = 0; round < ROUNDS; round++) {
      if (round == ROUNDS / 4) quiet.beginSplit(slots(4_000, 9_000));
      String writes = "SET new# v, DEL plain#, PERSIST expiring#, SET due# v EX 500";
      quiet.send(1, List.of(writes.replace("#", Integer.toString(round)).split(", ")));
      quiet.pass(1);
    }
    quiet.pass(SETTLING_MILLIS);
    assertEquals(3, regions().size());
    assertEquals(2 * KEYS + 1 + ROUNDS, assertDbsizeEqualsKeys());
  }

  @Test
  void steadyFlushesOfAnotherDatabaseDoNotPreventASplit() {
    fill();
    List<String> flushes = IntStream.range(0, KEYS)
        .mapToObj(round -> List.of("SELECT 1", "FLUSHDB", "SET plain" + round + " v", "SET due v EX 500"))
        .flatMap(List::stream).toList();
    List<QuietCluster.Pipeline> clients = List.of(quiet.send(1, flushes), quiet.send(2, flushes),
        quiet.send(3, flushes));
    quiet.pass(5);
    quiet.beginSplit(slots(4_000, 9_000));
    quiet.runUntil(() -> regions().size() == 3);
    assertFalse(clients.stream().allMatch(QuietCluster.Pipeline::isAnswered),
        "the flushes have ended before the split");
    clients.forEach(QuietCluster.Pipeline::await);
    quiet.pass(SETTLING_MILLIS);
    assertEquals(2 * KEYS + 1, assertDbsizeEqualsKeys());
  }

  @Test
  void aFlushThatStopsHalfwayLeavesDbsizeRight() {
    fill();
    split(4_000, 9_000, 12_000);
    SimReplica first = quiet.leaderOf(RedisKeys.first());
    long coordinator = first.store().id() % STORES + 1;
    long before = first.group().commitIndex();
    quiet.send(coordinator, List.of("FLUSHDB"));
    quiet.runUntil(() -> first.group().commitIndex() > before);
    // The client's node reaches no further region, and gives up.
    for (long other = 1; other <= STORES; other++) if (other != coordinator) cluster.network().cut(coordinator, other);
    for (int i = 0; i < 3; i++) quiet.pass(20_000);
    cluster.network().heal();
    quiet.pass(SETTLING_MILLIS);

    long left = assertDbsizeEqualsKeys();
    assertTrue(left > 0 && left < 2 * KEYS, left + " keys are left");
  }

  /** As older releases leave them: errors that cancel, and one that a failed flush has left without its counterpart. */
  @Test
  void aRecountCorrectsUndividedCounters() {
    fill();
    split(4_000, 9_000);
    cluster.ledger().reference().checkCounters(false);
    miscount(0, KeyEntry.keysCounter(0), 300);
    miscount(4_000, KeyEntry.keysCounter(0), -100);
    miscount(9_000, KeyEntry.dueCounter(3), -5);
    quiet.pass(SETTLING_MILLIS);
    assertEquals(2 * KEYS + 201, WireReply.number(quiet.ask(2, "DBSIZE")));

    assertEquals(3, WireReply.number(quiet.ask(2, "DEBUG RECOUNT")));
    quiet.pass(SETTLING_MILLIS);
    assertEquals(2 * KEYS + 1, assertDbsizeEqualsKeys());
    assertEquals(0, WireReply.number(quiet.ask(3, "DEBUG RECOUNT")));
  }

  private void miscount(int slot, int counter, long error) {
    SimReplica leader = quiet.leaderOf(RedisKeys.slot(0, slot).start());
    leader.loop().execute(() -> {
      leader.executor().submit(new Miscount(counter, error));
      leader.executor().flush();
    });
  }

  private record Miscount(int counter, long error) implements RegionOperation {
    @Override
    public Mode mode() { return Mode.WRITE; }

    @Override
    public void keys(Consumer<byte[]> each) {}

    @Override
    public void run(Tx tx) { tx.count(counter, error); }

    @Override
    public void completed() {}

    @Override
    public void failed(RegionFailure failure) { throw new AssertionError(failure); }
  }
}
