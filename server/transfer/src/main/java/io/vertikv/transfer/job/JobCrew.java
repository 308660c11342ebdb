package io.vertikv.transfer.job;

import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.job.WorkDivision.Piece;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The stores as a coordinator sees them in one phase: which of them work, and on what. A store works once it has done the phase's
 * greeting. One that does not answer is left out, and is greeted again each second. Blocks; for one thread.
 */
final class JobCrew {
  private static final int GREETING_LANE = 0;
  /** A store is lost after so many requests in a row without an answer. */
  private static final int UNANSWERED_MAX = 2;
  private static final long GREET_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long WAIT_MILLIS = 200;

  /** Hears what has become of stores and units. */
  interface Listener {
    default void joined(long store) {}

    default void left(long store) {}

    default void finished(List<Piece> unit, UnitResult result) {}

    /** @param mayStillRun the store may be working on the unit, or its writes may be under way */
    default void abandoned(long store, List<Piece> unit, boolean mayStillRun) {}
  }

  private enum Standing { NEW, WORKING, LOST, EXEMPT }

  private static final class Member {
    private final long store;
    private final Map<Integer, Errand> lanes = new TreeMap<>();
    private Standing standing = Standing.NEW;
    private int laneCount;
    private long greetAtNanos;

    Member(long store, long nowNanos) {
      this.store = store;
      greetAtNanos = nowNanos;
    }
  }

  /** An attempt that was sent to a store. One request for it is under way at any time. */
  private static final class Errand {
    private final Member member;
    private final WorkRequest request;
    private final List<Piece> unit;
    private boolean mayHaveBegun;
    private int unanswered;
    private long bytes;

    Errand(Member member, WorkRequest request, List<Piece> unit) {
      this.member = member;
      this.request = request;
      this.unit = unit;
    }
  }

  private record Arrival(Errand errand, WorkLink.Reply reply) {}

  private final JobTerm term;
  private final UnitTask greeting;
  private final Listener listener;
  private final Map<Long, Member> members = new TreeMap<>();
  /** Has at most one reply for each errand. */
  private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
  private final CopyRuntime.Signal arrived;

  JobCrew(JobTerm term, UnitTask greeting, Listener listener) {
    this.term = term;
    this.greeting = greeting;
    this.listener = listener;
    arrived = term.runtime().newSignal();
  }

  /** Greets the stores that need it, waits for a moment at most, and takes the replies. @throws IOException a store has failed for good */
  void step() throws IOException {
    greet();
    arrived.await(WAIT_MILLIS);
    for (Arrival arrival; (arrival = arrivals.poll()) != null;) take(arrival.errand, arrival.reply);
  }

  private void greet() {
    long nowNanos = term.runtime().nanoTime();
    for (long store : term.stores()) {
      Member member = members.computeIfAbsent(store, _ -> new Member(store, nowNanos));
      boolean isDue = (member.standing == Standing.NEW || member.standing == Standing.LOST)
          && nowNanos - member.greetAtNanos >= 0;
      if (isDue && !member.lanes.containsKey(GREETING_LANE)) send(member, GREETING_LANE, greeting, List.of());
    }
  }

  /** True when each store has done the greeting, or is left out. */
  boolean isGreeted() {
    return !members.isEmpty() && members.values().stream().noneMatch(member -> member.standing == Standing.NEW);
  }

  List<Long> working() { return with(Standing.WORKING); }

  List<Long> lost() { return with(Standing.LOST); }

  private List<Long> with(Standing standing) {
    return members.values().stream().filter(member -> member.standing == standing).map(member -> member.store).toList();
  }

  /** Gives a store that works its next unit, if it has a free lane. False: it has none, or there is no unit for it. */
  boolean give(long store, UnitTask task, Supplier<List<Piece>> next) {
    Member member = members.get(store);
    for (int lane = GREETING_LANE + 1; lane <= member.laneCount; lane++) {
      if (member.lanes.containsKey(lane)) continue;
      List<Piece> unit = next.get();
      if (!unit.isEmpty()) send(member, lane, task, unit);
      return !unit.isEmpty();
    }
    return false;
  }

  /** The weight of the units that are under way. */
  long weight() {
    return errands().flatMap(errand -> errand.unit.stream()).mapToLong(Piece::weight).sum();
  }

  /** What the units that are under way have moved. */
  long bytes() {
    return errands().mapToLong(errand -> errand.bytes).sum();
  }

  private Stream<Errand> errands() {
    return members.values().stream().flatMap(member -> member.lanes.values().stream());
  }

  private void send(Member member, int lane, UnitTask task, List<Piece> unit) {
    Errand errand = new Errand(member,
        new WorkRequest(term.token(), lane, term.nextAttempt(), task, unit.stream().map(Piece::range).toList()), unit);
    member.lanes.put(lane, errand);
    ask(errand, errand.request);
  }

  private void ask(Errand errand, WorkRequest request) {
    term.workers().ask(errand.member.store, request, reply -> {
      arrivals.add(new Arrival(errand, reply));
      arrived.raise();
    });
  }

  private void take(Errand errand, WorkLink.Reply reply) throws IOException {
    switch (reply) {
      case WorkLink.Answered(WorkAnswer answer) -> take(errand, answer);
      case WorkLink.Unanswered(boolean mayHaveArrived, boolean reachable) -> {
        errand.mayHaveBegun |= mayHaveArrived;
        if (errand.mayHaveBegun && reachable && ++errand.unanswered < UNANSWERED_MAX)
          ask(errand, errand.request.question());
        else lose(errand);
      }
    }
  }

  private void take(Errand errand, WorkAnswer answer) throws IOException {
    switch (answer) {
      case WorkAnswer.Working(long bytes) -> {
        errand.mayHaveBegun = true;
        errand.unanswered = 0;
        errand.bytes = bytes;
        ask(errand, errand.request.question());
      }
      case WorkAnswer.Finished(int lanes, UnitResult result) -> finish(errand, lanes, result);
      case WorkAnswer.GaveUp(JobFailure failure) -> {
        if (failure.kind() != JobFailure.CauseKind.PASSING) throw failure.at(errand.member.store);
        errand.mayHaveBegun = true;
        lose(errand);
      }
      case WorkAnswer.Declined _ -> lose(errand);
      case WorkAnswer.Exempt _ -> {
        lose(errand);
        errand.member.standing = Standing.EXEMPT;
      }
    }
  }

  private void finish(Errand errand, int lanes, UnitResult result) {
    Member member = errand.member;
    member.lanes.remove(errand.request.lane());
    member.laneCount = lanes;
    if (errand.request.lane() == GREETING_LANE) {
      member.standing = Standing.WORKING;
      listener.joined(member.store);
    } else {
      listener.finished(errand.unit, result);
    }
  }

  private void lose(Errand errand) {
    Member member = errand.member;
    member.lanes.remove(errand.request.lane());
    member.standing = Standing.LOST;
    member.greetAtNanos = term.runtime().nanoTime() + GREET_AGAIN_NANOS;
    listener.left(member.store);
    if (!errand.unit.isEmpty()) listener.abandoned(member.store, errand.unit, errand.mayHaveBegun);
  }
}
