package io.vertikv.proof.sim.sql;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * What the SQL sessions do, and what must hold: transfers keep the sum, no update is lost, each index equals its table, an acknowledged row stays and a
 * refused one never comes, and nobody gets a row or a table while another session is confirmed to have locked it.
 */
final class SqlBank {
  static final int ACCOUNTS = 8;
  private static final int BALANCE = 100;
  private static final int HOLD_MILLIS_MAX = 2_000;
  private static final String NOTES = "notes";
  private static final List<String> LEVELS = List.of("read committed", "read committed", "repeatable read",
      "serializable");
  private static final String INDEX_NOTES = "create index if not exists by_value on notes (v)";
  /** A change that has committed without an answer makes its repetition fail, so all of these may be repeated. */
  private static final List<String> CHANGES = List.of(INDEX_NOTES,
      "create index if not exists by_balance on accounts (balance)", "drop index if exists by_value",
      "create unique index if not exists by_value on notes (v)", "alter table notes alter v type int using v + 0",
      "drop index if exists by_balance", "alter table accounts add column if not exists extra int default 1",
      "alter table accounts drop column if exists extra");
  private static final Set<SqlState> NOTHING_DONE = EnumSet.of(SqlState.SERIALIZATION_FAILURE,
      SqlState.DEADLOCK_DETECTED, SqlState.LOCK_NOT_AVAILABLE);

  /** A statement that needed the row or the table has run between these times. */
  private record Use(String what, long askedNanos, long doneNanos) {}

  private final RandomGenerator random;
  private final List<Use> uses = new ArrayList<>();
  private final Set<Integer> acknowledged = new TreeSet<>();
  /** The notes that may or may not be there. */
  private final Set<Integer> open = new HashSet<>();
  /** The account and the number of each acknowledged visit. */
  private final Set<String> visits = new HashSet<>();
  private int lastNote;
  private boolean isCatalogOld;

  SqlBank(RandomGenerator random) { this.random = random; }

  int acknowledged() { return acknowledged.size(); }

  /** Under a catalog of release 1.0.0, an INSERT waits for LOCK TABLE only with {@code sql-read-committed}. */
  void noteOldCatalog() {
    isCatalogOld = true;
  }

  void create(SimSqlSession sql) {
    for (String statement : List.of(
        "create table if not exists accounts (id int primary key, balance int not null, visits int default 0)",
        "create table if not exists notes (id int primary key, v int, n serial)",
        "insert into accounts (id, balance) select g, %d from generate_series(1, %d) g on conflict do nothing"
            .formatted(BALANCE,
                ACCOUNTS)))
      while (!attempt(() -> sql.run(statement))) sql.sleep(100);
  }

  /** False if the work has failed in a way that faults and conflicts explain. */
  private static boolean attempt(Runnable work) {
    try {
      work.run();
      return true;
    } catch (SqlError failure) {
      // Another session has changed the table while an index was built.
      boolean isExpected = NOTHING_DONE.contains(failure.state())
          || failure.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN
          || failure.state() == SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE;
      if (!isExpected)
        throw new SimViolation("SQL has failed with " + failure.state() + ": " + failure.getMessage(), failure);
      return false;
    }
  }

  void act(SimSqlSession sql) {
    int choice = random.nextInt(100);
    attempt(() -> {
      if (choice < 25) note(sql);
      else if (choice < 45) visit(sql);
      else if (choice < 75) transfer(sql);
      else if (choice < 90) audit(sql);
      else if (choice < 99) holdRows(sql);
      else holdTable(sql);
    });
  }

  /** Before the change, so that a dropped index has been compared with its table. */
  void changeSchema(SimSqlSession sql) {
    if (attempt(() -> audit(sql))) attempt(() -> sql.run(CHANGES.get(random.nextInt(CHANGES.size()))));
  }

  void indexNotes(SimSqlSession sql) {
    while (!attempt(() -> sql.run(INDEX_NOTES))) sql.sleep(100);
  }

  /** The insert may be refused. */
  void noteAndAudit(SimSqlSession sql) {
    attempt(() -> note(sql));
    while (!attempt(() -> audit(sql))) sql.sleep(100);
  }

