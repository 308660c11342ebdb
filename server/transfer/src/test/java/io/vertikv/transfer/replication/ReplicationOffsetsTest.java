package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.resp.replication.ReplicationMarker;
import io.vertikv.resp.replication.ReplicationMarker.Progress;
import io.vertikv.transfer.replication.ReplicationOffsets.Position;
import io.vertikv.transfer.replication.ReplicationOffsets.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicationOffsetsTest {
  private final ReplicationOffsets offsets = new ReplicationOffsets(1_000);
  private int changes;

  private Position reading() {
    Position position = offsets.open("feed" + offsets.streams(), () -> {});
    position.enter(State.READING);
    return position;
  }

  private ReplicationMarker mark() { return offsets.mark(true, () -> changes++); }

  private static void catchUp(Position position, long offset) {
    position.advance(offset);
    position.pass(position.nextMarker(), offset);
  }

  @Test
  void aReplicaCountsOnlyWhenItHasAcknowledgedTheOffsetAtWhichItsStreamPassedTheMarker() {
    Position position = reading();
    position.acknowledge(position.offset());
    ReplicationMarker marker = mark();
    assertEquals(0, marker.acknowledged(), "it has all that was sent, but the feed has not looked for more");
    catchUp(position, 2_000);
    position.acknowledge(1_999);
    assertEquals(0, marker.acknowledged());
    int before = changes;
    position.acknowledge(2_000);
    assertEquals(1, marker.acknowledged());
    assertEquals(before + 1, changes);
    assertEquals(0, mark().acknowledged());
    position.enter(State.AWAY);
    assertEquals(0, marker.acknowledged());
  }

  @Test
  void theOffsetIsNotThatOfAFeedWhichHasNotCaughtUp() {
    assertEquals(Optional.empty(), mark().progress());
    Position stalled = reading();
    Position other = reading();
    stalled.advance(3_000);
    ReplicationMarker marker = mark();
    catchUp(other, 3_000);
    assertFalse(marker.isSent());
    stalled.enter(State.STALLED);
    assertTrue(marker.isSent(), "INFO does not wait for a replica that does not read");
    assertEquals(Optional.of(new Progress(3_001, 2, Map.of("feed0", 0L, "feed1", 2L))), marker.progress());
    catchUp(stalled, 4_000);
    assertEquals(Optional.of(new Progress(4_000, 2, Map.of("feed0", 2L, "feed1", 2L))), marker.progress());
  }

  @Test
  void paddingClosesAGapExactlyOrLeavesOneThatCanBeClosed() {
    FeedEncoder out = new FeedEncoder(RdbDialect.AUTO, FeedEncoder.Receiver.VERTIKV, RdbExport.REFUSE_DROPPED_TTLS,
        RdbExport.REFUSE_DROPPED_KEYS, Set.of());
    for (int gap = 1; gap < 3_000; gap++) {
      out.pad(gap);
      assertEquals(gap < FeedEncoder.PADDING_BYTES_MIN ? gap + FeedEncoder.PADDING_BYTES_MIN : gap, out.take().length);
    }
  }

  @Test
  void aReplicaThatAcknowledgesLateCountsForNoMarkerTooEarly() {
    Position position = reading();
    List<ReplicationMarker> markers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      markers.add(mark());
      catchUp(position, 2_000 + i);
    }
    position.acknowledge(2_098);
    assertEquals(1, markers.getFirst().acknowledged());
    assertEquals(0, markers.getLast().acknowledged());
    position.acknowledge(2_099);
    for (ReplicationMarker marker : markers) assertEquals(1, marker.acknowledged());
  }
}
