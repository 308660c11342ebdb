package io.vertikv.sql.store;

import static io.vertikv.sql.pg.SqlCalls.answer;
import static io.vertikv.sql.pg.SqlCalls.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.pg.MapServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class IndexBuildTest {
  /** The answers to the fast try and to the announcement of the build in steps are lost. The action runs before the second is. */
  private static void loseTwoAnnouncements(MapServer server, Runnable meanwhile) {
    AtomicInteger announcements = new AtomicInteger();
    server.storage().loseAnswers(keys -> {
      if (keys.stream().noneMatch(key -> Tuple.unpack(key).get(1).equals("build"))) return false;
      int number = announcements.incrementAndGet();
      if (number == 2) meanwhile.run();
      return number <= 2;
    });
  }

  @Test
  void aBuildGoesOnAfterAnnouncementsOfUnknownOutcome() throws SQLException {
    try (MapServer server = new MapServer(false);
        Connection builder = server.connect("");
        Connection other = server.connect("")) {
      run(builder, "create table t (id int primary key, n int)", "insert into t values (1, 1)");
      loseTwoAnnouncements(server, () -> run(other, "insert into t values (2, 1)"));
      run(builder, "create index on t (n)");
      assertEquals("1,2", answer(builder, "select id from t where n = 1 order by id"));
    }
  }

  @Test
  void anIndexThatWasDroppedAfterAnAnnouncementOfUnknownOutcomeIsNotAnnouncedAgain() throws SQLException {
    try (MapServer server = new MapServer(false);
        Connection builder = server.connect("");
        Connection other = server.connect("")) {
      run(builder, "create table t (id int primary key, n int)", "insert into t values (1, 1)");
      server.storage().refuseRangeDeletions(true);
      loseTwoAnnouncements(server, () -> run(other, "insert into t values (2, 1)", "alter table t add more int",
          "delete from t where id = 2"));
      String outcome = answer(builder, "create index on t (n)");
      assertEquals("1", answer(builder, "select id from t where n = 1"));
      assertEquals("ERROR 55000", outcome);
    }
  }

  @Test
  void aValueThatPassesToAnotherRowDuringAStepIsNoDuplicate() throws SQLException {
    try (MapServer server = new MapServer(false);
        Connection builder = server.connect("");
        Connection other = server.connect("")) {
      run(builder, "create table t (id int primary key, n int)", "insert into t values (1, 100), (2, 200)");
      AtomicBoolean isDue = new AtomicBoolean();
      AtomicBoolean hasPassed = new AtomicBoolean();
      loseTwoAnnouncements(server, () -> isDue.set(true));
      server.storage().beforeEachRead(keys -> {
        boolean readsEntry = keys.stream().map(Tuple::unpack)
            .anyMatch(key -> key.size() == 3 && key.get(2).equals(100L));
        if (!readsEntry || !isDue.getAndSet(false)) return;
        run(other, "update t set n = 300 where id = 1", "update t set n = 100 where id = 2");
        hasPassed.set(true);
      });
      assertEquals("OK", answer(builder, "create unique index on t (n)"));
      assertTrue(hasPassed.get());
      assertEquals("2", answer(builder, "select id from t where n = 100"));
      assertEquals("ERROR 23505", answer(builder, "insert into t values (3, 300)"));
    }
  }
}
