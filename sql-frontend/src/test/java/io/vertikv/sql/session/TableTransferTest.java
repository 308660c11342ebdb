package io.vertikv.sql.session;

import static io.vertikv.sql.pg.SqlCalls.answer;
import static io.vertikv.sql.pg.SqlCalls.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.sql.ddl.QualifiedName;
import io.vertikv.sql.pg.MapServer;
import io.vertx.core.Vertx;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class TableTransferTest {
  private static final QualifiedName TABLE = new QualifiedName("public", "t");
  private static final String DRAW_ONE = "select nextval('t_id_seq')";

  /** @param drawn the last number of each draw during the restore */
  private record Restored(List<Long> drawn, long next) {}

  /** Replaces a table whose sequence is at 100 in the backup. @param draw runs once in each try, while the rows are copied */
  private static Restored restore(long liveValue, String draw) throws SQLException {
    Vertx vertx = Vertx.vertx();
    try (MapServer backup = new MapServer(false);
        MapServer live = new MapServer(false);
        Connection old = backup.connect("");
        Connection user = live.connect("");
        TableTransfer transfer = new TableTransfer(vertx, backup.storage(), live.storage(), InstantSource.system(),
            System::nanoTime, new Random(3), Assertions::fail)) {
      run(old, "create table t (id serial)", "select setval('t_id_seq', 100)");
      run(user, "create table t (id serial)", "select setval('t_id_seq', " + liveValue + ")");
      List<Long> drawn = new ArrayList<>();
      transfer.copy(TABLE, TABLE, true, Assertions::fail, _ -> drawn.add(Long.parseLong(answer(user, draw))));
      return new Restored(drawn, Long.parseLong(answer(user, DRAW_ONE)));
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void aSequenceThatPassesItsBackupDuringTheRestoreDoesNotGoBack() throws SQLException {
    Restored restored = restore(1, "select max(nextval('t_id_seq')) from generate_series(1, 200)");
    assertTrue(restored.next > restored.drawn.getLast(), restored.toString());
  }

  @Test
  void aSequenceThatIsBehindItsBackupCatchesUp() throws SQLException {
    assertEquals(101, restore(1, "select 0").next);
  }

  @Test
  void aBusySequenceThatIsAheadDoesNotRepeatTheRestore() throws SQLException {
    assertEquals(List.of(501L), restore(500, DRAW_ONE).drawn);
  }
}
