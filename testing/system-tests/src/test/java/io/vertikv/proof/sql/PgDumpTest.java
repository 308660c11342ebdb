package io.vertikv.proof.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(180)
class PgDumpTest {
  @Test
  void everyKindOfObjectComesBackEqualAndPsqlDescribesItAlike(@TempDir Path folder)
      throws IOException, InterruptedException, SQLException {
    try (PostgresProcess postgres = PostgresProcess.start(); SqlNode node = new SqlNode()) {
      DumpRoundTrip trip = new DumpRoundTrip(postgres, "postgresql://default@127.0.0.1:" + node.port() + "/vertikv",
          "pg_dump", folder);
      String original = trip.run(Path.of("src/test/resources/sql/every-object.sql"),
          new PrintWriter(Writer.nullWriter()));
      for (String command : List.of("\\d", "\\di", "\\dn+", "\\dp", "\\d public.*", "\\d \"Sales\".*", "\\d+ users",
          "\\d+ kinds", "\\dT+", "\\dT+ \"Sales\".*")) {
        String[] arguments = {"--pset=tuples_only=off", "--command=" + command};
        assertEquals(trip.psql(original, arguments), trip.psql(trip.ours(), arguments), command);
      }
    }
  }
}
