package io.vertikv.tikv.service;

import static io.vertikv.tikv.service.MemoryRegion.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PercolatorTest {
  private static final String ABSENT = "not_found: true";
  private final MemoryRegion region = new MemoryRegion();

  private String status(long startTs, String more) {
    return region.call("KvCheckTxnStatus", "primary_key: 'a' lock_ts: " + startTs + " " + more);
  }

  @Test
  void everyVersionAndOutcomeIsFoundHoweverOld() {
    for (long ts = 10; ts <= 1000; ts += 10) region.write("Put", "a", ts);
    for (long ts = 10; ts <= 1000; ts += 10) {
      assertEquals("value: '" + ts + "'", region.get("a", ts + 1));
      assertEquals(ts == 10 ? ABSENT : "value: '" + (ts - 10) + "'", region.get("a", ts));
      assertEquals("commit_version: " + (ts + 1), status(ts, ""));
      assertHas("txn_not_found", status(ts + 2, ""));
    }
    assertEquals("value: '1000'", region.get("a", -1));
  }

  @Test
  void scansAgreeWithGetsInBothDirections() {
    RandomGenerator random = new SplittableRandom(1);
    List<String> keys = List.of("a", "a\\000", "aa", "b", "c");
    for (long ts = 10; ts < 2000; ts += 10) {
      String key = keys.get(random.nextInt(1 + random.nextInt(keys.size())));
      region.write(List.of("Put", "Put", "Del", "Lock").get(random.nextInt(4)), key, ts);
      region.rollBack(key, ts + 2);
      long at = random.nextLong(ts + 10);
      List<String> pairs = keys.stream().map(each -> "pairs { key: '" + each + "' " + region.get(each, at) + " }")
          .filter(each -> !each.contains(ABSENT)).toList();
      assertEquals(String.join(" ", pairs), region.call("KvScan", "limit: 9 version: " + at));
      assertEquals(pairs.reversed().stream().limit(2).collect(Collectors.joining(" ")),
          region.call("KvScan", "start_key: 'd' end_key: 'a' reverse: true limit: 2 version: " + at));
    }
  }

  @Test
  void aLockStopsOnlyTheReadsThatMightSeeItsCommit() {
    region.prewrite("a", "a", 10, "lock_ttl: 7 min_commit_ts: 15");
    assertEquals(ABSENT, region.get("a", 14));
    assertEquals("error { locked { primary_lock: 'a' lock_version: 10 key: 'a' lock_ttl: 7 min_commit_ts: 15 } }",
        region.get("a", 15));
    assertHas("pairs { error { locked", region.call("KvScan", "limit: 1 version: 20"));
    assertHas("pairs { error { locked", region.call("KvBatchGet", "keys: 'a' version: 20"));
    assertEquals(ABSENT, region.get("a", -1));
    assertEquals(ABSENT, region.call("KvGet", "context { resolved_locks: 10 } key: 'a' version: 20"));
    assertEquals(ABSENT, region.call("KvGet", "context { isolation_level: RC } key: 'a' version: 20"));
    assertEquals("value: '10'", region.call("KvGet", "context { committed_locks: 10 } key: 'a' version: 20"));
  }

  @Test
  void aLaterPutDeleteOrLockIsAConflict() {
    for (String op : List.of("Put", "Del", "Lock")) {
      region.write(op, op, 20);
      assertHas("conflict_commit_ts: 21", region.prewrite(op, op, 15, ""));
      assertEquals("", region.prewrite(op, op, 21, ""));
    }
  }

  @Test
  void lateRequestsFindTheOutcome() {
    region.write("Put", "a", 10);
    assertEquals("", region.rollBack("a", 11));
    assertHas("conflict", region.prewrite("a", "a", 11, ""));
    assertHas("TxnLockNotFound", region.commit("a", 11, 12));
    assertHas("PessimisticLockRolledBack", region.lock("a", 11, ""));
    assertEquals("", region.prewrite("a", "a", 10, ""));
    assertEquals("", region.commit("a", 10, 11));
    assertHas("abort: 'Committed", region.rollBack("a", 10));
    assertEquals("value: '10'", region.get("a", 20));
    assertEquals(
        "info { writes { start_ts: 10 commit_ts: 11 short_value: '10' } writes { type: Rollback start_ts: 11 commit_ts: 11 } }",
        region.call("MvccGetByKey", "key: 'a'"));
  }

  @Test
  void aPrewriteThatFailsAtOneKeyLocksNone() {
    region.write("Put", "b", 10);
    Map<String, String> errors = Map.of("op: Insert", "already_exist", "op: CheckNotExists", "already_exist",
        "assertion: NotExist",
        "existing_commit_ts: 11");
    errors.forEach((mutation, error) -> assertHas(error, region.call("KvPrewrite",
        "mutations { key: 'a' } mutations { key: 'b' " + mutation + " } start_version: 20 assertion_level: Fast")));
    ProtoWriter sharedLock = new ProtoWriter().number(1, 7);
    assertHas("does not support shared locks",
        region.call("KvPrewrite", MemoryRegion.request("KvPrewrite", "start_version: 20").message(2, sharedLock)));
    assertEquals("", region.locks());
  }

  @Test
  void aReaderPushesALiveTransactionAndEndsAnExpiredOne() {
    region.prewrite("a", "a", 10, "lock_ttl: 1 min_commit_ts: 11");
    assertEquals("lock_ttl: 5",
        region.call("KvTxnHeartBeat", "primary_lock: 'a' start_version: 10 advise_lock_ttl: 5"));
    assertHas("MinCommitTSPushed", status(10, "caller_start_ts: 20 current_ts: " + Timestamps.of(5, 0)));
    assertHas("commit_ts_expired", region.commit("a", 10, 20));
    assertEquals("action: TTLExpireRollback", status(10, "current_ts: " + Timestamps.of(6, 0)));
    assertHas("TxnLockNotFound", region.commit("a", 10, region.now()));
  }

  @Test
  void earlyCommitsComeAfterAllReadsAndRepeatTheirAnswer() {
    for (long readTs : List.of(50L, 90L)) {
      region.get("z", readTs);
      assertEquals("one_pc_commit_ts: 51", region.prewrite("a", "a", 10, "try_one_pc: true"));
      assertEquals("min_commit_ts: 51", region.prewrite("b", "b", 11, "use_async_commit: true"));
    }
    assertEquals("", region.prewrite("c", "c", 12, "try_one_pc: true use_async_commit: true max_commit_ts: 90"));
    assertEquals("", region.prewrite("c", "c", 12, "use_async_commit: true"));
    assertHas("locked", region.get("c", 100));
  }

  /** The first request has committed the transaction. After an error its client would report a failure, and roll back. */
  @Test
  void aRepeatedEarlyCommitDoesNotFailAtAKeyThatItOnlyChecks() {
    String mutations = "mutations { op: CheckNotExists key: 'a' } mutations { key: '%s' value: 'v' } primary_lock: '%1$s' ";
    Map<String, String> answers = Map.of(mutations.formatted("b") + "start_version: 10 try_one_pc: true",
        "one_pc_commit_ts: 11", mutations.formatted("c") + "start_version: 9 use_async_commit: true min_commit_ts: 15",
        "min_commit_ts: 15");
    Runnable send = () -> answers
        .forEach((request, answer) -> assertEquals(answer, region.call("KvPrewrite", request)));
    send.run();
    assertEquals("", region.prewrite("a", "a", 20, ""));
    send.run();
    assertEquals("", region.commit("a", 20, 21));
    send.run();
  }

  @Test
  void aPrewriteWithAKeyLeftToLockChecksAllKeys() {
    region.prewrite("b", "b", 10, "use_async_commit: true secondaries: 'c'");
    region.write("Put", "a", 20);
    for (String locked : List.of("", "mutations { key: 'b' } mutations { key: 'c' }"))
      assertHas("conflict_commit_ts: 21",
          region.call("KvPrewrite", "mutations { op: CheckNotExists key: 'a' } " + locked
              + " primary_lock: 'b' start_version: 10 use_async_commit: true"));
  }

  @Test
  void aReadInTheFutureDoesNotHideLaterCommits() {
    region.get("a", region.now() + Timestamps.of(60_000, 0));
    long startTs = region.now();
    region.prewrite("a", "a", startTs, "try_one_pc: true");
    assertEquals("value: '" + startTs + "'", region.get("a", region.now()));
  }

  @Test
  void aClockThatIsAheadDoesNotVouchForATimestamp() {
    region.clockAheadMillis = 400;
    region.get("a", region.now() + Timestamps.of(300, 0));
    long startTs = region.now();
    region.prewrite("a", "a", startTs, "try_one_pc: true");
    assertEquals("value: '" + startTs + "'", region.get("a", region.now()));
  }

  @Test
  void anEarlyCommitInTheFutureIsRefused() {
    long startTs = region.now();
    long futureTs = startTs + Timestamps.of(60_000, 0);
    for (String early : List.of("try_one_pc: true ", "use_async_commit: true ")) {
      assertHas("has not issued", region.prewrite("a", "a", futureTs, early));
      assertHas("has not issued", region.prewrite("a", "a", startTs, early + "min_commit_ts: " + futureTs));
      assertHas("has not issued",
          region.prewrite("a", "a", startTs, early + "is_pessimistic_lock: false for_update_ts: " + futureTs));
    }
    assertEquals("", region.locks());
    long nextTs = region.now() + 1;
    assertEquals("one_pc_commit_ts: " + nextTs,
        region.prewrite("a", "a", startTs, "try_one_pc: true min_commit_ts: " + nextTs));
  }

  @Test
  void aPrimaryIsNotCommittedInTheFuture() {
    long startTs = region.now();
    long futureTs = startTs + Timestamps.of(60_000, 0);
    region.prewrite("a", "b", startTs, "");
    region.prewrite("b", "b", startTs, "");
    String locks = region.locks();
    assertHas("has not issued", region.commit("b", startTs, futureTs));
    assertHas("has not issued",
        region.call("KvCommit", "keys: 'a' keys: 'b' start_version: " + startTs + " commit_version: " + futureTs));
    assertEquals(locks, region.locks());
    assertEquals("", region.commit("b", startTs, region.now()));
    assertEquals("value: '" + startTs + "'", region.get("b", region.now()));
  }

  /** A node of an earlier release may have committed the primary, and an async commit is decided by its locks. */
  @Test
  void aDecidedTransactionIsCommittedAlsoInTheFuture() {
    long startTs = region.now();
    long futureTs = startTs + Timestamps.of(60_000, 0);
    region.prewrite("a", "a", startTs, "");
    region.prewrite("b", "a", startTs, "");
    region.call("KvResolveLock", "keys: 'a' start_version: " + startTs + " commit_version: " + futureTs);
    assertEquals("", region.commit("a", startTs, futureTs));
    assertEquals("", region.commit("b", startTs, futureTs));
    long asyncTs = region.now();
    region.prewrite("c", "c", asyncTs, "use_async_commit: true");
    assertEquals("", region.commit("c", asyncTs, futureTs));
    assertEquals("", region.locks());
  }

  /** An early commit takes over the least commit timestamp of its pessimistic locks. */
  @Test
  void noCallMovesAPessimisticLocksCommitIntoTheFuture() {
    long startTs = region.now();
    long futureTs = startTs + Timestamps.of(60_000, 0);
    assertHas("has not issued", region.lock("a", startTs, "min_commit_ts: " + futureTs));
    assertHas("has not issued", region.lock("a", futureTs, ""));
    assertEquals("", region.lock("a", startTs, "lock_ttl: 90000 min_commit_ts: " + (startTs + 1)));
    status(startTs, "caller_start_ts: " + region.now() + " current_ts: " + futureTs);
    region.prewrite("a", "a", startTs, "try_one_pc: true is_pessimistic_lock: true for_update_ts: " + startTs);
    assertEquals("value: '" + startTs + "'", region.get("a", region.now()));
  }

  @Test
  void anOldClientsCleanupKeepsAnAcknowledgedAsyncCommit() {
    region.prewrite("a", "a", 10, "use_async_commit: true secondaries: 'b'");
    region.prewrite("b", "a", 10, "use_async_commit: true min_commit_ts: 30");
    assertEquals("commit_version: 30", region.call("KvCleanup", "key: 'a' start_version: 10"));
    region.prewrite("c", "c", 40, "use_async_commit: true secondaries: 'd'");
    assertEquals("", region.call("KvCleanup", "key: 'c' start_version: 40"));
    assertHas("conflict", region.prewrite("d", "c", 40, "use_async_commit: true"));
  }

  private String prewriteMany() {
    List<String> keys = IntStream.range(0, 9000).mapToObj(i -> "'key-" + i + "'").toList();
    region.prewrite("a", "a", 10, "min_commit_ts: 20");
    region.prewrite("b", "a", 10,
        keys.stream().map(key -> "mutations { key: " + key + " }").collect(Collectors.joining(" ")));
    return "keys: 'b' keys: " + keys + " keys: 'a' start_version: 10 ";
  }

  @Test
  void aCommitInPartsIsDecidedByItsFirst() {
    String keys = prewriteMany();
    assertHas("commit_ts_expired", region.call("KvCommit", keys + "commit_version: 15"));
    assertHas("locked", region.get("b", 30));
    region.operations = 0;
    region.failures = () -> region.operations == 2 ? new RegionFailure.Busy("full") : null;
    assertEquals("", region.call("KvCommit", keys + "commit_version: 25"));
    assertEquals("commit_version: 25", status(10, ""));
    assertHas("locked", region.get("key-8999", 30));
  }

  @Test
  void resolvingWithoutKeysFindsAllLocksOfItsTransaction() {
    region.prewrite("other", "other", 5, "");
    String keys = prewriteMany();
    assertEquals("", region.call("KvResolveLock", "txn_infos { txn: 10 status: 25 }"));
    assertEquals("locks { primary_lock: 'other' lock_version: 5 key: 'other' }", region.locks());
    assertEquals("", region.call("KvCommit", keys + "commit_version: 25"));
  }

  @Test
  void aCommitBeforeTheNewestVersionTakesItsPlaceInTheHistory() {
    region.write("Put", "a", 10);
    region.write("Put", "a", 30);
    region.prewrite("a", "a", 20, "skip_constraint_check: true");
    region.commit("a", 20, 21);
    region.write("Put", "a", 40);
    for (long ts = 10; ts <= 40; ts += 10) assertEquals("value: '" + ts + "'", region.get("a", ts + 5));
  }

  @Test
  void largeValuesAreCommittedOneAtATimeAndThePrimaryFirst() {
    for (String key : List.of("a", "b", "c"))
      region.call("KvPrewrite", MemoryRegion.request("KvPrewrite", "primary_lock: 'c' start_version: 10").message(2,
          new ProtoWriter().text(2, key).bytes(3, new byte[5 << 20])));
    List<String> committed = new ArrayList<>();
    region.operations = 0;
    region.tx.observe((row, touch) -> {
      if (touch == MapTx.Touch.WRITE && TxnRows.kindOf(row) == TxnRows.HEAD)
        committed.add((char) row[1] + " in " + region.operations);
    });
    assertEquals("", region.call("KvCommit", "keys: ['a', 'b', 'c'] start_version: 10 commit_version: 11"));
    assertEquals(List.of("c in 1", "a in 2", "b in 3"), committed);
  }

  @Test
  void onAWorkerOnlyAClientThatCanFallBackGetsLocks() {
    region.tx.noteRead(Long.MAX_VALUE);
    assertHas("use two phases", region.prewrite("a", "a", 10, "use_async_commit: true"));
    assertEquals("", region.locks());
    assertEquals("", region.prewrite("a", "a", 10, "use_async_commit: true max_commit_ts: 99"));
  }

  @Test
  void noClientCanTakeARefusalForAnAnswer() {
    region.failures = () -> new RegionFailure.DiskFull("no space");
    assertHas("pairs { error { abort", region.call("KvScan", "limit: 1"));
    assertHas("pairs { error { abort", region.call("KvBatchGet", "keys: 'a'"));
    assertHas("region_error", region.call("KvCheckSecondaryLocks", "keys: 'a' start_version: 10"));
    assertHas("region_error", region.commit("a", 10, 11));
    region.failures = () -> new RegionFailure.TooLarge(2, 1);
    assertHas("Refused", region.call("KvCheckSecondaryLocks", "keys: 'a' start_version: 10"));
  }

  @Test
  void theLeaderOfAForwardedPrewriteReadsItsOptionForAFullDisk() {
    region.leaderDisk = marked -> marked ? null : "almost full";
    String prewrite = "context { disk_full_opt: %s } mutations { key: 'a' value: 'v' } primary_lock: 'a' start_version: 10";
    assertHas("the disk is full: almost full", region.call("KvPrewrite", prewrite.formatted("NotAllowedOnFull")));
    assertEquals("", region.call("KvPrewrite", prewrite.formatted("AllowedOnAlmostFull")));
    assertEquals("", region.call("KvPrewrite", prewrite.formatted("AllowedOnAlreadyFull")));
    region.leaderDisk = _ -> "full";
    assertHas("the disk is full: full", region.call("KvPrewrite", prewrite.formatted("AllowedOnAlreadyFull")));
    assertEquals("", region.commit("a", 10, 11));
  }

  /** Not every client marks its retries. */
  @Test
  void aRepeatedEarlyCommitGetsItsFirstAnswerOnAFullDisk() {
    for (int run = 0; run < 2; run++) {
      assertEquals("one_pc_commit_ts: 11", region.prewrite("a", "a", 10, "try_one_pc: true"));
      assertEquals("min_commit_ts: 21", region.prewrite("b", "b", 20, "use_async_commit: true"));
      region.leaderDisk = _ -> "full";
    }
    assertEquals("", region.commit("b", 20, 21));
    assertEquals("min_commit_ts: 21", region.prewrite("b", "b", 20, "use_async_commit: true"));
    for (String early : List.of("try_one_pc: true", "use_async_commit: true"))
      assertHas("abort: 'the disk is full: full'", region.prewrite("c", "c", region.now(), early));
    assertEquals(ABSENT, region.get("c", region.now()));
  }

  /** The refused request may be a retry that is not marked, whose first try is still on its way to a leader that has room. */
  @Test
  void anEarlyCommitThatAFullDiskHasRefusedNeverTakesEffect() {
    for (String early : List.of("try_one_pc: true", "use_async_commit: true")) {
      long startTs = region.now();
      region.leaderDisk = _ -> "full";
      assertHas("abort: 'the disk is full: full'", region.prewrite("a", "a", startTs, early));
      region.leaderDisk = _ -> null;
      assertHas("conflict", region.prewrite("a", "a", startTs, early));
      assertEquals(ABSENT, region.get("a", region.now()));
    }
  }

  @Test
  void aFullDiskRollsBackTheKeyOfAnEarlyCommitThatIsNotPrewrittenYet() {
    long startTs = region.now();
    String async = "use_async_commit: true secondaries: 'b' for_update_ts: " + startTs + " is_pessimistic_lock: true";
    String both = async + " is_pessimistic_lock: true mutations { key: 'b' }";
    region.lock("a", startTs, "");
    region.lock("b", startTs, "");
    assertHas("min_commit_ts", region.prewrite("a", "a", startTs, async));
    region.leaderDisk = _ -> "full";
    assertHas("the disk is full", region.prewrite("a", "a", startTs, both));
    region.leaderDisk = _ -> null;
    assertHas("PessimisticLockNotFound", region.prewrite("b", "a", startTs, async));
  }

  @Test
  void anEarlyCommitIsNotRefusedForGoodByALeaderThatCannotLookForItsFirstTry() {
    for (RegionFailure failure : List.of(new RegionFailure.DiskFull("no space"), new RegionFailure.Defect("a bug"))) {
      region.failures = () -> failure;
      assertHas("server_is_busy", region.prewrite("a", "a", 10, "try_one_pc: true"));
      assertHas("server_is_busy", region.prewrite("a", "a", 10, "use_async_commit: true"));
    }
  }

  /** Its first try may still be on its way, to a leader that has room. */
  @Test
  void aRetryOfAnEarlyCommitIsNeverRefusedForGood() {
    String retry = "context { is_retry_request: true } mutations { key: 'a' } primary_lock: 'a' start_version: 10 ";
    region.leaderDisk = _ -> "full";
    for (RegionFailure failure : Arrays.asList(null, new RegionFailure.DiskFull("no space"),
        new RegionFailure.Defect("a bug"))) {
      region.failures = () -> failure;
      assertHas("server_is_busy", region.call("KvPrewrite", retry + "try_one_pc: true"));
      assertHas("server_is_busy", region.call("KvPrewrite", retry + "use_async_commit: true"));
      assertHas("abort", region.call("KvPrewrite", retry));
    }
  }

  @Test
  void anUnknownOutcomeIsNoResponse() {
    region.failures = () -> new RegionFailure.Unknown("lost");
    assertEquals("Undetermined[reason=lost]", region.commit("a", 10, 11));
    region.failures = () -> new RegionFailure.Unavailable("no leader");
    assertHas("region_error", region.commit("a", 10, 11));
  }

  @Test
  void theBytesOfTheRowsAreThese() {
    region.write("Put", "a", 1);
    region.write("Del", "a", 3);
    region.write("Lock", "a", 5);
    region.prewrite("a", "a", 7, "lock_ttl: 9 txn_size: 2 use_async_commit: true secondaries: 'b'");
    HexFormat hex = HexFormat.of();
    assertEquals(List.of("7461000100 01030402060500", "7461000101 0100070900080201610101016237",
        "7461000102fffffffffffffffd 0101020000000131", "74610001030000000000000005 010000000000000006"),
        region.tx.data().entrySet().stream()
            .map(row -> hex.formatHex(row.getKey()) + " " + hex.formatHex(row.getValue())).toList());
    assertEquals(List.of(14L, 13L), List.copyOf(region.tx.reminders().values()));
  }

  @Test
  void aPrewriteAfterASurveyStopsNoReadAtItsTimestamp() {
    region.tx.noteIssued(50);
    assertEquals("", region.prewrite("a", "a", 10, "min_commit_ts: 11"));
    assertEquals("not_found: true", region.get("a", 50));
    assertHas("locked", region.get("a", 51));
    assertEquals("", region.commit("a", 10, 51));
    // A client that sends no least commit timestamp would not repeat a commit that a reader has pushed.
    assertEquals("", region.prewrite("b", "b", 10, ""));
    assertHas("locked", region.get("b", 50));
  }

  @Test
  void anAsyncCommitAfterASurveyGetsALaterTimestamp() {
    region.tx.noteIssued(50);
    assertEquals("min_commit_ts: 51", region.prewrite("a", "a", 10, "use_async_commit: true min_commit_ts: 11"));
    assertEquals("one_pc_commit_ts: 51", region.prewrite("b", "b", 10, "try_one_pc: true"));
  }
}
