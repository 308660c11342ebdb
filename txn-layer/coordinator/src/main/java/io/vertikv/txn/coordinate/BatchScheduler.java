package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.coordinate.step.ReturningClients;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Forms the batches of one coordinator. A batch of writers is what has arrived while the previous one was in flight, and a batch of readers is what has
 * arrived in one turn. A transaction on a unit that a running batch has {@linkplain Claim claimed} follows that batch, on that batch's loop. On the
 * coordinator's loop.
 */
final class BatchScheduler {
  private static final int MEMBERS_MAX = 256;
  private static final int UNITS_MAX = 1024;
  /** A single node's commit costs little in each region. With more units than this, it gains less from further members than it loses by leaving other loops idle. */
  private static final int JOINT_UNITS_ENOUGH = 128;
  /** What a batch should read at most. */
  private static final long READ_BYTES_MAX = 4 << 20;
  /**
   * With fewer clients in flight, a transaction on other keys waits for them no longer than {@link #WAIT_MILLIS_MAX}: its regions may be near and theirs
   * far away. With more, small batches would cost the processors more time than the wait.
   */
  private static final int MANY_CLIENTS = 4;
  private static final int WAIT_MILLIS_MAX = 5;
  /** After so many, a pipeline joins a batch that takes its units over from their present batches, so that no later pipeline can get them first. */
  private static final int DETOURS_MAX = 3;

  private final Coordinator home;
  private final ReturningClients returning;
  private final ConflictWindow window = new ConflictWindow();
  private final ArrayDeque<MemberPipeline> writers = new ArrayDeque<>();
  private final ArrayDeque<MemberPipeline> readers = new ArrayDeque<>();
  /** The pipelines that have had too many detours. */
  private final ArrayDeque<MemberPipeline> overdue = new ArrayDeque<>();
  /** A batch of overdue pipelines has taken its units over, and has not begun. */
  private boolean overdueBatchWaits;
  /** Of the batches of writers that have no outcome, and are not late. */
  private int clientsInFlight;
  /** The waiting writers wait neither for those nor for returning clients. */
  private boolean due;
  private boolean turnQueued;
  private Loop.Cancellable timer;
  private long bytesPerUnit = 1;

  BatchScheduler(Coordinator home, ReturningClients returning) {
    this.home = home;
    this.returning = returning;
  }

  /** It starts in a later task. */
  void submit(MemberPipeline pipeline) {
    boolean reads = true;
    for (Member member : pipeline.members) reads &= member.onlyReads();
    (reads ? readers : writers).add(pipeline);
    if (!reads) returning.arrived();
    queueTurn();
  }

  /** The same for one that has waited already. */
  void resubmit(MemberPipeline pipeline) {
    due = true;
    submit(pipeline);
    // The pipeline's deadline runs, unlike those of the writers that wait for the window.
    if (window.isLimited() && writers.peekLast() == pipeline) writers.addFirst(writers.removeLast());
  }

  /** The pipeline has left its batch without a reply, so its client is not awaited after that batch. @param claim of the batch; null: it has none */
  void postpone(MemberPipeline pipeline, Claim claim) {
    if (claim == null) {
      resubmit(pipeline);
      return;
    }
    claim.followers.add(pipeline);
    if (claim.clients == 0) return;
    claim.clients--;
    clientsInFlight--;
  }

  ConflictWindow window() { return window; }

  /** The batch has its outcome, or is late. Returns the milliseconds within which the next batch should prewrite; 0: no batch is expected. */
  long passed(Claim claim) {
    long millis = claim.clients < MANY_CLIENTS ? 0 : returning.await(claim.clients);
    if (millis > 0) startAfter(millis);
    else due |= !claim.followers.isEmpty();
    // Readers too: among the writers they do not have to find a moment at which their units stand still.
    for (MemberPipeline follower : claim.followers.reversed()) writers.addFirst(follower);
    claim.followers.clear();
    claim.startSuccessors();
    clientsInFlight -= claim.clients;
    claim.clients = 0;
    window.passed(claim.members);
    claim.members = 0;
    if (!writers.isEmpty()) queueTurn();
    // The next batch reads and runs in about as much time again. A reader of this batch's units must not become late by that.
    return Math.min(2 * millis, home.answers().lateMillis() / 2);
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
    startOverdue();
    if (writers.isEmpty() || window.room() <= 0) return;
    if (due || clientsInFlight == 0 && !returning.areAwaited()) {
      if (timer != null) timer.cancel();
      timer = null;
      returning.cancel();
      if (!due) joinCollector();
      due = false;
      startAll(writers, true);
    } else if (timer == null && clientsInFlight < MANY_CLIENTS) {
      startAfter(WAIT_MILLIS_MAX);
    }
  }

