package io.vertikv.txn.fanout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys are numbers here. The regions are the true starts, and the routes may say otherwise. */
class FanOutTest {
  private static final int KEYS = 200;

  private record Visit(int from, Consumer<FanOut.Answer<Integer>> answered, Consumer<String> failed) {}

  private final TreeSet<Integer> starts = new TreeSet<>();
  private final List<Visit> underWay = new ArrayList<>();
  private final List<Integer> covered = new ArrayList<>();
  private final List<Object> ends = new ArrayList<>();
  /** The first keys of the parts whose visits ahead are declined. */
  private final Set<Integer> declined = new HashSet<>();
  private KeyRange lastVisited;
  private RouteCache routes;
  private int windowMax = 4;
  private int stopAt = KEYS;
  private boolean writes;
  private int batchMax;
  private boolean batchFails;
  /** Null: no batch is under way. */
  private Consumer<IntPredicate> batch;
  private final List<Integer> batchSizes = new ArrayList<>();
  /** Null: the stores cover nothing. */
  private List<KeyRange> gaps;

  static byte[] key(int number) { return new ByteWriter().u32(number).toByteArray(); }

  static KeyRange range(int from, int to) { return new KeyRange(key(from), key(to)); }

  private static int number(byte[] key) { return new ByteReader(key).u32(); }

  private void regionsOf(int keysEach) {
    starts.clear();
    routes = new RouteCache();
    for (int from = 0; from <= KEYS; from += keysEach) {
      starts.add(from);
      routes.put(List.of(new RegionRoute(from + 1, range(from, from + keysEach), RegionEpoch.FIRST, 1, List.of(1L))));
    }
    starts.add(KEYS);
  }

  private void start(KeyRange... ranges) {
    FanOut.over(List.of(ranges), routes, new FanOut.Task<Integer, String>() {
      @Override
      public LoopPromise<FanOut.Answer<Integer>, String> visit(KeyRange part) {
        lastVisited = part;
        return (answered, failed) -> underWay.add(new Visit(number(part.start()), answered, failed));
      }

      @Override
      public boolean isDeclined(Integer from) { return declined.contains(from); }

      @Override
      public boolean take(Integer from, KeyRange range) {
        assertEquals(from, number(range.start()));
        for (int key = from; key < number(range.end()); key++) covered.add(key);
        return number(range.end()) <= stopAt;
      }

      @Override
      public int window(int taken) { return FanOut.growingWindow(taken, windowMax); }

      @Override
      public int batchWindow(int taken) { return batchMax; }

      @Override
      public LoopPromise<Map<Integer, FanOut.Answer<Integer>>, String> visitInBatch(List<KeyRange> parts) {
        batchSizes.add(parts.size());
        return (then, failed) -> batch = isAnswered -> {
          Map<Integer, FanOut.Answer<Integer>> answers = new HashMap<>();
          for (int i = 0; i < parts.size(); i++) {
            int from = number(parts.get(i).start());
            if (isAnswered.test(from)) answers.put(i, new FanOut.Answer<>(from, key(starts.higher(from))));
          }
          batch = null;
          if (batchFails) failed.accept("unknown");
          else then.accept(answers);
        };
      }

      @Override
      public boolean writes() { return writes; }

      @Override
      public void askStores(KeyRange rest, Consumer<List<KeyRange>> then) {
        then.accept(gaps == null ? List.of(rest) : gaps);
      }
    }).start(ends::add, ends::add);
  }

  private void answer(int index) {
    Visit visit = underWay.remove(index);
    visit.answered.accept(new FanOut.Answer<>(visit.from, key(starts.higher(visit.from))));
  }

  /** Returns the number of round trips. */
  private int answerAll() {
    int rounds = 0;
    for (; !underWay.isEmpty(); rounds++) {
      assertTrue(underWay.size() <= windowMax);
      for (int left = underWay.size(); left > 0; left--) answer(0);
    }
    return rounds;
  }

  private static List<Integer> keys(int from, int to) { return IntStream.range(from, to).boxed().toList(); }

  @Test
  void eachKeyIsCoveredOnceAndInOrderWhileRegionsSplitAndMergeUnknownToTheRoutes() {
    for (int seed = 0; seed < 1_000; seed++) {
      Random random = new Random(seed);
      regionsOf(1 + random.nextInt(30));
      windowMax = 1 + random.nextInt(12);
      batchMax = seed % 4 < 2 ? 0 : random.nextInt(40);
      batch = null;
      covered.clear();
      ends.clear();
      int middle = random.nextInt(1, KEYS);
      if (seed % 2 == 0) start(range(0, KEYS));
      else start(range(0, middle), range(middle, KEYS));
      starts.add(middle);
      while (!underWay.isEmpty() || batch != null) {
        int key = random.nextInt(1, KEYS);
        if (random.nextInt(3) == 0) starts.add(key);
        else if (starts.ceiling(key) != KEYS && starts.ceiling(key) != middle) starts.remove(starts.ceiling(key));
        if (batch != null && (underWay.isEmpty() || random.nextBoolean())) batch.accept(_ -> random.nextInt(4) > 0);
        else answer(random.nextInt(underWay.size()));
      }
      assertEquals(keys(0, KEYS), covered, "seed " + seed);
      assertEquals(List.of(FanOut.End.COVERED), ends, "seed " + seed);
    }
  }

