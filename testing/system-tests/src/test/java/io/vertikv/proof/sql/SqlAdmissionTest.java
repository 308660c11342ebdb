package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.inBackground;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.server.SqlGate;
import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.loop.VertxLoop;
import io.vertx.core.Context;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A separate SQL server whose window one statement fills. The target is so long that no statement leaves the window by its age. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SqlAdmissionTest {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final String INCREMENT = "update t set n = n + 1 where id = 1";

  private final AdmissionPolicy policy = AdmissionPolicy.of(new AdmissionLimits(HOUR_MILLIS, 1, 1));
  private final List<BooleanSupplier> lockWaits = new CopyOnWriteArrayList<>();

  private SqlAdmission gateOn(Context loop) {
    SqlAdmission gate = SqlGate.of(VertxLoop.of(loop), policy, 1, _ -> false);
    return (user, awaitsLock) -> {
      lockWaits.add(awaitsLock);
      return gate.connect(user, awaitsLock);
    };
  }

  private void awaitWaiting(int connections) {
    while (policy.waits().waiting() != connections) Thread.onSpinWait();
  }

  @Test
  void newWorkWaitsWithoutItsTimeoutWhileATransactionWithLocksGoesOn() throws Exception {
    try (SqlNode node = new SqlNode()) {
      int port = node.startServerBehind(this::gateOn);
      Connection holder = SqlNode.connect(port, "");
      Connection patient = SqlNode.connect(port, "");
      Statement cancelled = SqlNode.connect(port, "").createStatement();
      run(holder, "create table t (id int primary key, n int)", "insert into t values (1, 0)", "begin", INCREMENT);
      assertEquals("0", ask(patient, "select n from t"), "an idle transaction takes no room");

      Connection blocked = SqlNode.connect(port, "");
      FutureTask<String> update = inBackground(() -> ask(blocked, INCREMENT));
      while (lockWaits.stream().noneMatch(BooleanSupplier::getAsBoolean)) Thread.onSpinWait();
      // The reply passes the loop after the task that counts the update.
      run(patient, "set statement_timeout = 500");
      FutureTask<String> query = inBackground(() -> ask(patient, "select 7"));
      awaitWaiting(1);
      FutureTask<SQLException> refusal = inBackground(
          () -> assertThrows(SQLException.class, () -> cancelled.execute("insert into t values (2, 0)")));
      awaitWaiting(2);
      cancelled.cancel();
      assertEquals("57014", refusal.get().getSQLState());
      awaitWaiting(1);

      run(holder, "select pg_sleep(0.7)");
      for (int i = 0; i < 40; i++) run(holder, INCREMENT);
      assertFalse(query.isDone());
      run(holder, "commit");

      assertEquals("7", query.get());
      assertEquals("OK 1", update.get());
      assertEquals("1|42", ask(holder, "select * from t"));
    }
  }
}
