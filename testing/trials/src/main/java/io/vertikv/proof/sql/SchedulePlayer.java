package io.vertikv.proof.sql;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.sql.SessionSchedule.Event;
import io.vertikv.proof.sql.SessionSchedule.Step;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Plays schedules on one server, in a schema of its own. The steps of a waiting session are put off until the session resumes. */
final class SchedulePlayer implements AutoCloseable {

  /** Tells whether a statement waits for a lock. */
  interface WaitDetector {
    /** Returns the answer to the statement that was just sent, or null if the statement waits. */
    String answer(Step step, List<Event> before, Set<Character> waiting) throws IOException, InterruptedException;

    /** Returns the answers of the waiting sessions that go on after the last event. */
    Map<Character, String> resumed(List<Event> before, Set<Character> waiting) throws IOException, InterruptedException;

    /** Whether the player must do what VertiKV does itself: repeat a statement outside a transaction after a conflict. */
    default boolean repeatsSingleStatements() {
      return false;
    }
  }

  private static final long RESET_MILLIS_MAX = 60_000;

  private final Map<Character, ScheduleSession> sessions = new TreeMap<>();
  private String level;
  private boolean hasOtherTables;

  /** @param settings statements for each connection */
  SchedulePlayer(URI url, int lane, List<String> settings) throws IOException {
    for (char name : SessionSchedule.SESSIONS) {
      sessions.put(name, new ScheduleSession(url, lane));
      for (String each : settings) session(name).run(each);
    }
    session('X').run("create schema if not exists " + ScheduleSession.schema(lane));
    createTables();
  }

  ScheduleSession session(char name) { return sessions.get(name); }

  private void createTables() throws IOException {
    session('X').run(SessionSchedule.DROP_TABLES + ";" + SessionSchedule.CREATE_TABLES);
  }

  /** Gives the tables their first rows, and the sessions the schedule's level. */
  void prepare(SessionSchedule schedule) throws IOException {
    if (!schedule.level().equals(level))
      for (ScheduleSession each : sessions.values())
        each.run("set default_transaction_isolation = '" + schedule.level() + "'");
    level = schedule.level();
    if (hasOtherTables) createTables();
    hasOtherTables = schedule.changesSchema();
    session('X')
        .run(SessionSchedule.TABLES.stream().map(table -> "delete from " + table + ";").collect(Collectors.joining())
            + SessionSchedule.FILL_TABLES);
  }

  /** Returns what has happened. The last events show the tables, unless a session waits to the end. */
  List<Event> play(SessionSchedule schedule, WaitDetector detector) throws IOException, InterruptedException {
    prepare(schedule);
    List<Step> steps = new ArrayList<>(schedule.steps());
    for (char name : SessionSchedule.SESSIONS) {
      List<String> own = schedule.steps().stream().filter(step -> step.session() == name).map(Step::sql).toList();
      if (name != 'X' && !own.isEmpty()) {
        session(name).run("begin");
        if (!own.contains("commit") && !own.contains("rollback")) steps.add(new Step(name, "commit"));
      }
      if (own.stream().anyMatch(sql -> sql.contains("pg_advisory_lock")))
        steps.add(new Step(name, "select pg_advisory_unlock_all()"));
    }
    List<Event> events = new ArrayList<>();
    boolean hasEnded = false;
    try {
      hasEnded = play(steps, detector, events);
    } finally {
      if (!hasEnded) reset();
    }
    for (String table : hasEnded ? SessionSchedule.TABLES : List.<String>of()) {
      String query = "select * from " + table + " order by id";
      boolean mayHaveChanged = steps.stream()
          .anyMatch(step -> step.sql().matches(".*\\b(" + table.replace("owned", "owned|coded") + ")\\b.*"));
      if (mayHaveChanged) events.add(new Event('X', query, session('X').ask(query)));
    }
    return events;
  }

  /** Returns false if a session still waits after all other steps. */
  private boolean play(List<Step> steps, WaitDetector detector, List<Event> events)
      throws IOException, InterruptedException {
    List<Step> rest = new ArrayList<>(steps);
    SortedSet<Character> waiting = new TreeSet<>();
    while (true) {
      Step step = rest.stream().filter(each -> !waiting.contains(each.session())).findFirst().orElse(null);
      if (step == null) return waiting.isEmpty();
      rest.remove(step);
      session(step.session()).send(step.sql(), step.session() == 'X' && detector.repeatsSingleStatements());
      String answer = detector.answer(step, events, waiting);
      events.add(new Event(step.session(), step.sql(), answer == null ? Event.WAITS : answer));
      boolean othersWait = !waiting.isEmpty();
      if (answer == null) waiting.add(step.session());
      if (!othersWait) continue;
      new TreeMap<>(detector.resumed(events, waiting)).forEach((name, late) -> {
        waiting.remove(name);
        events.add(new Event(name, Event.RESUMES, late));
      });
    }
  }

  private void reset() throws InterruptedException {
    sessions.values().forEach(ScheduleSession::sendReset);
    for (ScheduleSession each : sessions.values())
      if (each.answer(RESET_MILLIS_MAX) == null)
        throw new TrialFailed("a session waits after all others have rolled back");
  }

  @Override
  public void close() throws IOException {
    for (ScheduleSession each : sessions.values()) each.close();
  }
}
