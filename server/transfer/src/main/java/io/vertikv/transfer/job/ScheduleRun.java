package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Backoff;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What this cluster has done for its schedule, and so what is due. All points in time are <em>marks</em>: readings of some node's
 * wall clock, whose ages come from {@link MarkAges}. Immutable.
 *
 * <pre>
 * count varint | (step sized | mark varint | failures varint | cause sized)* | good mark varint | has backup u8 |
 * full ms varint | verified ts u64 | damaged varint | prune ms varint
 * </pre>
 *
 * @param turns      the steps that are to come
 * @param goodMark   the start of the last good backup, or else of this run
 * @param fullMillis how long the last full backup has taken
 */
record ScheduleRun(SortedMap<ScheduleStep, Turn> turns, long goodMark, boolean hasBackup, long fullMillis,
    Pruning pruning) {
  private static final long RETRY_MILLIS_MIN = TimeUnit.SECONDS.toMillis(30);
  private static final long RETRY_MILLIS_MAX = TimeUnit.HOURS.toMillis(1);
  private static final long LATE_MILLIS_MIN = TimeUnit.MINUTES.toMillis(5);

  /**
   * @param mark     the start of the step's last job, or its end if it has failed; 0: the step is due at once
   * @param failures in a row
   * @param cause    of the last failure; empty: there is none
   */
  record Turn(long mark, int failures, String cause) {
    static final Turn AT_ONCE = since(0);

    static Turn since(long mark) { return new Turn(mark, 0, ""); }
  }

  /**
   * @param verifiedTs the kept backups up to this timestamp were read and found intact
   * @param damaged    how many full backups the last prune could not count
   * @param tookMillis of the last prune
   */
  record Pruning(long verifiedTs, int damaged, long tookMillis) {}

  /** @param first {@link ScheduleStep#FULL}, or {@link ScheduleStep#TAKE_OVER} if the target is not checked yet */
  static ScheduleRun beginningWith(ScheduleStep first, long mark) {
    return new ScheduleRun(new TreeMap<>(Map.of(first, Turn.AT_ONCE)), mark, false, 0, new Pruning(0, 0, 0));
  }

  Set<Long> marks() {
    return Stream.concat(Stream.of(goodMark), turns.values().stream().map(Turn::mark)).collect(Collectors.toSet());
  }

  /** The clock's reading, unless the clock has gone back to one that is a mark already. */
  private long newMark(long wallMillis) {
    Set<Long> taken = marks();
    long mark = Math.max(1, wallMillis);
    while (taken.contains(mark)) mark++;
    return mark;
  }

  /**
   * Of the steps that are due, the one that has waited longest. So a step that takes longer than its interval does not shut out the others.
   * A prune has the mark of its full backup, and comes before the next one.
   *
   * @param ageMillis of a mark
   */
  Optional<ScheduleStep> due(ScheduleTerms terms, LongUnaryOperator ageMillis) {
    return turns.keySet().stream().filter(step -> millisUntil(step, terms, ageMillis).orElse(1) == 0)
        .max(Comparator.comparingLong((ScheduleStep step) -> waitedMillis(step, ageMillis))
            .thenComparing(ScheduleStep.PRUNE::equals));
  }

  private long waitedMillis(ScheduleStep step, LongUnaryOperator ageMillis) {
    long mark = turns.get(step).mark;
    return mark == 0 ? Long.MAX_VALUE : ageMillis.applyAsLong(mark);
  }

  /** 0: the step is due. Empty: it is not to come. */
  OptionalLong millisUntil(ScheduleStep step, ScheduleTerms terms, LongUnaryOperator ageMillis) {
    if (!turns.containsKey(step) || (step == ScheduleStep.INCREMENTAL && !terms.hasIncrements()))
      return OptionalLong.empty();
    long intervalMillis = TimeUnit.SECONDS
        .toMillis(step == ScheduleStep.INCREMENTAL ? terms.incrementalSeconds() : terms.fullSeconds());
    int failures = turns.get(step).failures;
    long pauseMillis = step == ScheduleStep.PRUNE ? 0 : intervalMillis;
    if (failures > 0)
      pauseMillis = Math.min(intervalMillis, Backoff.millisAfter(failures - 1L, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX));
    return OptionalLong.of(Math.max(0, pauseMillis - waitedMillis(step, ageMillis)));
  }

  /** The age above which the last good backup is too old. No backup runs during another one, or during a prune. */
  long ageMillisMax(ScheduleTerms terms) {
    long intervalMillis = TimeUnit.SECONDS.toMillis(terms.shortestSeconds());
    return intervalMillis + Math.max(LATE_MILLIS_MIN, intervalMillis / 10)
        + 2 * Math.max(fullMillis, pruning.tookMillis);
  }

  /** The step that has failed most often in a row; empty: none is failing. */
  Optional<ScheduleStep> failing() {
    return turns.keySet().stream().filter(step -> turns.get(step).failures > 0)
        .max(Comparator.comparingInt(step -> turns.get(step).failures));
  }

  ScheduleRun begun(ScheduleStep step, long wallMillis) {
    Turn turn = turns.get(step);
    return with(step, new Turn(newMark(wallMillis), turn.failures, turn.cause));
  }

  /** A cancelled job is left out until its next interval. */
  ScheduleRun after(ScheduleStep step, Job ended, ScheduleTerms terms) {
    // A prune that has found damage has ended its turn by itself, because a repetition would find the same.
    if (!turns.containsKey(step)) return this;
    if (ended.state() == Job.JobState.SUCCEEDED) return succeeded(step, ended, terms);
    boolean isCancelled = ended.state() == Job.JobState.CANCELLED;
    if (isCancelled && step == ScheduleStep.PRUNE) return without(step);
    if (isCancelled && step != ScheduleStep.TAKE_OVER) return with(step, Turn.since(turns.get(step).mark));
    return with(step,
        new Turn(newMark(ended.endedMillis()), turns.get(step).failures + 1,
            isCancelled ? "it was cancelled" : ended.cause()));
  }

  private ScheduleRun succeeded(ScheduleStep step, Job ended, ScheduleTerms terms) {
    if (step == ScheduleStep.TAKE_OVER) return checked();
    if (step == ScheduleStep.PRUNE) return without(step);
    long mark = turns.get(step).mark;
    SortedMap<ScheduleStep, Turn> next = new TreeMap<>(turns);
    next.put(step, Turn.since(mark));
    if (step == ScheduleStep.INCREMENTAL) return new ScheduleRun(next, mark, true, fullMillis, pruning);
    next.putIfAbsent(ScheduleStep.INCREMENTAL, Turn.since(mark));
    next.putIfAbsent(ScheduleStep.PRUNE, Turn.since(mark));
    return new ScheduleRun(next, mark, true, tookMillis(ended, ended.endedMillis(), terms), pruning);
  }

  /** The two readings may be of different clocks, so the result has bounds. */
  static long tookMillis(Job job, long wallMillis, ScheduleTerms terms) {
    return Math.clamp(wallMillis - job.submittedMillis(), 0, TimeUnit.SECONDS.toMillis(terms.fullSeconds()));
  }

  /** All nodes have just used the target, so whatever has failed is tried again at once. */
  ScheduleRun checked() {
    SortedMap<ScheduleStep, Turn> next = new TreeMap<>(turns);
    next.remove(ScheduleStep.TAKE_OVER);
    next.putIfAbsent(ScheduleStep.FULL, Turn.AT_ONCE);
    next.replaceAll((_, turn) -> turn.failures > 0 ? Turn.AT_ONCE : turn);
    return withTurns(next);
  }

  /** A step that is failing keeps its pause. */
  ScheduleRun withDue(ScheduleStep step) {
    boolean waits = turns.containsKey(ScheduleStep.TAKE_OVER) || turns.getOrDefault(step, Turn.AT_ONCE).failures > 0;
    return waits ? this : with(step, Turn.AT_ONCE);
  }

  ScheduleRun pruned(Pruning outcome) {
    return new ScheduleRun(turns, goodMark, hasBackup, fullMillis, outcome).without(ScheduleStep.PRUNE);
  }

  /** The failures of incremental backups do not count once the plan has none. */
  ScheduleRun under(ScheduleTerms terms) {
    Turn turn = turns.get(ScheduleStep.INCREMENTAL);
    return turn == null || terms.hasIncrements() ? this : with(ScheduleStep.INCREMENTAL, Turn.since(turn.mark));
  }

  private ScheduleRun with(ScheduleStep step, Turn turn) {
    SortedMap<ScheduleStep, Turn> next = new TreeMap<>(turns);
    next.put(step, turn);
    return withTurns(next);
  }

  private ScheduleRun without(ScheduleStep step) {
    SortedMap<ScheduleStep, Turn> next = new TreeMap<>(turns);
    next.remove(step);
    return withTurns(next);
  }

  private ScheduleRun withTurns(SortedMap<ScheduleStep, Turn> next) {
    return new ScheduleRun(next, goodMark, hasBackup, fullMillis, pruning);
  }

  void writeTo(ByteWriter out) {
    out.varint(turns.size());
    turns.forEach((step, turn) -> out.text(step.name()).varint(turn.mark).varint(turn.failures).text(turn.cause));
    out.varint(goodMark).u8(hasBackup ? 1 : 0).varint(fullMillis);
    out.u64(pruning.verifiedTs).varint(pruning.damaged).varint(pruning.tookMillis);
  }

  static ScheduleRun readFrom(ByteReader in) {
    SortedMap<ScheduleStep, Turn> turns = new TreeMap<>();
    for (int left = in.count(); left > 0; left--)
      turns.put(ScheduleStep.valueOf(in.text()), new Turn(in.varint(), (int) in.varint(), in.text()));
    return new ScheduleRun(turns, in.varint(), in.u8() != 0, in.varint(),
        new Pruning(in.u64(), (int) in.varint(), in.varint()));
  }
}
