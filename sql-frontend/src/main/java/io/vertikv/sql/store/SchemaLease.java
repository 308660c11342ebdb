package io.vertikv.sql.store;

import io.vertikv.client.RawMode;
import io.vertikv.client.Reply;
import io.vertikv.client.lock.LockChannel;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.client.lock.LockLink;
import io.vertikv.client.lock.LockOwner;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lease of one process on the schema. While the process has it, no session changes the catalog or holds a strong lock on a table. So
 * transactions need not read the catalog's version, and keep their weak locks on tables in the process. The lease is a shared named
 * lock, which is returned as soon as another session wants it. Without it, transactions are as correct, but ask the first region for
 * their table locks and read the version. Any thread; its monitor also guards the {@link LocalTableLocks}.
 */
final class SchemaLease {
  /** A session holds this lock while it changes the catalog or has a strong lock on a table. The lock excludes only the leases. */
  static final LockClaim ENDING = new LockClaim(0, LockClaim.Mode.ROW_EXCLUSIVE);

  private static final Logger LOG = LoggerFactory.getLogger(SchemaLease.class);
  private static final LockClaim SHARED = new LockClaim(0, LockClaim.Mode.SHARE);
  /** The leader ends a silent lease after five seconds. The difference covers the drift between monotonic clocks. */
  private static final long USABLE_MILLIS = 3_500;
  private static final long USABLE_NANOS = USABLE_MILLIS * 1_000_000;
  /** So long after a commit was sent, its deadline has passed in every region. */
  private static final long COMMIT_NANOS_MAX = 5_000_000_000L;
  private static final long RETRY_NANOS = 100_000_000L;
  private static final long IDLE_NANOS_MAX = 60_000_000_000L;
  /** The version is read again, because a client of the Redis port can replace the keys of SQL without a lock. */
  private static final long VERSION_AGE_NANOS_MAX = 1_000_000_000L;
  /** Stands for the number of the cluster's settings while clients may not write. The catalog of a standby changes without a lock. */
  private static final long FENCED = -1;
  private static final int REPLY_ITEMS = 5;

  private enum State { ASKED, HELD, RETURNING, ENDED }

  /** The catalog has had this version, and no counter has been set, since the object was made and for as long as it is valid. */
  static final class Grant {
    private final Tenure tenure;
    private final Buffer version;
    private final Object token = new Object();

    private Grant(Tenure tenure, Buffer version) {
      this.tenure = tenure;
      this.version = version;
    }

    Buffer version() { return version; }

    /** Stands for this grant in comparisons. A kept grant would keep the session that asked for the lease in memory, with its connection. */
    Object token() {
      return token;
    }

    boolean isValid() { return tenure.grant == this && tenure.isConfirmed(); }

    /** Returns the commit's deadline on the clock of the lease's leader, or 0 if the grant has ended. Unless it has, {@link #endCommit} must follow. */
    long beginCommit() {
      return tenure.beginCommit(this);
    }

    /** @param isSettled false if the commit may still take effect */
    void endCommit(boolean isSettled) {
      tenure.endCommit(isSettled);
    }
  }

  private final LongSupplier nanos;
  /** The lease has no connection of its own, so the sessions take turns in carrying its requests. */
  private final SequencedSet<LocalTableLocks> sessions = new LinkedHashSet<>();
  /** Null: the process neither has the lease nor asks for it. */
  private volatile Tenure current;
  private long nextTryNanos;

  SchemaLease(LongSupplier nanos) {
    this.nanos = nanos;
    nextTryNanos = nanos.getAsLong();
  }

  /** Null unless the lease vouches for this catalog. */
  Grant grantFor(StoredCatalog catalog) {
    Tenure tenure = current;
    Grant grant = tenure == null ? null : tenure.grant;
    return grant != null && catalog.admitsLeases() && grant.version.equals(catalog.version()) && tenure.isConfirmed()
        ? grant
        : null;
  }

  /** A transaction has read the version. If that differs, the lease vouches for none until it has read the version itself. */
  void saw(Buffer version) {
    Tenure tenure = current;
    if (tenure == null || !(tenure.grant instanceof Grant grant) || grant.version.equals(version)) return;
    synchronized (this) {
      tenure.grant = null;
    }
  }

  /** Under the monitor. True if the session may keep weak locks in the process. */
  boolean admits(LocalTableLocks session) {
    if (!isUsable()) return false;
    sessions.add(session);
    current.usedNanos = nanos.getAsLong();
    return true;
  }

  /** Under the monitor. */
  boolean isUsable() {
    return current != null && current.state == State.HELD && current.isConfirmed();
  }

