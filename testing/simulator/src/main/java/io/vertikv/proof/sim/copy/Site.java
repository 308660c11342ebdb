package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.fault.SimNemesis;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.repair.OfflineStore;
import io.vertikv.server.repair.UnsafeRecovery;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.TableIngestion;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.transfer.backup.FolderIdentity;
import io.vertikv.transfer.backup.FolderOrigin;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** One cluster of a run, of one node or three, with its faults. A node's address is the site's name and its store's id. */
final class Site {
  /** Longer than any message is under way, so that none reaches a node with another folder. */
  private static final int DOWN_MILLIS_MIN = 30;
  private static final int DOWN_MILLIS_MAX = 300;
  private static final int LAG_MILLIS_MAX = 300;
  private static final int RESTART_MILLIS = 50;
  private static final int RECOVERY_REPEATS_MAX = 5;
  private static final int ELECTION_MILLIS_MAX = 1_000;

  private final CopyWorld world;
  private final String name;
  /** By store: what the folder records of its own identity. */
  private final Map<Long, String> origins = new TreeMap<>();
  /** The site whose files this one has: itself, or the site of whose volumes it is a snapshot. */
  private String volumes;
  private final RandomGenerator random;
  private final Map<Long, SiteNode> incarnations = new TreeMap<>();
  private final SimCluster cluster;
  /** Null: the site is left in peace. */
  private SimNemesis nemesis;
  private boolean stopped;
  private int putBacks;

  /** @param features those of the run that this site has */
  Site(CopyWorld world, String name, boolean single, Set<SimFeature> features) {
    this(world, name, name, single, features);
  }

  private Site(CopyWorld world, String name, String volumes, boolean single, Set<SimFeature> features) {
    this.world = world;
    this.volumes = volumes;
    this.name = name;
    random = world.random.of("site " + name);
    Set<SimFeature> with = EnumSet.noneOf(SimFeature.class);
    with.addAll(features);
    if (single) SimFeature.NEED_OTHERS.forEach(with::remove);
    // A node that is yet to grow is alone, and unlike one of SINGLE_NODE it has a placement group, as a server has.
    if (single) with.add(SimFeature.GROWTH);
    SimRandom own = new SimRandom(random.nextLong());
    Swarm swarm = new Swarm(own, Focus.COPY_SITE, with, EnumSet.allOf(SimFeature.class), true);
    world.add(this);
    cluster = new SimCluster(own, world.time, world.trace, world.mutation,
        new FaultProfile(own, swarm, Focus.COPY_SITE),
        this::incarnate);
    restartOften();
  }

  private SiteNode incarnate(SimStore store, NodeCore core) {
    SiteNode node = new SiteNode(this, store, core, new SimProcess(world, random.nextLong()), world);
    incarnations.put(store.id(), node);
    return node;
  }

  /** A power cut that the nemesis has prepared may strike after it has left. */
  private void restartOften() {
    world.time.after(RESTART_MILLIS * SimScheduler.MILLI, () -> {
      if (nemesis == null && !stopped) startAll();
      restartOften();
    });
  }

  String name() { return name; }

  SimCluster cluster() { return cluster; }

  int size() { return cluster.nodes().size(); }

  /** False: {@code sync = never}. */
  boolean syncs() { return !cluster.has(SimFeature.UNSYNCED_WRITES); }

  String addresses() {
    return cluster.nodes().stream().map(node -> name + ":" + node.id()).collect(Collectors.joining(","));
  }

  SiteNode node(long store) throws IOException {
    if (!cluster.node(store).up()) throw new IOException(name + ":" + store + " cannot be reached: Connection refused");
    return incarnations.get(store);
  }

  /** The node may be down, but is not lost. */
  SiteNode anyNode(RandomGenerator by) throws IOException {
    return node(cluster.living().get(by.nextInt(cluster.living().size())).id());
  }

  List<SiteNode> running() {
    return cluster.nodes().stream().filter(SimNode::up).map(node -> incarnations.get(node.id())).toList();
  }

  /** From here on regions split and merge, and the run's faults strike. None of them loses a commit. */
  void trouble() {
    if (nemesis == null) nemesis = new SimNemesis(cluster, random);
  }

  void heal() {
    if (nemesis != null) nemesis.leave();
    nemesis = null;
    cluster.network().heal();
    for (SimNode node : cluster.nodes()) {
      node.device().disarm();
      if (node.up()) node.store().pause(0);
    }
  }

  /** The node restarts soon. */
  void kill(long store) {
    if (cluster.node(store).up()) cluster.crash(cluster.node(store), false);
  }

  /** All nodes stay down until {@link #start}. */
  void stop(boolean power) {
    heal();
    stopped = true;
    for (SimNode node : cluster.nodes()) if (node.up()) cluster.crash(node, power);
  }

  void start() {
    world.pass(random.nextInt(DOWN_MILLIS_MIN, DOWN_MILLIS_MAX));
    stopped = false;
    startAll();
  }

  private void startAll() {
    for (SimNode node : cluster.living()) if (!node.up()) cluster.restart(node);
  }

  /** Copies the folders of all nodes at one moment: while they are stopped, or as a snapshot of their volumes does. */
  List<SimNode.Folder> copyFolders() {
    return copyFolders(random.nextBoolean());
  }