  void note(SimSqlSession sql) {
    int id = ++lastNote;
    if (isCatalogOld && !sql.process.readsCommitted) commit(id, () -> sql.run(insert(id)));
    else commit(id, () -> use(sql, NOTES, insert(id)));
  }

  private static String insert(int id) { return "insert into notes (id, v) values (%d, %d)".formatted(id, -id); }

  private void commit(int note, Runnable commit) {
    open.add(note);
    try {
      commit.run();
      acknowledged.add(note);
    } catch (SqlError failure) {
      if (NOTHING_DONE.contains(failure.state())) open.remove(note);
      throw failure;
    }
  }

  private void transfer(SimSqlSession sql) {
    int id = ++lastNote;
    sql.run("begin isolation level " + LEVELS.get(random.nextInt(LEVELS.size())));
    for (String sign : List.of("-", "+"))
      sql.run("update accounts set balance = balance %s 7 where id = %d".formatted(sign, anyAccount()));
    sql.run(insert(id));
    commit(id, () -> sql.run("commit"));
  }

  /** A single statement, which first runs on a guess of its row. The second one has the guess from the first. */
  private void visit(SimSqlSession sql) {
    int id = anyAccount();
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      long asked = sql.nowNanos();
      List<String> rows = sql.run("update accounts set visits = visits + 1 where id = " + id + " returning visits");
      uses.add(new Use("account " + id, asked, sql.nowNanos()));
      SimViolation.check(rows.size() == 1 && visits.add(id + "|" + rows.getFirst()),
          "a visit of account %s has got the number %s, which is none or that of an earlier visit", id, rows);
    }
  }

  private int anyAccount() { return 1 + random.nextInt(ACCOUNTS); }

  /** The first condition of each pair uses an index if there is one. */
  private void audit(SimSqlSession sql) {
    String totals = sql.run("select count(*), sum(balance) from accounts where balance > -1000000").getFirst();
    SimViolation.check(totals.equals(ACCOUNTS + "|" + ACCOUNTS * BALANCE), "the accounts have %s", totals);
    int known = acknowledged.size();
    String[] counts = sql
        .run("select (select count(id) from notes where v < 0), count(*), count(distinct n) from notes")
        .getFirst().split("\\|", -1);
    SimViolation.check(
        counts[0].equals(counts[1]) && counts[1].equals(counts[2]) && Integer.parseInt(counts[1]) >= known,
        "of %s acknowledged notes, the index, the table and the sequence have %s", known, List.of(counts));
  }

  private Use use(SimSqlSession sql, String what, String statement) {
    long asked = sql.nowNanos();
    sql.run(statement);
    uses.add(new Use(what, asked, sql.nowNanos()));
    return uses.getLast();
  }

  /** Transfers take their rows in any order, so deadlocks span regions. */
  private void holdRows(SimSqlSession sql) {
    sql.run("begin");
    List<Use> held = new ArrayList<>();
    for (int id : new TreeSet<>(List.of(anyAccount(), anyAccount())).reversed())
      held.add(use(sql, "account " + id, "select id from accounts where id = %d for update".formatted(id)));
    hold(sql, held);
  }

  private void holdTable(SimSqlSession sql) {
    sql.run("begin");
    hold(sql, List.of(use(sql, NOTES, "lock table notes")));
  }

  /** A statement succeeds only if its session still has its locks. */
  private void hold(SimSqlSession sql, List<Use> held) {
    sql.sleep(random.nextInt(1 + random.nextInt(HOLD_MILLIS_MAX)));
    long confirmedNanos = sql.nowNanos();
    sql.run("select 1");
    for (Use own : held)
      for (Use other : uses)
        SimViolation.check(
            !other.what.equals(own.what) || other.askedNanos <= own.doneNanos || other.doneNanos >= confirmedNanos,
            "%s came while another session had locked it since %s", other, own);
    sql.run("rollback");
  }

  /** When all other sessions have ended. */
  void checkAtEnd(SimSqlSession sql) {
    while (!attempt(() -> {
      audit(sql);
      Set<Integer> stored = new TreeSet<>();
      for (String id : sql.run("select id from notes")) stored.add(Integer.valueOf(id));
      SimViolation.check(stored.containsAll(acknowledged), "an acknowledged note is missing");
      SimViolation.check(open.containsAll(stored), "a refused note is there");
    })) sql.sleep(100);
  }
}
