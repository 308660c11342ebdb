package io.vertikv.sql.login;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Passes the CancelRequests for sessions of other servers to a node. Anybody may send them without a login, so only one batch is under way
 * at a time, and a request that finds no room is dropped. On one event loop.
 */
public final class CancelRelay {
  /** As many as a node takes in one command. */
  static final int WAITING_MAX = 512;
  private static final long ANSWER_MILLIS = 3_000;

  private final Context loop;
  private final ClusterAccess cluster;
  private final AtomicInteger preferred;
  private final Set<Long> waiting = new LinkedHashSet<>();
  /** Completes when the waiting keys were sent. */
  private Promise<Void> next = Promise.promise();
  private boolean sends;

  /** @param preferred the node that has last answered any session */
  public CancelRelay(Context loop, ClusterAccess cluster, AtomicInteger preferred) {
    this.loop = loop;
    this.cluster = cluster;
    this.preferred = preferred;
  }

  /** Completes when the nodes have the request, and fails if it was dropped or no node has taken it. */
  public Future<Void> pass(int processId, int secret) {
    if (waiting.size() == WAITING_MAX
        || !waiting.add((long) processId << Integer.SIZE | Integer.toUnsignedLong(secret)))
      return Future.failedFuture("the request is dropped, because too many wait or the same one does");
    Future<Void> sent = next.future();
    if (!sends) sendWaiting();
    return sent;
  }

  private void sendWaiting() {
    sends = !waiting.isEmpty();
    if (!sends) return;
    String keys = waiting.stream().map(key -> HexFormat.of().toHexDigits(key)).collect(Collectors.joining());
    Promise<Void> sent = next;
    waiting.clear();
    next = Promise.promise();
    send(keys, preferred.get(), cluster.nodes()).onComplete(sent).onComplete(_ -> sendWaiting());
  }

  private Future<Void> send(String keys, int node, int left) {
    return ControlLink.open(loop, cluster, node, _ -> {})
        .compose(link -> link.ask(ANSWER_MILLIS, ListedSession.COMMAND, "CANCEL", keys).andThen(_ -> link.close()))
        .<Void>mapEmpty()
        .recover(
            failure -> left > 1 ? send(keys, (node + 1) % cluster.nodes(), left - 1) : Future.failedFuture(failure));
  }
}