  private void startAfter(long millis) {
    if (timer != null) timer.cancel();
    timer = home.loop().schedule(millis, () -> {
      timer = null;
      returning.timedOut();
      due |= !writers.isEmpty();
      turn();
    });
  }

  private void joinCollector() {
    UnitClaims.Collector collector = home.claims().collector;
    if (collector == null || collector.home() == home || collector.untilNanos() - home.loop().nanoTime() < 0) return;
    List<MemberPipeline> leaving = new ArrayList<>();
    for (int left = writers.size(); left > 0; left--) {
      MemberPipeline pipeline = writers.remove();
      if (pipeline.detours == 0 && shares(pipeline.first())) leaving.add(pipeline);
      else writers.add(pipeline);
    }
    for (MemberPipeline pipeline : leaving) pipeline.detours++;
    collector.home().loop().execute(() -> leaving.forEach(collector.home().scheduler()::submit));
  }

  /** A full batch gains nothing from more members. */
  private void offerToCollect(int clients, boolean full) {
    UnitClaims.Collector other = home.claims().collector;
    long nowNanos = home.loop().nanoTime();
    if (other != null && other.home() != home && other.untilNanos() - nowNanos > 0) return;
    long untilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(home.answers().lateMillis());
    boolean collects = clients >= MANY_CLIENTS && !full;
    if (collects || other != null)
      home.claims().collector = collects ? new UnitClaims.Collector(home, untilNanos) : null;
  }

  /** One batch in each task, so that the loop serves others between them. */
  private void startAll(ArrayDeque<MemberPipeline> waiting, boolean claims) {
    if (waiting.isEmpty()) return;
    Lineup lineup = new Lineup(claims ? new Claim(home) : null, null);
    if (claims) lineup.membersMax = Math.min(MEMBERS_MAX, window.room());
    Map<Bytes, Lineup> byLateUnit = new LinkedHashMap<>(0);
    while (!waiting.isEmpty() && lineup.hasRoomFor(waiting.element().first()))
      admit(waiting.remove(), lineup, byLateUnit);
    byLateUnit.values().forEach(Lineup::start);
    startOverdue();
    if (!waiting.isEmpty()) {
      due |= claims;
      queueTurn();
    }
    if (lineup.members.isEmpty()) return;
    if (claims) {
      clientsInFlight += lineup.claim.clients;
      lineup.claim.members = lineup.members.size();
      window.started(lineup.claim.members);
      boolean full = !waiting.isEmpty() || home.appendsJointly() && lineup.unitCount > JOINT_UNITS_ENOUGH;
      offerToCollect(lineup.claim.clients, full);
    }
    lineup.start();
  }

  private void admit(MemberPipeline pipeline, Lineup lineup, Map<Bytes, Lineup> byLateUnit) {
    Member first = pipeline.first();
    if (home.handovers().takes(pipeline)) return;
    if (mustBeHandedBack(pipeline)) {
      pipeline.failAll(home.loop(), ReceivedHandover.HANDED_BACK);
    } else if (shares(first)) {
      join(pipeline, lineup);
    } else {
      Bytes late = lineup.claim == null ? null : lateUnitOf(first);
      if (late == null) startAlone(pipeline);
      else join(pipeline, byLateUnit.compute(late, (_, others) -> lineupBehind(late, others, first)));
    }
  }

  private boolean mustBeHandedBack(MemberPipeline pipeline) {
    return pipeline.first().mustBeHandedBack() || home.handovers().isRefused(pipeline);
  }

  /** Of a member that would keep a batch waiting; null: it is not known for which unit. */
  private Bytes lateUnitOf(Member member) {
    if (member.place != Member.Place.SHARED || member.onlyReads()) return null;
    return member.units().stream().filter(home.answers()::isAwaited).findFirst()
        .or(() -> member.units().stream().filter(home.contention()::isLikely).findFirst()).orElse(null);
  }

  private void startAlone(MemberPipeline pipeline) {
    pipeline.running = 1;
    new TransactionBatch(home, new ArrayList<>(List.of(pipeline.first())), null).start();
  }

  private Lineup lineupBehind(Bytes lateUnit, Lineup others, Member member) {
    if (others != null && others.hasRoomFor(member)) return others;
    if (others != null) others.start();
    return new Lineup(new Claim(home), lateUnit);
  }

