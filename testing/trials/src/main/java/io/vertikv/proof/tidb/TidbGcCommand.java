package io.vertikv.proof.tidb;

import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code vertikv trial tidb gc}. It mostly waits, because TiDB accepts no life time below ten minutes. */
@Command(name = "gc",
    header = "Check that a dropped table's disk space returns, and that an open transaction keeps its snapshot.",
    description = "Takes about 15 minutes.")
final class TidbGcCommand extends TidbPart {
  /** Of 1 KiB that does not compress: 256 MiB. */
  private static final int ROWS = 1 << 18;
  private static final int BATCH_ROWS = 512;
  private static final Duration LIFE_TIME = Duration.ofMinutes(10);
  private static final Duration PATIENCE = Duration.ofMinutes(20);
  private static final int POLL_MILLIS = 2_000;
  /** The node's own life time must not apply. The log is small, so that the folder shows the table. */
  private static final List<String> SETTINGS = List.of("--tikv-gc-life-time", "20s", "--log-segment-size", "4MiB",
      "--log-total-size", "16MiB");
  private static final String READ = "SELECT SUM(v) FROM kept";

  private long beganNanos;

  @Override
  void checkOptions() {}

  @Override
  boolean runIn(Path folder, PrintWriter out) throws IOException, InterruptedException {
    try (TidbOnNode servers = TidbOnNode.start(folder, TidbServer.NO_CACHE, TidbOnNode.HEAP_MEGABYTES, SETTINGS);
        TidbSession writer = servers.tidb().connect();
        TidbSession reader = servers.tidb().connect();
        SafePointReader pd = new SafePointReader(servers.tikvPort())) {
      fill(writer);
      long fullMib = mebibytes(servers.data());
      writer.execute("DROP TABLE dropped");
      beganNanos = System.nanoTime();
      out.printf("dropped a table; the node's folder has %d MiB%n", fullMib);
      reader.execute("BEGIN");
      long startTs = Long.parseLong(reader.value("SELECT @@tidb_current_ts"));
      writer.execute("UPDATE kept SET v = v + 10", "DELETE FROM kept WHERE id = 1");

      // A round that follows another closely only advances the safe point, and none runs while that is held back.
      long openedNanos = System.nanoTime();
      await(out, "TiDB's life time has passed", () -> System.nanoTime() - openedNanos > LIFE_TIME.toNanos());
      writer.execute("SET GLOBAL tidb_gc_enable = ON");
      await(out, "the safe point has reached the open transaction", () -> pd.safePoint() >= startTs);
      await(out, "four fifths of the space have returned", () -> mebibytes(servers.data()) < fullMib / 5);
      await(out, "TiDB has marked the range as deleted",
          () -> writer.rows("SELECT 1 FROM mysql.gc_delete_range").isEmpty());
      String sum = reader.value(READ);
      long beyond = pd.safePoint() - startTs;
      out.printf("the folder has %d MiB; the transaction reads %s (3 at its start); the safe point is %d beyond it%n",
          mebibytes(servers.data()), sum, beyond);
      if (!sum.equals("3") || beyond != 0) return false;
      reader.execute("COMMIT");
      await(out, "the safe point has passed the ended transaction", () -> pd.safePoint() > startTs);
      return reader.value(READ).equals("12");
    }
  }

  private static void fill(TidbSession sql) {
    // The variable tidb_gc_run_interval accepts no less than ten minutes, but its row does.
    sql.execute("SET GLOBAL tidb_gc_enable = OFF", "REPLACE INTO mysql.tidb VALUES ('tikv_gc_run_interval', '30s', '')",
        "CREATE TABLE kept (id INT PRIMARY KEY, v INT)", "INSERT INTO kept VALUES (1, 1), (2, 2)",
        "CREATE TABLE dropped (v BLOB)");
    String insert = "INSERT INTO dropped VALUES "
        + String.join(",", Collections.nCopies(BATCH_ROWS, "(RANDOM_BYTES(1024))"));
    for (int rows = 0; rows < ROWS; rows += BATCH_ROWS) sql.execute(insert);
  }

  private void await(PrintWriter out, String event, Poll.Condition<IOException> condition)
      throws IOException, InterruptedException {
    out.flush();
    if (!Poll.until(PATIENCE, POLL_MILLIS, condition)) throw new TrialFailed("timed out waiting until " + event);
    out.printf("after %d s %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos), event);
  }

  private static long mebibytes(Path data) { return bytes(data.toFile()) >> 20; }

  /** Without the node's reserve. A file that is deleted meanwhile counts as empty. */
  private static long bytes(File file) {
    File[] inside = file.listFiles((_, name) -> !name.equals("RESERVE"));
    return inside == null ? file.length() : Stream.of(inside).mapToLong(TidbGcCommand::bytes).sum();
  }
}
