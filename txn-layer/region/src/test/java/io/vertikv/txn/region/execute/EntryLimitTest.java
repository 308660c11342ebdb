package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.BufferedTx.Reminder;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.RegionWideChange;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.batch.EntryLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No entry exceeds the limit, and no transaction is prepared whose commit would. */
class EntryLimitTest {
  private static final int ENTRY_BYTES_MAX = 64 << 10;
  private static final int BATCH_BYTES_MAX = 8 << 10;
  private static final RegionConfig CONFIG = new RegionConfig(1 << 20, BATCH_BYTES_MAX, ENTRY_BYTES_MAX, 1 << 20, 4096,
      8, 5_000_000_000L, 0, 1 << 10);
  private static final byte[] KEY = bytes("k".repeat(100));
  private static final long DUE_MILLIS = 1L << 50;

  private TestReplicas replicas;
  private TestReplica leader;
  private int transactions;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = new TestReplicas(folder, CONFIG, ClusterVersion.newest());
    leader = replicas.leader();
  }

  @AfterEach
  void allEntriesFit() {
    for (LogEntry entry : leader.logged(leader.group.id(), 0))
      assertTrue(entry.payload().sizeBytes() <= ENTRY_BYTES_MAX, () -> entry.payload().sizeBytes() + " bytes");
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "EXCLUSIVE"})
  void eachMoveOfAReminderCounts(Mode mode) {
    assertNull(run(operation(mode, null, tx -> moveReminder(tx, 400))).failure);

    assertTooLarge(run(operation(mode, null, tx -> moveReminder(tx, 600))));
  }

  @Test
  void eachDeletedRangeCounts() {
    assertTooLarge(run(operation(Mode.EXCLUSIVE, null, tx -> {
      for (int i = 0; i < 400; i++) tx.region().deleteRange(KeyRange.prefix(bytes(i + "k".repeat(100))));
    })));
  }

  @Test
  void theRemindersOfEarlierOperationsEndABatch() {
    TestOperation[] operations = IntStream.range(0, 100)
        .mapToObj(_ -> operation(Mode.WRITE, null, tx -> moveReminder(tx, 10))).toArray(TestOperation[]::new);

    leader.run(operations);

    for (TestOperation operation : operations) assertNull(operation.failure);
  }

  @Test
  void theLargestWriteLeavesRoomForTheHeadOfItsEntry() {
    int largest = largest(length -> run(put("a", "v".repeat(length))));

    assertTrue(largest > 0.99 * ENTRY_BYTES_MAX, largest + " bytes");
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "EXCLUSIVE"})
  void aBatchThatOutgrowsItsEstimateIsRefusedAndTheRegionGoesOn(Mode mode) {
    assertTooLarge(run(underestimated(mode)));

    leader = replicas.leader();
    assertEquals("+", run(TestOperation.append("a", "+")).result);
  }

  @Test
  void theOtherWritersOfARefusedBatchMayRunAgain() {
    leader.run(put("a", "0"), put("b", "0"));
    TestOperation small = put("b", "1");
    TestOperation large = underestimated(Mode.WRITE);

    leader.run(small, large);

    assertTooLarge(large);
    assertInstanceOf(RegionFailure.NotLeader.class, small.failure);
    leader = replicas.leader();
    assertEquals("0", run(get("b")).result);
  }

  @Test
  void theOnlyVoterLeadsAgainAfterARefusedBatch(@TempDir Path alone) throws IOException {
    replicas = TestReplicas.single(alone, CONFIG);
    leader = replicas.leader();
    aBatchThatOutgrowsItsEstimateIsRefusedAndTheRegionGoesOn(Mode.WRITE);
  }

  @Test
  void theRangeOfATableEntryCounts() {
    assertTooLarge(run(operation(Mode.EXCLUSIVE, null, tx -> {
      try (Cursor gap = tx.region().scanBounded(KeyRange.ALL)) {
        assertFalse(gap.next());
      }
      tx.put(bytes("k".repeat(ENTRY_BYTES_MAX / 2)), new byte[1]);
    })));
  }

  @Test
  void theOutcomesOfRequestsThatWroteNothingDoNotPileUpForOneEntry() {
    long before = leader.group.status().lastIndex();
    for (int i = 1; i <= 40; i++)
      run(new TestOperation(Mode.WRITE, null, _ -> "v".repeat(1_000)).named(new RequestId(1, i, false)));

    assertEquals(before + 1, leader.group.status().lastIndex());
  }

  @Test
  void aWriteThatFitsOnlyAloneGetsAnEntryOfItsOwnAndKeepsItsPlaceInItsLane() {
    leader.run(put("a", "0"), put("b", "0"));
    Lane lane = new Lane();
    TestOperation large = operation(Mode.WRITE, lane, tx -> tx.put(bytes("b"), new byte[ENTRY_BYTES_MAX - 1_000]));
    TestOperation later = operation(Mode.WRITE, lane,
        tx -> tx.put(bytes("b"), bytes("after " + tx.get(bytes("b")).length)));

    leader.run(put("a", "v".repeat(BATCH_BYTES_MAX / 2)), large, later);

    assertNull(large.failure);
    assertEquals(2, large.runs);
    assertEquals("after " + (ENTRY_BYTES_MAX - 1_000), run(get("b")).result);
  }

  /** Short rows take more memory at the commit than in the record, and longer ones and reminders take more of the entry. */
  @ParameterizedTest
  @ValueSource(ints = {1, 150, 2_000})
  void theLargestTransactionThatIsPreparedCommits(int valueBytes) {
    assertTrue(largest(rows -> prepareAndCommit(new Effects(IntStream.range(0, rows)
        .mapToObj(row -> new Effects.Write(bytes("k" + row), new byte[valueBytes])).toList(), List.of(), List.of(),
        0))) > 0);
  }

  @Test
  void theTransactionWithTheMostRemindersThatIsPreparedCommits() {
    assertTrue(largest(count -> prepareAndCommit(
        new Effects(List.of(), Collections.nCopies(count, new Reminder(bytes("k"), 0, DUE_MILLIS)), List.of(),
            0))) > 0);
  }

  @Test
  void theLargestFlushThatIsPreparedCommitsWithTheEndedRecordsThatItKeeps() {
    for (int i = 0; i < 100; i++) run(operationOf(new Decision(Decision.Intent.CHECK, newRecordKey(KEY))));
    RegionWideChange flush = new RegionWideChange(List.of(KeyRange.prefix(bytes("k"))), List.of(), SharedSettings.NONE);

    int largest = largest(length -> prepareAndCommit(new Effects(writeOf(length), List.of(), List.of(), 0, flush)));

    assertTrue(largest > 0.7 * ENTRY_BYTES_MAX, largest + " bytes");
  }

  /** A reminder takes one byte more in the commit than in the record, so this commit needs a part of the room for the entry's head. */
  @Test
  void theLargestRecordOfAnEarlierReleaseCommits() {
    List<Reminder> reminders = Collections.nCopies(200, new Reminder(bytes("k"), 0, DUE_MILLIS));

    assertTrue(largest(length -> storeAndCommit(new Effects(writeOf(length), reminders, List.of(), 0))) > 0);

    assertTrue(leader.logged(leader.group.id(), 0).stream()
        .anyMatch(entry -> entry.payload().sizeBytes() > new EntryLimit(ENTRY_BYTES_MAX).loggedBytesMax()));
  }

  @Test
  void aRecordOfAnEarlierReleaseCommitsHoweverMuchMemoryItsRowsTake() {
    List<Effects.Write> rows = IntStream.range(0, 4_000)
        .mapToObj(row -> new Effects.Write(bytes("k" + row), new byte[1])).toList();

    assertNull(storeAndCommit(new Effects(rows, List.of(), List.of(), 0)).failure);
  }

  @Test
  void anOpenTransactionThatRunsAgainDoesNotConflictWithItsOwnWrites() {
    run(put("b", "0"));
    WatchedRange[] read = new WatchedRange[1];
    run(operation(Mode.READ, null, tx -> read[0] = LeaderDuties.of(tx).participant().watch(KeyRange.ALL, () -> 1)));
    byte[] key = newRecordKey(bytes("c"));
    Prewrite commit = Prewrite.of(new Prewrite.Open(true, 0, List.of(read[0]), 0, List.of()),
        TransactionRecord.idOf(key), key,
        TransactionRecord.prepared(new byte[0], List.of(), List.of(new Held(bytes("b"), true)),
            new Effects(writeOf(ENTRY_BYTES_MAX - 1_000), List.of(), List.of(), 0)),
        List.of(new Prewrite.Expected(true, versionOf(bytes("b")))));
    TestOperation large = operationOf(commit);

    leader.run(operation(Mode.WRITE, null, tx -> moveReminder(tx, 20)), large);

    assertNull(large.failure);
    assertEquals(2, large.runs);
    assertEquals(Prewrite.Verdict.PREPARED, commit.verdict());
    run(operation(Mode.READ, null, tx -> assertFalse(LeaderDuties.of(tx).participant().isUnchanged(read[0]))));
  }

  private long versionOf(byte[] key) {
    return (long) run(new TestOperation(Mode.READ, null, tx -> tx.version(key).commitTs())).result;
  }

  private static List<Effects.Write> writeOf(int valueBytes) {
    return List.of(new Effects.Write(bytes("b"), new byte[valueBytes]));
  }

  private byte[] newRecordKey(byte[] unit) {
    return new SingleKeys().record(unit, new TransactionId(replicas.loop.wallMillis(), ++transactions).toByteArray());
  }

  private static TransactionRecord recordOf(Effects effects) {
    return TransactionRecord.prepared(new byte[0], List.of(bytes("elsewhere")), List.of(new Held(bytes("a"), true)),
        effects);
  }

  /** Prepares as release 1.1.0 does, without a check of the commit's size. The commit follows another write. Returns the record's write. */
  private TestOperation storeAndCommit(Effects effects) {
    byte[] key = newRecordKey(bytes("a"));
    TestOperation stored = run(operation(Mode.WRITE, null, tx -> {
      tx.put(key, recordOf(effects).encode());
      tx.remind(key, 0, TransactionRecord.State.PREPARED.dueMillis());
    }));
    if (stored.failure != null) return stored;
    TestOperation commit = operationOf(new Decision(Decision.Intent.COMMIT, key));
    leader.run(put("c", "v".repeat(1_000)), commit);
    assertNull(commit.failure);
    return stored;
  }

  /** Returns the prewrite. */
  private TestOperation prepareAndCommit(Effects effects) {
    byte[] key = newRecordKey(bytes("a"));
    Prewrite prewrite = new Prewrite(TransactionRecord.idOf(key), key, recordOf(effects),
        List.of(new Prewrite.Expected(false, 0)));
    TestOperation prepared = run(operationOf(prewrite));
    if (prepared.failure != null) return prepared;
    assertEquals(Prewrite.Verdict.PREPARED, prewrite.verdict());
    assertNull(run(operationOf(new Decision(Decision.Intent.COMMIT, key))).failure);
    return prepared;
  }

  /** Searches the largest size that is not refused as too large. */
  private static int largest(IntFunction<TestOperation> runWithSize) {
    int accepted = 0;
    for (int refused = 0; refused != accepted + 1;) {
      int size = refused == 0 ? 2 * accepted + 1 : (accepted + refused) / 2;
      TestOperation operation = runWithSize.apply(size);
      if (operation.failure == null) {
        accepted = size;
      } else {
        assertTooLarge(operation);
        refused = size;
      }
    }
    return accepted;
  }

  private static void assertTooLarge(TestOperation operation) {
    RegionFailure.TooLarge failure = assertInstanceOf(RegionFailure.TooLarge.class, operation.failure);
    assertTrue(failure.bytes() > failure.bytesMax(), failure::toString);
  }

  /** No estimate includes the counters. */
  private static TestOperation underestimated(Mode mode) {
    return operation(mode, null, tx -> {
      tx.put(bytes("a"), new byte[ENTRY_BYTES_MAX - 1_000]);
      for (int counter = 0; counter < 200; counter++) tx.count(counter, 1);
    });
  }

  private static void moveReminder(Tx tx, int times) {
    for (int i = 0; i < times; i++) tx.remind(KEY, DUE_MILLIS - i, DUE_MILLIS - i - 1);
  }

  private static TestOperation operationOf(Action step) { return operation(Mode.WRITE, null, step::run); }

  private static TestOperation operation(Mode mode, Lane lane, Consumer<Tx> body) {
    return new TestOperation(mode, lane, tx -> {
      body.accept(tx);
      return "OK";
    });
  }

  private TestOperation run(TestOperation operation) {
    leader.run(operation);
    return operation;
  }
}
