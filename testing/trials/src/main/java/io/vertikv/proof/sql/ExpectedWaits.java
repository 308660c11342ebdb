package io.vertikv.proof.sql;

import io.vertikv.proof.sql.SessionSchedule.Event;
import io.vertikv.proof.sql.SessionSchedule.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes a statement of VertiKV as waiting if its answer does not come in time. That time is short unless PostgreSQL has answered at the same
 * place. A statement that was only slow is noticed after the next step, as a session that resumes too early.
 *
 * @param expected PostgreSQL's events, which count for as long as VertiKV's are the same
 * @param waitMillis for a statement to reach its lock
 */
record ExpectedWaits(SchedulePlayer player, List<Event> expected,
    long waitMillis) implements SchedulePlayer.WaitDetector {

  private static final long ANSWER_MILLIS = 2_000;
  /** A statement of which nothing is expected gets more time, because most statements do not wait. */
  private static final int UNKNOWN_FACTOR = 3;

  /** Returns PostgreSQL's further events, or none if the events differ already. */
  private List<Event> upcoming(List<Event> before) {
    return before.size() <= expected.size() && expected.subList(0, before.size()).equals(before)
        ? expected.subList(before.size(), expected.size())
        : List.of();
  }

  @Override
  public String answer(Step step, List<Event> before, Set<Character> waiting) throws InterruptedException {
    List<Event> upcoming = upcoming(before);
    if (upcoming.isEmpty()) return player.session(step.session()).answer(UNKNOWN_FACTOR * waitMillis);
    return player.session(step.session()).answer(upcoming.getFirst().waits() ? waitMillis : ANSWER_MILLIS);
  }

  @Override
  public Map<Character, String> resumed(List<Event> before, Set<Character> waiting) throws InterruptedException {
    for (Event event : upcoming(before).stream().takeWhile(Event::resumes).toList())
      player.session(event.session()).answer(ANSWER_MILLIS);
    Map<Character, String> answers = new HashMap<>();
    for (char name : waiting) player.session(name).answer(waitMillis);
    for (char name : waiting) if (player.session(name).answer(0) instanceof String answer) answers.put(name, answer);
    return answers;
  }
}
