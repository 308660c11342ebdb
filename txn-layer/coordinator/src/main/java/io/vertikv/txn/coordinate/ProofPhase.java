package io.vertikv.txn.coordinate;

import io.vertikv.txn.ProvisionalChange;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.gather.ScannedKeyspace;
import java.util.List;
import java.util.function.Predicate;

/**
 * Ends a batch that has written nothing. Each member must have seen the state of one moment. If its readings do not show that, its units are read a second
 * time: if they have the same versions, all of them were as it saw them between the two readings.
 */
final class ProofPhase {
  /** Of one step that checks what a run on a worker has read. */
  private static final int UNITS_MAX = 4_096;

  private final TransactionBatch batch;
  private final GatheredTx tx;
  private final boolean inParts;

  ProofPhase(TransactionBatch batch) {
    this.batch = batch;
    this.tx = batch.tx;
    this.inParts = batch.members.get(0).place == Member.Place.WORKER;
  }

  void start() {
    List<ScannedKeyspace.Region> regions = tx.regions();
    if (regions.isEmpty()) {
      succeed(this::sawOneMoment);
      if (batch.members.isEmpty()) return;
      if (!batch.members.any(member -> !member.onlyReads())) batch.home.handovers().noteSecondReading();
      readAgain(tx.known().touched());
    } else if (regions.size() == 1 && tx.known().touched().isEmpty()) {
      batch.succeed(_ -> true);
    } else {
      batch.scans.confirm(regions, failure -> batch.continueUnless(failure, () -> readAgain(tx.known().touched())));
    }
  }

  /** A member may have seen the provisional change of an earlier one, so with such a change all succeed or none. */
  private void succeed(Predicate<Member> proven) {
    boolean together = !tx.following().isEmpty()
        && tx.following().stream().anyMatch(ProvisionalChange.class::isInstance);
    if (!together || !batch.members.any(proven.negate())) batch.succeed(proven);
  }

  /** The moment of one reading will not do within a pipeline: a later member may have an earlier reading. */
  private boolean sawOneMoment(Member member) {
    List<GatheredUnit> units = member.footprint.touched;
    if (tx.known().areSnapshot(units)) return true;
    long reading = units.getFirst().reading;
    return member.pipeline.running == 1 && reading > 0
        && units.stream().allMatch(unit -> unit.reading == reading);
  }

  /** Several steps prove as much as one: each starts after all first readings have ended. */
  private void readAgain(List<GatheredUnit> touched) {
    int count = inParts ? fitting(touched) : touched.size();
    if (inParts) tx.evictIfFull();
    tx.known().beginPass();
    List<ReadUnits.Wanted> wanted = touched.stream().limit(count).map(unit -> ReadUnits.Wanted.first(unit.start))
        .toList();
    batch.read(wanted, ReadPhase.Kind.PLAIN, same -> {
      if (same && count < touched.size()) {
        readAgain(touched.subList(count, touched.size()));
        return;
      }
      succeed(member -> same || !member.footprint.isOutdated());
      if (!batch.members.isEmpty()) batch.runAfterFailedProof();
    }, batch.retries::refused);
  }

  private static int fitting(List<GatheredUnit> units) {
    int count = 0;
    long bytes = 0;
    while (count < Math.min(units.size(), UNITS_MAX) && bytes <= GatheredTx.CACHED_BYTES_MAX)
      bytes += units.get(count++).valueBytes;
    return count;
  }
}
