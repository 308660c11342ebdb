package io.vertikv.proof.percolator;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.check.stamped.StampedChecker;
import io.vertikv.proof.check.stamped.StampedCommit;
import io.vertikv.proof.check.stamped.StampedRead;
import io.vertikv.store.proto.ProtoWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that move money, read all accounts now, in the past and at resolved timestamps, hold snapshots by service safe points,
 * and increment {@link SwapCounters}. A client that dies is replaced. Accounts begin absent and may be overdrawn, so the total is 0 and
 * transfers insert and delete. A value is the balance and the start timestamp of its writer.
 */
public final class PercolatorBank {
  private static final int KEYS_PER_TRANSFER_MAX = 4;
  private static final int AMOUNT_MAX = 100;
  private static final int AUDITS_PER_HOLD = 5;
  private static final String SERVICE = "bank";
  /** Longer than any step of a clock. */
  private static final long HOLD_SECONDS = TimeUnit.DAYS.toSeconds(30);

  private final ClientLife.World world;
  private final RandomGenerator random;
  private final List<String> accounts;
  private final long lifeMillis;
  private final SwapCounters counters = new SwapCounters();
  private final List<StampedRead> reads = new ArrayList<>();
  private final List<StampedCommit> commits = new ArrayList<>();
  private final AtomicLong committed = new AtomicLong();
  private final Set<Long> doubtfulHolds = new TreeSet<>();
  private long acknowledgedTs;
  /** The newest resolved timestamp that any store has given. */
  private long resolvedTs;
  private int busy;
  /** Null until the stop. */
  private Runnable whenIdle;

  /** @param lifeMillis the collectors' life time: no younger snapshot may be refused */
  public PercolatorBank(ClientLife.World world, int accounts, long lifeMillis) {
    this.world = world;
    this.accounts = IntStream.range(0, accounts).mapToObj(PercolatorBank::account).sorted().toList();
    this.lifeMillis = lifeMillis;
    random = world.random();
  }

  public static String account(int number) { return "account" + number; }

  /** @param restMillis between two tasks of a client, at most */
  public void start(int clients, long restMillis) {
    for (int i = 0; i < clients; i++) repeat(new ClientLife(world), restMillis, this::anyTask);
    repeat(new ClientLife(world), 2 * restMillis, this::count);
    repeat(new ClientLife(world), 6 * lifeMillis, this::hold);
    repeat(new ClientLife(world), lifeMillis, this::auditResolved);
  }

  /** @param idle runs when all clients have ended their tasks; the locks of dead ones are left */
  public void stop(Runnable idle) {
    whenIdle = idle;
    if (busy == 0) idle.run();
  }

  /** After the stop. A request without an answer may have set its safe point after the removal. */
  public void releaseDoubtfulHolds() {
    for (long ts : doubtfulHolds) world.port().holdSafePoint(SERVICE + ts, 0, ts, _ -> {});
  }

  /** Resolves none, so it waits for the collectors. */
  public void awaitNoLocks(Runnable done) {
    ClientLife client = new ClientLife(world);
    releaseDoubtfulHolds();
    int locks = 3;
    client.timestamp(ts -> new KeyedCall(client, KvRpc.SCAN_LOCKS, _ -> new ProtoWriter().number(2, ts), part -> {
      if (part.response.has(locks)) part.repeat();
      else part.finishUnlessFailed();
    }).send(accounts, done));
  }

  /** Reads everything once more, after the stop and before the verdict. */
  public void close(Runnable done) {
    ClientLife client = new ClientLife(world);
    begin(client, ts -> audit(client, ts, whole -> {
      if (whole) counters.readAll(client, done);
      else close(done);
    }));
  }

  public Verdict judge() {
    Verdict verdict = StampedChecker.check(reads, commits);
    return verdict.holds() ? counters.judge() : verdict;
  }

  /** Of single keys. */
  public long reads() { return reads.size(); }

  /** Any thread. */
  public long committed() { return committed.get(); }

  public long unknown() { return commits.stream().filter(each -> each.commitTs() == StampedCommit.UNKNOWN).count(); }

