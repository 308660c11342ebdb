package io.vertikv.client;

import io.vertikv.client.query.Accumulator;
import io.vertikv.client.query.Aggregate;
import io.vertikv.client.query.Filter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** The reads of raw keys, which are the same inside a {@link RawTransaction} and outside of one, in a {@link RawClient}. */
public abstract sealed class RawReader permits RawClient, RawTransaction {
  final Vertx vertx;

  RawReader(Vertx vertx) { this.vertx = vertx; }

  /** @param atomic the command reads one key */
  abstract Future<Reply> read(List<Buffer> command, RawLine.Effect effect, boolean atomic);

  /** Null when there is none. */
  public Future<Buffer> get(Buffer key) {
    return read(Command.of("RAW.GET", key), RawLine.Effect.READ, true).map(Reply::bytes);
  }

  /** In the order of the keys, null where there is none. */
  public Future<List<Buffer>> getAll(List<Buffer> keys) {
    if (keys.isEmpty()) return Future.succeededFuture(List.of());
    return read(Command.of("RAW.MGET", keys.toArray(Buffer[]::new)), RawLine.Effect.READ, keys.size() == 1)
        .map(RawReader::values);
  }

  static List<Buffer> values(Reply reply) { return reply.items().stream().map(Reply::bytes).toList(); }

  /** How long the key has left; -1: for ever, -2: there is none. */
  public Future<Long> ttlMillis(Buffer key) {
    return read(Command.of("RAW.PTTL", key), RawLine.Effect.READ, true).map(Reply::integer);
  }

  /** The first entries of the range, at most so many. */
  public Future<List<KeyValue>> scan(RawRange range, int limit) {
    return scan(Scan.of(range).limit(Math.max(0, limit)));
  }

  /** The last entries of the range, at most so many, the very last first. */
  public Future<List<KeyValue>> scanBackwards(RawRange range, int limit) {
    return scan(Scan.of(range).backwards().limit(Math.max(0, limit)));
  }

  /** Collects all entries in memory; for many, use {@link #stream}. */
  public Future<List<KeyValue>> scan(Scan scan) {
    List<KeyValue> found = new ArrayList<>();
    return repeat(scan, rest -> page(rest).map(page -> {
      found.addAll(page.entries());
      return page.rest();
    })).map(found);
  }

  /** One request of a scan. */
  public Future<Scan.Page> page(Scan scan) {
    if (scan.wantsNothing()) return Future.succeededFuture(new Scan.Page(List.of(), null));
    // In a transaction, the node may read one page in several steps.
    return read(scan.command(), scan.effect(), false).map(scan::page);
  }

  /**
   * Starts when it is given a handler, and stops for good when that is set to null. It reads one page ahead. A failure, or an
   * exception of the handler, goes to the exception handler and ends the stream without a call of the end handler.
   */
  public ReadStream<KeyValue> stream(Scan scan) {
    return new ScanStream(vertx.getOrCreateContext(), this, scan);
  }

  public Future<Long> count(RawRange range) { return count(range, null); }

  /** @param filter null: all keys */
  public Future<Long> count(RawRange range, Filter filter) {
    return aggregate(range, filter, Aggregate.count()).map(results -> (Long) results.get(0));
  }

  /**
   * Has the regions compute the aggregates in one pass. Returns one {@link Accumulator#result} for each.
   *
   * @param filter null: all keys
   */
  public Future<List<Object>> aggregate(RawRange range, Filter filter, Aggregate... aggregates) {
    if (aggregates.length == 0 || aggregates.length > Aggregate.PER_COMMAND_MAX)
      throw new IllegalArgumentException("a call takes 1 to " + Aggregate.PER_COMMAND_MAX + " aggregates");
    List<Buffer> words = Arrays.stream(aggregates).flatMap(each -> each.words().stream()).toList();
    List<Accumulator> sums = Arrays.stream(aggregates).map(Aggregate::start).toList();
    return repeat(range, rest -> {
      List<Buffer> command = Command.of("RAW.AGGREGATE", rest.from(), rest.to());
      command.addAll(words);
      return read(Command.where(command, filter), RawLine.Effect.SCAN, false).map(page -> {
        for (int i = 0; i < sums.size(); i++) sums.get(i).merge(item(page.items().get(i + 1)));
        return rest.after(page.items().get(0));
      });
    }).map(done -> sums.stream().map(Accumulator::result).toList());
  }

  private static Object item(Reply reply) {
    if (reply instanceof Reply.Int number) return number.integer();
    return reply instanceof Reply.Items ? values(reply) : reply.bytes();
  }

  public Future<Checksum> checksum(RawRange range) {
    Checksum[] sum = {new Checksum(0, 0, 0)};
    return repeat(range,
        rest -> read(Command.of("RAW.CHECKSUM", rest.from(), rest.to()), RawLine.Effect.SCAN, false).map(page -> {
          List<Reply> items = page.items();
          sum[0] = sum[0].plus(new Checksum(items.get(1).integer(), items.get(2).integer(), items.get(3).integer()));
          return rest.after(items.get(0));
        })).map(done -> sum[0]);
  }

  /** @param step does one part, and returns what is left; null: nothing */
  static <T> Future<Void> repeat(T all, Function<T, Future<T>> step) {
    Promise<Void> over = Promise.promise();
    next(all, step, over);
    return over.future();
  }

  /** Not one future composed of the next: thousands of them would end each other, deeper and deeper on the stack. */
  private static <T> void next(T rest, Function<T, Future<T>> step, Promise<Void> over) {
    step.apply(rest).onComplete(left -> {
      if (left == null) over.complete();
      else next(left, step, over);
    }, over::fail);
  }
}
