package io.vertikv.proof.sim.sql;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.proof.sim.fault.RareFaults;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.Members;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * SQL's transactions and changes of the schema, at the end of a run. First the catalog is cut off, and writes must go on. Then the
 * sessions of three processes work while single faults strike the nodes and the processes.
 */
public final class SqlTrial {
  private static final long SECOND = 1_000 * SimScheduler.MILLI;
  private static final long FAULTS_NANOS = 25 * SECOND;
  private static final long PATIENCE_NANOS = 120 * SECOND;
  /** The lease is usable for 3.5 s from a renewal, which may be 0.4 s old. */
  private static final long CUT_OFF_NANOS = 3 * SECOND;
  private static final int PROCESSES = 3;
  private static final int SESSIONS = 2;
  /** Tables and indexes get their ids from 1 on, and new ones with each change. */
  private static final int IDS = 6;
  private static final String OF_CATALOG = new String(Tuple.of("sql").toByteArray(), StandardCharsets.ISO_8859_1)
      + "\2";
  /** The first change of the schema at a cluster version with leases writes this key. */
  private static final Buffer ADMITS_LEASES = Tuple.of("sql", "catalog", 8).pack();

  private final SimCluster cluster;
  private final Runnable step;
  private final RandomGenerator random;
  private final SqlBank bank;
  private final RareFaults faults;
  private final List<SqlProcess> processes = new ArrayList<>();
  private boolean stopped;

  /** @param step runs one event, and the checks after it */
  public SqlTrial(SimCluster cluster, Runnable step) {
    this.cluster = cluster;
    this.step = step;
    random = cluster.profile().swarm().generator(SimFeature.SQL);
    bank = new SqlBank(random);
    faults = new RareFaults(cluster, random);
  }

  public void run() {
    try {
      boolean leasesExist = cluster.programs().supported(Feature.SQL_LEASES);
      runAlone(bank::create);
      faults.split(place(1, 0));
      faults.split(place(1, 1 + random.nextInt(SqlBank.ACCOUNTS)));
      runAlone(sql -> {
        // A lost store may hold the cluster version back. Every transaction then reads the catalog, as in release 1.0.0.
        boolean admitsLeases = sql.hasRawKey(ADMITS_LEASES);
        SimViolation.check(admitsLeases || !leasesExist, "the catalog admits no leases, though all stores have them");
        if (admitsLeases) writeWithoutCatalog(sql);
        else bank.noteOldCatalog();
        if (admitsLeases && random.nextBoolean())
          LateCommit.run(bank, sql, work -> start(newProcess(false), work), clockFault(LateCommit.STOP_NANOS));
      });
      runUnderFaults();
      runAlone(bank::checkAtEnd);
      cluster.acts(SimFeature.SQL);
    } finally {
      processes.forEach(SqlProcess::kill);
    }
  }

  private static byte[] place(long id, long key) {
    return OrderedKeys.RAW.place(Tuple.of("sql", id, key).toByteArray());
  }

  private SqlProcess newProcess(boolean readsCommitted) {
    processes.add(new SqlProcess(cluster, random, readsCommitted, () -> Members.notRemoved(cluster)));
    return processes.getLast();
  }

  static void start(SqlProcess process, Consumer<SimSqlSession> work) {
    new SessionThread(process, scheduler -> {
      SimSqlSession sql = new SimSqlSession(process, scheduler);
      work.accept(sql);
      sql.close();
    });
  }

  private void runAlone(Consumer<SimSqlSession> work) {
    start(newProcess(random.nextBoolean()), work);
    awaitSessions();
  }

  private void awaitSessions() {
    long until = now() + PATIENCE_NANOS;
    while (processes.stream().anyMatch(SqlProcess::isBusy)) {
      SimViolation.check(now() < until, "a SQL session does not end");
      step.run();
    }
  }

  private long now() { return cluster.time().nowNanos(); }

