package io.vertikv.example;

import io.vertikv.client.RawRange;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvClient;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A shop that keeps all it knows in VertiKV: visits by plain commands, sales in transactions, receipts under raw keys. */
public final class Shop {
  private static final String RECEIPTS = "receipt:";

  private final VertikvClient client;

  public Shop(VertikvClient client) { this.client = client; }

  /** Tells how many there were. */
  public Future<Long> visit() {
    return client.command("INCR", "visits").map(Reply::integer);
  }

  public Future<Void> stock(String item, int pieces) {
    return client.command("INCRBY", "stock:" + item, Integer.toString(pieces)).mapEmpty();
  }

  /** One piece leaves the stock, order and receipt are there; or nothing of it. Fails when nothing is left. Tells the order's number. */
  public Future<Long> sell(String item, String customer) {
    return client.transactions()
        .run(sale -> sale.command("DECR", "stock:" + item)
            .compose(left -> left.integer() < 0
                ? Future.failedFuture(new IllegalStateException(item + " is sold out"))
                : sale.command("RPUSH", "orders", customer + " " + item))
            .map(Reply::integer)
            .compose(order -> sale.command("RAW.SET", receipt(order), customer + " got " + item).map(order)));
  }

  /** Raw keys lie in the order of their bytes: digits in front keep that of the numbers. */
  private static String receipt(long order) {
    return RECEIPTS + String.format(Locale.ROOT, "%012d", order);
  }

  /** The newest first. */
  public Future<List<String>> lastReceipts(int count) {
    return client.raw().scanBackwards(RawRange.prefix(Buffer.buffer(RECEIPTS)), count)
        .map(found -> found.stream().map(entry -> entry.value().toString()).toList());
  }

  /** Arguments: the cluster's name, the address of this machine, then one or more discovery ports as {@code a:17379}. */
  public static void main(String[] args) {
    if (args.length < 3) throw new IllegalArgumentException("wanted: CLUSTER OWN-ADDRESS SERVER:PORT...");
    ClusterBus.join(args[0], args[1], Arrays.asList(args).subList(2, args.length)).onSuccess(vertx -> {
      Shop shop = new Shop(VertikvClient.create(vertx));
      shop.visit().compose(visits -> shop.stock("apple", 1)).compose(stocked -> shop.sell("apple", "ada"))
          .compose(order -> shop.lastReceipts(5)).onSuccess(System.out::println).onFailure(Throwable::printStackTrace)
          .onComplete(done -> vertx.close()); // nothing may follow: Vert.x has no thread left to run it
    }).onFailure(Throwable::printStackTrace);
  }
}
