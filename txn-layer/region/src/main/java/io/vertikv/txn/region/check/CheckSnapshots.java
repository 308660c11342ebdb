package io.vertikv.txn.region.check;

import io.vertikv.store.background.BackgroundRate;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.apply.CheckEntry;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * The snapshots that a store's replicas have taken at a {@link CheckEntry}. One is read only after the leader has asked
 * for its checksum, so an entry that is replayed costs nothing. They are read one at a time, at a share of the {@link CheckRate}.
 * Used only on the home loop, except {@link #take}.
 */
final class CheckSnapshots {
  /** Each store runs one check at a time. */
  private static final int SNAPSHOTS_MAX = 32;
  private static final int UNASKED_SECONDS_MAX = 30;
  private static final long SLICE_BYTES_MAX = 4 << 20;
  private static final int SLICES_PER_SECOND = 4;
  private final ConsistencyChecks.Environment place;
  private final CheckRate rate;
  private final BackgroundRate pace;
  private final LongConsumer wasRead;
  /** In the order in which they were taken. */
  private final List<Held> held = new ArrayList<>();
  /** A worker has its snapshot; null: no slice is being read. */
  private Held reading;
  private boolean pausing;
  private volatile boolean stopped;

  private static final class Held {
    final RegionHost.Hosted replica;
    final long index;
    final EngineSnapshot snapshot;
    final ReplicaChecksum checksum;
    CheckAnswer answer = CheckAnswer.BEHIND;
    int unaskedSeconds;
    /** The first request; null: there was none. */
    CheckRequest.Read asked;

    Held(RegionHost.Hosted replica, long index, EngineSnapshot snapshot, ReplicaChecksum checksum) {
      this.replica = replica;
      this.index = index;
      this.snapshot = snapshot;
      this.checksum = checksum;
    }
  }

  /** @param wasRead is told the region whenever a replica has been read */
  CheckSnapshots(ConsistencyChecks.Environment place, CheckRate rate, LongConsumer wasRead) {
    this.rate = rate;
    pace = new BackgroundRate(rate::ofComparisons, place.background()::current);
    this.place = place;
    this.wasRead = wasRead;
  }

  /** On the replica's loop, while the engine has exactly the entries before this index. */
  void take(RegionHost.Hosted replica, long index) {
    if (stopped) return;
    Region region = replica.region();
    RegionHost.Hosted previous = place.host().before(region.range().start());
    EngineSnapshot snapshot = place.engine().snapshot();
    Held taken = new Held(replica, index, snapshot,
        new ReplicaChecksum(place.engine(), snapshot, region, previous == null ? null : previous.region()));
    place.home().execute(() -> {
      // A replica that catches up passes the entries of many checks that have ended.
      dropAll(each -> each.replica == replica && each.answer.kind() == CheckAnswer.Kind.BEHIND);
      if (stopped || held.size() == SNAPSHOTS_MAX || place.engineWanted().getAsBoolean()) snapshot.close();
      else held.add(taken);
    });
  }

  CheckAnswer answer(RegionHost.Hosted replica, CheckRequest.Read read) {
    Held found = held.stream().filter(each -> each.replica == replica && each.index == read.index()).findAny()
        .orElse(null);
    if (found == null) return CheckAnswer.BEHIND;
    if (found.asked == null) found.asked = read;
    // A former leader may ask about an entry of its own that had the same index.
    if (!found.asked.keys().equals(read.keys())) return CheckAnswer.OTHER_KEYS;
    found.unaskedSeconds = 0;
    if (found.answer.isFinal()) drop(found);
    else found.answer = CheckAnswer.READING;
    readNext();
    return found.answer;
  }

  private void readNext() {
    if (reading != null || pausing) return;
    Held next = held.stream().filter(each -> each.answer.kind() == CheckAnswer.Kind.READING).findFirst().orElse(null);
    if (next == null) return;
    reading = next;
    long sliceBytes = Math.min(SLICE_BYTES_MAX, rate.ofComparisons() / SLICES_PER_SECOND);
    CheckRequest.Read asked = next.asked;
    long beganNanos = place.home().nanoTime();
    place.workers().execute(() -> {
      long bytes = next.checksum.advance(sliceBytes, asked.withTables(), asked.keys());
      place.home().execute(() -> sliceRead(next, bytes, beganNanos));
    });
  }

  private void sliceRead(Held of, long bytes, long beganNanos) {
    reading = null;
    of.answer = of.checksum.answer();
    if (of.answer.isFinal() || !held.contains(of)) of.snapshot.close();
    if (stopped) return;
    if (of.answer.isFinal()) wasRead.accept(of.replica.id());
    of.checksum.inform(rate);
    pausing = true;
    place.home().schedule(pace.restMillis(bytes, beganNanos, place.home().nanoTime()), () -> {
      pausing = false;
      readNext();
    });
  }

  void everySecond() {
    boolean wanted = place.engineWanted().getAsBoolean();
    held.forEach(each -> each.unaskedSeconds++);
    dropAll(each -> wanted || each.unaskedSeconds > UNASKED_SECONDS_MAX
        || place.host().region(each.replica.id()) != each.replica);
  }

  void stop() {
    stopped = true;
    dropAll(_ -> true);
  }

  private void dropAll(Predicate<Held> ended) { held.stream().filter(ended).toList().forEach(this::drop); }

  private void drop(Held one) {
    held.remove(one);
    if (one != reading) one.snapshot.close();
  }
}
