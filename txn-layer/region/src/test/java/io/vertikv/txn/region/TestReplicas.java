package io.vertikv.txn.region;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.RegionHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Three stores with a replica each of one region, on one virtual time; store and peer have the same number, 1 to 3. */
public final class TestReplicas {
  public static final long REGION = 2;
  public static final int COUNT = 3;
  private static final long WIRE_MILLIS = 1;

  public final VirtualRegionLoop loop = new VirtualRegionLoop();
  final Region region;
  final PeerAddresses addresses;
  public final Clock clock = new Clock();
  private final List<TestReplica> replicas = new ArrayList<>();
  private final Set<Long> cutOff = new HashSet<>();
  /** Messages that stay on the wire, and those that do at the moment. */
  public Predicate<GroupMessage> holds = message -> false;
  /** After so long without work a group becomes idle, from the next start of its store on; 0: never. */
  public int quiesceAfterMillis;
  private final List<Held> held = new ArrayList<>();

  private record Held(GroupMessage message, Runnable delivery) {}

  final RegionConfig config;
  final WriteBehind behind;
  public final ClusterVersion version;

  public TestReplicas(Path folder) throws IOException { this(folder, 0); }

  /** @param retentionMillis how long they keep what was replaced */
  public TestReplicas(Path folder, long retentionMillis) throws IOException {
    this(folder, retentionMillis, RegionConfig.defaults().unappliedBytesMax());
  }

  public TestReplicas(Path folder, long retentionMillis, long unappliedBytesMax) throws IOException {
    this(folder, config(retentionMillis, unappliedBytesMax), WriteBehind.NONE);
  }

  private static RegionConfig config(long retentionMillis, long unappliedBytesMax) {
    RegionConfig plain = RegionConfig.defaults();
    return new RegionConfig(plain.versionCacheBytesMax(), plain.batchBytesMax(), plain.entryBytesMax(),
        unappliedBytesMax, plain.runOperationsMax(), plain.loadRoundsMax(), plain.leaderWaitNanos(),
        retentionMillis, plain.garbageEntriesMax());
  }

  public TestReplicas(Path folder, RegionConfig config, WriteBehind behind) throws IOException {
    this(folder, config, behind, COUNT, ClusterVersion.newest());
  }

  public TestReplicas(Path folder, RegionConfig config, ClusterVersion version) throws IOException {
    this(folder, config, WriteBehind.NONE, COUNT, version);
  }

  /** Only the first store. */
  public static TestReplicas single(Path folder) throws IOException {
    return single(folder, RegionConfig.defaults());
  }

  public static TestReplicas single(Path folder, RegionConfig config) throws IOException {
    return new TestReplicas(folder, config, WriteBehind.NONE, 1, ClusterVersion.newest());
  }

  private TestReplicas(Path folder, RegionConfig config, WriteBehind behind, int count, ClusterVersion version)
      throws IOException {
    long[] stores = LongStream.rangeClosed(1, count).toArray();
    region = new Region(REGION, KeyRange.ALL, RegionEpoch.FIRST, Membership.of(PeerSet.of(stores)));
    addresses = PeerAddresses.of(Arrays.stream(stores).boxed().collect(Collectors.toMap(id -> id, id -> id)));
    this.config = config;
    this.behind = behind;
    this.version = version;
    for (long store : stores) replicas.add(new TestReplica(this, store, folder.resolve("s" + store)));
  }

  /** The oracle, everywhere at once. */
  public final class Clock implements TimestampSource {
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean stopped;
    private long millis;
    private int given;

    @Override
    public long next() {
      millis = Math.max(millis, loop.wallMillis());
      return stopped ? 0 : Timestamps.of(millis, ++given);
    }

    @Override
    public void whenAvailable(Runnable task) { waiting.add(task); }

    public void stop() { stopped = true; }

    public void goOn() {
      stopped = false;
      List<Runnable> told = List.copyOf(waiting);
      waiting.clear();
      told.forEach(Runnable::run);
    }

    public int waiting() { return waiting.size(); }
  }

  /** A region that was never split. */
  public static Region whole(long id) {
    return new Region(id, KeyRange.ALL, RegionEpoch.FIRST, Membership.UNINITIALISED);
  }

  static RaftConfig raft() { return RaftConfig.defaults(); }

  public TestReplica replica(long store) { return replicas.get((int) store - 1); }

  public RegionHost host(RegionExecutor of) {
    for (TestReplica each : replicas) if (each.executor(of.region().id()) == of) return each.host;
    throw new AssertionError("it is nowhere");
  }

  public List<TestReplica> all() { return replicas; }

  /** The executor that serves the region; null: none. */
  public RegionExecutor serving(long region) {
    for (TestReplica each : replicas) {
      RegionExecutor executor = each.executor(region);
      if (executor != null && executor.serving()) return executor;
    }
    return null;
  }

  public List<TestReplica> others(TestReplica than) { return replicas.stream().filter(each -> each != than).toList(); }

  public void cutOff(TestReplica replica) { cutOff.add(replica.store); }

  public void heal() { cutOff.clear(); }

  /** What was held arrives, cut off or not. */
  public void release() {
    holds = message -> false;
    List<Held> late = List.copyOf(held);
    held.clear();
    late.forEach(each -> each.delivery.run());
  }

  /** Of what was held, the last of these arrives, and the others of them never do. */
  public void releaseLast(Predicate<GroupMessage> which) {
    List<Held> late = held.stream().filter(each -> which.test(each.message)).toList();
    held.removeAll(late);
    late.getLast().delivery.run();
  }

  boolean reaches(long from, long to) {
    return !cutOff.contains(from) && !cutOff.contains(to) && replica(to).alive();
  }

  void send(long from, long to, GroupMessage message) {
    Runnable delivery = () -> replica(to).receive(from, message);
    if (holds.test(message)) held.add(new Held(message, delivery));
    else if (reaches(from, to)) loop.schedule(WIRE_MILLIS, delivery);
  }

  /** The one that serves, once there is one among these. */
  public TestReplica leader(List<TestReplica> among) {
    loop.until(() -> among.stream().anyMatch(TestReplica::serves));
    return among.stream().filter(TestReplica::serves).findFirst().orElseThrow();
  }

  public TestReplica leader() { return leader(replicas); }
}
