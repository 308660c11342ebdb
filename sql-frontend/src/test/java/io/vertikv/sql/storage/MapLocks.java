package io.vertikv.sql.storage;

import io.vertikv.client.Reply;
import io.vertikv.txn.named.LockQuota;
import io.vertikv.txn.named.NamedLock;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.named.NamedLocks;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The lock tables of a {@link MapStorage}'s region, which are a real leader's. Any thread may ask; all else runs on one event loop. */
final class MapLocks {
  private static final long TICK_MILLIS = 50;
  private static final long RANGE_VERSION = 1;
  private static final int NAME_DIGITS = 16;
  /** A request for rows has the version of the region's range here. */
  private static final int VERSION_AT = 6;

  private final Context loop;
  private final NamedLocks<Runnable> ofCluster = NamedLocks.ofCluster();
  private final NamedLocks<Runnable> ofRows = NamedLocks.ofRows(new LockQuota());
  private final RandomGenerator random = new SplittableRandom(1);
  private final CompletableFuture<Void> firstRowWait = new CompletableFuture<>();
  private boolean ticks;

  MapLocks(Context loop) {
    this.loop = loop;
    for (NamedLocks<Runnable> table : List.of(ofCluster, ofRows)) table.begin(1, false, System.nanoTime());
  }

  /** @param words of SQL.LOGIN LOCKS */
  Future<Reply> ask(List<String> words) {
    boolean isForRows = words.size() > VERSION_AT;
    NamedLockRequest request = new NamedLockRequest(Long.parseLong(words.get(1)), Long.parseLong(words.get(2)),
        Long.parseLong(words.get(3)), NamedLockRequest.Verb.valueOf(words.get(4)), locks(words.get(5)));
    Promise<Reply> reply = Promise.promise();
    loop.runOnContext(_ -> {
      if (isForRows && Long.parseLong(words.get(VERSION_AT)) != RANGE_VERSION) reply.complete(moved());
      else answer(isForRows ? ofRows : ofCluster, request, reply);
      runWoken();
    });
    return reply.future();
  }

  CompletableFuture<Void> firstRowWait() {
    return firstRowWait;
  }

  /** The caller holds the monitor of the storage, so a session that gets the lock later also reads later. */
  synchronized boolean passRowLock(long name) {
    return ofRows.pass(name, System.nanoTime());
  }

  private static List<NamedLock> locks(String text) {
    List<NamedLock> locks = new ArrayList<>();
    for (int at = 0; at < text.length(); at += NAME_DIGITS + 1)
      locks.add(new NamedLock(HexFormat.fromHexDigitsToLong(text, at, at + NAME_DIGITS),
          HexFormat.fromHexDigit(text.charAt(at + NAME_DIGITS))));
    return locks;
  }

  private static Reply moved() {
    return new Reply.Items(List.of(new Reply.Text(Buffer.buffer("MOVED")), new Reply.Int(0), new Reply.Int(0),
        new Reply.Int(RANGE_VERSION), new Reply.Text(Buffer.buffer()), new Reply.Text(Buffer.buffer(new byte[]{-1}))));
  }

  private synchronized NamedLockRequest.Response respond(NamedLocks<Runnable> table, NamedLockRequest request) {
    return table.ask(request, System.nanoTime(), random::nextLong);
  }

  private void answer(NamedLocks<Runnable> table, NamedLockRequest request, Promise<Reply> reply) {
    NamedLockRequest.Response response = respond(table, request);
    if (response == null) {
      table.park(() -> answer(table, request, reply));
      if (table == ofRows) firstRowWait.complete(null);
      return;
    }
    List<Long> details = request.verb() == NamedLockRequest.Verb.LEASE
        ? List.of(System.currentTimeMillis(), 0L)
        : response.blockers();
    Stream<Reply> numbers = Stream.concat(Stream.of(response.lease(), response.term()), details.stream())
        .map(Reply.Int::new);
    reply.complete(new Reply.Items(
        Stream.concat(Stream.of(new Reply.Text(Buffer.buffer(response.status().name()))), numbers).toList()));
  }

  private synchronized void tick() {
    ofCluster.tick(System.nanoTime());
    ofRows.tick(System.nanoTime());
  }

  private void runWoken() {
    List<Runnable> woken = new ArrayList<>();
    do {
      woken.clear();
      ofCluster.drainTo(woken);
      ofRows.drainTo(woken);
      woken.forEach(Runnable::run);
    } while (!woken.isEmpty());
    if (ticks || (ofCluster.isEmpty() && ofRows.isEmpty())) return;
    ticks = true;
    loop.owner().setTimer(TICK_MILLIS, _ -> {
      ticks = false;
      tick();
      runWoken();
    });
  }
}
