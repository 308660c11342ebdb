package io.vertikv.txn.coordinate.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Decision.Intent;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.RouteTime;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One transaction whose coordinator is silent, and the cleaners of six loops. Record 0 is the primary. */
class TransactionResolverTest implements RegionGateway {
  private static final int LOOPS = 6;
  private static final long TS = 7;

  private final RouteTime time = new RouteTime();
  private final Loop loop = time.loop();
  private final List<TransactionResolver> resolvers = IntStream.range(0, LOOPS)
      .mapToObj(_ -> new TransactionResolver(new StepBatcher(loop, this, new RouteCache(), null), true)).toList();
  private final List<State> states = new ArrayList<>();
  private int steps;
  private int checksOfPrimary;
  /** The record whose region has no leader; -1: none. */
  private int unreachable = -1;
  /** The record whose region does not know its timestamp yet; -1: none. */
  private int undecided = -1;
  /** So many further commits leave the primary prepared. */
  private int ignoredCommits;

  private static byte[] key(int record) { return new ByteWriter().u64(record).toByteArray(); }

  @Override
  public void submit(RegionOperation operation) {
    steps++;
    loop.schedule(1, () -> {
      Decision decision = (Decision) ((ActionOperation) operation).action();
      if (new ByteReader(decision.key()).u64() == unreachable) {
        operation.failed(new RegionFailure.Unavailable("no leader"));
        return;
      }
      run(decision);
      operation.completed();
    });
  }

  @Override
  public void flush() {}

  private void run(Decision decision) {
    ByteWriter body = new ByteWriter();
    decision.writeTo(body);
    Intent intent = Intent.values()[body.toByteArray()[1]];
    int record = (int) new ByteReader(decision.key()).u64();
    if (record == 0 && intent == Intent.CHECK) checksOfPrimary++;
    boolean commits = intent == Intent.COMMIT && (record != 0 || ignoredCommits-- <= 0);
    if (states.get(record) == State.PREPARED && commits) states.set(record, State.COMMITTED);
    if (states.get(record) == State.PREPARED && intent == Intent.ROLLBACK) states.set(record, State.ROLLED_BACK);
    int others = record == 0 && states.get(0) != State.ROLLED_BACK ? states.size() - 1 : 0;
    ByteWriter outcome = new ByteWriter().u8((int) states.get(record).dueMillis())
        .u64(record == undecided ? Version.UNDECIDED : TS)
        .sized(record == 0 ? new byte[0] : key(0)).varint(others);
    for (int other = 1; other <= others; other++) outcome.sized(key(other));
    decision.readOutcome(new ByteReader(outcome.toByteArray()));
  }

  private void prepare(int records) { states.addAll(Collections.nCopies(records, State.PREPARED)); }

  private void report(int from, int to) {
    for (int record = from; record < to; record++) resolvers.get(record % LOOPS).settle(key(record));
  }

  private void assertAllAre(State state) {
    time.pass(100);
    assertEquals(Set.of(state), Set.copyOf(states));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000})
  void aWideTransactionIsCommittedInAFewStepsForEachRecord(int records) {
    prepare(records);
    report(0, records);
    report(0, 1);
    assertAllAre(State.COMMITTED);
    assertTrue(steps <= 3 * records + 2 * LOOPS, () -> steps + " steps");
    assertEquals(2 + LOOPS, checksOfPrimary);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 1_000})
  void oneRecordThatIsRolledBackEndsAll(int records) {
    prepare(records);
    states.set(records - 1, State.ROLLED_BACK);
    report(0, records);
    assertAllAre(State.ROLLED_BACK);
    assertTrue(steps <= 4 * records + 2 * LOOPS, () -> steps + " steps");
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMMITTED", "ROLLED_BACK"})
  void recordsFollowADecidedPrimaryWhoseRegionDoesNothing(State decided) {
    prepare(1_000);
    states.set(0, decided);
    report(1, 1_000);
    assertAllAre(decided);
    assertTrue(steps <= 2 * 1_000 + LOOPS, () -> steps + " steps");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, TransactionResolver.SHARED_RECORDS_MAX})
  void anyRecordEndsANarrowTransaction(int records) {
    prepare(records);
    report(1, 2);
    assertAllAre(State.COMMITTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PREPARED", "COMMITTED"})
  void aCoordinatorWithoutTheTimestampCommitsAllRecordsAndReleasesOnce(State ofPrimary) {
    prepare(3);
    states.set(0, ofPrimary);
    int[] releases = {0};
    resolvers.getFirst().findTsAndCommit(key(0), () -> releases[0]++);
    assertAllAre(State.COMMITTED);
    assertEquals(1, releases[0]);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aRecordThatCannotBeReachedLeavesTheTransactionUndecidedButReleased(int record) {
    prepare(3);
    unreachable = record;
    int[] releases = {0};
    resolvers.getFirst().findTsAndCommit(key(0), () -> releases[0]++);
    assertAllAre(State.PREPARED);
    assertEquals(1, releases[0]);
  }

  @Test
  void aRollbackThatComesAfterAnotherNodesCommitCommitsTheOtherRecords() {
    prepare(3);
    states.set(0, State.COMMITTED);
    List<State> told = new ArrayList<>();
    resolvers.getFirst().rollBack(key(0), List.of(key(1), key(2)), told::add);
    assertAllAre(State.COMMITTED);
    assertEquals(List.of(State.COMMITTED), told);
  }

  @Test
  void aCoordinatorWhosePrimaryWasRolledBackCommitsNothingAndReleases() {
    prepare(3);
    states.set(0, State.ROLLED_BACK);
    int[] releases = {0};
    resolvers.getFirst().findTsAndCommit(key(0), () -> releases[0]++);
    time.pass(100);
    assertEquals(List.of(State.ROLLED_BACK, State.PREPARED, State.PREPARED), states);
    assertEquals(1, releases[0]);
  }

  /** The transaction's timestamp is the greatest of its records'. */
  @Test
  void nothingIsCommittedWhileOneRecordHasNoTimestamp() {
    prepare(3);
    undecided = 2;
    report(0, 1);
    assertAllAre(State.PREPARED);
    undecided = -1;
    report(0, 1);
    assertAllAre(State.COMMITTED);
  }

  /** A region that has begun to keep history does so, until it is told the transaction's timestamp. */
  @Test
  void aPrimaryThatStaysPreparedIsCommittedAfterAllRecordsWereAskedAgain() {
    prepare(3);
    ignoredCommits = 1;
    int[] releases = {0};
    resolvers.getFirst().findTsAndCommit(key(0), () -> releases[0]++);
    assertAllAre(State.COMMITTED);
    assertEquals(1, releases[0]);
  }
}
