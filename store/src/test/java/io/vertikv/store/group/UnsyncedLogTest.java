package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.GroupCluster.Store;
import io.vertikv.store.group.GroupMembers.Progress;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.raftlog.writer.SyncMode;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Power cuts of stores that acknowledge commands before they sync them. */
class UnsyncedLogTest {
  private final GroupCluster cluster = new GroupCluster(SyncMode.NEVER);

  private void sync(long... stores) {
    for (long store : stores) cluster.store(store).log.sync();
  }

  private void connectOnly(long... stores) {
    for (long id = 1; id <= 4; id++) cluster.store(id).connected = false;
    for (long id : stores) cluster.store(id).connected = true;
  }

  private List<Store> leaders(long... among) {
    return LongStream.of(among).mapToObj(cluster::store).filter(store -> store.group.leads()).toList();
  }

  private Store electAmong(long... stores) {
    connectOnly(stores);
    cluster.until(() -> !leaders(stores).isEmpty());
    return leaders(stores).getFirst();
  }

  private void propose(Store leader, String row) {
    assertInstanceOf(ProposeOutcome.Proposed.class, leader.group.propose(new EntryBytes(Bytes.utf8(row))));
    leader.group.pump();
    cluster.loop.run();
  }

  @Test
  void aCommitOnTheDisksOfTheNewVotersSurvivesWhenTheOldVotersStartFirst() {
    sync(1, 2, 3);
    RaftGroup leader = cluster.store(1).group;
    GroupMembers members = new GroupMembers(leader, new GroupMembers.OnePeerEach(id -> id), leader::transferLeader);
    cluster.until(() -> members.add(4) instanceof Progress.Done);
    cluster.until(() -> members.remove(3) instanceof Progress.Done);
    cluster.runSeconds(1);
    connectOnly(1, 4);
    cluster.write(1);
    sync(1, 4);
    assertTrue(leader.votersWith(leader.commitIndex()).getFirst().hasMajorityOn(Set.of(1L, 4L)));
    List<Bytes> synced = cluster.store(1).rows();

    cluster.cutPower();
    connectOnly(2, 3);
    cluster.runSeconds(10);
    assertEquals(0, leaders(2, 3).size(), "leaders that lack the commit");

    connectOnly(1, 2, 4);
    cluster.until(() -> cluster.store(2).rows().equals(synced));
  }

  @Test
  void replicasAgreeAfterAPowerCutThatFollowsAnElection() {
    sync(1, 2, 3);
    Store first = electAmong(2, 3);
    long firstTerm = first.group.term();
    long voter = first.id == 2 ? 3 : 2;
    connectOnly();
    propose(first, "of the first leader");
    sync(first.id);

    cluster.cutPower();
    Store second = electAmong(1, voter);
    propose(second, "of the second leader");
    cluster.runSeconds(1);
    connectOnly(1, 2, 3);
    cluster.runSeconds(5);
    for (long id = 1; id <= 3; id++)
      assertEquals(List.of(Bytes.utf8("of the second leader")), cluster.store(id).rows());
    assertTrue(second.group.term() > firstTerm);
  }

  @Test
  void commandsAreNotSynced() {
    int syncs = cluster.store(2).device.syncs();
    cluster.write(3);
    cluster.runSeconds(1);
    assertEquals(3, cluster.store(2).rows().size());
    assertEquals(syncs, cluster.store(2).device.syncs());
  }
}
