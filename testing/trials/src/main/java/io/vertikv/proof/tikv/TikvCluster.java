package io.vertikv.proof.tikv;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.merge.PlacementRequests;
import io.vertikv.proof.run.Shape;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three node processes that serve both of TiKV's APIs. Nodes are counted from 0. Methods block until their change is done, and throw
 * {@link ChaosFailed} if that takes minutes. For one thread at a time, but any may ask for addresses.
 */
public final class TikvCluster implements AutoCloseable {
  public static final int NODES = 3;

  private final ChaosCluster cluster;
  private final PlacementRequests placement;
  private final Map<TikvApi, List<Integer>> ports;

  /** Gives the ports to a cluster of three nodes that has not started yet. */
  public TikvCluster(ChaosCluster cluster) throws IOException {
    this.cluster = cluster;
    placement = new PlacementRequests(cluster);
    ports = Map.of(TikvApi.TXN, cluster.givePorts("--tikv-port"), TikvApi.RAW, cluster.givePorts("--tikv-raw-port"));
    for (ChaosNode node : cluster.nodes()) node.configure("--tikv-allow-anonymous", "true");
  }

  /** @param settings further flags of every node */
  public static TikvCluster start(Shape shape, Path folder, List<String> settings)
      throws IOException, InterruptedException {
    ChaosCluster cluster = ChaosCluster.of(shape, NODES, Main.class, Files.createDirectories(folder), settings);
    boolean ready = false;
    try {
      TikvCluster started = new TikvCluster(cluster);
      cluster.start();
      ready = true;
      return started;
    } finally {
      if (!ready) cluster.close();
    }
  }

  public ChaosNode node(int index) { return cluster.node(index); }

  public PlacementRequests placement() { return placement; }

  /** In the order of the nodes. */
  public List<Integer> ports(TikvApi api) { return ports.get(api); }

  /** What a client takes as the addresses of PD, separated by commas. */
  public String addresses(TikvApi api) {
    return ports(api).stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
  }

  /** Starts a region at each key, in the key space of each API. Until then, all of TiKV's keys are in one region. */
  public void split(List<String> keys, TikvApi... apis) throws IOException, InterruptedException {
    placement.reach(List.of("regions/split?rows=" + String.join(",", rows(keys, apis))));
  }

  /** Removes such boundaries. All nodes must be up. */
  public void merge(List<String> keys, TikvApi... apis) throws IOException, InterruptedException {
    placement.reach(rows(keys, apis).stream().map(row -> "regions/merge?at=" + row).toList());
  }

  /** Makes the node the leader of the regions that start at the keys. Placement may move them again, unless its schedulers are paused. */
  public void lead(int node, List<String> keys, TikvApi... apis) throws IOException, InterruptedException {
    List<String> starts = rows(keys, apis);
    Map<String, Long> ids = new HashMap<>();
    PlacementRequests.await("regions that start at " + keys, () -> {
      placement.regions().forEach(region -> ids.put(region.getString("start"), region.getLong("region")));
      return ids.keySet().containsAll(starts);
    });
    long store = node(node).storeId();
    placement.reach(starts.stream().map(start -> "regions/transfer?id=" + ids.get(start) + "&store=" + store).toList());
  }

  public void lead(int node, TikvApi api, String key) throws IOException, InterruptedException {
    lead(node, List.of(key), api);
  }

  /** SIGKILL. */
  public void kill(int node) throws InterruptedException { node(node).kill(); }

  /** Starts a killed node, and waits until it serves. */
  public void restart(int node) throws IOException, InterruptedException {
    node(node).start();
    node(node).awaitReady();
  }

  /** The stored keys, in hex. */
  private static List<String> rows(List<String> keys, TikvApi... apis) {
    return Stream.of(apis)
        .flatMap(api -> keys.stream().map(key -> api.keys().place(key.getBytes(StandardCharsets.UTF_8))))
        .map(HexFormat.of()::formatHex).toList();
  }

  @Override
  public void close() throws IOException { cluster.close(); }
}