  private List<SimNode.Folder> copyFolders(boolean stops) {
    if (stops) stop(false);
    List<SimNode.Folder> copies = cluster.nodes().stream().map(node -> node.copyFolder(random)).toList();
    world.note(stops ? "the folders of a stopped site are copied" : "the folders of a running site are copied", size());
    if (stops) start();
    return copies;
  }

  /** The copies stay as they are, and may be put back again. */
  void putBack(List<SimNode.Folder> copies) {
    stop(false);
    putBacks++;
    for (SimNode node : cluster.nodes()) node.swapFolder(copies.get((int) node.id() - 1).copy(random));
    startWithLoss();
  }

  /** How often its folders have been put back. */
  int putBacks() {
    return putBacks;
  }

  /**
   * Starts another site from copies of this one's folders. The new site has no setting that marks a copy.
   *
   * @param snapshot the copies are exact snapshots of the volumes, with the same inodes, path and host name
   */
  Site startCopy(String copyName, boolean snapshot) {
    Site copy = new Site(world, copyName, snapshot ? volumes : copyName, size() == 1, Set.of());
    List<SimNode.Folder> folders = snapshot ? copyFolders(false) : copyFolders();
    copy.origins.putAll(origins);
    copy.putBack(folders);
    return copy;
  }

  /** From its next start on, each node finds its files changed, as after a move to another machine. */
  void moveFolders() {
    volumes += " moved";
  }

  /** At a node's start. */
  FolderOrigin folderOf(long store) {
    FolderIdentity identity = new FolderIdentity(store, volumes.hashCode(), Integer.toHexString(volumes.hashCode()));
    return new FolderOrigin(identity, origins.getOrDefault(store, ""), text -> origins.put(store, text));
  }

  /** Sets the wall clocks of all nodes. */
  void shiftClocks(long millis) {
    cluster.nodes().forEach(node -> node.clock().set(millis));
  }

  /** For a site that does not sync. */
  void cutPower() {
    stop(true);
    startWithLoss();
  }

  boolean hasThreeNodes() { return cluster.living().size() == 3; }

  /** One node is cut off for a while. Then the others are lost for good, and the operator recovers the cluster from that node. */
  void loseMajority(Runnable stopClients) throws IOException {
    heal();
    SimNode survivor = cluster.living().get(random.nextInt(size()));
    List<SimNode> others = cluster.living().stream().filter(node -> node != survivor).toList();
    // A range of which the survivor has no data stays without a region.
    SimViolation.check(world.eventually(() -> hasAllKeys(survivor)), "store %s does not catch up", survivor.id());
    for (SimNode other : others) cluster.network().cut(other.id(), survivor.id());
    world.pass(random.nextInt(LAG_MILLIS_MAX));
    stopClients.run();
    stop(false);
    others.forEach(cluster::lose);
    Set<Long> lost = others.stream().map(SimNode::id).collect(Collectors.toCollection(TreeSet::new));
    recover(survivor, lost);
    // A region that split off just before the loss exists only after a start, so the manual has the operator repeat the steps.
    for (int repeats = 0; repeats < RECOVERY_REPEATS_MAX && !comesToServe(survivor); repeats++) {
      world.note("unsafe-recover is repeated", repeats);
      stop(false);
      recover(survivor, lost);
    }
  }

  private boolean comesToServe(SimNode node) {
    return world.threads.await(
        () -> hasAllKeys(node) && node.store().replicas().all().stream()
            .allMatch(replica -> replica.isEmpty() || replica.executor().serving()),
        ELECTION_MILLIS_MAX * SimScheduler.MILLI, false);
  }

  private void recover(SimNode survivor, Set<Long> lost) throws IOException {
    try (SegmentedLog log = SegmentedLog.open(survivor.device(), cluster.profile().log())) {
      TableIngestion.recover(survivor.engine());
      UnsafeRecovery.run(new OfflineStore(survivor.id(), log, survivor.engine()),
          new UnsafeRecovery.Order(lost, Set.of(), true), survivor.clock().wallMillis(),
          new PrintWriter(Writer.nullWriter()));
    }
    startWithLoss();
  }

  private static boolean hasAllKeys(SimNode node) {
    if (!node.up()) return false;
    List<KeyRange> ranges = node.store().replicas().all().stream()
        .filter(replica -> !replica.isEmpty() && !replica.group().restoring())
        .map(replica -> replica.executor().region().range())
        .sorted(Comparator.comparing(KeyRange::start, Arrays::compareUnsigned)).toList();
    byte[] next = KeyRange.ALL.start();
    for (KeyRange range : ranges) {
      if (!Arrays.equals(range.start(), next)) return false;
      next = range.end();
    }
    return !ranges.isEmpty() && ranges.getLast().unbounded();
  }

  private void startWithLoss() {
    cluster.forgetPromises();
    start();
  }

  void describe() {
    world.trace.remark("site " + name + ":");
    cluster.describe();
    running().forEach(node -> world.trace.remark("store " + node.store().id() + ": " + node.status()));
  }

  void close() { running().forEach(node -> node.store().close()); }
}
