package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.host.HandOverPace;
import io.vertikv.placement.host.LeaderHandOver;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stopping store gives its leaders to other stores. */
class LeaderHandOverTest {
  @TempDir
  Path folder;

  @Test
  void aLeaderThatWasJustElectedWaitsForItsPeersAndThenHandsOver() throws IOException {
    TestReplicas replicas = new TestReplicas(folder);
    replicas.holds = message -> message.message() instanceof AppendRequest;
    replicas.loop.until(() -> replicas.all().stream().anyMatch(each -> each.group.leads()));
    TestReplica stopping = replicas.all().stream().filter(each -> each.group.leads()).findFirst().orElseThrow();
    List<LeaderHandOver.Led> led = List
        .of(new LeaderHandOver.Led(stopping.group, stopping.region.reconfiguration()::transferLeader));
    LeaderHandOver handOver = new LeaderHandOver(_ -> true, List.of(), () -> 0,
        new HandOverPace(replicas.loop.nanoTime()));
    assertTrue(handOver.advance(led, replicas.loop.nanoTime()), "no peer has answered yet");

    replicas.release();
    while (stopping.group.leads()) {
      assertTrue(handOver.advance(led, replicas.loop.nanoTime()), "the store still leads");
      replicas.loop.elapse(10);
    }
    assertTrue(replicas.leader(replicas.others(stopping)).serves());
  }

  private static List<LeaderHandOver.Led> recording(TestReplica leader, List<Long> targets) {
    return List.of(new LeaderHandOver.Led(leader.group, targets::add));
  }

  private static TestReplica settledLeader(TestReplicas replicas) {
    TestReplica leader = replicas.leader(replicas.all());
    replicas.loop.elapse(100);
    return leader;
  }

  /** The region is on the second of two loops, so it is not due at the beginning. */
  private static HandOverPace secondTurn() {
    return new HandOverPace(0, 1_000, List.of(TestReplicas.REGION), 2, new AtomicLong(500));
  }

  @Test
  void aBusyRegionWaitsForItsTurn() throws IOException {
    List<Long> targets = new ArrayList<>();
    List<LeaderHandOver.Led> led = recording(settledLeader(new TestReplicas(folder)), targets);
    LeaderHandOver handOver = new LeaderHandOver(_ -> true, List.of(), () -> 0, secondTurn());
    long dueNanos = secondTurn().dueNanos(TestReplicas.REGION);
    assertTrue(handOver.advance(led, dueNanos - 1));
    assertEquals(List.of(), targets);
    assertTrue(handOver.advance(led, dueNanos));
    assertEquals(1, targets.size());
  }

  @Test
  void aRegionThatNoStoreCanTakeDoesNotDelayTheStop() throws IOException {
    List<LeaderHandOver.Led> led = recording(settledLeader(new TestReplicas(folder)), new ArrayList<>());
    assertFalse(new LeaderHandOver(_ -> false, List.of(), () -> 0, secondTurn()).advance(led, 0));
  }

  @Test
  void theMostSeniorStoreIsTriedFirst() throws IOException {
    TestReplicas replicas = new TestReplicas(folder);
    TestReplica leader = settledLeader(replicas);
    List<Long> others = replicas.others(leader).stream().map(each -> each.group.peer()).toList();
    for (List<Long> seniority : List.of(others, others.reversed(), others.subList(1, 2))) {
      List<Long> targets = new ArrayList<>();
      new LeaderHandOver(_ -> true, seniority, () -> 0, new HandOverPace(0)).advance(recording(leader, targets), 0);
      assertEquals(List.of(seniority.getFirst()), targets);
    }
  }

  @Test
  void theHeirComesBeforeSeniorityUnlessItIsOutOfReach() throws IOException {
    TestReplicas replicas = new TestReplicas(folder);
    TestReplica leader = settledLeader(replicas);
    List<Long> others = replicas.others(leader).stream().map(each -> each.group.peer()).toList();
    long heir = others.getLast();
    List<Long> targets = new ArrayList<>();
    new LeaderHandOver(_ -> true, others, () -> heir, new HandOverPace(0)).advance(recording(leader, targets), 0);
    new LeaderHandOver(store -> store != heir, others, () -> heir, new HandOverPace(0))
        .advance(recording(leader, targets), 0);
    assertEquals(List.of(heir, others.getFirst()), targets);
  }

  @Test
  void aLearnerIsNeverTriedAndEachVoterOnce() throws IOException {
    TestReplicas replicas = new TestReplicas(folder);
    TestReplica leader = settledLeader(replicas);
    List<Long> others = replicas.others(leader).stream().map(each -> each.group.peer()).toList();
    assertInstanceOf(ProposeOutcome.Proposed.class,
        leader.group.proposeMembership(List.of(new PeerChange.Demote(others.getFirst())), leader.group.addresses()));
    replicas.loop.elapse(200);
    List<Long> targets = new ArrayList<>();
    LeaderHandOver handOver = new LeaderHandOver(_ -> true, others, () -> 0, new HandOverPace(0));

    assertTrue(handOver.advance(recording(leader, targets), 0));
    assertFalse(handOver.advance(recording(leader, targets), 10_000_000_000L));
    assertEquals(List.of(others.getLast()), targets);
  }

  @Test
  void onlySomeOfManyRegionsAreHandedOverAtATime() throws IOException {
    TestReplicas replicas = new TestReplicas(folder);
    TestReplica leader = settledLeader(replicas);
    List<SplitChild> children = LongStream.rangeClosed(1, 128).map(i -> 1_000 + 10 * i)
        .mapToObj(id -> new SplitChild(id, bytes("k" + id), Map.of(1L, id + 1, 2L, id + 2, 3L, id + 3))).toList();
    leader.region.reconfiguration().split(leader.region.region().epoch(), children, new SplitOutcome());
    replicas.loop.until(() -> leader.executor(children.getLast().region()) != null);
    replicas.loop.elapse(100);
    List<Long> targets = new ArrayList<>();
    List<LeaderHandOver.Led> led = leader.host.all().stream().filter(each -> each.group().leads())
        .map(each -> new LeaderHandOver.Led(each.group(), targets::add)).toList();
    assertEquals(129, led.size());
    LeaderHandOver handOver = new LeaderHandOver(_ -> true, List.of(), () -> 0, new HandOverPace(0));
    assertTrue(handOver.advance(led, 0));
    assertEquals(128, targets.size());
    assertTrue(handOver.advance(led.subList(1, led.size()), 0));
    assertEquals(129, targets.size());
  }
}
