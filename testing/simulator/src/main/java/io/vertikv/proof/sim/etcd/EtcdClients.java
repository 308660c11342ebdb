package io.vertikv.proof.sim.etcd;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.mutation.TikvSabotage;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.etcd.EtcdError;
import io.vertikv.tikv.etcd.EtcdMethods;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** What the clients of a run share: their way to any store, and what they have seen. */
final class EtcdClients {
  private static final int REST_MILLIS_MAX = 30;
  private static final int MOD_REVISION = 2;
  private static final List<TikvMethod> READS = List.of(EtcdMethods.RANGE, EtcdMethods.LEASES);
  private static final CallResult NO_LEASE = new CallResult.Refused(EtcdError.LEASE_NOT_FOUND.text());
  private static final CallResult LOG_FULL = new CallResult.Refused("the disk is full: no space left on device");

  final SimCluster cluster;
  final RandomGenerator random;
  final RevisionOrder order = new RevisionOrder();
  /** By key, also those that have ended. */
  final Map<String, ElectionSession> sessions = new LinkedHashMap<>();
  boolean stopped;
  long acknowledged;
  private long values;

  EtcdClients(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
  }

  long nowNanos() { return cluster.time().nowNanos(); }

  void note(String what) { cluster.trace().note(0, "etcd client " + what, 0, 0); }

  void later(Runnable task) {
    cluster.time().handOverAfter(random.nextLong(REST_MILLIS_MAX * SimScheduler.MILLI), task);
  }

  static long revisionOf(ProtoMessage response) { return response.message(1).number(3); }

  /** @param failed runs after a pause, if the call is refused or its outcome is unknown */
  void call(TikvMethod method, ProtoWriter request, Runnable failed, Consumer<ProtoMessage> answered) {
    send(method, request, 0, _ -> later(failed), answered);
  }

  /** @param lease the one that the call needs; 0: none */
  void send(TikvMethod method, ProtoWriter request, long lease, Consumer<CallResult> failed,
      Consumer<ProtoMessage> answered) {
    long seen = order.newest();
    ProtoMessage sent = TikvSabotage.etcdRequest(cluster.mutation(), method, request.toMessage());
    cluster.tikv().callEtcd(method, sent,
        result -> {
          if (result instanceof CallResult.Answered(byte[] bytes)) {
            ProtoMessage response = ProtoMessage.of(bytes);
            SimViolation.check(revisionOf(response) >= seen, "etcd: %s got revision %s after %s was seen",
                method.name(), revisionOf(response), seen);
            order.saw(revisionOf(response));
            answered.accept(response);
          } else {
            if (lease != 0 && NO_LEASE.equals(result)) sessions.get(ElectionSession.keyOf(lease)).notFound();
            else if (!LOG_FULL.equals(result) || !mayLackRoom(method)) requireExpected(result);
            failed.accept(result);
          }
        });
  }

  /** A disk that is only nearly full refuses no call of etcd. A log learns of new room late, so no end is checked. */
  private boolean mayLackRoom(TikvMethod method) {
    return !READS.contains(method) && cluster.profile().swarm().acted().contains(SimFeature.FULL_LOGS);
  }

  static void requireExpected(CallResult failure) {
    if (failure instanceof CallResult.Refused(String reason))
      SimViolation.check(reason.endsWith("upgrade all nodes"), "etcd refused a call: %s", reason);
  }

  /** See {@link RevisionOrder.Swap}. @param lease 0: none */
  void swap(String key, long ifModified, String deleted, long lease, Runnable failed, LongConsumer answeredAt) {
    RevisionOrder.Swap swap = new RevisionOrder.Swap(key, "v" + ++values, ifModified, deleted);
    ProtoWriter comparison = new ProtoWriter().number(2, MOD_REVISION).text(3, key).item(6, ifModified);
    ProtoWriter put = new ProtoWriter().message(2,
        new ProtoWriter().text(1, key).text(2, swap.value()).number(3, lease));
    ProtoWriter delete = new ProtoWriter().message(3, new ProtoWriter().text(1, deleted));
    ProtoWriter txn = new ProtoWriter().message(2, put).message(2, delete);
    order.begin(swap);
    send(EtcdMethods.TXN, ifModified < 0 ? txn : txn.message(1, comparison), lease, failure -> {
      if (failure instanceof CallResult.Refused) order.notDone(swap);
      later(failed);
    }, response -> {
      boolean succeeded = response.flag(2);
      order.answered(swap, revisionOf(response), succeeded);
      if (succeeded) acknowledged++;
      cluster.acts(SimFeature.ETCD);
      answeredAt.accept(revisionOf(response));
    });
  }

  /** @param revision 0: the newest */
  void read(char prefix, long revision, Runnable failed, Consumer<List<SeenPair>> found) {
    call(EtcdMethods.RANGE, SeenPair.prefix(prefix).number(4, revision), failed, response -> {
      List<SeenPair> pairs = response.messages(2, SeenPair::of);
      order.read(revision == 0 ? revisionOf(response) : revision, prefix, pairs);
      found.accept(pairs);
    });
  }
}
