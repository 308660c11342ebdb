package io.vertikv.store.group.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class LostPeersTest {
  private static final LostPeers LOST = new LostPeers(PeerSet.of(2, 3));

  @Test
  void theRecordIsPinnedAndComesBack() {
    MemoryEngine engine = new MemoryEngine();
    EngineBatch batch = new EngineBatch();
    LOST.put(7, batch);
    engine.write(batch);
    byte[] record = engine.get(Family.META, new ByteWriter().u8('u').u64(7).toByteArray(), ReadTier.DISK);
    assertEquals("0102" + "0000000000000002" + "0000000000000003", HexFormat.of().formatHex(record));
    assertEquals(LOST, LostPeers.read(engine, 7));
    assertEquals(LostPeers.NONE, LostPeers.read(engine, 8));
  }

  private static void assertLeft(Membership left, Membership before) { assertEquals(left, LOST.without(before)); }

  @Test
  void whoIsLeftDecidesAndLearnersOnlyWhereNobodyElseIs() {
    assertLeft(Membership.of(PeerSet.of(1)), Membership.of(PeerSet.of(1, 2, 3)));
    assertLeft(Membership.of(PeerSet.of(1), PeerSet.of(4)), Membership.of(PeerSet.of(1, 2), PeerSet.of(3, 4)));
    assertLeft(Membership.of(PeerSet.of(4)), Membership.of(PeerSet.of(2, 3), PeerSet.of(4)));
    Membership others = Membership.of(PeerSet.of(2, 3));
    assertLeft(others, others);
  }

  @Test
  void aJointPhaseGoesOnUnlessOnlyOneOfItsHalvesIsLeft() {
    PeerSet old = PeerSet.of(1, 2, 5);
    assertLeft(new Membership(PeerSet.of(4, 5), PeerSet.of(1, 5), PeerSet.NONE, PeerSet.of(1)),
        new Membership(PeerSet.of(2, 4, 5), old, PeerSet.NONE, PeerSet.of(1)));
    assertLeft(Membership.of(PeerSet.of(1, 5)), new Membership(PeerSet.of(2, 3), old, PeerSet.NONE, PeerSet.of(1)));
    assertLeft(Membership.of(PeerSet.of(1)),
        new Membership(PeerSet.of(1), PeerSet.of(2, 3), PeerSet.NONE, PeerSet.NONE));
  }
}
