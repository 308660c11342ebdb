package io.vertikv.sql.login;

import io.vertikv.client.VertikvException;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.parsetools.RecordParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** A connection to a node for commands whose replies are single lines. Any thread may ask; all else runs on one event loop. */
final class ControlLink {
  private static final int LINE_BYTES_MAX = 8 << 10;

  private final Context loop;
  private final Consumer<String> news;
  private final Deque<Promise<String>> unanswered = new ArrayDeque<>();
  private ClusterAccess.NodeWire wire;
  private SqlError lost;

  private ControlLink(Context loop, Consumer<String> news) {
    this.loop = loop;
    this.news = news;
  }

  /** On the loop. @param news takes what the node says unasked */
  static Future<ControlLink> open(Context loop, ClusterAccess cluster, int node, Consumer<String> news) {
    ControlLink link = new ControlLink(loop, news);
    RecordParser lines = RecordParser.newDelimited("\r\n", line -> link.received(line.toString()))
        .maxRecordSize(LINE_BYTES_MAX).exceptionHandler(_ -> link.close());
    Promise<ControlLink> opened = Promise.promise();
    cluster.open(node, bytes -> loop.runOnContext(_ -> lines.handle(bytes)), link::close)
        .onComplete(wire -> loop.runOnContext(_ -> {
          link.wire = wire;
          opened.complete(link);
        }), failure -> loop.runOnContext(_ -> opened.fail(unavailable(failure.getMessage()))));
    return opened.future();
  }

  boolean isLost() { return lost != null; }

  /** Fails with a {@link SqlError}. A reply that takes longer closes the link. */
  Future<String> ask(long millisMax, String... words) {
    Buffer command = Buffer.buffer("*" + words.length + "\r\n");
    for (String word : words)
      command.appendString("$" + word.getBytes(StandardCharsets.UTF_8).length + "\r\n" + word + "\r\n");
    Promise<String> reply = Promise.promise();
    loop.runOnContext(_ -> {
      if (isLost()) {
        reply.fail(lost);
        return;
      }
      long timer = loop.owner().setTimer(millisMax, _ -> close());
      reply.future().onComplete(_ -> loop.owner().cancelTimer(timer));
      unanswered.add(reply);
      wire.write(command);
    });
    return reply.future();
  }

  private void received(String line) {
    String text = line.substring(Math.min(1, line.length()));
    if (line.startsWith("+!")) news.accept(text.substring(1));
    // A node that turns a connection away says why at once.
    else if (unanswered.isEmpty()) lose(refusal(text));
    else if (line.startsWith("+")) unanswered.remove().complete(text);
    else unanswered.remove().fail(refusal(text));
  }

  private static SqlError refusal(String text) {
    VertikvException failure = VertikvException.of(text);
    return switch (failure.kind()) {
      case LOGIN_REFUSED -> SqlState.INVALID_PASSWORD.error(text);
      case NO_PERMISSION, PROTECTED_MODE -> SqlState.INVALID_AUTHORIZATION_SPECIFICATION.error(text);
      case USER_CONNECTIONS -> SqlState.TOO_MANY_CONNECTIONS.error(text);
      case UNKNOWN_COMMAND -> SqlError.unsupported("SCRAM with a node of an older release");
      default -> new SqlError(SqlState.CANNOT_CONNECT_NOW, unavailable(text).getMessage(), failure);
    };
  }

  private static SqlError unavailable(String why) {
    return SqlState.CANNOT_CONNECT_NOW.error("no node takes the login: " + why);
  }

  /** Any thread. */
  void close() {
    loop.runOnContext(_ -> lose(unavailable("the connection has ended, or got no answer")));
  }

  private void lose(SqlError why) {
    if (isLost()) return;
    lost = why;
    if (wire != null) wire.close();
    while (!unanswered.isEmpty()) unanswered.remove().fail(why);
  }
}
