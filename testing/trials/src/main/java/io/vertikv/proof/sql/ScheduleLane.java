package io.vertikv.proof.sql;

import io.vertikv.proof.sql.SessionSchedule.Event;
import io.vertikv.proof.sql.SessionSchedule.Step;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Compares schedules between the two servers, one at a time. Lanes have their own tables, so several can work at once. */
final class ScheduleLane implements AutoCloseable {

  enum Verdict {
    SAME("the same"),
    SAME_WITH_RETRY("the same once PostgreSQL's client repeats a failed statement outside a transaction"),
    /** The events differ from a 40001 on, and those of VertiKV are serializable. */
    SERIALIZABLE("serializable, with other 40001s"),
    EXTRA_ABORT("serializable, with a 40001 in a session that has none in PostgreSQL"),
    /** A session has inserted a key that another one has deleted since its snapshot. VertiKV shows it only the new row. */
    KEY_TWICE("the same until PostgreSQL shows a session two rows with one unique key"),
    /** VertiKV counts all holders of a lock as its waiter's obstacles. PostgreSQL waits for one after the other. */
    EARLIER_DEADLOCK("the same until a deadlock, which PostgreSQL finds later"),
    /** A short time for waits has given a difference, and two runs with a long time have not. */
    SAME_WHEN_SLOW("without a difference only when played slowly"),
    DIFFERENT("different");

    final String text;

    Verdict(String text) { this.text = text; }
  }

  record Comparison(SessionSchedule schedule, Verdict verdict, List<Event> theirs, List<Event> ours) {

    /** The position of the first event that differs. */
    int divergence() {
      int at = 0;
      while (at < Math.min(theirs.size(), ours.size()) && theirs.get(at).equals(ours.get(at))) at++;
      return at;
    }

    /** A case for SqlIsolationTest with PostgreSQL's answers, and then VertiKV's events from the first that differs. */
    String text() {
      StringBuilder text = new StringBuilder(schedule.name()).append('\n');
      theirs.forEach(event -> text.append(event).append('\n'));
      text.append("\n# VertiKV, from line ").append(divergence() + 1).append(":\n");
      ours.stream().skip(divergence()).forEach(event -> text.append("# ").append(event).append('\n'));
      return text.toString();
    }
  }

  private static final String KEYS_TWICE = "select (select count(id) > count(distinct id) from t)"
      + " or (select count(id) > count(distinct id) or count(code) > count(distinct code) from coded)"
      + " or (select count(id) > count(distinct id) from child) or (select count(id) > count(distinct id) from owned)";
  private static final String DEADLOCK = "ERROR 40P01";
  private static final long QUICK_WAIT_MILLIS = 40;
  private static final long SLOW_WAIT_MILLIS = 400;

  private final SchedulePlayer postgres;
  private final PostgresWaits postgresWaits;
  private final SchedulePlayer vertikv;
  private final boolean comparesWaits;

  /** @param comparesWaits false for a server without sql-read-committed, which has other locks: it must only be serializable */
  ScheduleLane(URI postgresUrl, URI ourUrl, int lane, boolean comparesWaits) throws IOException {
    this.comparesWaits = comparesWaits;
    postgres = new SchedulePlayer(postgresUrl, lane, PostgresWaits.SETTINGS);
    postgresWaits = new PostgresWaits(postgresUrl, lane, postgres);
    vertikv = new SchedulePlayer(ourUrl, lane, List.of());
  }

  Comparison compare(SessionSchedule schedule) throws IOException, InterruptedException {
    Comparison quick = compare(schedule, QUICK_WAIT_MILLIS);
    if (quick.verdict != Verdict.DIFFERENT) return quick;
    Comparison slow = compare(schedule, SLOW_WAIT_MILLIS);
    if (slow.verdict != Verdict.DIFFERENT) slow = compare(schedule, SLOW_WAIT_MILLIS);
    if (slow.verdict.compareTo(Verdict.SERIALIZABLE) > 0) return slow;
    return new Comparison(quick.schedule, Verdict.SAME_WHEN_SLOW, quick.theirs, quick.ours);
  }