  /**
   * No request for the catalog's keys or for the first region's locks is answered. Each insert must be done all the same, unless the
   * grace period of a new leader keeps it until the lease is over. The sequence's block has room for all of them.
   */
  private void writeWithoutCatalog(SimSqlSession sql) {
    sql.sleep(2_000);
    bank.note(sql);
    sql.sleep(500);
    bank.note(sql);
    long from = now();
    boolean[] needed = {false};
    sql.process.line.cutOff(command -> {
      boolean isCentral = command.contains("LOCKS") && command.size() == 7;
      return isCentral || command.stream().anyMatch(word -> word.startsWith(OF_CATALOG));
    });
    sql.process.after(CUT_OFF_NANOS + 2 * SECOND, () -> {
      needed[0] = true;
      sql.process.line.reconnect();
    });
    int before = bank.acknowledged();
    long lastBeginNanos = from + CUT_OFF_NANOS - SECOND / 2;
    for (; now() < lastBeginNanos; sql.sleep(250)) bank.note(sql);
    SimViolation.check(!needed[0] || sql.process.line.lastGraceNanos() >= lastBeginNanos,
        "an insert has waited for the catalog's region, after %s others",
        bank.acknowledged() - before);
    sql.process.line.reconnect();
  }

  private void runUnderFaults() {
    List<SqlProcess> working = new ArrayList<>();
    for (int i = 0; i < PROCESSES; i++) working.add(startWorking(i));
    for (long until = now() + FAULTS_NANOS; now() < until;) {
      long next = now() + random.nextLong(4 * SECOND);
      stepWhile(() -> now() < next);
      strike(working);
    }
    cluster.heal();
    int before = bank.acknowledged();
    long until = now() + PATIENCE_NANOS;
    stepWhile(() -> bank.acknowledged() == before && now() < until);
    SimViolation.check(bank.acknowledged() > before, "no SQL transaction commits after the faults");
    stopped = true;
    awaitSessions();
    cluster.trace().note(0, "has committed SQL transactions", bank.acknowledged(), 0);
  }

  private void stepWhile(BooleanSupplier condition) {
    while (condition.getAsBoolean()) step.run();
  }

  /** The last process has only SERIALIZABLE. */
  private SqlProcess startWorking(int number) {
    SqlProcess process = newProcess(number < PROCESSES - 1);
    for (int i = 0; i < SESSIONS; i++) start(process, sql -> repeat(sql, 300, bank::act));
    start(process, sql -> repeat(sql, 12_000, bank::changeSchema));
    return process;
  }

  private void repeat(SimSqlSession sql, int restMillisMax, Consumer<SimSqlSession> work) {
    while (!stopped) {
      for (int rest = random.nextInt(restMillisMax); rest > 0 && !stopped; rest -= 300) sql.sleep(Math.min(rest, 300));
      if (!stopped) work.accept(sql);
    }
  }

  /** If the run has faults of clocks, they are mostly set back until a commit that is delayed so long has arrived. */
  private Runnable clockFault(long delayNanos) {
    boolean strikes = faults.setsClocks() && random.nextInt(4) > 0;
    return strikes ? () -> faults.setClocksBack(delayNanos + SECOND) : () -> {};
  }

  private void strike(List<SqlProcess> working) {
    int number = random.nextInt(PROCESSES);
    switch (random.nextInt(10)) {
      case 0 -> working.get(number).pause(random.nextLong(8 * SECOND));
      case 1, 2 -> {
        long nanos = random.nextLong(3 * SECOND, 9 * SECOND);
        working.get(number).pauseAtNextCommit(nanos, clockFault(nanos));
      }
      case 3 -> {
        working.get(number).kill();
        working.set(number, startWorking(number));
      }
      case 4 -> faults.strike(new byte[0]);
      default ->
        faults.strike(place(random.nextBoolean() ? 1 : 1 + random.nextInt(IDS), random.nextInt(SqlBank.ACCOUNTS)));
    }
  }
}
