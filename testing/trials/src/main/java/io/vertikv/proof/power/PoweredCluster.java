package io.vertikv.proof.power;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.power.disk.CutLosses;
import io.vertikv.proof.power.disk.DiskImage;
import io.vertikv.proof.power.disk.PowerSupply;
import io.vertikv.proof.power.disk.VolatileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A cluster whose nodes each have their data on a {@link VolatileDisk}. Nodes are named by their indexes. */
final class PoweredCluster implements AutoCloseable {
  private final ChaosCluster cluster;
  private final List<VolatileDisk> disks = new ArrayList<>();
  private boolean keepsData;

  /** Takes over a cluster that has not been started. */
  PoweredCluster(ChaosCluster cluster) {
    this.cluster = cluster;
  }

  void start() throws IOException, InterruptedException {
    for (ChaosNode node : cluster.nodes()) disks.add(VolatileDisk.mount(node.data()));
    cluster.start();
  }

  /** Puts the disks of these nodes on one new supply. */
  PowerSupply connect(List<Integer> nodes) {
    PowerSupply supply = new PowerSupply();
    for (int node : nodes) disks.get(node).connect(supply);
    return supply;
  }

  /** After their supply has failed: kills the nodes, and drops a part of what they have not synced. Notes the name in their output. */
  CutLosses cut(String name, List<Integer> nodes, RandomGenerator random) throws IOException, InterruptedException {
    CutLosses losses = new CutLosses();
    requireRunning();
    for (int node : nodes) sendKill(cluster.node(node));
    for (int node : nodes) disks.get(node).cut(random, losses);
    for (int node : nodes) {
      cluster.node(node).kill();
      Files.writeString(cluster.node(node).output(), "--- " + name + "\n", StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
    return losses;
  }

  /** Does not wait, because a process that waits for a disk without power ends only when that disk is mounted anew. */
  private static void sendKill(ChaosNode node) {
    if (node.isUp()) ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly);
  }

  void launch(List<Integer> nodes) throws IOException {
    for (int node : nodes) cluster.node(node).start();
  }

  /** Returns when all nodes of the cluster are ready. */
  void start(List<Integer> nodes) throws IOException, InterruptedException {
    launch(nodes);
    for (int node : nodes) cluster.node(node).awaitReady();
    cluster.awaitReadiness();
  }

  void requireRunning() {
    for (ChaosNode node : cluster.nodes())
      if (node.hasEndedByItself()) throw new ChaosFailed(node.name() + " has ended by itself, see " + node.output());
  }

  /** The disks vanish at the close, so it saves each beside its mount: as it is, and as its last cut has left it. */
  void keepData() {
    keepsData = true;
  }

  @Override
  public void close() throws IOException {
    try (cluster) {
      cluster.nodes().forEach(PoweredCluster::sendKill);
      closeFrom(0);
    } finally {
      if (keepsData) for (int node = 0; node < disks.size(); node++) save(disks.get(node), cluster.node(node).data());
    }
  }

  private static void save(VolatileDisk disk, Path mount) throws IOException {
    disk.atClose().saveAs(Path.of(mount + "-data"));
    Optional<DiskImage> afterCut = disk.afterLastCut();
    if (afterCut.isPresent()) afterCut.get().saveAs(Path.of(mount + "-after-cut"));
  }

  /** A killed node ends only when its disk is gone, so one disk's failure must not spare the others. */
  private void closeFrom(int first) throws IOException {
    if (first == disks.size()) return;
    try (VolatileDisk _ = disks.get(first)) {
      closeFrom(first + 1);
    }
  }
}
