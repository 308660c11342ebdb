package io.vertikv.txn.retention;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementHandler;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.lease.DatedLeases;
import io.vertikv.txn.lease.LeaseRecord;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the commands on the leases where the placement group is led, and lets leases lapse. On the group's loop.
 *
 * <p>Commands run one at a time, each with a fresh timestamp. The timestamp proves that this replica leads and has applied all earlier
 * changes, and no change is under way beside it. So an answer has every lease whose generation is not after its timestamp.
 */
public final class LeaseLeader implements PlacementHandler.LeaseCommands {
  static final int WAITING_MAX = 1024;
  private static final Logger LOG = LoggerFactory.getLogger(LeaseLeader.class);

  private record Waiting(LeaseCommand command, Consumer<PlacementAnswer> answer) {}

  private final Loop loop;
  private final PlacementGroup group;
  private final Consumer<DatedLeases> spread;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private final Runnable resume = this::resume;
  /** A timestamp or a commit is awaited. */
  private boolean busy;

  /** @param spread takes the record to the stores after a lapse; after a command, the command's node does that */
  public LeaseLeader(Loop loop, PlacementGroup group, Consumer<DatedLeases> spread) {
    this.loop = loop;
    this.group = group;
    this.spread = spread;
  }

  @Override
  public void asked(Bytes encoded, Consumer<PlacementAnswer> answer) {
    LeaseCommand command;
    try {
      command = LeaseWire.command(encoded);
    } catch (MalformedBytes malformed) {
      answer.accept(new PlacementAnswer.Refused(malformed.getMessage()));
      return;
    }
    LeaseRecord record = record();
    if (command instanceof LeaseCommand.Read(long asOfTs) && asOfTs <= record.changedTs()) {
      answer.accept(answerOf(LeaseChange.of(command, record, 0, 0), record.changedTs()));
    } else if (waiting.size() >= WAITING_MAX) {
      answer.accept(new PlacementAnswer.NotNow("too many commands on leases are in progress"));
    } else {
      waiting.add(new Waiting(command, answer));
      runWaiting();
    }
  }

  /** Ends the leases that have lapsed. */
  public void everySecond() {
    if (busy || !group.leads() || group.leases().stored().notice().isNone()) return;
    LeaseRecord before = record();
    long nowMillis = loop.wallMillis();
    if (before.leases().all().stream().allMatch(lease -> lease.untilMillis() > nowMillis)) return;
    // There is no timestamp while this node doubts its clock. The next second tries again.
    long ts = group.next();
    if (ts == 0) return;
    LeaseRecord next = before.lapsed(nowMillis, ts);
    replace(next, isApplied -> {
      if (isApplied) spread.accept(new DatedLeases(ts, next));
      else LOG.debug("the lapse of a lease is left to the next try, or to the next leader");
    });
  }

  private LeaseRecord record() { return LeaseRecord.of(group.leases().stored()); }

  private void resume() {
    busy = false;
    runWaiting();
  }

  private void runWaiting() {
    while (!busy && !waiting.isEmpty()) {
      if (!group.leads()) {
        waiting.remove().answer.accept(new PlacementAnswer.Elsewhere(group.leaderStore()));
        continue;
      }
      long ts = group.next();
      if (ts == 0) {
        busy = true;
        group.whenAvailable(resume);
      } else {
        run(waiting.remove(), ts);
      }
    }
  }

  private void run(Waiting asked, long ts) {
    LeaseRecord before = record();
    LeaseChange change = LeaseChange.of(asked.command, before, ts, loop.wallMillis());
    if (change.record().equals(before)) asked.answer.accept(answerOf(change, ts));
    else
      replace(change.record(), isApplied -> asked.answer.accept(isApplied
          ? answerOf(change, ts)
          : new PlacementAnswer.NotNow("the placement group has not confirmed the change of the leases")));
  }

  private void replace(LeaseRecord next, Consumer<Boolean> done) {
    busy = true;
    // The log answers while the group is at work, and the group must not be called then.
    group.leases().replace(next.toStored(), isApplied -> loop.execute(() -> {
      done.accept(isApplied);
      resume();
    }));
  }

  private PlacementAnswer answerOf(LeaseChange change, long asOfTs) {
    return new PlacementAnswer.Leases(
        LeaseWire
            .encode(new LeaseAnswer(change.verdict(), new DatedLeases(asOfTs, change.record()), loop.wallMillis())));
  }
}
