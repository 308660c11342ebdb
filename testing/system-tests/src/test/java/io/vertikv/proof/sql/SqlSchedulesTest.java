package io.vertikv.proof.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sql.SessionSchedule.Event;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** Generated schedules, beside a real PostgreSQL 15. */
@Tag("slow")
@Timeout(180)
class SqlSchedulesTest {

  @Test
  void generatedSchedulesGetNoOtherAnswer() {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    int code = new CommandLine(new SqlSchedulesCommand()).setOut(out).setErr(out).execute("--schedules", "150",
        "--lanes",
        "8", "--shrink", "0");
    String report = "replay with: bin/vertikv trial sql-schedules --schedules 150\n" + said;
    assertEquals(0, code, report);
    Matcher waits = Pattern.compile("150 schedules, in (\\d+) of which a session waits").matcher(report);
    assertTrue(waits.find() && Integer.parseInt(waits.group(1)) > 20, report);
  }

  @Test
  void theSerialReplayRefusesTwoMomentsAndWriteSkew() throws Exception {
    try (PostgresProcess postgres = PostgresProcess.start();
        SchedulePlayer player = new SchedulePlayer(URI.create(postgres.url()), 0, List.of())) {
      String reads = """
          A select v from t where id = 1 -> 100
          X update t set v = v + 1 -> OK 2
          A select v from t where id = 2 -> %s
          A rollback -> OK 0""";
      assertTrue(explains(player, reads.formatted(200)));
      assertFalse(explains(player, reads.formatted(201)));
      String skew = """
          A select sum(v) from t -> 300
          B select sum(v) from t -> 300
          A update t set v = 0 where id = 1 -> OK 1
          B update t set v = 0 where id = 2 -> OK 1
          A commit -> OK 0
          B commit -> %s
          X select sum(v) from t -> %s""";
      assertTrue(explains(player, skew.formatted("ERROR 40001", 200)));
      assertFalse(explains(player, skew.formatted("OK 0", 0)));
    }
  }

  private static boolean explains(SchedulePlayer player, String events) throws IOException {
    player.prepare(new SessionSchedule("", SessionSchedule.SERIALIZABLE, List.of()));
    return SerialReplay.explains(player.session('X'), events.lines().map(line -> line.split(" -> ", -1))
        .map(sides -> new Event(sides[0].charAt(0), sides[0].substring(2), sides[1])).toList());
  }
}
