package io.vertikv.proof.copies;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A bank in two SQL tables. Each transfer changes two balances and adds a row to the ledger, so the ledger explains every balance. */
public final class TableBank implements AutoCloseable {
  private static final int ACCOUNTS = 50;
  private static final int BALANCE = 1_000;
  private static final int PAUSE_MILLIS = 20;
  private static final int TRIES_MAX = 3;
  private static final int TIMEOUT_SECONDS = 60;

  private final List<Integer> ports;
  private final Credentials login;
  private final Thread teller = Thread.ofPlatform().daemon().name("SQL teller").unstarted(this::work);
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile String lastError = "none";
  private volatile boolean closed;

  /** @param ports for SQL, of all nodes */
  public TableBank(List<Integer> ports, Credentials login) {
    this.ports = List.copyOf(ports);
    this.login = login;
  }

  /** Creates the tables, and starts the transfers. */
  public void open() {
    create();
    teller.start();
  }

  /** Creates the tables, for a caller that has tellers of its own. */
  public void create() {
    try (Connection connection = connect(0); Statement sql = connection.createStatement()) {
      sql.execute("CREATE TABLE accounts (id integer PRIMARY KEY, balance integer NOT NULL)");
      sql.execute("CREATE TABLE ledger (id serial PRIMARY KEY, payer integer, payee integer, amount integer)");
      sql.execute("CREATE INDEX ON ledger (payer)");
      sql.execute(IntStream.range(0, ACCOUNTS).mapToObj(id -> "(" + id + ", " + BALANCE + ")")
          .collect(Collectors.joining(", ", "INSERT INTO accounts VALUES ", "")));
    } catch (SQLException failed) {
      throw new TrialFailed("the bank's tables cannot be created", failed);
    }
  }

  public Connection connect(int node) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + ports.get(node) + "/vertikv?socketTimeout=" + TIMEOUT_SECONDS,
        login.user(), login.password());
  }

  private void work() {
    SplittableRandom random = new SplittableRandom(1);
    for (int node = 0; !closed; node = (node + 1) % ports.size()) {
      try (Connection connection = connect(node)) {
        while (!closed) {
          transfer(connection, random);
          acknowledged.incrementAndGet();
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        }
      } catch (SQLException failed) {
        // Nodes are killed meanwhile, so the teller goes on at the next one.
        lastError = failed.toString();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
      }
    }
  }

  /** One transaction. After an exception, the connection must be closed or rolled back. */
  public static void transfer(Connection connection, SplittableRandom random) throws SQLException {
    int payer = random.nextInt(ACCOUNTS);
    int payee = random.nextInt(ACCOUNTS);
    int amount = random.nextInt(1, BALANCE);
    connection.setAutoCommit(false);
    try (Statement sql = connection.createStatement()) {
      sql.execute("UPDATE accounts SET balance = balance - " + amount + " WHERE id = " + payer);
      sql.execute("UPDATE accounts SET balance = balance + " + amount + " WHERE id = " + payee);
      sql.execute("INSERT INTO ledger (payer, payee, amount) VALUES (" + payer + ", " + payee + ", " + amount + ")");
    }
    connection.commit();
  }

  /** Blocks until there are so many transfers, and returns their number. */
  long awaitTransfers(int count) throws InterruptedException {
    if (!Poll.until(Duration.ofSeconds(TIMEOUT_SECONDS), PAUSE_MILLIS, () -> acknowledged.get() >= count))
      throw new TrialFailed("the SQL bank makes no progress; the last error: " + lastError);
    return acknowledged.get();
  }

  /** Drops the tables, so that another bank can be opened. */
  public void drop() {
    try (Connection connection = connect(0); Statement sql = connection.createStatement()) {
      sql.execute("DROP TABLE IF EXISTS accounts, ledger");
    } catch (SQLException failed) {
      throw new TrialFailed("the bank's tables cannot be dropped", failed);
    }
  }

  /** Checks a cluster without a teller, and returns its number of transfers. A further one shows that the sequence has come back. */
  public long audit() {
    try (Connection connection = connect(0); Statement sql = connection.createStatement()) {
      Map<Integer, Integer> explained = new TreeMap<>();
      for (int id = 0; id < ACCOUNTS; id++) explained.put(id, BALANCE);
      long transfers = 0;
      try (ResultSet rows = sql.executeQuery("SELECT payer, payee, amount FROM ledger WHERE payer >= 0")) {
        for (; rows.next(); transfers++) {
          explained.merge(rows.getInt(1), -rows.getInt(3), Integer::sum);
          explained.merge(rows.getInt(2), rows.getInt(3), Integer::sum);
        }
      }
      Map<Integer, Integer> balances = new TreeMap<>();
      try (ResultSet rows = sql.executeQuery("SELECT id, balance FROM accounts")) {
        while (rows.next()) balances.put(rows.getInt(1), rows.getInt(2));
      }
      if (!balances.equals(explained))
        throw new TrialFailed("the balances are " + balances + " instead of " + explained);
      transferWithRetries(connection);
      return transfers;
    } catch (SQLException failed) {
      throw new TrialFailed("the SQL bank cannot be used", failed);
    }
  }

  /** A region that changes its leader may fail a transaction although all nodes are well. */
  private static void transferWithRetries(Connection connection) throws SQLException {
    for (int tries = 1;; tries++) {
      try {
        transfer(connection, new SplittableRandom(1));
        return;
      } catch (SQLException failed) {
        if (tries == TRIES_MAX || !"40001".equals(failed.getSQLState())) throw failed;
        connection.rollback();
      }
    }
  }

  @Override
  public void close() { closed = true; }
}
