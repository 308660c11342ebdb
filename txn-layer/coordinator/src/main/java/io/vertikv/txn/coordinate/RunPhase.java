package io.vertikv.txn.coordinate;

import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.gather.Misses;
import io.vertikv.txn.coordinate.gather.RunFootprint;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.List;
import java.util.Map;

/**
 * Runs the members of a shared batch in their order on its overlay, each behind a savepoint. After a miss the later members still run, so that one
 * reading brings what all of them miss; then they run again. A member that needs more than a shared batch gives leaves it.
 */
final class RunPhase {
  /** Of one member, and of all. */
  static final long MEMBER_BYTES_MAX = 256 << 10;
  static final long BYTES_MAX = 1 << 20;
  /** Of one pass over the members: some milliseconds. */
  private static final long ROWS_MAX = 16_384;
  private static final int READINGS_MAX = 8;

  private final Coordinator home;
  private final GatheredTx tx;
  private final BatchMembers members;
  private final Misses misses = new Misses();
  /** The members before this one have run on all that they needed, or on guesses. */
  private int complete;
  private int readings;
  /** The last reading was not followed by a pass. */
  private boolean readAhead;

  RunPhase(Coordinator home, GatheredTx tx, BatchMembers members) {
    this.home = home;
    this.tx = tx;
    this.members = members;
  }

  /** True if all remaining members have run to their ends, perhaps on guesses. */
  boolean isComplete() {
    return complete == members.size();
  }

  /** Runs those that have to. Returns what must be read before the next call. */
  List<ReadUnits.Wanted> run() {
    List<ReadUnits.Wanted> rows = readAhead ? List.of() : tx.access().rowsOfWrongGuesses();
    readAhead = !rows.isEmpty();
    if (readAhead) return rows;
    repeatFromFirstOutdated();
    if (readings++ > READINGS_MAX) stopWaitingForMisses();
    long rowsMax = tx.spentRows() + ROWS_MAX;
    for (int at = complete; at < members.size();) {
      if (at > 0 && (tx.writtenBytes() > BYTES_MAX || tx.spentRows() > rowsMax)) members.postponeFrom(at);
      else if (staysAfterRun(at)) at++;
    }
    return misses.takeWith(tx.known().guesses());
  }

  private void repeatFromFirstOutdated() {
    int valid = 0;
    if (tx.known().keepsEarlierRuns()) while (valid < complete && !members.get(valid).footprint.isOutdated()) valid++;
    complete = valid;
    for (int at = members.size() - 1; at >= valid; at--) undo(members.get(at));
    tx.known().beginPass();
  }

  /** One key leads to the next. Those before it need not wait for that, and the first member needs the larger pages of a batch of its own. */
  private void stopWaitingForMisses() {
    if (isComplete()) return;
    if (complete > 0) members.postponeFrom(complete);
    else members.dismiss(0, Member.Place.ALONE);
  }

  private void undo(Member member) {
    if (member.footprint != null) tx.undo(member.footprint);
    member.footprint = null;
  }

  private boolean staysAfterRun(int at) {
    Member member = members.get(at);
    RunFootprint footprint = member.beginRun(tx);
    tx.place().runOnLoop(home.mayLeaveLoop(member.operation), 0, tx.spentRows());
    tx.place().allowWaiting(member.provisionalWait.isAllowed(home.loop()));
    try {
      member.operation.run(tx);
    } catch (NotInMemory _) {
      return staysAfterMiss(at);
    } catch (RuntimeException _) {
      // Alone it runs on no guess. If it fails there too, that is reported. A member of another node is handed back instead.
      return leave(at, Member.Place.ALONE);
    }
    if (tx.writtenBytes() - footprint.writtenBytes > MEMBER_BYTES_MAX && members.size() > 1)
      return leave(at, Member.Place.ALONE);
    if (overtakesBlockedClient(at)) {
      tx.access().wanted();
      undo(member);
      members.postponeFrom(at);
      return false;
    }
    tx.endMember();
    // A command may pass over a miss, if it can do without.
    tx.access().wanted();
    if (complete == at) complete++;
    return true;
  }

  /**
   * True if the member would come between an earlier member's write and the blocked client that this write wakes, which the region serves only after the
   * batch. Other connections may still read such a unit or add to it, or each push to a queue with idle workers would need a commit of its own.
   */
  private boolean overtakesBlockedClient(int at) {
    Member member = members.get(at);
    Map<GatheredUnit, byte[]> own = member.footprint.awaitedWrites;
    for (GatheredUnit unit : member.footprint.written) if (unit.awaited) own.put(unit, tx.get(unit.start));
    for (GatheredUnit unit : member.footprint.touched) {
      Member writer = unit.awaited ? lastWriterBefore(at, unit) : null;
      byte[] before = writer == null ? null : writer.footprint.awaitedWrites.get(unit);
      if (before == null) continue;
      if (writer.pipeline == member.pipeline) return true;
      byte[] after = own.get(unit);
      if (own.containsKey(unit) && (after == null || !home.units().hasNotShrunk(unit.start, before, after)))
        return true;
    }
    return false;
  }

  private Member lastWriterBefore(int at, GatheredUnit unit) {
    for (Member earlier : members.all().subList(0, at).reversed())
      if (earlier.footprint != null && earlier.footprint.awaitedWrites.containsKey(unit)) return earlier;
    return null;
  }

  private boolean staysAfterMiss(int at) {
    Member member = members.get(at);
    if (tx.place().awaited() != null) {
      tx.access().wanted();
      undo(member);
      members.suspend(at, tx.place().awaited());
      return false;
    }
    if (tx.place().tookTime())
      return leave(at, member.footprint.guesses == 0 ? Member.Place.WORKER : Member.Place.ALONE);
    if (tx.needsOwnBatch()) return leave(at, Member.Place.ALONE);
    if (member.operation.is(OperationTrait.MAY_RUN_LONG)) member.declared.forEach(tx.access()::wantFirstRows);
    misses.add(tx.access().wanted());
    member.rememberNeeds(List.of(), home.units());
    undo(member);
    return true;
  }

  private boolean leave(int at, Member.Place place) {
    tx.access().wanted();
    undo(members.get(at));
    members.dismiss(at, place);
    return false;
  }
}