  /** Under the monitor, while sessions have locks in the process. It completes when the leader has answered a renewal. */
  Future<Void> nextAnswer() {
    return current.nextAnswer.future();
  }

  /** Asks for the lease, unless that is under way or has just been refused. It never fails. @param id random */
  synchronized Future<Void> acquire(LocalTableLocks session, long id) {
    if (current != null || nanos.getAsLong() - nextTryNanos < 0) return Future.succeededFuture();
    sessions.addFirst(session);
    Tenure tenure = new Tenure(session.link(), id);
    current = tenure;
    tenure.renew();
    return tenure.ready.future();
  }

  /** Before the session's connection closes. The last session returns the lease. It never fails. */
  synchronized Future<Void> leave(LocalTableLocks session) {
    if (!sessions.contains(session)) return Future.succeededFuture();
    Tenure tenure = current;
    boolean carried = tenure != null && tenure.carriers.contains(session);
    Future<Void> returned = tenure != null && sessions.size() == 1
        ? tenure.end(tenure.hasNoCommits())
        : Future.succeededFuture();
    sessions.remove(session);
    if (carried && tenure != null && (tenure.state == State.ASKED || tenure.state == State.HELD)) tenure.renew();
    return returned;
  }

  /** The time from one request for the lease to its return or loss. All but the volatile fields are guarded by the lease's monitor. */
  private final class Tenure implements LockLink {
    private final LockLink timers;
    private final LockOwner owner;
    private final LockChannel channel;
    /** A session is here once for each request that has no answer yet. */
    private final List<LocalTableLocks> carriers = new ArrayList<>();
    private final Promise<Void> ready = Promise.promise();
    private Promise<Void> nextAnswer = Promise.promise();
    private State state = State.ASKED;
    private volatile Grant grant;
    private volatile long usableUntilNanos = nanos.getAsLong();
    private long usedNanos = nanos.getAsLong();
    private long deadlineMillis;
    private long settings = FENCED;
    private int renewals;
    private boolean readsVersion;
    private long versionReadNanos;
    private int commits;
    private long unsettledUntilNanos = nanos.getAsLong();
    private int transfers;
    private long returnByNanos;

    Tenure(LockLink timers, long id) {
      this.timers = timers;
      owner = new LockOwner(LockOwner.id(id, 0));
      channel = new LockChannel(this, owner, SchemaLease.this, this::observe);
    }

    @Override
    public Future<Reply> ask(List<String> arguments) {
      if (sessions.isEmpty()) return Future.failedFuture(new IllegalStateException("the process has no session"));
      return carried(carrier -> carrier.ask(arguments));
    }

    /** A session may have been killed, lack a right or wait for its user's limits, so one that owes an answer is passed over. */
    private <T> Future<T> carried(Function<SessionLink, Future<T>> request) {
      LocalTableLocks carrier = sessions.stream().filter(each -> !carriers.contains(each)).findFirst()
          .orElse(sessions.getFirst());
      sessions.addLast(carrier);
      carriers.add(carrier);
      return request.apply(carrier.link()).andThen(_ -> {
        synchronized (SchemaLease.this) {
          carriers.remove(carrier);
        }
      });
    }

    @Override
    public void after(long millis, Runnable task) { timers.after(millis, task); }

    @Override
    public long nanoTime() { return nanos.getAsLong(); }

    private void later(Runnable task) {
      after(LockOwner.RENEW_MILLIS, () -> {
        synchronized (SchemaLease.this) {
          task.run();
        }
      });
    }

    boolean isConfirmed() { return nanos.getAsLong() - usableUntilNanos < 0; }

    private boolean isHeld() {
      synchronized (SchemaLease.this) {
        return state == State.HELD;
      }
    }

    void renew() {
      int renewal = ++renewals;
      channel.lease(SHARED).onComplete(outcome -> {
        if (renewal != renewals || (state != State.ASKED && state != State.HELD)) return;
        Promise<Void> answered = nextAnswer;
        nextAnswer = Promise.promise();
        if (outcome.succeeded()) answered(outcome.result());
        else if (state == State.ASKED) refused();
        else
          later(() -> {
            if (renewal == renewals && state == State.HELD) renew();
          });
        answered.handle(outcome.mapEmpty());
      });
    }

    private void observe(List<Reply> reply) {
      if (reply.size() < REPLY_ITEMS || !List.of("GRANTED", "WANTED").contains(reply.getFirst().text())) return;
      deadlineMillis = reply.get(3).integer() + USABLE_MILLIS;
      if (settings != reply.get(4).integer()) grant = null;
      settings = reply.get(4).integer();
    }

