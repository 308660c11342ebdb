package io.vertikv.store.raftlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.raftlog.device.LogFile;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LogReclaimerTest {
  /** The reclaimer decides by sizes alone. */
  private static final class LargeFile implements LogFile {
    @Override
    public long capacity() { return RaftLogConfig.SEGMENT_BYTES_MAX; }

    @Override
    public void write(ByteBuffer source, long position) { throw new UnsupportedOperationException(); }

    @Override
    public void read(ByteBuffer target, long position) { throw new UnsupportedOperationException(); }

    @Override
    public void sync() { throw new UnsupportedOperationException(); }

    @Override
    public void close() {}
  }

  private final SegmentTable segments = new SegmentTable();
  private final Map<Long, GroupLog> groups = new TreeMap<>();

  private GroupLog group(long id, long segment, int entries) {
    GroupLog group = new GroupLog(id, segments);
    for (long i = 0; i < entries; i++)
      group.index().add(1, Segment.place(segment, i * RecordKind.ENTRY_BYTES), 0, null);
    groups.put(id, group);
    return group;
  }

  @Test
  void aFruitlessSearchSpendsTheBudgetOfAStepAndTheNextStepGoesOn() {
    for (int sequence = 1; sequence <= 3; sequence++) segments.add(new Segment(sequence, new LargeFile(), 0));
    for (int id = 1; id <= 16; id++) group(id, 2, LogReclaimer.STEP_SLOTS_MAX / 16);
    GroupLog old = group(17, 1, 1);
    LogReclaimer reclaimer = new LogReclaimer(Logs.SMALL, segments, groups, Long.MAX_VALUE);

    assertEquals(List.of(), reclaimer.moves());
    reclaimer.stalled();
    assertTrue(reclaimer.due(), "a group is not searched yet");

    assertEquals(List.of(new LogReclaimer.Move(old, 1, 2)), reclaimer.moves());
    reclaimer.stalled();
    assertFalse(reclaimer.due(), "a move that finds no room waits for the next segment");
  }

  @Test
  void theEntriesOfAQuarantinedGroupAreNotMoved() {
    for (int sequence = 1; sequence <= 3; sequence++) segments.add(new Segment(sequence, new LargeFile(), 0));
    group(1, 1, 1).index().quarantine(new GroupHealth.Quarantined("damaged"));
    GroupLog sound = group(2, 1, 1);
    LogReclaimer reclaimer = new LogReclaimer(Logs.SMALL, segments, groups, Long.MAX_VALUE);
    assertEquals(List.of(new LogReclaimer.Move(sound, 1, 2)), reclaimer.moves());
    reclaimer.keepFrom(1);
    assertEquals(List.of(), reclaimer.moves(), "a damaged segment stays as it is");
  }

  @Test
  void aStepMovesABoundedNumberOfEntriesHoweverSmallTheyAre() {
    for (int sequence = 1; sequence <= 3; sequence++) segments.add(new Segment(sequence, new LargeFile(), 0));
    GroupLog group = group(1, 1, 5_000);
    assertEquals(List.of(new LogReclaimer.Move(group, 1, 1025)),
        new LogReclaimer(new RaftLogConfig(4096, 4096, 0, 2, 1 << 20), segments, groups, Long.MAX_VALUE).moves());
  }
}
