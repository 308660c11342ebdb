package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.message.PreVoteRequest;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three stores with many groups. Store 1 leads them all, and store 3 restarts and is slow to read its messages. */
class PeerReturnsTest {
  private static final Membership THREE = Membership.of(PeerSet.of(1, 2, 3));
  private static final PeerAddresses HOMES = PeerAddresses.of(Map.of(1L, 1L, 2L, 2L, 3L, 3L));
  private static final int STEP_MILLIS = 10;
  private static final int STEPS_MAX = 3_000;
  private static final int SLOW_MESSAGES_PER_STEP = 30;

  private record Sent(long from, GroupMessage message) {}

  private final HandLoop loop = new HandLoop();
  private final List<Store> stores = new ArrayList<>();
  private int messages;
  private int preVotes;
  private int returns;

  @Test
  void aReturnCostsEachOfManyGroupsAtMostTwiceTheMessagesOfEachOfAFew() throws IOException {
    double few = new PeerReturnsTest().messagesOfReturn(200) / 200.0;
    double many = messagesOfReturn(4_000) / 4_000.0;
    assertTrue(many <= 2 * few, few + " messages for each of 200 groups, " + many + " for each of 4,000");
    assertEquals(0, preVotes);
    assertEquals(4_000, returns, "each leader reports the return once");
  }

  @Test
  void aStoreThatIsLostAgainWakesNoFurtherLeaders() throws IOException {
    electAndLoseThird(1_000);
    startThird();
    assertEquals(PeerReturns.ACTIVE_MAX, store(1).active());
    loseThird();
    runUntil(() -> store(1).active() == 0);
    messages = 0;
    for (int i = 0; i < 200; i++) step();
    assertEquals(0, messages);
    startThird();
    runUntil(this::isSettled);
  }

  @Test
  void leadersWhosePeerNeverAnswersDoNotHoldUpTheOthers() throws IOException {
    electAndLoseThird(1_000);
    store(1).groups.connected(3);
    runUntil(() -> store(1).active() == 1_000);
  }

  @Test
  void replicasThatWaitForTheirLeadersCampaignOnceNoFurtherLeaderAppears() throws IOException {
    electAndLoseThird(4_000);
    startThird();
    runUntil(() -> store(3).groups.all().stream().filter(group -> group.leader() != 0).count() >= 3_000);
    assertEquals(0, preVotes);
    store(1).up = false;
    store(2).up = false;
    assertFalse(store(3).groups.group(4_000).campaigns());
    runUntil(() -> store(3).groups.group(4_000).campaigns());
  }

  private int messagesOfReturn(int groups) throws IOException {
    electAndLoseThird(groups);
    messages = 0;
    startThird();
    runUntil(this::isSettled);
    return messages;
  }

  private void electAndLoseThird(int groups) throws IOException {
    for (long id = 1; id <= 3; id++) stores.add(new Store(id, groups));
    for (Store store : stores) store.start();
    store(1).groups.all().forEach(RaftGroup::campaign);
    runUntil(this::isSettled);
    assertTrue(store(1).groups.all().stream().allMatch(RaftGroup::leads));
    loseThird();
    runUntil(() -> store(1).clock.awake() == 0);
    preVotes = 0;
  }

  private void loseThird() {
    store(3).up = false;
    store(3).inbox.clear();
    store(1).inbox.removeIf(sent -> sent.from == 3);
    store(1).groups.disconnected(3);
    store(2).groups.disconnected(3);
  }

  private void startThird() throws IOException {
    store(3).messagesPerStep = SLOW_MESSAGES_PER_STEP;
    store(3).start();
    store(1).groups.connected(3);
    store(2).groups.connected(3);
  }

  private boolean isSettled() {
    return stores.stream().allMatch(store -> store.active() == 0)
        && store(1).groups.all().stream().noneMatch(RaftGroup::missesAPeer);
  }

  private void runUntil(BooleanSupplier done) {
    for (int steps = 0; !done.getAsBoolean(); steps++) {
      assertTrue(steps < STEPS_MAX, () -> "active groups: " + stores.stream().map(Store::active).toList()
          + "; led by store 1: " + store(1).groups.all().stream().filter(RaftGroup::leads).count());
      step();
    }
  }

  private void step() {
    loop.advance(STEP_MILLIS);
    loop.run();
    for (Store store : stores) if (store.up) store.work();
  }

  private Store store(long id) { return stores.get((int) id - 1); }

  private static void fail(Throwable failure) { throw new AssertionError(failure); }

