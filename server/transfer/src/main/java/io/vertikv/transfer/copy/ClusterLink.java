package io.vertikv.transfer.copy;

import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.loop.Backoff;
import io.vertikv.txn.fence.WriteFence;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A connection to a cluster that outlasts failovers: what is refused for the moment, or meets a broken connection, is sent again. So it is only for
 * what may be done twice. The first try may even run after later commands, unless the opener has a {@link WriterToken} or the link is {@link #forLoad}. For one thread; an interrupt ends its patience.
 */
public final class ClusterLink implements Closeable {
  /** One try. */
  @FunctionalInterface
  public interface Attempt<T> {
    T run() throws IOException;
  }

  public static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration LAST_PATIENCE = Duration.ofSeconds(3);
  /** The lock may be that of our own first try, which is still copying a large value. */
  private static final int LOCK_PATIENCE_FACTOR = 30;
  private static final long PAUSE_MILLIS_MIN = 20;
  private static final long PAUSE_MILLIS_MAX = 1_000;
  private static final RespReply TOKEN_CHANGED = RespReply
      .error(ErrorKind.TRY_AGAIN.text("the token of the write fence has changed"));

  private final RespLink.Opener opener;
  private final Duration patience;
  private final Set<Integer> databases = new HashSet<>(Set.of(WriteCommand.NO_DATABASE, 0));
  /** Null: its writes have none. */
  private final WriteDeadline deadline;
  private RespLink link;
  private int db;
  private boolean mayRunLate;
  /** The token that the connection has presented last. */
  private long writer = WriteFence.CLIENTS;

  public ClusterLink(RespLink.Opener opener) { this(opener, PATIENCE); }

  public ClusterLink(RespLink.Opener opener, Duration patience) { this(opener, patience, null); }

  private ClusterLink(RespLink.Opener opener, Duration patience, WriteDeadline deadline) {
    this.opener = opener;
    this.patience = patience;
    this.deadline = deadline;
  }

  /** For writes that no checkpoint protects. Without a token, a try of unknown outcome returns only after its {@link WriteDeadline}, even after an interrupt. */
  public static ClusterLink forLoad(RespLink.Opener opener) {
    return new ClusterLink(opener, PATIENCE,
        opener.token() == null ? new WriteDeadline(opener.runtime(), opener.permit()) : null);
  }

  /** The requests of {@link #sendLast}. */
  @FunctionalInterface
  public interface LastRequests {
    void send(ClusterLink link) throws IOException;
  }

  /** For work that is ending: sends on a link of its own, with little patience, even if the thread is interrupted. The thread keeps its flag. */
  public static void sendLast(RespLink.Opener opener, LastRequests requests) throws IOException {
    boolean interrupted = Thread.interrupted();
    try (ClusterLink link = new ClusterLink(opener, LAST_PATIENCE)) {
      requests.send(link);
    } finally {
      if (interrupted) Thread.currentThread().interrupt();
    }
  }

  public RespLink.Opener opener() { return opener; }

  public CopyRuntime runtime() { return opener.runtime(); }

  /**
   * @throws Refusal the reply is an error that stays
   * @see WriteCommand#of
   */
  public RespReply call(Object... words) throws IOException {
    return call(WriteCommand.of(WriteCommand.NO_DATABASE, words));
  }

  public RespReply call(WriteCommand command) throws IOException {
    return Refusal.unless(pipeline(List.of(command)).getFirst());
  }

  /** The text that REPLAY has stored under the name; empty: none. */
  public String checkpoint(String name) throws IOException {
    return ReplyParts.text(call("REPLAY", name));
  }

  /** The same, but empty if it is refused for good. A following node refuses REPLAY, and a cluster before version 21 has no STANDBY. */
  public String checkpointIfAllowed(String name) throws IOException {
    for (List<String> command : List.of(List.of("STANDBY", "CHECKPOINT"), List.of("REPLAY"))) {
      RespReply reply = pipeline(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, command, name))).getFirst();
      if (!(reply instanceof RespReply.Failure)) return ReplyParts.text(reply);
    }
    return "";
  }

  /** False if another client has moved it first. */
  public boolean moveCheckpoint(String name, String from, String to) throws IOException {
    try {
      call("REPLAY", name, from, to);
      return true;
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.CHECKPOINT)) return false;
      throw refusal;
    }
  }

  /** A fresh timestamp. */
  public long now() throws IOException {
    return patiently(() -> ReplyParts
        .integer(Refusal.unless(once(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, "BEGIN", "READONLY", "AT", "0"),
            WriteCommand.of(WriteCommand.NO_DATABASE, "ROLLBACK"))).getFirst())));
  }

  /** One page: the key to go on from or nil, and the items. It is empty if the cluster is too old for the key space. */
  public List<RespReply> scan(OrderedKeySpace space, byte[] from, byte[] to, Object... options) throws IOException {
    try {
      return ReplyParts.items(call(space.command("SCAN"), from, to, List.of(options)));
    } catch (Refusal refusal) {
      if (space.isOptional() && refusal.isUnknownCommand()) return List.of(RespReply.NIL, RespReply.EMPTY_ARRAY);
      throw refusal;
    }
  }

  /** True for an {@linkplain OrderedKeySpace#isOptional optional} key space that the user may not read. */
  public boolean hides(OrderedKeySpace space) throws IOException {
    // The range is empty.
    return space.isOptional()
        && pipeline(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, space.command("SCAN"), "a", "a"))).getFirst()
            .is(ErrorKind.NO_PERMISSION);
  }

  /** Through all regions. An empty {@code end} is beyond the last key. */
  public void deleteRange(OrderedKeySpace space, byte[] start, byte[] end) throws IOException {
    for (RespReply from = RespReply.bulk(start); !(from instanceof RespReply.Nil);)
      from = call(space.command("DELRANGE"), ReplyParts.bytes(from), end);
  }

  /** Locks and deleted keys count. */
  public boolean hasRows(OrderedKeySpace space) throws IOException {
    for (RespReply from = RespReply.bulk(""); !(from instanceof RespReply.Nil);) {
      List<RespReply> page = scan(space, ReplyParts.bytes(from), new byte[0], "COUNT", 1,
          space.keepsVersions() ? List.of("KEYSONLY", "WITHABSENT") : List.of());
      if (!ReplyParts.items(page.getLast()).isEmpty()) return true;
      from = page.getFirst();
    }
    return false;
  }

  public boolean hasRedisKeys() throws IOException {
    // Outside a block, most nodes show no keys on their port for cluster clients.
    return keyspaceInBlock().contains("keys=");
  }

  /** The text of INFO keyspace, with exact figures. */
  public String keyspace() throws IOException {
    String info = ReplyParts.text(call("INFO", "keyspace"));
    return info.contains("vertikv_keyspace_estimated:1") ? keyspaceInBlock() : info;
  }

  private String keyspaceInBlock() throws IOException {
    RespReply info = patiently(() -> {
      List<RespReply> replies = once(
          List.of(WriteCommand.of(0, "MULTI"), WriteCommand.of(0, "INFO", "keyspace"), WriteCommand.of(0, "EXEC")));
      for (RespReply reply : replies) Refusal.unless(reply);
      return Refusal.unless(ReplyParts.items(replies.getLast()).getFirst());
    });
    return ReplyParts.text(info);
  }

  /** Commands on one that the cluster has not must not be sent: they would run in another. */
  public boolean hasDatabase(int number) throws IOException {
    if (databases.contains(number)) return true;
    boolean has = patiently(() -> {
      RespReply reply = once(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, "SELECT", number))).getFirst();
      if (reply.is(ErrorKind.NO_DATABASE)) return false;
      Refusal.unless(reply);
      db = number;
      return true;
    });
    if (has) databases.add(number);
    return has;
  }

  /** A reply for each; errors that stay are among them. From the first that does not stay on, all are sent again, so their order holds. */
  public List<RespReply> pipeline(List<WriteCommand> commands) throws IOException {
    List<RespReply> replies = new ArrayList<>(commands.size());
    return patiently(() -> {
      for (RespReply reply : onceOrFenced(commands.subList(replies.size(), commands.size())))
        replies.add(Refusal.isPassing(reply) ? Refusal.unless(reply) : reply);
      return replies;
    });
  }

  /** As {@link #once}, but an unknown outcome spends the token. */
  private List<RespReply> onceOrFenced(List<WriteCommand> commands) throws IOException {
    if (opener.token() == null) return once(commands);
    connect();
    List<RespReply> replies;
    try {
      replies = exchange(commands);
    } catch (IOException broken) {
      opener.token().spend(writer);
      throw broken;
    }
    if (hasUnknown(replies)) opener.token().spend(writer);
    if (!opener.token().isSpent(writer)) return replies;
    // Another connection may have renewed the token meanwhile, so that the fence has refused these commands.
    return replies.stream()
        .map(reply -> reply.is(ErrorKind.INCOMPLETE_COPY) || reply.is(ErrorKind.READ_ONLY) ? TOKEN_CHANGED : reply)
        .toList();
  }

  /** Of a link {@link #forLoad}: true once a try may still run, because it had neither a token nor a deadline. */
  public boolean mayRunLate() {
    return mayRunLate;
  }

  static boolean hasUnknown(List<RespReply> replies) {
    return replies.stream().anyMatch(reply -> reply.is(ErrorKind.UNKNOWN));
  }

  /** Sends them once, whatever comes of them. */
  public List<RespReply> once(List<WriteCommand> commands) throws IOException {
    connect();
    return deadline == null ? exchange(commands) : exchangeBeforeDeadline(commands);
  }

  private List<RespReply> exchangeBeforeDeadline(List<WriteCommand> commands) throws IOException {
    while (!deadline.renew(this::exchange)) {
      close();
      connect();
    }
    // The interrupt could end the read of the reply, and the deadline would have to be waited out.
    if (Thread.currentThread().isInterrupted()) throw interrupted();
    long beganNanos = runtime().nanoTime();
    List<RespReply> replies;
    try {
      replies = exchange(commands);
    } catch (IOException broken) {
      mayRunLate |= !deadline.awaitEnd();
      throw broken;
    }
    deadline.answered(beganNanos, replies);
    if (hasUnknown(replies)) mayRunLate |= !deadline.awaitEnd();
    deadline.checkMisses(patience);
    return replies;
  }

  private void connect() throws IOException {
    long current = opener.token() == null ? WriteFence.CLIENTS : opener.token().current();
    if (link == null) {
      link = opener.open();
      db = 0;
      writer = WriteFence.CLIENTS;
      if (deadline != null) deadline.connected();
    }
    if (writer == current) return;
    Refusal
        .unless(exchange(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, "STANDBY", "WRITER", current))).getFirst());
    writer = current;
  }

  private List<RespReply> exchange(List<WriteCommand> commands) throws IOException {
    List<List<byte[]>> sent = new ArrayList<>(commands.size());
    BitSet selects = new BitSet();
    for (WriteCommand command : commands) {
      if (command.db() != WriteCommand.NO_DATABASE && command.db() != db) {
        selects.set(sent.size());
        sent.add(WriteCommand.of(0, "SELECT", db = command.db()).words());
      }
      sent.add(command.words());
    }
    try {
      link.send(sent);
      List<RespReply> replies = new ArrayList<>(commands.size());
      for (int i = 0; i < sent.size(); i++) {
        if (selects.get(i)) Refusal.unless(link.in().reply());
        else replies.add(link.in().reply());
      }
      return replies;
    } catch (IOException broken) {
      close();
      throw broken;
    }
  }

  /** Tries until it succeeds, is refused for good, or has failed for too long. */
  public <T> T patiently(Attempt<T> attempt) throws IOException {
    long deadlineNanos = runtime().nanoTime() + patience.toNanos();
    long lockDeadlineNanos = runtime().nanoTime() + LOCK_PATIENCE_FACTOR * patience.toNanos();
    Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
    while (true) {
      try {
        return attempt.run();
      } catch (IOException failure) {
        boolean stays = failure instanceof Refusal refusal && !refusal.isPassing()
            || failure instanceof ProtocolException || failure instanceof WriterToken.Lost
            || failure instanceof WriteDeadline.Unmet;
        // One slow try may use up the patience, and the next has a longer deadline.
        if (failure instanceof Refusal refusal
            && (refusal.is(ErrorKind.LOCK_TIMEOUT) || refusal.is(ErrorKind.PAST_DEADLINE))
            && runtime().nanoTime() - lockDeadlineNanos < 0)
          deadlineNanos = runtime().nanoTime() + patience.toNanos();
        if (stays || runtime().nanoTime() - deadlineNanos > 0) throw failure;
      }
      runtime().pause(backoff.nextMillis());
    }
  }

  /**
   * Sleeps in real time. Code that the simulator runs uses {@link CopyRuntime#pause}.
   *
   * @throws InterruptedIOException the thread is to end; it stays marked so
   */
  public static void pause(long millis) throws InterruptedIOException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException interrupted) {
      throw interrupted();
    }
  }

  /** For who has caught an {@link InterruptedException}. */
  public static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("it was stopped");
  }

  @Override
  public void close() throws IOException {
    RespLink open = link;
    link = null;
    if (open != null) open.close();
  }
}
