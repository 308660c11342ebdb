package io.vertikv.client;

import io.vertikv.client.tcp.TcpOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * A cluster of VertiKV, reached over TCP ({@link #connect}) or over its event bus ({@link #create}). Both offer the same calls.
 * A program needs one client, which all its threads may share. See docs/use/java-client.md.
 */
public final class VertikvClient {
  private final Vertx vertx;
  private final Line line;

  private VertikvClient(Vertx vertx, Line line) {
    this.vertx = vertx;
    this.line = line;
  }

  public static VertikvClient create(Vertx vertx) { return create(vertx, ClientOptions.defaults()); }

  /** @param vertx of the application, clustered with the servers */
  public static VertikvClient create(Vertx vertx, ClientOptions options) {
    return new VertikvClient(vertx, new BusLine(vertx.eventBus(), options));
  }

  /** Over TCP, without TLS or a password. @param addresses Redis ports of nodes, such as {@code db1:6379} */
  public static Future<VertikvClient> connect(Vertx vertx, String... addresses) {
    return connect(vertx, TcpOptions.of(addresses), ClientOptions.defaults());
  }

  /**
   * Over TCP. Succeeds when one node has accepted the client; fails with {@link FailureCode#NO_SERVER} or
   * {@link FailureCode#NOT_AUTHENTICATED}. A client that a verticle connects is closed with that verticle.
   */
  public static Future<VertikvClient> connect(Vertx vertx, TcpOptions tcp, ClientOptions options) {
    return TcpLine.connect(vertx, tcp, options).map(line -> new VertikvClient(vertx, line));
  }

  /** Closes the connections, which rolls back open transactions and fails calls that are under way. Does nothing on the event bus. */
  public Future<Void> close() {
    return line.close();
  }

  /**
   * Any command that Redis clients may send, such as {@code command("SET", "user:1", "ada")}; any server runs it. Each is alone in a
   * session of its own: what SELECT, MULTI or WATCH leave behind ends with it.
   */
  public Future<Reply> command(String... words) {
    return command(Command.words(words));
  }

  /** The same with arguments of any bytes. */
  public Future<Reply> command(List<Buffer> words) {
    if (words.isEmpty()) throw new IllegalArgumentException("a command needs a name");
    return line.ask(words, RawLine.Effect.ANY);
  }

  /**
   * Listens to channels, at any server: what anybody publishes at any other is heard too. When the future succeeds, what is published from then on is.
   *
   * @param handler is called with one message after the other
   */
  public Future<Subscription> subscribe(Handler<ChannelMessage> handler, String... channels) {
    return subscribe("SUBSCRIBE", channels, handler);
  }

  /** The same for all channels whose names match, such as {@code news.*}. */
  public Future<Subscription> subscribePatterns(Handler<ChannelMessage> handler, String... patterns) {
    return subscribe("PSUBSCRIBE", patterns, handler);
  }

  private Future<Subscription> subscribe(String command, String[] names, Handler<ChannelMessage> handler) {
    if (names.length == 0) throw new IllegalArgumentException("a subscription needs a channel");
    return new Subscription(vertx, line, Command.of(command, Command.words(names).toArray(new Buffer[0])), handler)
        .begin();
  }

  /** An ordered map of bytes, beside the keys of all commands. */
  public RawClient raw() {
    return new RawClient(vertx, line);
  }

  /** Commands, raw keys and their transactions for threads that may block, such as virtual ones. */
  public BlockingClient blocking() {
    return new BlockingClient(this);
  }

  public TransactionClient transactions() { return new TransactionClient(vertx, line); }

  public ChangeClient changes() { return new ChangeClient(line); }
}