  private void repeat(ClientLife client, long restMillis, BiConsumer<ClientLife, Runnable> task) {
    client.after(random.nextLong(restMillis), () -> {
      if (whenIdle != null) return;
      busy++;
      task.accept(client, () -> {
        busy--;
        if (whenIdle == null) repeat(client.isDead() ? new ClientLife(world) : client, restMillis, task);
        else if (busy == 0) whenIdle.run();
      });
    });
  }

  private void count(ClientLife client, Runnable done) {
    if (client.oneIn(8)) counters.readAll(client, done);
    else counters.increment(client, any(SwapCounters.KEYS), done);
  }

  private void anyTask(ClientLife client, Runnable done) {
    begin(client, ts -> {
      if (!client.oneIn(3)) transfer(client, ts, done);
      else audit(client, commits.isEmpty() || client.oneIn(2) ? ts : Math.min(ts, pastTs()), _ -> done.run());
    });
  }

  private void begin(ClientLife client, LongConsumer begun) {
    long before = acknowledgedTs;
    client.timestamp(ts -> {
      check(ts >= before, "a snapshot at %s misses the commit at %s, which was acknowledged before", ts, before);
      begun.accept(ts);
    });
  }

  /** At a commit or just before it. Recent ones are more likely, so that both sides of the safe point are read. */
  private long pastTs() {
    StampedCommit past = commits.get(commits.size() - (int) Math.pow(commits.size(), Math.sqrt(random.nextDouble())));
    return Math.max(past.startTs(), past.commitTs() - random.nextInt(2));
  }

  private void transfer(ClientLife client, long startTs, Runnable done) {
    List<String> keys = Stream.generate(() -> any(accounts)).distinct()
        .limit(client.oneIn(2) ? 2 : random.nextInt(2, KEYS_PER_TRANSFER_MAX + 1)).toList();
    ClientTxn txn = new ClientTxn(client, startTs, keys);
    Consumer<List<StampedRead>> commit = basis -> {
      reads.addAll(basis);
      if (basis.size() < keys.size()) {
        done.run();
        return;
      }
      Map<String, String> writes = move(basis, startTs);
      long resolvedBefore = resolvedTs;
      new ClientCommit(txn, writes, commitTs -> {
        check(commitTs <= 0 || commitTs > resolvedBefore, "a commit at %s began after %s was resolved", commitTs,
            resolvedBefore);
        commits.add(new StampedCommit(startTs, basis, writes, commitTs));
        acknowledgedTs = Math.max(acknowledgedTs, commitTs);
        if (commitTs > 0) committed.incrementAndGet();
      }, done).begin();
    };
    if (client.oneIn(2)) txn.lock(commit);
    else txn.read(commit);
  }

  /** One account gets money from the others, of which some are emptied and some only locked. */
  private Map<String, String> move(List<StampedRead> basis, long startTs) {
    Map<String, String> writes = new TreeMap<>();
    StampedRead receiver = any(basis);
    long sum = balance(receiver);
    for (StampedRead payer : basis) {
      if (payer.equals(receiver) || random.nextInt(6) == 0) continue;
      boolean emptied = payer.value() != null && random.nextInt(4) == 0;
      long amount = emptied ? balance(payer) : 1 + random.nextInt(AMOUNT_MAX);
      writes.put(payer.key(), emptied ? null : (balance(payer) - amount) + "@" + startTs);
      sum += amount;
    }
    writes.put(receiver.key(), sum + "@" + startTs);
    return writes;
  }

  private static long balance(StampedRead read) {
    return read.value() == null ? 0 : Long.parseLong(read.value().substring(0, read.value().indexOf('@')));
  }

  /** The read comes after a pause, in which old transactions may prewrite. A read would itself keep later commits above its timestamp. */
  private void auditResolved(ClientLife client, Runnable done) {
    world.port().resolvedTimestamp(ts -> {
      if (ts == TikvPort.NO_ANSWER) {
        done.run();
        return;
      }
      resolvedTs = Math.max(resolvedTs, ts);
      client.after(random.nextLong(world.ttlMillis()), () -> audit(client, ts, true, whole -> {
        if (whole && commits.stream().anyMatch(each -> each.commitTs() > 0 && each.commitTs() <= ts))
          client.note("reads commits at a resolved timestamp");
        done.run();
      }));
    });
  }