  @Test
  void theFirstRegionIsAskedAloneAndTheWindowThenDoubles() {
    regionsOf(1);
    windowMax = 64;
    start(range(0, KEYS));
    assertEquals(1, underWay.size());
    // 1, 1, 2, 4, 8, 16, 32, 64, 64 and 8 regions.
    assertEquals(10, answerAll());
  }

  @Test
  void theGapsOfABatchAreVisitedInTheWindow() {
    regionsOf(1);
    batchMax = KEYS;
    start(range(0, KEYS));
    assertEquals(List.of(), underWay);
    batch.accept(from -> from % 10 != 9);
    assertEquals(5, answerAll());
    assertEquals(keys(0, KEYS), covered);
    assertEquals(List.of(KEYS), batchSizes);
  }

  @Test
  void batchesShrinkToWhatTheStoresCoverAndEndWhenThatIsNothing() {
    regionsOf(1);
    batchMax = 50;
    start(range(0, KEYS));
    batch.accept(from -> from < 10);
    answerAll();
    batch.accept(_ -> false);
    answerAll();
    assertEquals(keys(0, KEYS), covered);
    assertEquals(List.of(50, 20), batchSizes);
  }

  @Test
  void aReadThatStopsDoesNotWaitForTheRegionsBehind() {
    regionsOf(10);
    stopAt = 45;
    start(range(0, KEYS));
    while (ends.isEmpty()) answer(0);
    assertEquals(3, underWay.size());
    underWay.removeLast().failed.accept("late");
    answerAll();
    assertEquals(List.of(FanOut.End.STOPPED), ends);
    assertEquals(keys(0, 50), covered);
  }

  @Test
  void aWriteEndsAfterItsLastVisitAndFailsEvenIfADroppedOneDoes() {
    regionsOf(10);
    writes = true;
    start(range(0, KEYS));
    for (int i = 0; i < 4; i++) answer(0);
    starts.subSet(41, KEYS).clear();
    answer(0);
    assertEquals(keys(0, KEYS), covered);
    underWay.removeFirst().failed.accept("unknown");
    assertEquals(List.of(), ends);
    answerAll();
    assertEquals(List.of("unknown"), ends);
  }

  @Test
  void aWriteThatHasFailedEndsOnlyAfterItsBatch() {
    regionsOf(10);
    writes = true;
    start(range(0, KEYS));
    for (int i = 0; i < 4; i++) answer(0);
    batchMax = KEYS;
    answer(0);
    underWay.removeFirst().failed.accept("refused");
    answerAll();
    assertEquals(List.of(), ends);
    batchFails = true;
    batch.accept(_ -> true);
    assertEquals(List.of("unknown"), ends);
  }

  @Test
  void onlyTheGapsThatTheStoresLeaveAreVisited() {
    regionsOf(10);
    gaps = List.of(range(30, 50), range(190, KEYS));
    start(range(0, KEYS));
    answerAll();
    assertEquals(List.of(keys(0, 10), keys(30, 50), keys(190, KEYS)).stream().flatMap(List::stream).toList(), covered);
    assertEquals(List.of(FanOut.End.COVERED), ends);
  }

  @Test
  void aRegionThatHasGrownOutOfItsGapIsNotTaken() {
    regionsOf(10);
    gaps = List.of(range(30, 40));
    starts.remove(40);
    start(range(0, KEYS));
    answerAll();
    assertEquals(keys(0, 10), covered);
    assertEquals(List.of(FanOut.End.OVERLAPPED), ends);
  }

  @Test
  void aPartOfABatchThatAMergedRegionHasCoveredMeanwhileIsNoGap() {
    regionsOf(10);
    start(range(0, KEYS));
    for (int i = 0; i < 4; i++) answer(0);
    batchMax = KEYS;
    answer(0);
    starts.subSet(51, 100).clear();
    answerAll();
    batch.accept(from -> from >= 100);

    assertEquals(List.of(), underWay);
    assertEquals(keys(0, KEYS), covered);
  }

  /** The first three parts are declined, unanswered and, if the range goes on, written. */
  @ParameterizedTest
  @ValueSource(ints = {20, 100})
  void aDeclinedWriteIsRepeatedUpToTheNextPartThatWasWrittenOrTheEndOfItsRange(int rangeEnd) {
    regionsOf(10);
    writes = true;
    batchMax = KEYS;
    declined.add(0);
    start(range(0, rangeEnd), range(150, KEYS));
    batch.accept(from -> from != 10);

    assertEquals(range(0, 20), lastVisited);
    answerAll();
    assertEquals(Stream.concat(keys(0, rangeEnd).stream(), keys(150, KEYS).stream()).toList(), covered);
  }
}
