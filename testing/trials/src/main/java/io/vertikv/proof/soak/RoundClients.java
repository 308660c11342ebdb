package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.TrialPlan;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.Load;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.side.SideKind;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.copies.TableBank;
import io.vertikv.proof.copy.MoveTrial;
import io.vertikv.proof.percolator.SwapCounters;
import io.vertikv.proof.tikv.TikvBankLoad;
import io.vertikv.proof.tikv.TikvCluster;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * The clients of one round. Their checkers keep whole histories, and their data only grows. So they end with the round, and
 * {@link #deleteData} makes room for the next round. Closing them abandons those that are not finished.
 */
final class RoundClients implements AutoCloseable {
  /** Users and leases, which the two other kinds leave behind, are not keys, and would disturb the next round's checkers. */
  private static final List<SideKind> SIDES = SideKind.ALL.stream()
      .filter(kind -> kind != SideKind.USERS && kind != SideKind.COPY).toList();
  private static final List<String> LASTING_PREFIXES = List.of("searched-", "service:");
  private static final int TIKV_CLIENTS = 2;
  private static final int TIKV_REST_MILLIS = 200;
  private static final int KEYS_PER_PAGE = 1_000;

  private final TrialPlan plan;
  private final TableBank tables;
  private final Map<String, SideLoad> sides = new LinkedHashMap<>();
  /** Null before the start. */
  private Load load;

  RoundClients(TrialPlan plan, List<Integer> sqlPorts) {
    this.plan = plan;
    tables = new TableBank(sqlPorts, plan.shape().login());
  }

  /** Deletes all that the clients of an earlier round have written. The nodes must be well. */
  void deleteData(ChaosCluster cluster) throws IOException {
    tables.drop();
    try (ClusterLink link = new ClusterLink(MoveTrial.local(cluster.login(), cluster.node(0).redisPort()))) {
      for (OrderedKeySpace space : KeySpaces.ORDERED)
        if (space.keepsVersions()) link.deleteRange(space, new byte[0], new byte[0]);
      for (String counter : SwapCounters.KEYS) link.call("RAW.DEL", counter);
      String cursor = "0";
      do {
        List<RespReply> page = ReplyParts.items(link.call("SCAN", cursor, "COUNT", KEYS_PER_PAGE));
        List<WriteCommand> deletions = new ArrayList<>();
        for (RespReply found : ReplyParts.items(page.getLast())) {
          String key = ReplyParts.text(found);
          if (LASTING_PREFIXES.stream().noneMatch(key::startsWith)) deletions.add(WriteCommand.of(0, "DEL", key));
        }
        for (RespReply reply : link.pipeline(deletions)) Refusal.unless(reply);
        cursor = ReplyParts.text(page.getFirst());
      } while (!cursor.equals("0"));
    }
  }

  /** @param steps of further clients, by name */
  void start(Endpoints endpoints, TikvCluster tikv, long seed, Map<String, RepeatedSteps.Step> steps) {
    LoadPlan usual = plan.load();
    LoadPlan seeded = new LoadPlan(usual.clients(), usual.perSecond(), usual.workloads(), usual.eraMillis(), seed,
        usual.folder());
    sides.put("SQL", TellerLoad.start(tables, endpoints.nodes(), seed));
    steps.forEach((name, step) -> sides.put(name, RepeatedSteps.start(name, endpoints.nodes(), step)));
    sides.put("TiKV", TikvBankLoad.start(tikv, seed, TIKV_CLIENTS, TIKV_REST_MILLIS));
    for (SideKind kind : SIDES) sides.put(kind.option(), kind.start(endpoints, seeded));
    load = Load.start(seeded, endpoints, plan.opener());
  }

  /** By kind of client, the counts that must all keep rising while the nodes are well. */
  Map<String, Map<String, Long>> successes() {
    Map<String, Map<String, Long>> all = new LinkedHashMap<>(Map.of("histories", load.successes()));
    sides.forEach((name, side) -> all.put(name, side.successes()));
    return all;
  }

  List<String> problems() {
    return Stream.concat(load.problems().stream(), sides.values().stream().flatMap(side -> side.problems().stream()))
        .toList();
  }

  /** Ends the clients, all at the same time, and returns what their checkers have found. The nodes must be well. */
  List<String> finish() throws InterruptedException {
    List<Callable<List<String>>> ends = new ArrayList<>(List.of(() -> load.finish().problems()));
    for (SideLoad side : sides.values()) {
      ends.add(() -> {
        side.finish();
        return side.problems();
      });
    }
    List<String> problems = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<List<String>> end : threads.invokeAll(ends)) {
        if (end.state() == Future.State.SUCCESS) problems.addAll(end.resultNow());
        else problems.add(end.exceptionNow().toString());
      }
    }
    return problems;
  }

  @Override
  public void close() {
    sides.values().forEach(SideLoad::abandon);
    if (load != null) load.abandon();
  }
}
