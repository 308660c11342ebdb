package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.invariant.StoreLives;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.LoadRequest;
import io.vertikv.proof.workload.RequestOutcome;
import io.vertikv.proof.workload.Workload;
import io.vertikv.proof.workload.WorkloadKind;
import io.vertikv.txn.region.RegionConfig;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The promise of a stop: clients of the other nodes get no error. */
class RollingRestartRunTest {
  private static final int REGIONS = 16;
  private static final int CLIENTS = 4;
  private static final int REST_MILLIS_MAX = 40;
  private static final int DOWN_MILLIS_MAX = 3_000;
  private static final int CALM_MILLIS = 2_000;
  private static final int DELAY_MILLIS_MAX = 40;
  private static final int LONG_KEYS = 3;
  /** A region does not remember so long a reply, so its loss shows as an error. */
  private static final String LONG_VALUE = "v".repeat(RegionConfig.OUTCOME_BYTES_MAX + 1);

  private RandomGenerator random;
  private final List<Workload> workloads = WorkloadKind.BASIC.stream().map(kind -> kind.on(kind.option())).toList();
  private QuietCluster quiet;
  /** The store that gets no new request; 0: none. */
  private long shutStore;
  private int done;

  @ParameterizedTest
  @ValueSource(longs = {1, 7, 33})
  void noRequestFailsWhileEachNodeIsRestartedInTurn(long seed) {
    random = new SplittableRandom(seed);
    try (QuietCluster opened = new QuietCluster(REGIONS)) {
      quiet = opened;
      SimCluster cluster = quiet.cluster();
      cluster.network().calm();
      List<Client> clients = IntStream.range(0, CLIENTS).mapToObj(_ -> new Client()).toList();
      for (SimNode node : cluster.nodes()) {
        for (SimNode each : cluster.nodes())
          cluster.network().delay(each.id(), random.nextLong(DELAY_MILLIS_MAX * SimScheduler.MILLI));
        int doneBefore = done;
        restart(node, clients);
        assertTrue(done > doneBefore);
      }
    }
  }

  private void restart(SimNode node, List<Client> clients) {
    work(clients, CALM_MILLIS);
    shutStore = node.id();
    workUntil(clients, () -> clients.stream().noneMatch(client -> client.waitsAt(node.id())));
    quiet.cluster().stop(node, () -> {});
    workUntil(clients, () -> !node.up());
    // The system closes the connections of a process that has ended.
    for (SimNode other : quiet.cluster().nodes()) if (other.up()) other.store().disconnected(node.id());
    work(clients, random.nextInt(DOWN_MILLIS_MAX));
    quiet.cluster().restart(node);
    workUntil(clients, () -> StoreLives.isReady(node));
    shutStore = 0;
  }

  private void work(List<Client> clients, long millis) {
    long endNanos = nowNanos() + millis * SimScheduler.MILLI;
    workUntil(clients, () -> nowNanos() >= endNanos);
  }

  private void workUntil(List<Client> clients, BooleanSupplier end) {
    quiet.runUntil(() -> {
      clients.forEach(Client::advance);
      return end.getAsBoolean();
    });
  }

  /** A block that writes one or two keys, as a rule in different regions. */
  private LoadRequest withLongReply() {
    List<String> keys = random.ints(1 + random.nextInt(2), 0, LONG_KEYS).mapToObj(key -> "long:" + key).toList();
    LoadRequest get = LoadRequest.get(keys.getFirst());
    return LoadRequest.transaction(get.action(),
        reply -> get.reading().apply(((WireReply.Items) reply).values().getFirst()),
        keys.stream().map(key -> List.of("GETSET", key, LONG_VALUE)).toList());
  }

  private long nowNanos() { return quiet.cluster().time().nowNanos(); }

  private final class Client {
    private LoadRequest request;
    /** Null while the client rests. */
    private QuietCluster.Pipeline pipeline;
    private long store;
    private long restEndNanos;

    boolean waitsAt(long node) { return pipeline != null && store == node; }

    void advance() {
      if (pipeline == null) {
        if (nowNanos() >= restEndNanos) ask();
      } else if (pipeline.isAnswered()) {
        RequestOutcome outcome = RequestOutcome.of(request, pipeline.await());
        if (outcome instanceof RequestOutcome.Done) done++;
        else
          assertTrue(outcome instanceof RequestOutcome.Refused refused && refused.isOrdinary(),
              () -> request.commands() + " at store " + store + ": " + outcome);
        pipeline.close();
        pipeline = null;
        restEndNanos = nowNanos() + random.nextLong(REST_MILLIS_MAX * SimScheduler.MILLI);
      }
    }

    private void ask() {
      do
        store = 1 + random.nextInt(QuietCluster.STORES);
      while (store == shutStore);
      request = random.nextBoolean() ? withLongReply() : workloads.get(random.nextInt(workloads.size())).next(random);
      pipeline = quiet.send(store, request.commands().stream().map(words -> String.join(" ", words)).toList());
    }
  }
}
