package io.vertikv.store.group;

import static io.vertikv.store.group.GroupCluster.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.log.EntryRead;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.group.GroupCluster.Store;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.StoredEntry;
import io.vertikv.store.rpc.GroupMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A group whose disks fail or fill up. */
class GroupFailureTest {
  private final GroupCluster cluster = new GroupCluster();
  private final Store leader = cluster.store(1);

  /** A loop would only log it, and the peer would wait for ever. */
  @Test
  void aDamagedEntryThatAPeerLacksIsThrownOnTheLeadersWorker() {
    cluster.store(3).connected = false;
    cluster.write(3);
    long segment = leader.device.sequences().getLast();
    int at = new String(leader.device.bytes(segment), StandardCharsets.ISO_8859_1).indexOf("row 0");
    leader.device.flip(segment, 8L * at);
    cluster.store(3).connected = true;
    cluster.until(() -> !leader.fatal.isEmpty());
    assertInstanceOf(CorruptLog.class, leader.fatal.getFirst());
    assertEquals(List.of(), cluster.store(3).rows());
  }

  @Test
  void aFullDiskCutsTheLogThatIsKeptForAnAbsentPeer() {
    cluster.store(3).connected = false;
    cluster.write(10);
    assertEquals(0, abandonmentsAfterCheck(false));
    assertEquals(1, abandonmentsAfterCheck(true));
    assertEquals(leader.group.appliedIndex() + 1, leader.log.group(GROUP).firstIndex());
  }

  @Test
  void aReplicaThatIsDestroyedDuringACheckCountsNoRetainedBytes() {
    cluster.store(3).connected = false;
    cluster.write(10);
    LogCompactor compactor = compactorOfLeader(false);
    compactor.check();
    cluster.loop.run();
    assertTrue(compactor.retainedBytes() > 0);

    compactor.check();
    compactor.remove(leader.group);
    cluster.loop.run();

    assertEquals(0, compactor.retainedBytes());
  }

  private LogCompactor compactorOfLeader(boolean exhausted) {
    LogCompactor compactor = new LogCompactor(leader.engine, Runnable::run, leader.log,
        () -> new LogBounds(100, 1 << 30, 1 << 20, 0, exhausted), () -> true);
    compactor.add(new LogCompactor.Replica(leader.group, cluster.loop, _ -> leader.group.appliedIndex(),
        _ -> LogRetention.StateSize.SMALL, () -> Long.MAX_VALUE));
    return compactor;
  }

  private long abandonmentsAfterCheck(boolean exhausted) {
    LogCompactor compactor = compactorOfLeader(exhausted);
    compactor.check();
    cluster.runSeconds(1);
    return compactor.abandonments();
  }

  @Test
  void whatAGroupThrowsAtAMessageIsReportedAndTheLoopGoesOn() {
    RuntimeException defect = new IllegalStateException("a defect of the state machine");
    Store follower = cluster.store(2);
    follower.group.onTurn(() -> {
      follower.group.onTurn(null);
      throw defect;
    });
    follower.groups.received(1, List.of(new GroupMessage(GROUP, 2, new Heartbeat(1, leader.group.term(), 0, 0, 0))));
    assertEquals(List.of(defect), follower.breakdowns);
  }

  @Test
  void aBrokenPeerHasNoCopy() {
    cluster.write(1);
    cluster.runSeconds(1);
    long index = leader.group.commitIndex();
    assertTrue(leader.group.allHave(index) && leader.group.hasCopies(index, 3));
    assertEquals(Set.of(), cluster.store(2).group.storesWith(index), "only the leader knows");
    cluster.store(3).connected = false;
    leader.group.peerBroken(3);
    assertEquals(Set.of(1L, 2L), leader.group.storesWith(index));
    assertFalse(leader.group.allHave(index) || leader.group.hasCopies(index, 3));
  }

  @Test
  void onlyAFullDiskRepeatsAWorkersJob() {
    EngineFailure broken = new EngineFailure(EngineFailure.Kind.IO, "the disk has failed", null);
    assertSame(broken, assertThrows(EngineFailure.class, () -> FullDiskRetry.run(Runnable::run, cluster.loop, () -> {
      throw broken;
    })));
  }

  @Test
  void anEntryOfAnUnknownKindIsNotTakenForACommand() {
    assertThrows(MalformedBytes.class, () -> EntryCodec.entry(new StoredEntry(1, 1, (byte) 3, Bytes.EMPTY)));
  }

  @Test
  void aLoadForAPeerFindsNothingWhereTheLogWasCutMeanwhile() {
    cluster.write(3);
    GroupLog log = leader.log.group(GROUP);
    HostedLog hosted = new HostedLog(log, LostPeers.NONE, new HeldEntries(), null);
    assertEquals(List.of(), hosted.read(1, log.lastIndex() + 2));
    leader.group.compact(2, Long.MAX_VALUE, true);
    cluster.runSeconds(1);
    assertEquals(List.of(), hosted.read(2, 4));
    assertEquals(new EntryRead.Compacted(), hosted.entries(2, 3, 1_000));
    assertEquals(2, hosted.read(3, 5).size());
  }
}
