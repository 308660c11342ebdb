package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Forms the batches of one coordinator. A batch of writers is what has arrived while the previous one was in flight, and a batch of readers is what has
 * arrived in one turn. A transaction on a unit that a running batch has {@linkplain Claim claimed} follows that batch, on that batch's loop. On the
 * coordinator's loop.
 */
final class BatchScheduler {
  private static final int MEMBERS_MAX = 256;
  private static final int UNITS_MAX = 1024;
  /** What a batch should read at most. */
  private static final long READ_BYTES_MAX = 4 << 20;
  /** Regions that are far away must not delay a transaction on other keys by a second round. */
  private static final int WAIT_MILLIS_MAX = 5;
  /** Then a pipeline starts although its units are claimed, and gets its turn at the regions. */
  private static final int DETOURS_MAX = 3;

  private final Coordinator home;
  private final ArrayDeque<MemberPipeline> writers = new ArrayDeque<>();
  private final ArrayDeque<MemberPipeline> readers = new ArrayDeque<>();
  /** Batches of writers that have no outcome, and are not late. */
  private int inFlight;
  /** The waiting writers do not wait for those. */
  private boolean due;
  private boolean turnQueued;
  private Loop.Cancellable timer;
  private long bytesPerUnit = 1;

  BatchScheduler(Coordinator home) { this.home = home; }

  /** It starts in a later task. */
  void submit(MemberPipeline pipeline) {
    boolean reads = true;
    for (Member member : pipeline.members) reads &= member.onlyReads();
    (reads ? readers : writers).add(pipeline);
    queueTurn();
  }

  /** The same for one that has waited already. */
  void resubmit(MemberPipeline pipeline) {
    due = true;
    submit(pipeline);
  }

  /** The batch has its outcome, or is late. */
  void passed(Claim claim) {
    inFlight--;
    due |= !claim.followers.isEmpty();
    // Readers too: among the writers they do not have to find a moment at which their units stand still.
    for (MemberPipeline follower : claim.followers.reversed()) writers.addFirst(follower);
    claim.followers.clear();
    if (!writers.isEmpty()) queueTurn();
  }

  /** A batch has read so much. */
  void read(long bytes, int units) {
    bytesPerUnit = Math.max(1, bytes / Math.max(1, units));
  }

  private void queueTurn() {
    if (turnQueued) return;
    turnQueued = true;
    home.loop().execute(this::turn);
  }

  private void turn() {
    turnQueued = false;
    startAll(readers, false);
    if (due || inFlight == 0) {
      if (timer != null) timer.cancel();
      timer = null;
      due = false;
      startAll(writers, true);
    } else if (timer == null && !writers.isEmpty()) {
      timer = home.loop().schedule(WAIT_MILLIS_MAX, () -> {
        timer = null;
        due = true;
        turn();
      });
    }
  }

  /** One batch in each task, so that the loop serves others between them. */
  private void startAll(ArrayDeque<MemberPipeline> waiting, boolean claims) {
    if (waiting.isEmpty()) return;
    Lineup lineup = new Lineup(claims ? new Claim(home) : null);
    while (!waiting.isEmpty() && lineup.hasRoomFor(waiting.element().first())) admit(waiting.remove(), lineup);
    if (!waiting.isEmpty()) {
      due |= claims;
      queueTurn();
    }
    if (lineup.members.isEmpty()) return;
    if (claims) inFlight++;
    new TransactionBatch(home, lineup.members, lineup.claim).start();
  }

  private void admit(MemberPipeline pipeline, Lineup lineup) {
    Member first = pipeline.first();
    if (home.handovers().takes(pipeline)) return;
    if (first.foreign != null && (!shares(first) || first.locksAll())) {
      // Its own node runs it alone. A request that was sent again meanwhile would lose here for ever.
      pipeline.endFirst(home.loop(), Coordinator.MOVING);
    } else if (!shares(first)) {
      pipeline.running = 1;
      new TransactionBatch(home, new ArrayList<>(List.of(first)), null).start();
    } else if (!detours(pipeline, lineup.claim)) {
      pipeline.detours = 0;
      for (Member member : pipeline.members) {
        if (member != first && !(lineup.hasRoomFor(member) && shares(member))) break;
        lineup.add(member);
      }
    }
  }

  private boolean shares(Member member) {
    return member.place == Member.Place.SHARED && !home.answers().delays(member.units());
  }

  /** True if it follows another batch, or has gone to the loop of one. */
  private boolean detours(MemberPipeline pipeline, Claim own) {
    if (home.claims().byUnit.isEmpty()) return false;
    for (Bytes unit : pipeline.first().units()) {
      Claim other = home.claims().byUnit.get(unit);
      if (other == null || other == own) continue;
      boolean here = other.owner == home;
      // A committed batch keeps the next writers on its loop, where its rows are.
      if (!other.isRunning() && (here || own == null) || other.isStale(home.loop().nanoTime())) continue;
      boolean stillInLine = here && unit.equals(pipeline.awaited);
      if (!stillInLine && ++pipeline.detours > DETOURS_MAX) return false;
      pipeline.awaited = unit;
      if (here) other.followers.add(pipeline);
      else other.owner.loop().execute(() -> other.owner.scheduler().submit(pipeline));
      return true;
    }
    return false;
  }

  /** The members of the next batch. */
  private final class Lineup {
    final List<Member> members = new ArrayList<>();
    /** Null: they only read. */
    final Claim claim;
    private int membersMax = MEMBERS_MAX;
    private long unitsLeft = Math.min(UNITS_MAX, READ_BYTES_MAX / bytesPerUnit);

    Lineup(Claim claim) { this.claim = claim; }

    boolean hasRoomFor(Member member) {
      return members.isEmpty() || unitsLeft > 0 && members.size() < Math.min(membersMax, member.batchMax);
    }

    void add(Member member) {
      members.add(member);
      member.pipeline.running++;
      membersMax = Math.min(membersMax, member.batchMax);
      List<Bytes> units = member.units();
      unitsLeft -= units.size();
      if (claim != null) units.forEach(claim::take);
    }
  }
}