  private void join(MemberPipeline pipeline, Lineup lineup) {
    if (detours(pipeline, lineup)) return;
    pipeline.detours = 0;
    if (lineup.claim != null && lineup.lateUnit == null) lineup.claim.clients++;
    lineup.add(pipeline.first());
    for (Member member : pipeline.members) {
      if (member == pipeline.first()) continue;
      if (lineup.lateUnit != null || !lineup.hasRoomFor(member) || !shares(member) || meetsOtherBatch(member, lineup))
        break;
      lineup.add(member);
    }
  }

  /** One such member would make its whole batch lose a conflict. A batch of readers can only lose a reading. */
  private boolean meetsOtherBatch(Member member, Lineup lineup) {
    if (lineup.claim == null) return false;
    for (Bytes unit : member.units()) {
      Claim other = home.claims().byUnit.get(unit);
      if (other != null && other != lineup.claim && other.keepsOut(home, home.loop().nanoTime())) return true;
    }
    return false;
  }

  /**
   * Starts the overdue pipelines in batches of their own, so that only overdue pipelines wait for the batches before. While one such batch waits, the next
   * gathers its members. Small batches in a long line would stay small, since the clients of each batch return together.
   */
  private void startOverdue() {
    while (!overdue.isEmpty() && !overdueBatchWaits) {
      Lineup lineup = new Lineup(new Claim(home), null);
      while (!overdue.isEmpty() && lineup.hasRoomFor(overdue.element().first())) {
        MemberPipeline pipeline = overdue.remove();
        // One of its regions may have fallen silent meanwhile.
        if (!shares(pipeline.first()) || mustBeHandedBack(pipeline)) {
          resubmit(pipeline);
          continue;
        }
        pipeline.detours = 0;
        for (Member member : pipeline.members) {
          if (member != pipeline.first() && !(lineup.hasRoomFor(member) && shares(member))) break;
          member.units().forEach(lineup.claim::takeOver);
          lineup.add(member);
        }
      }
      overdueBatchWaits = true;
      lineup.claim.afterEarlierBatches(() -> {
        overdueBatchWaits = false;
        if (!overdue.isEmpty()) queueTurn();
        lineup.start();
      });
    }
  }

  private boolean shares(Member member) {
    return member.place == Member.Place.SHARED && !home.answers().delays(member.units());
  }

  /** True if the pipeline follows another batch, has gone to the loop of one, or is overdue. */
  private boolean detours(MemberPipeline pipeline, Lineup lineup) {
    Claim own = lineup.claim;
    if (home.claims().byUnit.isEmpty()) return false;
    for (Bytes unit : pipeline.first().units()) {
      Claim other = home.claims().byUnit.get(unit);
      if (other == null || other == own) continue;
      boolean here = other.owner == home;
      if (!other.keepsOut(home, home.loop().nanoTime()) || own == null && !other.isRunning()) continue;
      // Behind a late unit the line may not move, and a follower has no deadline yet.
      boolean stillInLine = here && lineup.lateUnit == null && unit.equals(pipeline.awaited) && !other.hasTakenOver();
      boolean mayBeOverdue = own != null && lineup.lateUnit == null;
      // The next overdue batch would pass a follower of this one, until the follower is overdue too. All those batches would stay small.
      if (mayBeOverdue && here && other.hasTakenOver() && !overdue.isEmpty()) return overdue.add(pipeline);
      if (!stillInLine && ++pipeline.detours > DETOURS_MAX) {
        if (mayBeOverdue) overdue.add(pipeline);
        return mayBeOverdue;
      }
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
    /** Not null: all members need this unit, which keeps batches waiting. Only members that need it too wait for them. */
    final Bytes lateUnit;
    private int membersMax = MEMBERS_MAX;
    private int unitCount;
    private final long unitsMax = Math.min(UNITS_MAX, READ_BYTES_MAX / bytesPerUnit);

    Lineup(Claim claim, Bytes lateUnit) {
      this.claim = claim;
      this.lateUnit = lateUnit;
    }

    void start() {
      if (!members.isEmpty()) new TransactionBatch(home, members, claim).start();
    }

    boolean hasRoomFor(Member member) {
      return members.isEmpty() || unitCount < unitsMax && members.size() < Math.min(membersMax, member.batchMax);
    }

    void add(Member member) {
      members.add(member);
      member.pipeline.running++;
      membersMax = Math.min(membersMax, member.batchMax);
      List<Bytes> units = member.units();
      unitCount += units.size();
      if (lateUnit != null) claim.take(lateUnit);
      else if (claim != null) units.forEach(claim::take);
    }
  }
}
