package io.vertikv.proof.sql;

import io.vertikv.proof.sql.SessionSchedule.Event;
import io.vertikv.proof.sql.SessionSchedule.Step;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks PostgreSQL which sessions of a player wait. */
final class PostgresWaits implements SchedulePlayer.WaitDetector, AutoCloseable {

  /** Two sessions wait for the same transaction. Both would go on at once, so the schedule has no single outcome. */
  static final class Race extends RuntimeException {
    private static final long serialVersionUID = 1;
    final transient Step step;

    Race(Step step) {
      super(null, null, false, false);
      this.step = step;
    }
  }

  /** A short deadlock_timeout fails the session that closes a cycle. Index scans lock rows in the order of their keys. */
  static final List<String> SETTINGS = List.of("set deadlock_timeout = '1ms'", "set enable_seqscan = off",
      "set enable_bitmapscan = off", "set jit = off", "set synchronous_commit = off");
  private static final long POLL_MILLIS = 5;
  /** The time for a waiting session to look for a deadlock, which it does only once. */
  private static final long DEADLOCK_CHECK_MILLIS = 15;

  private final SchedulePlayer player;
  private final ScheduleSession monitor;
  private final Map<Character, String> processes = new HashMap<>();

  PostgresWaits(URI url, int lane, SchedulePlayer player) throws IOException {
    this.player = player;
    monitor = new ScheduleSession(url, lane);
    for (char name : SessionSchedule.SESSIONS) processes.put(name, player.session(name).ask("select pg_backend_pid()"));
  }

  private List<String> blockers(char name) throws IOException {
    String all = monitor.ask("select unnest(pg_blocking_pids(" + processes.get(name) + "))");
    return all.isEmpty() ? List.of() : List.of(all.split(",", -1));
  }

  private String answer(char name) throws IOException, InterruptedException {
    for (boolean wasBlocked = false;;) {
      String answer = player.session(name).answer(wasBlocked ? DEADLOCK_CHECK_MILLIS : POLL_MILLIS);
      if (answer != null) return answer;
      boolean isBlocked = !blockers(name).isEmpty();
      if (isBlocked && wasBlocked) return null;
      wasBlocked = isBlocked;
    }
  }

  @Override
  public String answer(Step step, List<Event> before, Set<Character> waiting) throws IOException, InterruptedException {
    String answer = answer(step.session());
    if (answer != null) return answer;
    for (char other : waiting) {
      // The second session that waits for a row is blocked by the first one, which has the tuple's lock.
      if (!Collections.disjoint(blockers(step.session()), blockers(other)) || monitor
          .ask("select wait_event from pg_stat_get_activity(" + processes.get(step.session()) + ")").equals("tuple"))
        throw new Race(step);
    }
    return null;
  }

  @Override
  public Map<Character, String> resumed(List<Event> before, Set<Character> waiting)
      throws IOException, InterruptedException {
    Map<Character, String> answers = new HashMap<>();
    for (int known = -1; known < answers.size();) {
      known = answers.size();
      for (char name : waiting)
        if (!answers.containsKey(name) && answer(name) instanceof String answer) answers.put(name, answer);
    }
    return answers;
  }

  @Override
  public boolean repeatsSingleStatements() { return true; }

  @Override
  public void close() throws IOException { monitor.close(); }
}