  /** Waits until the resolved timestamp has reached a fresh one, which it must once no lock is left, or until there is a lock. */
  public void awaitResolved(BooleanSupplier hasLock, Runnable done) {
    ClientLife client = new ClientLife(world);
    client.timestamp(ts -> awaitResolved(client, ts, hasLock, done));
  }

  private void awaitResolved(ClientLife client, long wantedTs, BooleanSupplier hasLock, Runnable done) {
    world.port().resolvedTimestamp(ts -> {
      if (ts >= wantedTs || hasLock.getAsBoolean()) done.run();
      else client.after(lifeMillis, () -> awaitResolved(client, wantedTs, hasLock, done));
    });
  }

  /** @param done gets false if the snapshot was refused */
  private void audit(ClientLife client, long ts, Consumer<Boolean> done) {
    audit(client, ts, false, done);
  }

  private void audit(ClientLife client, long ts, boolean isResolved, Consumer<Boolean> done) {
    StampedSnapshot snapshot = new StampedSnapshot(client, ts, found -> {
      reads.addAll(found);
      if (found.size() < accounts.size()) {
        refused(client, ts, () -> done.accept(false));
        return;
      }
      long total = found.stream().mapToLong(PercolatorBank::balance).sum();
      check(total == 0, "the total is %s instead of 0:%n%s", total, found);
      client.note("reads all accounts");
      done.accept(true);
    });
    if (isResolved) snapshot.expectNoLocks();
    if (client.world().port().runsPlans() && client.oneIn(2)) snapshot.checksum(accounts);
    else if (client.oneIn(3)) snapshot.get(accounts);
    else if (client.oneIn(2)) snapshot.scan(accounts, false);
    else snapshot.scan(accounts.reversed(), true);
  }

  private void refused(ClientLife client, long ts, Runnable done) {
    client.note("is refused an old snapshot");
    client.timestamp(now -> {
      long ageMillis = Timestamps.millis(now) - Timestamps.millis(ts);
      check(ageMillis >= lifeMillis, "a snapshot was refused after %s ms of its %s ms", ageMillis, lifeMillis);
      done.run();
    });
  }

  private void hold(ClientLife client, Runnable done) {
    Consumer<Long> release = ts -> setSafePoint(client, ts, 0, _ -> done.run());
    begin(client, ts -> setSafePoint(client, ts, HOLD_SECONDS,
        leastTs -> auditHeld(client, ts, leastTs <= ts ? AUDITS_PER_HOLD : 0, () -> release.accept(ts))));
  }

  private void setSafePoint(ClientLife client, long ts, long ttlSeconds, LongConsumer done) {
    world.port().holdSafePoint(SERVICE + ts, ttlSeconds, ts, leastTs -> {
      if (leastTs != TikvPort.NO_ANSWER) {
        done.accept(leastTs);
        return;
      }
      doubtfulHolds.add(ts);
      client.after(world.ttlMillis(), () -> setSafePoint(client, ts, ttlSeconds, done));
    });
  }

  private void auditHeld(ClientLife client, long ts, int left, Runnable done) {
    if (left == 0 || whenIdle != null) {
      done.run();
      return;
    }
    client.after(lifeMillis / 2, () -> audit(client, ts, whole -> {
      check(whole, "the snapshot at %s was refused in spite of its service safe point", ts);
      if (left == 1) client.note("holds a snapshot beyond the life time");
      auditHeld(client, ts, left - 1, done);
    }));
  }

  private <T> T any(List<T> items) { return items.get(random.nextInt(items.size())); }

  private void check(boolean holds, String evidence, Object... facts) {
    if (!holds) world.violation().accept(String.format(Locale.ROOT, evidence, facts));
  }
}
