package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.transfer.job.WorkDivision.Piece;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How work is cut into units and shared among the stores. */
class WorkDivisionTest {
  private static UnitResult done(KeyRange... ranges) {
    return new UnitResult(1, List.of(ranges), 0, 0, List.of(), false, Bytes.EMPTY, 0, List.of());
  }

  @Test
  void whatIsLeftFollowsFromTheFinishedRanges() throws IOException {
    KeyRange whole = JobRanges.of(0, 9);
    assertEquals(List.of(JobRanges.of(0, 1), JobRanges.of(4, 5), JobRanges.of(7, 9)),
        JobRanges.gaps(whole, List.of(done(JobRanges.of(5, 7), JobRanges.of(1, 2)), done(JobRanges.of(2, 4)))));
    assertEquals(List.of(), JobRanges.gaps(KeyRange.ALL, List.of(done(KeyRange.ALL))));
    for (KeyRange wrong : List.of(JobRanges.of(3, 5), JobRanges.of(8, 10)))
      assertThrows(IOException.class, () -> JobRanges.gaps(whole, List.of(done(JobRanges.of(2, 4), wrong))));
  }

  /** One route in a thousand is missing, and store 1 does not work. */
  @Test
  void manyRegionsGiveSmallUnitsAtTheirLeadersThatCoverAllKeys() throws IOException {
    RouteCache routes = new RouteCache();
    routes.put(IntStream.range(0, 50_000).filter(i -> i % 1_000 != 7)
        .mapToObj(i -> new RegionRoute(i + 1L, JobRanges.of(i, i + 1L), new RegionEpoch(1, 1), 1 + i % 100, List.of()))
        .toList());
    WorkDivision division = new WorkDivision.ByRegions(routes);
    PendingPieces pending = new PendingPieces(division);
    for (long store = 2; store <= 100; store++) pending.join(store);
    division.cut(KeyRange.ALL, 99).forEach(pending::add);
    List<UnitResult> results = new ArrayList<>();
    for (long store = 2; !pending.isEmpty(); store = store == 100 ? 2 : store + 1) {
      List<KeyRange> unit = pending.take(store).stream().map(Piece::range).toList();
      for (KeyRange range : unit) assertTrue(division.home(range) <= 1 || division.home(range) == store);
      assertTrue(new WorkRequest(1, 1, 1, new UnitTask.Rest(), unit).encode().length < 2_000);
      results.add(done(unit.toArray(KeyRange[]::new)));
    }
    assertEquals(List.of(), JobRanges.gaps(KeyRange.ALL, results));
  }

  @Test
  void aStoreWithoutLeadersRelievesTheOthers() {
    RouteCache routes = new RouteCache();
    routes.put(IntStream.range(0, 1_000)
        .mapToObj(i -> new RegionRoute(i + 1L, JobRanges.of(i, i + 1L), new RegionEpoch(1, 1), 1 + i % 2, List.of()))
        .toList());
    WorkDivision division = new WorkDivision.ByRegions(routes);
    PendingPieces pending = new PendingPieces(division);
    for (long store = 1; store <= 3; store++) pending.join(store);
    division.cut(KeyRange.ALL, 3).forEach(pending::add);
    int[] done = new int[4];
    for (int store = 1; !pending.isEmpty(); store = store % 3 + 1) {
      List<Piece> unit = pending.take(store);
      int finished = Math.min(20, unit.size());
      done[store] += finished;
      pending.putBack(store, unit.subList(finished, unit.size()));
    }
    assertEquals(1_001, IntStream.of(done).sum());
    assertTrue(IntStream.of(done).allMatch(regions -> regions <= 400), Arrays.toString(done));
  }

  @Test
  void aFastStoreGetsLittleMoreThanItsShareOfWorkWithoutAHome() {
    WorkDivision division = new WorkDivision.ByTime(0, Timestamps.of(3_600_000, 0));
    PendingPieces pending = new PendingPieces(division);
    for (long store = 1; store <= 3; store++) pending.join(store);
    division.cut(division.whole(), 6).forEach(pending::add);
    long all = pending.weight();
    int ofFastStore = 0;
    for (long slow = 2; !pending.isEmpty(); slow = 5 - slow) {
      while (!pending.take(1).isEmpty()) ofFastStore++;
      pending.take(slow);
    }
    assertTrue(ofFastStore <= 0.45 * all, ofFastStore + " of " + all);
  }

  private static RegionRoute route(long region, long version, long leader) {
    return new RegionRoute(region, JobRanges.of(region, region + 1), new RegionEpoch(version, version), leader,
        List.of());
  }

  @Test
  void aPieceFollowsItsLeaderAndOutlastsTheLossOfThatStore() {
    RouteCache routes = new RouteCache();
    routes.put(List.of(route(1, 1, 1), route(2, 1, 1)));
    WorkDivision division = new WorkDivision.ByRegions(routes);
    PendingPieces pending = new PendingPieces(division);
    pending.join(1);
    pending.join(2);
    List<Piece> pieces = division.cut(JobRanges.of(1, 3), 2);
    pieces.forEach(pending::add);
    routes.put(List.of(route(2, 2, 2)));
    assertEquals(pieces.subList(0, 1), pending.take(1));
    pending.leave(2);
    pending.leave(2);
    assertEquals(pieces.subList(1, 2), pending.take(1));
    pending.leave(1);
    pending.putBack(1, pieces);
    pending.join(3);
    assertEquals(pieces.getFirst(), pending.take(3).getFirst());
  }

  @Test
  void anEmptyRangeOrOneAfterTheLastIsNoResult() {
    for (UnitResult wrong : List.of(done(KeyRange.ALL, JobRanges.of(1, 2)), done(JobRanges.of(1, 1))))
      assertThrows(IOException.class, () -> JobRanges.gaps(KeyRange.ALL, List.of(wrong)));
  }

  @Test
  void aUnitWithLongKeysHasFewerRanges() {
    PendingPieces pending = new PendingPieces(new WorkDivision.ByRegions(new RouteCache()));
    pending.join(1);
    for (int i = 0; i < 3; i++) pending.add(new Piece(new KeyRange(new byte[20_000 + i], new byte[20_001 + i]), 1));
    assertEquals(2, pending.take(1).size());
  }
}
