package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Credentials;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** SQL during an {@link UpgradeTrial}: tables that the earlier program has made, and sessions that stay open on nodes of both programs. */
final class UpgradedTables implements AutoCloseable {
  private static final String TOTAL = "select count(*) || ' ' || sum(balance) from accounts where balance > -1000";

  private final List<Integer> ports;
  private final Credentials login;
  private final List<Connection> opened = new ArrayList<>();
  private Connection atOlder;
  private Connection atNewer;

  /** @param ports of SQL, by the nodes' indexes */
  UpgradedTables(List<Integer> ports, Credentials login) {
    this.ports = ports;
    this.login = login;
  }

  /** @param older is upgraded last */
  void create(ChaosNode older) {
    atOlder = connect(older);
    run(atOlder, "create table accounts (id serial primary key, balance int not null)",
        "insert into accounts (balance) select 100 from generate_series(1, 10)", "create index on accounts (balance)");
  }

  /** The programs wait for each other's locks, and follow each other's changes of the schema. */
  void useTogether(ChaosNode newer) {
    atNewer = connect(newer);
    expectExclusion(atOlder, atNewer);
    expectExclusion(atNewer, atOlder);
    run(atNewer, "alter table accounts add column note text default 'new'");
    expect(atOlder, "select max(note) from accounts", "new");
    run(atOlder, "alter table accounts drop column note");
    expect(atNewer, "select note from accounts", "42703");
    expect(atNewer, TOTAL, "10 1000");
  }

  /** The first change of the schema at the new cluster version brings leases, also to a session that is older. */
  void useUpgraded(ChaosNode last) {
    Connection atLast = connect(last);
    run(atLast, "create unique index on accounts (balance, id)");
    expectExclusion(atLast, atNewer);
    expectExclusion(atNewer, atLast);
    run(atLast, "alter table accounts alter balance type bigint using balance + 0");
    expect(atNewer, TOTAL, "10 1000");
  }

  private static void expectExclusion(Connection holder, Connection other) {
    run(holder, "begin", "update accounts set balance = balance - 1 where id = 1");
    expect(other, "select id from accounts where id = 1 for update nowait", "55P03");
    run(other, "begin");
    expect(other, "lock table accounts in share mode nowait", "55P03");
    run(other, "rollback");
    run(holder, "update accounts set balance = balance + 1 where id = 2", "commit");
  }

  private Connection connect(ChaosNode node) {
    try {
      opened.add(DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + ports.get(node.index()) + "/vertikv",
          login.equals(Credentials.NONE) ? "default" : login.user(), login.password()));
      return opened.getLast();
    } catch (SQLException refused) {
      throw new ChaosFailed(node.name() + " refuses a SQL session: " + refused.getMessage(), refused);
    }
  }

  private static void run(Connection connection, String... statements) {
    for (String sql : statements) expect(connection, sql, "");
  }

  /** @param expected the first value or the SQLSTATE; empty: the statement has no rows */
  private static void expect(Connection connection, String sql, String expected) {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
      String answer = rows != null && rows.next() ? rows.getString(1) : "";
      if (!answer.equals(expected)) throw new ChaosFailed(sql + " gives '" + answer + "', not '" + expected + "'");
    } catch (SQLException failure) {
      if (!expected.equals(failure.getSQLState()))
        throw new ChaosFailed(sql + " fails: " + failure.getMessage(), failure);
    }
  }

  @Override
  public void close() {
    try {
      for (Connection connection : opened) connection.close();
    } catch (SQLException failure) {
      throw new ChaosFailed("a SQL session cannot be closed", failure);
    }
  }
}
