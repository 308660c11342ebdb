package io.vertikv.proof.sim.crowd;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimConnection;
import io.vertikv.proof.sim.workload.ReplyParser;
import io.vertikv.proof.sim.workload.RespClients;
import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.function.Consumer;

/** A connection to one store, with one pipeline under way at a time. After a break, the next pipeline opens a new connection. */
final class CrowdConnection {
  /** Stands for each reply that a broken connection or a stopped store has not delivered. */
  static final WireReply LOST = new WireReply.Failure("DISCONNECTED");
  private static final long RECONNECT_NANOS = 100 * SimScheduler.MILLI;

  private final SimCluster cluster;
  private final long store;
  private final Consumer<WireReply> replies;
  /** Null: there is no connection. */
  private Socket socket;
  private int awaited;
  private Runnable answered;

  CrowdConnection(SimCluster cluster, long store, Consumer<WireReply> replies) {
    this.cluster = cluster;
    this.store = store;
    this.replies = replies;
  }

  void send(List<List<String>> commands, Runnable whenAnswered) {
    awaited = commands.size();
    answered = whenAnswered;
    if (socket == null && cluster.node(store).up()) socket = new Socket();
    if (socket == null) failAwaited();
    else socket.connection.ask(RespClients.encode(commands));
  }

  /** Does not wait for outstanding replies. */
  void close() {
    if (socket != null) socket.connection.hangUp();
    socket = null;
  }

  /** Outstanding replies are still read. */
  void endInput() {
    if (socket != null) socket.connection.endInput();
  }

  private void failAwaited() {
    if (awaited == 0) return;
    for (; awaited > 0; awaited--) replies.accept(LOST);
    cluster.time().handOverAfter(RECONNECT_NANOS, answered);
  }

  private final class Socket implements SimConnection.Peer {
    private final ReplyParser parser = new ReplyParser();
    private final SimConnection connection = cluster.store(store).front().connect(this);

    @Override
    public void received(byte[] bytes) {
      parser.append(bytes);
      for (WireReply reply = parser.next(); reply != null; reply = parser.next()) {
        replies.accept(reply);
        if (--awaited == 0) answered.run();
      }
    }

    @Override
    public void ended() { broken(); }

    @Override
    public void broken() {
      socket = null;
      failAwaited();
    }
  }
}
