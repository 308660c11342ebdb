package io.vertikv.resp.session.handler;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.replication.ReplicationMarker;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.client.BlockedCommand;
import io.vertikv.resp.session.operation.BlockingOperation;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.ReplicationWaitHandle;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * WAIT and WAITAOF: their connection takes no further command until all that it has written is on enough stores, or the time is over. Only what was
 * acknowledged counts, so it begins when all commands before it are answered. For WAIT, a Redis replica of this node counts as a store.
 */
public final class ReplicaWait implements BlockedCommand {
  /** Nobody has so many replicas: who wants more waits as well for that many. */
  private static final int STORES_MAX = 250;
  /** A hundred years. */
  private static final long TIMEOUT_MILLIS_MAX = TimeUnit.DAYS.toMillis(36_500);

  /** Where the writes are to be. */
  public enum Where {
    /** In logs: on disks too, where stores sync before they acknowledge. */
    LOGS,
    /** On disks, though stores acknowledge before they sync. */
    DISKS,
    /** Nobody promises anything: only the time can end it. */
    NOWHERE
  }

  /**
   * What is waited for.
   *
   * @param stores  so many, one of them the leader's or another one in its place
   * @param certain so many have all that was acknowledged in any case
   * @param reply   what is answered to so many
   */
  public record Requirement(Where where, long stores, int certain, IntFunction<RespReply> reply) {
    /** The reply where there is no waiting: in a block, a transaction or a script. */
    public RespReply atOnce() {
      return reply.apply(certain);
    }
  }

  private final Session session;
  private final Requirement wish;
  private final ReplyPromise answer;
  private final boolean countsRedis;
  private ReplicationMarker marker = ReplicationMarker.NONE;
  /** The Redis replicas that were counted when the stores were asked. */
  private int redisReplicas;
  /** Null: it has not begun. */
  private ReplicationWaitHandle pending;
  private Loop.Cancellable timer;
  private long untilNanos;
  private boolean over;
  private Release release;
  /** CLIENT UNBLOCK hears whether it was in time. */
  private Consumer<Boolean> unblocker;

  private ReplicaWait(Session session, Requirement wish, boolean countsRedis) {
    this.countsRedis = countsRedis;
    this.session = session;
    this.wish = wish;
    this.answer = session.later();
  }

  /**
   * For a session command.
   *
   * @param timeoutMillis 0: for ever
   */
  public static RespReply of(Session session, Requirement wish, long timeoutMillis) {
    return start(session, wish, false, timeoutMillis);
  }

  /** The same, and the Redis replicas that this node feeds count too. */
  public static RespReply countingRedis(Session session, Requirement wish, long timeoutMillis) {
    return start(session, wish, true, timeoutMillis);
  }

  private static RespReply start(Session session, Requirement wish, boolean countsRedis, long timeoutMillis) {
    boolean waits = !session.isInExec() && session.state().transaction() == null;
    if (wish.stores <= wish.certain || !waits) return wish.atOnce();
    new ReplicaWait(session, wish, countsRedis).begin(timeoutMillis);
    return SessionCommand.LATER;
  }

  private void begin(long timeoutMillis) {
    session.frontEnd().clients().blocked(1);
    session.blocks(this);
    if (over) return;
    untilNanos = session.loop().nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(timeoutMillis, TIMEOUT_MILLIS_MAX));
    if (timeoutMillis > 0) tick();
    session.whenAnswered(this::ask);
  }

  private void tick() {
    long leftNanos = untilNanos - session.loop().nanoTime();
    if (leftNanos <= 0) {
      release(Release.TIMEOUT);
      return;
    }
    long leftMillis = (leftNanos + 999_999) / 1_000_000;
    timer = session.loop().schedule(Math.min(leftMillis, BlockingOperation.TIMER_MILLIS_MAX), this::tick);
  }

  private void ask() {
    if (over) return;
    if (countsRedis) marker = session.frontEnd().replication().mark(true, () -> session.loop().execute(this::recount));
    askStores();
  }

  /** With each Redis replica that has the writes, one store less is needed. */
  private void recount() {
    if (over || release != null || marker.acknowledged() <= redisReplicas) return;
    redisReplicas = marker.acknowledged();
    pending.leave();
    if (wish.stores - redisReplicas <= wish.certain) told(0);
    else askStores();
  }

  private void askStores() {
    int stores = (int) Math.min(wish.stores - redisReplicas, STORES_MAX);
    pending = switch (wish.where) {
      case LOGS -> session.frontLoop().awaitCopies(session.state().lane(), stores, this::told);
      case DISKS -> session.frontLoop().awaitDisks(session.state().lane(), stores, this::told);
      case NOWHERE -> null;
    };
  }

  private void told(int stores) {
    if (!over)
      end(release == Release.ERROR
          ? RespReply.error(BlockingOperation.UNBLOCKED.text())
          : wish.reply.apply(Math.max(wish.certain, stores) + Math.max(redisReplicas, marker.acknowledged())));
  }

  @Override
  public boolean isBlocked() { return !over; }

  @Override
  public void unblock(Release how, Consumer<Boolean> told) {
    if (over || release != null) {
      told.accept(false);
      return;
    }
    unblocker = told;
    release(how);
  }

  @Override
  public void release(Release how) {
    if (over || release != null) return;
    release = how;
    // What was not answered yet is answered before it.
    if (pending == null) told(0);
    else pending.withdraw();
  }

  @Override
  public void leave() {
    if (over) return;
    if (pending != null) pending.leave();
    close();
  }

  private void end(RespReply told) {
    close();
    answer.reply(told);
    session.unblocked();
  }

  private void close() {
    over = true;
    marker.close();
    if (timer != null) timer.cancel();
    session.frontEnd().clients().blocked(-1);
    if (unblocker != null) unblocker.accept(true);
  }
}
