package io.vertikv.store.group.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Attachment;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.group.member.LostMajority.Diagnosis;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.SegmentedLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Peer n lives on store 10 + n. */
class LostMajorityDiagnosisTest {
  private static final long GROUP = 4;
  private static final Membership THREE = Membership.of(PeerSet.of(1, 2, 3));
  private static final PeerAddresses HOMES = PeerAddresses.of(Map.of(1L, 11L, 2L, 12L, 3L, 13L, 4L, 14L, 5L, 15L));

  private final MemoryEngine engine = new MemoryEngine();
  private final SegmentedLog log = SegmentedLog.open(Logs.device(), Logs.ROOMY);

  LostMajorityDiagnosisTest() throws IOException {}

  private void append(Membership members, Attachment homes) {
    LogEntry entry = new LogEntry(log.group(GROUP).lastIndex() + 1, 1, EntryKind.MEMBERSHIP,
        new MembershipPayload(members, homes));
    Logs.writeEach(log, new LogOperation.Append(GROUP, Optional.empty(), List.of(EntryCodec.stored(entry))));
  }

  private LostMajority look(long peer, Long... lostStores) {
    return LostMajority.look(engine, log.group(GROUP), new LostMajority.Replica(GROUP, peer, 0), THREE,
        Set.of(lostStores));
  }

  @Test
  void aJointPhaseNeedsBothMajoritiesUntilItsEndIsInTheLog() {
    Membership joint = new Membership(PeerSet.of(1, 4, 5), THREE.voters(), PeerSet.NONE, PeerSet.NONE);
    append(joint, HOMES.attachment());
    assertEquals(Diagnosis.DECIDES, look(1, 12L, 14L).standing());
    assertEquals(Diagnosis.LOST, look(1, 12L, 13L).standing());
    append(joint.leaveJoint(), Attachment.NONE);
    assertEquals(Diagnosis.DECIDES, look(1, 12L, 13L).standing());
    assertEquals(Diagnosis.LOST, look(1, 14L, 15L).standing());
    assertEquals(Diagnosis.STRANGER, look(2, 14L, 15L).standing());
  }

  @Test
  void aLearnerFormsTheGroupOnlyIfNoVoterIsLeft() {
    append(Membership.of(THREE.voters(), PeerSet.of(4)), HOMES.attachment());
    assertEquals(Diagnosis.STRANGER, look(4, 12L, 13L).standing());
    assertEquals(Diagnosis.LOST, look(4, 11L, 12L, 13L).standing());
  }

  @Test
  void aGroupThatHasItsMajorityIsNotChanged() {
    append(THREE, HOMES.attachment());
    EngineBatch batch = new EngineBatch();
    assertThrows(IllegalStateException.class, () -> look(1, 13L).recover(batch));
    assertTrue(batch.isEmpty());
  }
}