    private void answered(LockOwner.Result result) {
      if (result != LockOwner.Result.GRANTED && result != LockOwner.Result.WANTED) {
        refused();
        return;
      }
      state = State.HELD;
      usableUntilNanos = owner.confirmedNanos() + USABLE_NANOS;
      boolean isIdle = nanos.getAsLong() - usedNanos > IDLE_NANOS_MAX
          && sessions.stream().noneMatch(LocalTableLocks::hasLocal);
      if (result == LockOwner.Result.WANTED || isIdle) {
        beginReturn();
        return;
      }
      if (settings == FENCED) ready.tryComplete();
      else if (!readsVersion && (grant == null || nanos.getAsLong() - versionReadNanos > VERSION_AGE_NANOS_MAX))
        readVersion();
      renew();
    }

    private void refused() {
      nextTryNanos = nanos.getAsLong() + RETRY_NANOS;
      sessions.forEach(LocalTableLocks::loseLocal);
      end(true);
    }

    private void readVersion() {
      long settingsBefore = settings;
      readsVersion = true;
      versionReadNanos = nanos.getAsLong();
      carried(carrier -> settledVersion(carrier.storage(), this::isHeld)).onComplete(read -> {
        synchronized (SchemaLease.this) {
          readsVersion = false;
          if (read.failed()) LOG.debug("the lease could not read the catalog's version: {}", read.cause().getMessage());
          else if (state == State.HELD && settings == settingsBefore
              && !Objects.equals(grant == null ? null : grant.version, read.result()))
            grant = read.result() == null ? null : new Grant(this, read.result());
          ready.tryComplete();
        }
      });
    }

    // ---- commits

    long beginCommit(Grant used) {
      synchronized (SchemaLease.this) {
        if (!used.isValid()) return 0;
        commits++;
        return deadlineMillis;
      }
    }

    void endCommit(boolean isSettled) {
      synchronized (SchemaLease.this) {
        commits--;
        if (!isSettled) unsettledUntilNanos = nanos.getAsLong() + COMMIT_NANOS_MAX;
        returnIfDone();
      }
    }

    boolean hasNoCommits() { return commits == 0 && nanos.getAsLong() - unsettledUntilNanos >= 0; }

    // ---- the end

    /** The sessions' locks go to the first region before the lease does, so that its next holder finds them there. */
    private void beginReturn() {
      state = State.RETURNING;
      grant = null;
      returnByNanos = nanos.getAsLong() + COMMIT_NANOS_MAX;
      List<LocalTableLocks> holders = sessions.stream().filter(LocalTableLocks::hasLocal).toList();
      transfers = holders.size();
      for (LocalTableLocks holder : holders) {
        holder.transfer(() -> state == State.RETURNING && channel.isCertain()).onComplete(_ -> {
          transfers--;
          returnIfDone();
        });
      }
      ready.tryComplete();
      awaitReturn();
    }

    private void awaitReturn() {
      returnIfDone();
      if (state == State.RETURNING) later(this::awaitReturn);
    }

    private void returnIfDone() {
      if (state == State.RETURNING && ((transfers == 0 && hasNoCommits()) || nanos.getAsLong() - returnByNanos >= 0))
        end(true);
    }

    /** @param releases else the leader ends the lease when its time is over */
    Future<Void> end(boolean releases) {
      state = State.ENDED;
      grant = null;
      current = null;
      Future<Void> released = releases ? channel.release(List.of(SHARED)) : Future.succeededFuture();
      ready.tryComplete();
      return released.andThen(_ -> channel.close());
    }
  }

  /**
   * The version, once no change of the schema can commit any more. A session that has lost its lock {@link #ENDING} may still have a
   * commit under way, and has left its mark. That commit fails if the mark is deleted. Null: there was a mark, or there is no catalog.
   */
  private static Future<Buffer> settledVersion(Storage storage, BooleanSupplier isHeld) {
    return storage.getAll(List.of(SqlKeys.VERSION, SqlKeys.CHANGING)).compose(values -> {
      if (values.getLast() == null) return Future.succeededFuture(values.getFirst());
      // Once the lease is returned, the mark may be that of a change that has its lock.
      if (!isHeld.getAsBoolean()) return Future.succeededFuture();
      return deleteMark(storage.begin(RawMode.SERIALIZABLE), values.getLast()).mapEmpty();
    });
  }

  /** A later mark belongs to a change that has its lock. */
  private static Future<Void> deleteMark(StorageTransaction open, Buffer mark) {
    return open.get(SqlKeys.CHANGING)
        .compose(stored -> mark.equals(stored) ? open.delete(SqlKeys.CHANGING) : Future.succeededFuture())
        .compose(_ -> open.commit()).eventually(open::rollback);
  }
}