  private Comparison compare(SessionSchedule schedule, long waitMillis) throws IOException, InterruptedException {
    List<Event> theirs;
    postgres.session('X').takeRetries();
    try {
      theirs = postgres.play(schedule, postgresWaits);
    } catch (PostgresWaits.Race race) {
      int position = schedule.steps().indexOf(race.step);
      return compare(schedule.without(position), waitMillis);
    }
    List<Event> ours = vertikv.play(schedule,
        new ExpectedWaits(vertikv, comparesWaits ? theirs : List.of(), waitMillis));
    Comparison different = new Comparison(schedule, Verdict.DIFFERENT, theirs, ours);
    List<String> retries = postgres.session('X').takeRetries();
    Verdict same = retries.isEmpty() ? Verdict.SAME : Verdict.SAME_WITH_RETRY;
    Verdict verdict = theirs.equals(ours) ? same : judge(different);
    if (verdict == Verdict.DIFFERENT && comparesWaits && showsKeyTwice(different)) verdict = Verdict.KEY_TWICE;
    if (verdict == Verdict.DIFFERENT && findsDeadlockEarlier(different, retries)) verdict = Verdict.EARLIER_DEADLOCK;
    return new Comparison(schedule, verdict, theirs, ours);
  }

  /** @param retries the errors after which PostgreSQL's client has repeated a statement */
  private static boolean findsDeadlockEarlier(Comparison different, List<String> retries) {
    int at = different.divergence();
    return at < Math.min(different.theirs.size(), different.ours.size()) && different.theirs.get(at).waits()
        && different.ours.get(at).answer().equals(DEADLOCK)
        && (retries.contains(DEADLOCK)
            || different.theirs.stream().skip(at).anyMatch(event -> event.answer().equals(DEADLOCK)));
  }

  /** Plays PostgreSQL's part again, and looks for such rows in the place of the statement whose answer differs. */
  private boolean showsKeyTwice(Comparison different) throws IOException, InterruptedException {
    int at = different.divergence();
    if (at == different.theirs.size()) return false;
    char session = different.theirs.get(at).session();
    while (different.theirs.get(at).resumes() || different.theirs.get(at).session() != session) at--;
    List<Step> steps = new ArrayList<>();
    for (Event event : different.theirs.subList(0, at))
      if (!event.resumes()) steps.add(new Step(event.session(), event.sql()));
    steps.add(new Step(session, KEYS_TWICE));
    return postgres.play(new SessionSchedule("", different.schedule.level(), steps), postgresWaits)
        .contains(new Event(session, KEYS_TWICE, "t"));
  }

  private Verdict judge(Comparison different) throws IOException {
    if (!different.schedule.level().equals(SessionSchedule.SERIALIZABLE)) return Verdict.DIFFERENT;
    if (comparesWaits && !hasAbort(different.theirs, different.divergence())
        && !hasAbort(different.ours, different.divergence()) && !hasUnserializableDuplicate(different))
      return Verdict.DIFFERENT;
    postgres.prepare(different.schedule);
    if (!SerialReplay.explains(postgres.session('X'), different.ours)) return Verdict.DIFFERENT;
    List<Character> aborted = different.theirs.stream().filter(Event::failsToSerialize).map(Event::session).toList();
    return different.ours.stream().anyMatch(event -> event.failsToSerialize() && !aborted.contains(event.session()))
        ? Verdict.EXTRA_ABORT
        : Verdict.SERIALIZABLE;
  }

  /** PostgreSQL reports some conflicts as 23505, which no serial order explains, and its manual advises to repeat the transaction then. */
  private boolean hasUnserializableDuplicate(Comparison different) throws IOException {
    int at = different.divergence();
    if (at == different.theirs.size() || !different.theirs.get(at).answer().equals("ERROR 23505")) return false;
    postgres.prepare(different.schedule);
    return !SerialReplay.explains(postgres.session('X'), different.theirs);
  }

  /**
   * Whether the statement at the position fails with 40001, at once or after a wait. Sessions that resume together are listed by their
   * names, so one may follow the session that its failure has freed.
   */
  private static boolean hasAbort(List<Event> events, int position) {
    if (events.stream().skip(position).takeWhile(Event::resumes).anyMatch(Event::failsToSerialize)) return true;
    return position < events.size() && events.stream().skip(position)
        .filter(event -> event.session() == events.get(position).session() && !event.waits()).limit(1)
        .anyMatch(Event::failsToSerialize);
  }

  /** Leaves out each step without which the verdict stays. */
  Comparison shrink(Comparison found) throws IOException, InterruptedException {
    Comparison least = found;
    for (int i = found.schedule.steps().size() - 1; i >= 0; i--) {
      if (i >= least.schedule.steps().size()) continue;
      Comparison shorter = compare(least.schedule.without(i));
      if (shorter.verdict == found.verdict) least = shorter;
    }
    return least;
  }

  @Override
  public void close() throws IOException {
    try (postgres; postgresWaits) {
      vertikv.close();
    }
  }
}
