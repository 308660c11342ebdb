package io.vertikv.proof.sim.sql;

import io.vertikv.client.RawLine;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvException;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimConnection;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.workload.ReplyParser;
import io.vertikv.proof.sim.workload.RespClients;
import io.vertikv.proof.wire.WireReply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The way of a {@link SqlProcess} to the nodes. Each transaction and each other command gets a connection to any node that is up. */
final class SimSqlLine implements RawLine {
  private static final List<Buffer> STALE_READS = Stream.of("CLIENT", "STALE-READS", "ON").map(Buffer::buffer).toList();

  private final SqlProcess process;
  private final Supplier<List<SimNode>> nodes;
  private final Set<Connection> open = new LinkedHashSet<>();
  private final List<Runnable> withheld = new ArrayList<>();
  private Predicate<List<String>> isCutOff = _ -> false;
  private long lastGraceNanos;

  SimSqlLine(SqlProcess process, Supplier<List<SimNode>> nodes) {
    this.process = process;
    this.nodes = nodes;
  }

  /** Such commands do not leave until {@link #reconnect}. */
  void cutOff(Predicate<List<String>> commands) {
    isCutOff = commands;
  }

  void reconnect() {
    isCutOff = _ -> false;
    withheld.forEach(send -> process.after(0, send));
    withheld.clear();
  }

  /** When a region last had a lock asked for again; 0: never. With only one session, the cause is the region's grace period. */
  long lastGraceNanos() {
    return lastGraceNanos;
  }

  void hangUp() { List.copyOf(open).forEach(Connection::close); }

  @Override
  public Future<Reply> ask(List<Buffer> command, Effect effect) {
    List<List<Buffer>> commands = effect == Effect.STALE_READ ? List.of(STALE_READS, command) : List.of(command);
    return link().exchange(commands, true, false)
        .compose(replies -> replies.getLast() instanceof Reply.Failure(VertikvException cause)
            ? Future.failedFuture(cause)
            : Future.succeededFuture(replies.getLast()));
  }

  @Override
  public Link link() { return new Connection(); }

  private static boolean saysAgain(Reply reply) {
    return reply instanceof Reply.Items(List<Reply> items) && !items.isEmpty()
        && items.getFirst() instanceof Reply.Text first && first.text().equals("AGAIN");
  }

  private static Reply converted(WireReply reply) {
    return switch (reply) {
      case WireReply.Text(String text) -> new Reply.Text(Buffer.buffer(text.getBytes(StandardCharsets.ISO_8859_1)));
      case WireReply.Number(long number) -> new Reply.Int(number);
      case WireReply.Items(List<WireReply> items) ->
        new Reply.Items(items.stream().map(SimSqlLine::converted).toList());
      case WireReply.Failure(String message) -> new Reply.Failure(VertikvException.of(message));
      case WireReply.Nil _ -> Reply.NIL;
    };
  }

  private final class Connection implements Link, SimConnection.Peer {
    private final ReplyParser parser = new ReplyParser();
    private final List<Reply> replies = new ArrayList<>();
    private SimConnection wire;
    private Promise<List<Reply>> answer = Promise.promise();
    private int awaited;
    private boolean ends;
    private boolean isClosed;

    @Override
    public Future<List<Reply>> exchange(List<List<Buffer>> commands, boolean last, boolean allOrNothing) {
      List<List<String>> words = commands.stream()
          .map(command -> command.stream().map(word -> word.toString(StandardCharsets.ISO_8859_1)).toList()).toList();
      answer = Promise.promise();
      awaited = commands.size();
      ends = last;
      if (words.stream().anyMatch(command -> command.contains("DEADLINE"))) process.commits();
      if (words.stream().anyMatch(isCutOff)) withheld.add(() -> send(words));
      else process.after(SimScheduler.MICRO, () -> send(words));
      return answer.future();
    }

    private void send(List<List<String>> commands) {
      List<SimNode> up = nodes.get().stream().filter(SimNode::up).toList();
      if (isClosed || (wire == null && up.isEmpty())) {
        answer.tryFail(VertikvException.of("TRYAGAIN There is no connection. Nothing was done."));
        return;
      }
      if (wire == null) wire = up.get(process.random.nextInt(up.size())).store().front().connect(this);
      open.add(this);
      wire.ask(RespClients.encode(commands));
    }

    @Override
    public void received(byte[] bytes) {
      parser.append(bytes);
      for (WireReply reply = parser.next(); reply != null; reply = parser.next()) replies.add(converted(reply));
      if (replies.size() < awaited) return;
      List<Reply> all = List.copyOf(replies);
      Promise<List<Reply>> answered = answer;
      replies.clear();
      if (all.stream().anyMatch(SimSqlLine::saysAgain)) lastGraceNanos = process.cluster.time().nowNanos();
      if (ends) close();
      process.run(() -> answered.tryComplete(all));
    }

    @Override
    public void ended() { broken(); }

    @Override
    public void broken() {
      if (isClosed) return;
      close();
      process.run(() -> answer.tryFail(VertikvException.of("UNKNOWN The connection was lost.")));
    }

    @Override
    public void abandon() { process.after(SimScheduler.MICRO, this::close); }

    void close() {
      isClosed = true;
      if (open.remove(this)) wire.hangUp();
    }
  }
}