  private final class Store implements Transport {
    private final long id;
    private final int count;
    private final SimLogDevice device;
    private final Queue<Sent> inbox = new ArrayDeque<>();
    private HandLanes lanes;
    private LoopGroups groups;
    private GroupClock clock;
    private int messagesPerStep = Integer.MAX_VALUE;
    private boolean up;

    Store(long id, int count) {
      this.id = id;
      this.count = count;
      device = new SimLogDevice(new SplittableRandom(id));
    }

    void start() throws IOException {
      if (clock != null) clock.stop();
      device.restartProcess();
      up = true;
      lanes = new HandLanes();
      clock = new GroupClock(loop, 2 * STEP_MILLIS);
      SegmentedLog log = SegmentedLog.open(device, RaftLogConfig.defaults());
      LogWriter writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(SyncMode.ALWAYS), loop::nanoTime, _ -> {},
          PeerReturnsTest::fail);
      MemoryEngine engine = new MemoryEngine();
      ApplyWorker apply = new ApplyWorker(lanes, engine, WriteBehind.NONE, PeerReturnsTest::fail);
      apply.start("apply");
      OtherStores others = new OtherStores(_ -> true, new StoreSupports(id), new Succession(id));
      groups = new LoopGroups(loop, new RequestDispatcher(), (_, _) -> null, others);
      GroupHost host = new GroupHost(loop, writer, apply, engine, new GroupWire(loop, this, others), Runnable::run,
          RaftConfig.defaults(), GroupLimits.defaults());
      for (long group = 1; group <= count; group++) groups.add(new Replica(host, group, id, log, clock).group);
    }

    void work() {
      for (int left = messagesPerStep; left > 0 && !inbox.isEmpty(); left--) {
        Sent next = inbox.remove();
        groups.received(next.from, List.of(next.message));
      }
      lanes.run("log-writer");
      lanes.run("apply");
      loop.run();
    }

    long active() { return groups.all().stream().filter(group -> !group.isIdle()).count(); }

    @Override
    public void send(long store, GroupMessage message) {
      if (!up) return;
      messages++;
      if (message.message() instanceof PreVoteRequest) preVotes++;
      if (store(store).up) store(store).inbox.add(new Sent(id, message));
    }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      throw new AssertionError("the test sends no request");
    }

    @Override
    public void flush() {}
  }

  private final class Replica implements GroupListener, ApplyTarget, GroupClock.Ticked {
    private final ApplyWorker apply;
    private final RaftGroup group;

    Replica(GroupHost host, long id, long peer, SegmentedLog log, GroupClock clock) {
      apply = host.apply();
      group = new RaftGroup(host, new RaftGroup.Identity(id, peer, THREE, HOMES),
          new RaftGroup.Machine(this, this, SnapshotPort.NONE, 0), log.group(id), new SplittableRandom(3 * id + peer));
      group.onStir(() -> clock.wake(this));
      group.onPeerReturned(() -> returns++);
      group.stir();
    }

    @Override
    public void tick() { group.tick(); }

    @Override
    public boolean wantsTicks() { return group.wantsTicks(); }

    @Override
    public void roleChanged(SoftState state) {}

    @Override
    public void committed(long index) {}

    @Override
    public void apply(List<LogEntry> entries) { apply.submit(group.id(), this, loop, entries); }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {}

    @Override
    public void applied(List<LogEntry> entries) { group.applied(entries.getLast().index()); }
  }

  @Test
  void leadersThatAreGoneOrAwakeWhenTheirTurnComesAreSkipped() throws IOException {
    int count = PeerReturns.ACTIVE_MAX + 3;
    electAndLoseThird(count);
    startThird();
    store(1).groups.connected(3);
    store(1).groups.remove(count - 2);
    RaftGroup awake = store(1).groups.group(count - 1);
    awake.wakeForLease();
    awake.pump();
    runUntil(() -> store(1).groups.all().stream().noneMatch(RaftGroup::missesAPeer));
  }

  @Test
  @Tag("slow")
  void onlySoManyGroupsOfALoopAskForVotesAtATime() throws IOException {
    for (long id = 1; id <= 3; id++) stores.add(new Store(id, ElectionLimiter.UNDER_WAY_MAX + 50));
    store(1).start();
    List<RaftGroup> all = List.copyOf(store(1).groups.all());
    for (int pause = 0; pause < 4; pause++) {
      loop.advance(500);
      all.forEach(RaftGroup::tick);
    }
    assertEquals(ElectionLimiter.UNDER_WAY_MAX, store(1).groups.all().stream().filter(RaftGroup::campaigns).count());
  }
}
