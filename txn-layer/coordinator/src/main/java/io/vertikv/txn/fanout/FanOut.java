package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Covers ranges of keys with the answers of their regions. For one loop.
 *
 * <p>The known routes cut the ranges into parts, and a window of parts is under way at a time. The routes may be wrong, so each answer
 * says up to which key it reaches. <b>Answers are taken in the order of their keys, and each must begin where the one before has
 * ended.</b> That is the only rule for splits and merges: the rest of a part whose answer ends early is visited next, and a part that
 * begins inside an earlier answer is dropped. So a task sees what a walk from region to region would see, whatever its window is.
 *
 * <p>A task has two ways to ask stores instead of regions. After the first answer it may cover the rest
 * {@linkplain Task#askStores by their sums}. And it may visit thousands of parts {@linkplain Task#visitInBatch in a batch}, with one
 * request for each store. Either way the stores may leave gaps, which are visited in the window.
 *
 * @param <A> a region's answer
 * @param <F> a failure
 */
public final class FanOut<A, F> {
  /** A batch is cut, encoded and taken within single tasks of the loop. */
  public static final int BATCH_MAX = 2048;
  /** Fewer parts are as cheap to visit. */
  private static final int BATCH_MIN = 4;

  /** What is asked of the regions, and what becomes of their answers. */
  public interface Task<A, F> {
    /**
     * Asks the region of the part's first key, when all earlier answers are taken. A task that {@link #writes} gets this call only for
     * its first part and after a declined visit. Then no other visit is under way, and no key of the part has been covered.
     */
    LoopPromise<Answer<A>, F> visit(KeyRange part);

    /** As {@link #visit}, beside the visits of other parts. The answer may be dropped, and the keys visited again. */
    default LoopPromise<Answer<A>, F> visitAhead(KeyRange part) {
      return visit(part);
    }

    /** True: the answer of a visit ahead is of no use and has had no effect, so a {@link #visit} of its first key follows. */
    default boolean isDeclined(A answer) {
      return false;
    }

    /**
     * Takes the next answer in the order of the keys.
     *
     * @param covered from the key that was asked for to the answer's end. After a merge the region may begin before it.
     * @return false: no further answer is wanted
     */
    boolean take(A answer, KeyRange covered);

    /** How many parts may be under way or waiting for their turn, after so many answers were taken. */
    default int window(int taken) {
      return 1;
    }

    /** As {@link #window}, for parts that are visited in batches; 0: none is. */
    default int batchWindow(int taken) {
      return 0;
    }

    /**
     * Asks as {@link #visitAhead} does, with one request for each store, and gives short answers by the indexes of their parts. A part
     * without an answer is a gap, in which nothing was written.
     */
    default LoopPromise<Map<Integer, Answer<A>>, F> visitInBatch(List<KeyRange> parts) {
      return LoopPromise.of(Map.of());
    }

    /** True: the end waits for all visits, so that none takes effect after it. */
    default boolean writes() {
      return false;
    }

    /**
     * Covers what it can of a single range by other means, after the first answer and if no other visit is under way.
     *
     * @param gaps gets what is left, in order. Gaps begin and end where regions did.
     */
    default void askStores(KeyRange rest, Consumer<List<KeyRange>> gaps) { gaps.accept(List.of(rest)); }
  }

  /** @param end the key up to which the answer reaches, usually the region's end; empty: beyond all keys */
  public record Answer<A>(A value, byte[] end) {}

  /** How a fan-out has ended without a failure. */
  public enum End {
    /** The answers cover all ranges. */
    COVERED,
    /** The task wanted no further answer. */
    STOPPED,
    /** A region in a gap has taken over keys that the stores had covered. */
    OVERLAPPED
  }

  /** One of the ranges, and the key from which it is not cut into parts yet. */
  private static final class Target {
    final byte[] end;
    /** What follows the range was covered by the stores. */
    final boolean isGap;
    byte[] uncut;

    Target(KeyRange range, boolean isGap) {
      this.end = range.end();
      this.isGap = isGap;
      uncut = range.start();
    }
  }

  private static final class Part<A> {
    final Target target;
    final KeyRange range;
    boolean isAhead = true;
    /** True: the part has had a visit of its own, and takes a place in the window. */
    boolean isVisited;
    boolean isRemoved;
    /** Null while the part is being asked for, or is a gap. */
    Answer<A> answer;

    Part(Target target, KeyRange range) {
      this.target = target;
      this.range = range;
    }
  }

  private final RouteCache routes;
  private final Task<A, F> task;
  private final Consumer<End> succeeded;
  private final Consumer<F> failed;
  /** The ranges that are not wholly cut yet. */
  private final ArrayDeque<Target> targets = new ArrayDeque<>();
  private final ArrayDeque<Part<A>> parts = new ArrayDeque<>();
  /** The parts that the last batch has left without an answer, and that are not visited yet; in order. */
  private final ArrayDeque<Part<A>> batchGaps = new ArrayDeque<>();
  /** Follows what the stores have covered, so that batches end where answers are long, regions are slow or stores know no batches. */
  private int batchLimit = BATCH_MAX;
  private boolean batchUnderWay;
  /** The number of parts that take a place in the window. */
  private int visited;
  /** Includes a batch, and the visits of dropped parts. */
  private int underWay;
  private int taken;
  private boolean askingStores;
  /** A write is repeated after a declined visit, and no other visit may start. */
  private boolean writingAlone;
  private boolean advancing;
  /** Reports the end; null: the fan-out goes on. */
  private Runnable ending;
  private boolean reported;

  private FanOut(RouteCache routes, Task<A, F> task, Consumer<End> succeeded, Consumer<F> failed) {
    this.routes = routes;
    this.task = task;
    this.succeeded = succeeded;
    this.failed = failed;
  }

  /** The ranges are covered in the given order, and even an empty one is visited. The first failure of a visit ends the fan-out. */
  public static <A, F> LoopPromise<End, F> over(List<KeyRange> ranges, RouteCache routes, Task<A, F> task) {
    return (succeeded, failed) -> {
      FanOut<A, F> fanOut = new FanOut<>(routes, task, succeeded, failed);
      for (KeyRange range : ranges) fanOut.targets.add(new Target(range, false));
      fanOut.advance();
    };
  }

  /** A window that doubles with each round trip. The first region is asked alone, and an early stop wastes few visits. */
  public static int growingWindow(int taken, int max) {
    return Math.clamp(taken, 1, max);
  }

  /** True when the first end is not before the second. An empty end lies behind all keys. */
  public static boolean reaches(byte[] end, byte[] wanted) {
    return end.length == 0 || wanted.length > 0 && Arrays.compareUnsigned(end, wanted) >= 0;
  }

  /** A visit may answer within its start, so this must not recurse. */
  private void advance() {
    if (advancing) return;
    advancing = true;
    try {
      while (ending == null && !askingStores) {
        if (!step()) break;
      }
    } finally {
      advancing = false;
    }
    if (ending == null || reported || underWay > 0 && task.writes()) return;
    reported = true;
    ending.run();
  }

  /** Returns false if nothing can be done before the next answer. */
  private boolean step() {
    Part<A> first = parts.peekFirst();
    if (first != null && isDeclined(first)) return visitAgain();
    if (first != null && first.answer != null) take(removeFirst());
    else if (first == null && targets.isEmpty()) endWith(End.COVERED);
    else if (writingAlone || batchUnderWay || visited >= task.window(taken)) return false;
    else if (!batchGaps.isEmpty()) visit(batchGaps.removeFirst());
    else if (!targets.isEmpty() && parts.size() < task.window(taken)) askForNextParts();
    else return false;
    return true;
  }

  private Part<A> removeFirst() {
    Part<A> part = parts.removeFirst();
    part.isRemoved = true;
    if (part.isVisited) visited--;
    if (batchGaps.peekFirst() == part) batchGaps.removeFirst();
    return part;
  }

  private boolean isDeclined(Part<A> part) {
    return part.isAhead && part.answer != null && task.isDeclined(part.answer.value());
  }

  /** Repeats the first part's visit. A write waits for all other visits, since only their answers tell which keys it must spare. */
  private boolean visitAgain() {
    if (task.writes() && underWay > 0) return false;
    Part<A> declined = removeFirst();
    writingAlone = task.writes();
    byte[] end = writingAlone ? endOfUncovered(declined.target) : declined.range.end();
    parts.addFirst(new Part<>(declined.target, new KeyRange(declined.range.start(), end)));
    visit(parts.getFirst(), false);
    return true;
  }

  /** No visit is under way, so a part without an answer is a gap. */
  private byte[] endOfUncovered(Target target) {
    for (Part<A> part : parts)
      if (part.target == target && part.answer != null && !isDeclined(part)) return part.range.start();
    return target.end;
  }

  private void endWith(End end) { ending = () -> succeeded.accept(end); }

  private void askForNextParts() {
    int room = Math.min(batchLimit, task.batchWindow(taken) - parts.size());
    if (room < BATCH_MIN) {
      visit(cutNextPart());
      return;
    }
    List<Part<A>> batch = new ArrayList<>();
    while (batch.size() < room && !targets.isEmpty()) batch.add(cutNextPart());
    if (batch.size() < BATCH_MIN) batchGaps.addAll(batch);
    else visitInBatch(batch);
  }

  private void visitInBatch(List<Part<A>> batch) {
    underWay++;
    batchUnderWay = true;
    task.visitInBatch(batch.stream().map(part -> part.range).toList()).start(answers -> {
      underWay--;
      batchUnderWay = false;
      batchLimit = Math.min(BATCH_MAX, 2 * (answers.size() == batch.size() ? batchLimit : answers.size()));
      for (int i = 0; i < batch.size(); i++) {
        Part<A> part = batch.get(i);
        part.answer = answers.get(i);
        if (part.answer == null && !part.isRemoved) batchGaps.add(part);
      }
      advance();
    }, this::visitFailed);
  }

  private Part<A> cutNextPart() {
    Target target = targets.getFirst();
    byte[] from = target.uncut;
    RegionRoute route = routes.find(from);
    boolean isLast = route == null || reaches(route.range().end(), target.end);
    if (isLast) targets.removeFirst();
    else target.uncut = route.range().end();
    parts.addLast(new Part<>(target, new KeyRange(from, isLast ? target.end : target.uncut)));
    return parts.getLast();
  }

  private void visit(Part<A> part) { visit(part, part != parts.getFirst() || task.writes() && taken > 0); }

  private void visit(Part<A> part, boolean ahead) {
    underWay++;
    visited++;
    part.isVisited = true;
    part.isAhead = ahead;
    LoopPromise<Answer<A>, F> visit = ahead ? task.visitAhead(part.range) : task.visit(part.range);
    visit.start(answer -> {
      underWay--;
      part.answer = answer;
      advance();
    }, this::visitFailed);
  }

  private void visitFailed(F failure) {
    underWay--;
    // A write that failed may still take effect, so its failure also replaces a success that waits for it.
    if (ending == null || task.writes()) ending = () -> failed.accept(failure);
    advance();
  }

  private void take(Part<A> part) {
    Target target = part.target;
    writingAlone = false;
    byte[] reached = part.answer.end();
    if (target.isGap && !reaches(target.end, reached)) {
      endWith(End.OVERLAPPED);
      return;
    }
    taken++;
    if (!task.take(part.answer.value(), new KeyRange(part.range.start(), reached))) {
      endWith(End.STOPPED);
      return;
    }
    while (!parts.isEmpty() && parts.getFirst().target == target && beginsBefore(parts.getFirst(), reached))
      removeFirst();
    if (!reaches(reached, target.end)) continueAt(reached, target);
    else if (targets.peekFirst() == target) targets.removeFirst();
  }

  private boolean beginsBefore(Part<A> part, byte[] reached) { return !reaches(part.range.start(), reached); }

  private void continueAt(byte[] reached, Target target) {
    if (parts.isEmpty()) {
      target.uncut = reached;
      if (targets.peekFirst() != target) targets.addFirst(target);
      if (taken == 1 && targets.size() == 1) askStores(target);
      return;
    }
    Part<A> next = parts.getFirst();
    byte[] end = next.target == target ? next.range.start() : target.end;
    if (Arrays.equals(reached, end)) return;
    parts.addFirst(new Part<>(target, new KeyRange(reached, end)));
    visit(parts.getFirst());
  }

  private void askStores(Target rest) {
    askingStores = true;
    task.askStores(new KeyRange(rest.uncut, rest.end), gaps -> {
      targets.clear();
      for (KeyRange gap : gaps) targets.add(new Target(gap, !Arrays.equals(gap.end(), rest.end)));
      askingStores = false;
      advance();
    });
  }
}
