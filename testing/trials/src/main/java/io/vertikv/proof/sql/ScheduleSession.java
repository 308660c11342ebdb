package io.vertikv.proof.sql;

import java.util.concurrent.CopyOnWriteArrayList;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** One connection of a schedule, whose statement may be waiting. Its tables and advisory locks are those of its lane. */
final class ScheduleSession implements AutoCloseable {

  private final PgWire wire;
  private final int lane;
  private final List<String> retries = new CopyOnWriteArrayList<>();
  private FutureTask<String> running;

  ScheduleSession(URI url, int lane) throws IOException {
    this.lane = lane;
    wire = new PgWire(url);
    run("set search_path = " + schema(lane));
  }

  static String schema(int lane) { return "schedules" + lane; }

  /** @throws IOException also if the statement fails */
  void run(String sql) throws IOException { wire.run(sql); }

  /** Returns the rows, with commas between them and bars between their values; or OK and a count; or ERROR and the SQLSTATE. */
  String ask(String sql) throws IOException {
    PgWire.Response response = wire.ask(sql.replaceAll("(advisory\\w+\\()(?=\\d)", "$1" + lane + ", "));
    if (response.state() != null) return "ERROR " + response.state();
    List<String> lines = response.lines();
    if (lines.size() == 1)
      return "OK " + (lines.getFirst().matches(".* \\d+") ? lines.getFirst().replaceAll(".* ", "") : "0");
    return lines.subList(1, lines.size() - 1).stream().map(row -> row.replace(' ', '|').replace("'", ""))
        .collect(Collectors.joining(","));
  }

  /** @param repeats the statement is sent again after 40001 and 40P01 */
  void send(String sql, boolean repeats) {
    running = new FutureTask<>(() -> {
      String answer = ask(sql);
      for (; repeats && answer.matches("ERROR 40(001|P01)"); answer = ask(sql)) retries.add(answer);
      return answer;
    });
    Thread.ofVirtual().start(running);
  }

  /** Returns the answer to the statement that was sent last, or null if none comes in time. */
  String answer(long millis) throws InterruptedException {
    try {
      return running.get(millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      return null;
    } catch (ExecutionException failure) {
      throw new TrialFailed("a session of lane " + lane + " has failed: " + failure.getCause());
    }
  }

  /** The errors after which statements were repeated since the last call. */
  List<String> takeRetries() {
    List<String> taken = List.copyOf(retries);
    retries.clear();
    return taken;
  }

  /** Rolls back and releases all locks, once the present statement has ended. {@link #answer} waits for that. */
  void sendReset() {
    FutureTask<String> before = running;
    running = new FutureTask<>(() -> {
      if (before != null) before.get();
      return ask("rollback; select pg_advisory_unlock_all()");
    });
    Thread.ofVirtual().start(running);
  }

  @Override
  public void close() throws IOException { wire.close(); }
}
