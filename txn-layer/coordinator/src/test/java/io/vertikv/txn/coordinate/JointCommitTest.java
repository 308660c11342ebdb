package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.Tx;
import io.vertikv.txn.coordinate.joint.JointCommits;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.direct.DirectReader;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions over two regions of a single node. Keys from "m" on lie in the second, which has a loop of its own. */
class JointCommitTest {
  @TempDir
  Path folder;
  private DividedRegion regions;
  private VirtualRegionLoop loop;
  private SecondLoop second;

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(TestReplicas.single(folder));
    loop = regions.replicas.loop;
    second = new SecondLoop(loop);
    regions.leader.run(put("a", "0"), put("z", "0"));
    regions.splitKnown("m");
    regions.coordinator.commitThrough(JointCommits.ofSingleNode(key -> key[0] < 'm'
        ? new JointCommits.Replica(loop, regions.leader.region)
        : new JointCommits.Replica(second, regions.replicas.serving(DividedRegion.CHILD))));
  }

  private TestOperation start(Function<Tx, Object> body) {
    return coordinate(new TestOperation(Mode.WRITE, null, body) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of("a", "z").forEach(key -> each.accept(bytes(key))); }
    });
  }

  private TestOperation coordinate(TestOperation operation) {
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  private static String append(Tx tx, String key) {
    String next = text(tx.get(bytes(key))) + "+";
    tx.put(bytes(key), bytes(next));
    return next;
  }

  private TestOperation appendToBoth() { return start(tx -> append(tx, "a") + "/" + append(tx, "z")); }

  private Object result(TestOperation operation) {
    loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  private TestOperation submit(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    return operation;
  }

  private Object version(String key) {
    return result(submit(key, new TestOperation(Mode.READ, null, tx -> tx.version(bytes(key)).commitTs())));
  }

  @Test
  void aCommitSendsNoStepAndGivesAllWritesOneVersion() {
    assertEquals("0+/0+", result(appendToBoth()));

    loop.elapse(100);
    assertEquals(List.of("ReadUnits", "ReadUnits"), regions.steps);
    assertEquals(1, regions.counters.joint.sum());
    assertEquals("0+", result(submit("z", get("z"))));
    assertEquals(version("a"), version("z"));
  }

  /** Lets the coordinator copy rows, and brings the given keys into their leaders' memory. */
  private void copyRows(String... keys) {
    regions.coordinator.copyRowsThrough(new DirectReader(loop,
        key -> (key[0] < 'm' ? regions.leader.region : regions.replicas.serving(DividedRegion.CHILD)).runner()
            .sharedRows(),
        new SplittableRandom(1)));
    for (String key : keys) result(submit(key, put(key, "0")));
  }

  @Test
  void aWriterCopiesTheKeysThatItNamesOrComputesAndSendsNoStepAtAll() {
    copyRows("a", "y", "z");
    assertEquals("0+/0+", result(start(tx -> append(tx, "a") + "/" + append(tx, "y"))));
    assertEquals("0++/0+", result(appendToBoth()));
    assertEquals(List.of(), regions.steps);
  }

  /** An MSET that waits for its batch during a SWAPDB has named the keys of the other database. */
  @Test
  void anOverwriteOfOtherKeysThanItHasNamedCountsThem() {
    copyRows("a", "z");
    result(appendToBoth());
    for (String key : List.of("b", "y")) assertNull(result(submit(key, get(key))));

    result(coordinate(new TestOperation(Mode.WRITE, null, tx -> {
      for (String key : List.of("b", "y")) {
        if (tx.get(bytes(key)) == null) tx.countKey(bytes(key), 0, 1);
        tx.put(bytes(key), bytes("1"));
      }
      return "OK";
    }) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of("a", "z").forEach(key -> each.accept(bytes(key))); }

      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.ONLY_OVERWRITES; }
    }));

    for (String key : List.of("b", "y"))
      assertEquals(1L, result(submit(key, new TestOperation(Mode.READ, null, tx -> tx.region().counter(0)))), key);
  }

  @Test
  void aCopyThatIsOutdatedAtTheVoteMakesTheTransactionRunAgain() {
    copyRows("a", "z");
    second.busy = true;
    TestOperation both = appendToBoth();
    loop.until(() -> !second.waiting.isEmpty());
    submit("z", put("z", "other"));
    second.goOn();

    assertEquals("0+/other+", result(both));
    assertEquals(1, regions.counters.conflicts.sum());
  }

  @Test
  void anUncommittedRowIsNotCopied() {
    copyRows("a", "z");
    regions.leader.disksPaused = true;
    submit("z", put("z", "new"));
    loop.elapse(1);
    TestOperation both = appendToBoth();
    loop.elapse(1);
    assertEquals(List.of("ReadUnits"), regions.steps);

    regions.leader.disksPaused = false;
    assertEquals("0+/new+", result(both));
  }

  @ParameterizedTest
  @ValueSource(ints = {512, 513})
  void aValueOfOver512BytesIsReadByAStep(int length) {
    copyRows("a");
    String value = "v".repeat(length);
    result(submit("z", put("z", value)));
    assertEquals("0+/" + value + "+", result(appendToBoth()));
    assertEquals(length > 512 ? List.of("ReadUnits") : List.of(), regions.steps);
  }

  @Test
  void copiesDoNotProveTheMomentOfATransactionThatHasWrittenNothing() {
    copyRows("a", "z");
    assertEquals("00", result(start(tx -> text(tx.get(bytes("a"))) + text(tx.get(bytes("z"))))));
    assertEquals(List.of("ReadUnits", "ReadUnits"), regions.steps);
  }

  /** Another loop may write the key after the batch has taken its time. */
  @ParameterizedTest
  @ValueSource(strings = {"z", "y"})
  void aRunIsNotEarlierThanTheRegionOfAKeyThatItNamesOrComputes(String key) {
    copyRows("a", "y", "z");
    long laterMillis = loop.wallMillis() + 3;
    regions.replicas.serving(DividedRegion.CHILD).runner().sharedRows().raiseClock(laterMillis);
    TestOperation timed = new TestOperation(Mode.WRITE, null, tx -> {
      append(tx, key);
      return tx.nowMillis();
    }) {
      @Override
      public void keys(Consumer<byte[]> each) { each.accept(bytes(key.equals("z") ? "z" : "a")); }
    };
    result(coordinate(timed));
    if (key.equals("z")) assertTrue((long) timed.result >= laterMillis);
    assertEquals(key.equals("z") ? List.of() : List.of("ReadUnits"), regions.steps);
  }

  @Test
  void idsAreAboveThoseOfARegionWhoseRowIsCopiedAfterTheFirstId() {
    copyRows("a", "y");
    long given = (long) result(submit("y", new TestOperation(Mode.WRITE, null, tx -> {
      for (int i = 0; i < 1_000_000; i++) tx.uniqueId();
      return tx.uniqueId();
    })));
    TestOperation onlyNamesA = new TestOperation(Mode.WRITE, null, tx -> {
      long id = tx.uniqueId();
      append(tx, "y");
      return id;
    }) {
      @Override
      public void keys(Consumer<byte[]> each) { each.accept(bytes("a")); }
    };
    assertTrue((long) result(coordinate(onlyNamesA)) > given);
  }

  @Test
  void nothingIsVisibleBeforeTheLogHasIt() {
    regions.leader.disksPaused = true;
    TestOperation both = appendToBoth();
    loop.elapse(50);
    TestOperation read = submit("a", get("a"));
    loop.elapse(50);
    assertFalse(both.isDone() || read.isDone());

    regions.leader.disksPaused = false;
    assertEquals("0+", result(read));
    assertEquals("0+/0+", result(both));
  }

  @Test
  void aRegionThatWasOnlyReadGetsNoEntryAndItsNextWriteIsLater() {
    RegionHost.Hosted read = regions.leader.host.region(DividedRegion.CHILD);
    long index = read.group().status().commitIndex();
    assertEquals("0/0+", result(start(tx -> text(tx.get(bytes("z"))) + "/" + append(tx, "a"))));
    assertEquals(index, read.group().status().commitIndex());

    result(submit("z", put("z", "later")));
    assertTrue((long) version("z") > (long) version("a"));
  }

  @Test
  void aKeyThatChangesBeforeTheVoteOfItsLoopMakesTheTransactionRunAgain() {
    second.busy = true;
    TestOperation both = appendToBoth();
    loop.until(() -> !second.waiting.isEmpty());
    submit("z", put("z", "other"));
    second.goOn();

    assertEquals("0+/other+", result(both));
    assertEquals(1, regions.counters.conflicts.sum());
    assertEquals("0+", result(submit("a", get("a"))));
  }

  @Test
  void aWriteThatComesBetweenTheVoteAndTheCommitFollowsTheCommit() {
    second.busy = true;
    TestOperation both = appendToBoth();
    loop.until(() -> !second.waiting.isEmpty());
    loop.elapse(1);
    TestOperation late = submit("a", new TestOperation(Mode.WRITE, null, tx -> append(tx, "a")));
    loop.elapse(5);
    assertFalse(late.isDone());

    second.goOn();
    assertEquals("0+/0+", result(both));
    assertEquals("0++", result(late));
  }

  private boolean readsDirectly(String key) {
    return regions.leader.readNow(tx -> tx.get(bytes(key)), key);
  }

  /** The other loop may have decided, and have served a later write of a key that the transaction has only read. */
  @Test
  void aRegionThatHasVotedServesNoDirectRead() {
    assertEquals("0", result(submit("a", get("a"))));
    assertTrue(readsDirectly("a"));
    second.busy = true;
    appendToBoth();
    loop.until(() -> !second.waiting.isEmpty());
    loop.elapse(1);
    assertFalse(readsDirectly("a"));
  }

  @Test
  void aBusyLoopStopsTheRegionsOfOthersOnlyBrieflyAndTheTransactionTakesTwoPhases() {
    second.busy = true;
    TestOperation both = appendToBoth();
    loop.until(() -> !second.waiting.isEmpty());
    TestOperation other = submit("b", put("b", "free"));
    loop.elapse(50);
    assertTrue(other.isDone());
    assertEquals("0+/0+", result(both));
    assertTrue(regions.steps.contains("Prewrite"));

    second.goOn();
    assertEquals("0++/0++", result(appendToBoth()));
  }

  @Test
  void theBatchThatFollowsACommitInTwoPhasesOnTheSameKeysCommitsJointly() {
    second.busy = true;
    TestOperation declined = appendToBoth();
    regions.delay("Prewrite");
    second.goOn();
    TestOperation next = appendToBoth();
    loop.elapse(1);
    regions.deliverDelayed();
    regions.delay("Decision");
    loop.elapse(1);
    regions.deliverDelayed();
    assertEquals("0+/0+", result(declined));
    assertEquals("0++/0++", result(next));
    assertEquals(1, regions.counters.joint.sum());
  }

  /** A region whose parts fail when the test says so, as they do when its disk fails. */
  private record FailingRegion(JointRegion region, List<RegionOperation> checks, boolean failsWrites)
      implements
        JointRegion {
    @Override
    public Vote prepare(RegionOperation check, LongSupplier bytes, boolean isReplicated) {
      checks.add(check);
      return region.prepare(check, bytes, isReplicated);
    }

    @Override
    public void commit(RegionOperation writes, long commitTs, JointAppend append) {
      region.commit(!failsWrites ? writes : new ForwardingOperation(writes) {
        @Override
        public void completed() { writes.failed(new RegionFailure.Unknown("the disk has failed")); }
      }, commitTs, append);
    }

    @Override
    public void propose(RegionOperation writes, long commitTs, JointPart part) {
      region.propose(writes, commitTs, part);
    }

    @Override
    public void confirm(JointPart part) { region.confirm(part); }

    @Override
    public void doubt(JointPart part) { region.doubt(part); }

    @Override
    public void hurryParts() { region.hurryParts(); }

    @Override
    public void abort() { region.abort(); }
  }

  private void commitThrough(JointRegion left, JointRegion right) {
    regions.coordinator.commitThrough(JointCommits
        .ofSingleNode(
            key -> key[0] < 'm' ? new JointCommits.Replica(loop, left) : new JointCommits.Replica(second, right)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPartThatFailsAfterTheLastVoteLeavesTheOutcomeUnknownAndIsNotRunAgain(boolean bothFail) {
    commitThrough(new FailingRegion(regions.leader.region, new ArrayList<>(), bothFail),
        new FailingRegion(regions.replicas.serving(DividedRegion.CHILD), new ArrayList<>(), true));
    TestOperation both = appendToBoth();
    loop.elapse(200);
    assertInstanceOf(RegionFailure.Unknown.class, both.failure);
    assertEquals(1, both.runs);
    assertEquals("0+", result(submit("z", get("z"))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void aPartThatFailsBeforeTheLastVoteMakesTheTransactionTakeTwoPhasesOnce(int afterMillis) {
    List<RegionOperation> checks = new ArrayList<>();
    commitThrough(new FailingRegion(regions.leader.region, checks, false),
        regions.replicas.serving(DividedRegion.CHILD));
    second.busy = true;
    TestOperation both = appendToBoth();
    loop.until(() -> !checks.isEmpty());
    loop.elapse(afterMillis);
    checks.getFirst().failed(new RegionFailure.NotLeader(0));
    second.goOn();
    assertEquals("0+/0+", result(both));
    loop.elapse(100);
    assertEquals(2, Collections.frequency(regions.steps, "Prewrite"));
    assertEquals("0+", result(submit("a", get("a"))));
  }
}
