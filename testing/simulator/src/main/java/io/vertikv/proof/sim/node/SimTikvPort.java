package io.vertikv.proof.sim.node;

import io.vertikv.proof.percolator.KvRpc;
import io.vertikv.proof.percolator.TikvPort;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.mutation.TikvSabotage;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.work.Work;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.etcd.EtcdSender;
import io.vertikv.tikv.gc.SafePointMethods;
import io.vertikv.tikv.service.TikvCalls;
import io.vertikv.txn.region.RegionRoute;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** Takes TiKV's clients to the simulated stores. Any store answers as PD, from the routes that it knows. */
public final class SimTikvPort implements TikvPort {
  /** Of a run's bank. Regions are split among them. */
  public static final int ACCOUNTS_MAX = 12;
  /** The TTLs of etcd's leases pass so many times faster. */
  public static final int ETCD_SPEED = 10;
  private static final long WAY_MICROS_MAX = 300;
  private static final int HURRIED_SPEED = 8;
  /** A client soon asks another node. Longer than {@link SimFeature#LATE_TIMESTAMPS} take. */
  private static final long PD_PATIENCE_MILLIS = 500;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private long lifeMillis;
  private boolean hurried;

  SimTikvPort(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** At all stores. @param millis the life time; 0 stops the collectors */
  public void collect(long millis) {
    for (SimNode node : cluster.nodes()) collectAt(node.id(), millis);
  }

  /** At this store, and at each that starts later. */
  public void collectAt(long store, long millis) {
    lifeMillis = millis;
    if (server(store) != null) server(store).collect(millis);
  }

  /** So that the run ends soon, clients give up the calls that the faults have left open, and their pauses become shorter. */
  public void hurry() {
    hurried = true;
    for (SimNode node : cluster.nodes()) if (server(node.id()) != null) server(node.id()).breakConnections();
  }

  /** True if a running store has the cluster version in which it surveys the locks for its resolved timestamp. */
  public boolean hasSurveys() {
    return cluster.nodes().stream().map(node -> server(node.id())).filter(Objects::nonNull)
        .anyMatch(server -> server.supports(Feature.OLDEST_LOCKS));
  }

  long lifeMillis() { return lifeMillis; }

  /** The latest that a running collector knows. */
  public long safePoint() {
    return cluster.nodes().stream().map(node -> server(node.id())).filter(Objects::nonNull)
        .mapToLong(SimTikvServer::safePoint).max().orElse(0);
  }

  @Override
  public void call(long store, KvRpc rpc, byte[] request, Consumer<ProtoMessage> done) {
    SimTikvServer server = server(store);
    this.<CallResult>ask(store, cluster.profile().clientPatienceMillis(), (calls, reply) -> {
      TikvMethod method = calls.methods(rpc.api()).stream().filter(each -> each.name().equals(rpc.wireName()))
          .findFirst().orElseThrow();
      server.admit(method.name(), request, ended -> calls.call(rpc.api(), method,
          TikvSabotage.request(cluster.mutation(), rpc, ProtoMessage.of(request)), ended), reply);
    }, result -> done.accept(switch (TikvSabotage.result(cluster.mutation(), rpc, result)) {
      case null -> null;
      case CallResult.Undetermined _ -> null;
      case CallResult.Answered(byte[] response) -> ProtoMessage.of(response);
      case CallResult.NeedsRoom _, CallResult.Paged _ -> throw new SimViolation(rpc.wireName() + " lacked room");
      case CallResult.Refused(String reason) -> throw new SimViolation(rpc.wireName() + " was refused: " + reason);
    }));
  }

  /** As for TiDB, which also uses etcd. */
  @Override
  public boolean runsPlans() { return cluster.has(SimFeature.ETCD); }

  @Override
  public void timestamp(LongConsumer done) {
    askForTimestamp((calls, reply) -> calls.sender().environment().timestamps().accept(reply::accept), done);
  }

  @Override
  public void resolvedTimestamp(LongConsumer done) {
    if (cluster.mutation() == Mutation.TIKV_RESOLVED_TOO_EARLY) {
      timestamp(done);
      return;
    }
    long store = anyStore();
    SimTikvServer server = server(store);
    this.<Long>ask(store, cluster.profile().clientPatienceMillis(), (_, reply) -> server.pollResolved(reply),
        ts -> done.accept(ts == null ? NO_ANSWER : ts));
  }

  @Override
  public void locate(TikvApi api, String key, Consumer<Located> done) {
    byte[] row = api.keys().place(Work.bytes(key));
    ask(anyStore(), PD_PATIENCE_MILLIS, (calls, reply) -> {
      RegionSender.Environment node = calls.sender().environment();
      RegionRoute route = node.routes().find(row);
      if (route == null) node.lookup().load(api.rows(), node.routes()::put);
      reply.accept(route == null || route.stores().isEmpty() ? null : located(api, route));
    }, done);
  }

  private static Located located(TikvApi api, RegionRoute route) {
    KeyRange rows = api.rows().intersect(route.range());
    return new Located(route.region(), route.epoch().confVersion(), route.epoch().version(),
        Work.text(api.keys().keyAt(rows.start())), Work.text(api.keys().keyAt(rows.end())), route.leaderStore(),
        route.stores());
  }

  @Override
  public void holdSafePoint(String service, long ttlSeconds, long ts, LongConsumer done) {
    int safePoint = 4;
    ProtoMessage request = new ProtoWriter().text(2, service).number(3, ttlSeconds).number(safePoint, ts).toMessage();
    askForTimestamp((calls, reply) -> SafePointMethods.call(calls.sender(), "UpdateServiceGCSafePoint", request,
        result -> reply.accept(result.message() == null ? NO_ANSWER : result.message().number(safePoint))), done);
  }

  @Override
  public void after(long millis, Runnable task) {
    cluster.time().handOverAfter(millis * SimScheduler.MILLI / (hurried ? HURRIED_SPEED : 1), task);
  }

  public record EtcdNode(EtcdSender etcd, Loop loop) {}

  /** At any store, on its loop. @param done gets null if there is no answer */
  public void askEtcd(BiConsumer<EtcdNode, Consumer<CallResult>> call, Consumer<CallResult> done) {
    long store = anyStore();
    SimTikvServer server = server(store);
    ask(store, cluster.profile().clientPatienceMillis(), (_, reply) -> call.accept(server.etcd, reply), done);
  }

  /** Runs one call of an etcd method, which may wait for admission. */
  public void callEtcd(TikvMethod method, ProtoMessage request, Consumer<CallResult> done) {
    long store = anyStore();
    SimTikvServer server = server(store);
    byte[] bytes = new ProtoWriter().fieldsOf(request).toByteArray();
    ask(store, cluster.profile().clientPatienceMillis(), (_, reply) -> server.admit(method.name(), bytes,
        ended -> server.etcd.etcd.call(method, request, CallLimits.RESPONSE_BYTES_MAX, ended), reply), done);
  }

  private void askForTimestamp(BiConsumer<TikvCalls, Consumer<Long>> call, LongConsumer done) {
    ask(anyStore(), PD_PATIENCE_MILLIS, call, ts -> done.accept(ts == null ? NO_ANSWER : ts));
  }

  /** @param done gets null if there is no answer */
  private <T> void ask(long store, long patienceMillis, BiConsumer<TikvCalls, Consumer<T>> call, Consumer<T> done) {
    boolean[] told = new boolean[1];
    Consumer<T> once = result -> {
      if (told[0]) return;
      told[0] = true;
      done.accept(result);
    };
    Consumer<T> reply = result -> cluster.time().handOverAfter(random.nextLong(WAY_MICROS_MAX * SimScheduler.MICRO),
        () -> once.accept(result));
    if (server(store) == null) {
      reply.accept(null);
      return;
    }
    boolean breaks = !hurried && random.nextDouble() < cluster.profile().reset();
    cluster.time().handOverAfter(breaks ? 0 : patienceMillis * SimScheduler.MILLI, () -> once.accept(null));
    server(store).serve(call, reply);
  }

  private long anyStore() { return 1 + random.nextLong(cluster.nodes().size()); }

  /** Null: the store is down, or runs an earlier program. */
  private SimTikvServer server(long store) {
    return cluster.store(store) == null ? null : cluster.store(store).front().tikv();
  }
}
