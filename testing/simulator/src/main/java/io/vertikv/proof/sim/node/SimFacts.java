package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.resp.admin.ServerFacts;
import io.vertikv.resp.admin.copy.PlacementCommands;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.SentinelPorts;
import io.vertikv.store.version.Feature;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.event.Level;

/** What a simulated node tells INFO and STANDBY NODES about its process. Copies need its cluster version and the addresses. */
public record SimFacts(SimStore store, String host) implements ServerFacts {
  private static String id(long store) { return "%040x".formatted(store); }

  private int size() { return store.cluster().nodes().size(); }

  @Override
  public int clusterVersion() { return Feature.NEWEST; }

  @Override
  public ClusterMap cluster() {
    return new ClusterMap(1, store.id(), IntStream.rangeClosed(1, size())
        .mapToObj(
            each -> new ClusterMap.Node(each, id(each), host, each, 0, 0, true, 0, 0, 0, SentinelPorts.NONE))
        .toList(), List.of());
  }

  @Override
  public Identity identity() { return new Identity("simulated", "", id(store.id()), "", store.id(), "", "", 0); }

  @Override
  public Memory memory() { return new Memory(1, 1, 1, 0, 0, 1, 1, 1); }

  @Override
  public Processor processor() { return new Processor(0, 0); }

  @Override
  public Storage storage() {
    return new Storage("", store.cluster().has(SimFeature.UNSYNCED_WRITES) ? "never" : "always", 0);
  }

  @Override
  public Replication replication() { return new Replication(store.id(), 0, 0, 0, 0, 0, size() / 2 + 1, -1); }

  @Override
  public UnixSocket unixSocket() { return new UnixSocket("", 0); }

  @Override
  public PlacementCommands.Pages placement() {
    // The commands are also built for stores without placement, which do not offer PLACEMENT.
    return (change, page, parameters, then) -> store.placement().pages().reply(change, page, parameters, then);
  }

  @Override
  public List<String> sentinelMasters() { return List.of(); }

  @Override
  public boolean clustered() { return false; }

  @Override
  public boolean answersCluster() { return false; }

  @Override
  public Level logLevel() { return Level.INFO; }

  @Override
  public Optional<Consumer<Level>> logLevelSetter() { return Optional.empty(); }

  @Override
  public void shutDown() { throw new IllegalStateException("no simulated client sends SHUTDOWN"); }
}
