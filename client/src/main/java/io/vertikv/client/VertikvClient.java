package io.vertikv.client;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * A cluster of VertiKV, for a program that shares its event bus (docs/event-bus.md tells how to join it). Costs nothing to make,
 * holds nothing, need not be closed.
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
    return new VertikvClient(vertx, new Line(vertx.eventBus(), options));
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
    return line.ask(words);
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
  public RawClient raw() { return new RawClient(line); }

  public TransactionClient transactions() { return new TransactionClient(vertx, line); }

  public ChangeClient changes() { return new ChangeClient(line); }
}
