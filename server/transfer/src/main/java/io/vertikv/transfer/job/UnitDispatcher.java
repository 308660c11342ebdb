package io.vertikv.transfer.job;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.job.WorkDivision.Piece;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs one phase: gives the stores what the journal lacks of it, and records their results. No plan is stored, since what is left
 * follows from the finished ranges. Blocks; for one thread and one run.
 */
final class UnitDispatcher implements JobCrew.Listener {
  /** An entry of the journal ends with the result that brings it to this size. */
  private static final int ENTRY_BYTES = 256 << 10;
  /** Results are gathered for so long for each store, so that a large cluster writes about one entry a second. */
  private static final long GATHER_NANOS_PER_STORE = TimeUnit.MILLISECONDS.toNanos(10);

  private final JobTerm term;
  private final JobPhase phase;
  private final JobCrew crew;
  private final PendingPieces pending;
  private final List<UnitResult> unrecorded = new ArrayList<>();
  private long recordedAtNanos;
  private long finishedBytes;
  /** A store that may still write for a unit that is to be repeated; 0: none. */
  private long unfenced;

  UnitDispatcher(JobTerm term, JobPhase phase) {
    this.term = term;
    this.phase = phase;
    crew = new JobCrew(term, phase.greeting(), this);
    pending = new PendingPieces(phase.division());
    recordedAtNanos = term.runtime().nanoTime();
  }

  /** Returns the results of all terms, in the order of their first ranges. They cover the phase's whole range exactly. */
  List<UnitResult> run() throws IOException {
    KeyRange whole = phase.division().whole();
    List<UnitResult> earlier = term.journal().results(phase.name());
    earlier.forEach(this::count);
    List<KeyRange> gaps = JobRanges.gaps(whole, earlier);
    if (!gaps.isEmpty()) work(gaps);
    List<UnitResult> all = term.journal().results(phase.name());
    gaps = JobRanges.gaps(whole, all);
    if (!gaps.isEmpty()) throw new IOException("the job has skipped the range " + gaps.getFirst());
    term.log().doing("finishing");
    return all.stream().sorted(Comparator.comparing(result -> result.ranges().getFirst(), JobRanges.BY_START)).toList();
  }

  private void work(List<KeyRange> gaps) throws IOException {
    term.log().doing("checking that all nodes see the target");
    while (!crew.isGreeted() || crew.working().isEmpty()) crew.step();
    for (long store : crew.lost()) warnOfLoss(store);
    int stores = crew.working().size();
    for (KeyRange gap : gaps) phase.division().cut(gap, stores).forEach(pending::add);
    long wholeWeight = phase.division().cut(phase.division().whole(), stores).stream().mapToLong(Piece::weight).sum();
    JobEstimate estimate = new JobEstimate(term.runtime(), wholeWeight, pending.weight());
    for (long left = pending.weight(); left > 0; left = pending.weight() + crew.weight()) {
      estimate.update(left, term.isPaused());
      term.log().doing(phase.activity(), estimate.percent(), finishedBytes + crew.bytes(), estimate.secondsLeft());
      if (!term.isPaused()) handOut();
      crew.step();
      if (unfenced != 0) break;
      if (term.runtime().nanoTime() - recordedAtNanos >= GATHER_NANOS_PER_STORE * stores) record();
    }
    record();
    // The next claim has a new token, with which the coordinator shuts out all earlier attempts.
    if (unfenced != 0) throw new Refusal(ErrorKind.TRY_AGAIN, "store " + unfenced + " was lost while it loaded a unit");
  }

  /** One unit for each store in turn, because what a store may take depends on what the others have. */
  private void handOut() {
    List<Long> stores = crew.working();
    for (boolean gave = true; gave && !pending.isEmpty();) {
      gave = false;
      for (long store : stores) gave |= crew.give(store, phase.task(), () -> pending.take(store));
    }
  }

  private void record() throws IOException {
    while (!unrecorded.isEmpty()) {
      ByteWriter size = new ByteWriter();
      int count = 0;
      while (count < unrecorded.size() && size.length() < ENTRY_BYTES) unrecorded.get(count++).writeTo(size);
      term.journal().append(new JournalEntry.Results(phase.name(), List.copyOf(unrecorded.subList(0, count))));
      unrecorded.subList(0, count).clear();
      recordedAtNanos = term.runtime().nanoTime();
    }
  }

  private void count(UnitResult result) {
    finishedBytes += result.bytes();
    result.firstLost().forEach(term.report()::lost);
    term.report().countLosses(result.losses() - result.firstLost().size());
  }

  private void warnOfLoss(long store) {
    term.report().warn("store " + store + " did not answer or could not work, so the other nodes do its share");
  }

  @Override
  public void joined(long store) { pending.join(store); }

  @Override
  public void left(long store) { pending.leave(store); }

  @Override
  public void finished(List<Piece> unit, UnitResult result) {
    unrecorded.add(result);
    count(result);
    pending.putBack(result.store(), unit.stream().flatMap(
        piece -> piece.range().without(result.ranges()).stream().map(rest -> new Piece(rest, piece.weight())))
        .toList());
  }

  @Override
  public void abandoned(long store, List<Piece> unit, boolean mayStillRun) {
    warnOfLoss(store);
    pending.putBack(store, unit);
    if (mayStillRun && phase.writesToCluster()) unfenced = store;
  }

  /** For people: how evenly the nodes have shared a phase. */
  static String shares(List<UnitResult> results) {
    Map<Long, Long> bytes = results.stream()
        .collect(Collectors.groupingBy(UnitResult::store, Collectors.summingLong(UnitResult::bytes)));
    long all = bytes.values().stream().mapToLong(Long::longValue).sum();
    long most = bytes.values().stream().mapToLong(Long::longValue).max().orElse(0);
    return Report.size(all) + " in " + Report.count(results.size())
        + (results.size() == 1 ? " unit, by " : " units, by ") + bytes.size()
        + (bytes.size() == 1 ? " node" : " nodes; the busiest has moved " + 100 * most / Math.max(1, all) + " %");
  }
}
