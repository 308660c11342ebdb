package io.vertikv.store.raftlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.log.SimLogDevice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of a group whose oldest segments are gone, so that its entries are met out of order. */
class GroupReplayTest {
  private static final long GROUP = 5;
  private static final long TERM = 2;
  private static final long FAR = 36_000_000;

  private final SimLogDevice device = Logs.device();
  private final BatchBuffer buffer = new BatchBuffer(4096);
  private final RecordEncoder encoder = new RecordEncoder(buffer);
  private final SegmentTable segments = new SegmentTable();
  private final GroupIndex index = new GroupIndex(segments);
  private final Segment segment = new Segment(1, device.create(1, 1 << 16), SegmentHeader.BYTES);
  private long ordinal = 100;

  GroupReplayTest() throws IOException {
    segments.add(segment);
    encoder.begin(segment);
  }

  private static List<StoredEntry> entries(long first, long last) {
    return LongStream.rangeClosed(first, last).mapToObj(at -> Logs.entry(at, TERM, "v")).toList();
  }

  private void append(long first, long last) throws IOException {
    encoder.append(GROUP, ordinal++, null, first, entries(first, last), false);
  }

  private void rewrite(long first, long last) throws IOException {
    encoder.rewrite(GROUP, ordinal++, StoredState.NONE, StoredMark.ZERO, entries(first, last));
  }

  private GroupHealth replay() throws IOException {
    buffer.flush();
    segment.file.sync();
    GroupReplay replay = new GroupReplay(GROUP);
    RecordCursor cursor = new RecordCursor(1, ByteBuffer.wrap(device.bytes(1)), buffer.position());
    while (cursor.next()) assertTrue(replay.record(cursor, 1, 0));
    return replay.finish(index, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLogThatWasVeryLongWhenItsHeadWasMovedIsHealthy(boolean movedFirst) throws IOException {
    if (movedFirst) rewrite(1, 3);
    append(FAR + 1, FAR + 2);
    if (!movedFirst) rewrite(1, 3);
    encoder.compact(GROUP, ordinal++, new StoredMark(FAR, TERM));
    assertEquals(GroupHealth.HEALTHY, replay());
    assertEquals(FAR + 1, index.first());
    assertEquals(FAR + 2, index.last());
  }

  @Test
  void aGapThatStaysIsQuarantined() throws IOException {
    append(FAR, FAR);
    rewrite(1, 3);
    assertEquals(new GroupHealth.Quarantined("entry 4 cannot be read"), replay());
  }

  @Test
  void truncatedEntriesDoNotFillALaterGap() throws IOException {
    append(4, 8);
    append(4, 4);
    rewrite(1, 3);
    append(7, 7);
    assertEquals(new GroupHealth.Quarantined("entry 5 cannot be read"), replay());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 63, 64, 65, 128})
  void movedEntriesJoinTheOthersWhereverTheLogWasCut(int cut) throws IOException {
    append(200, 300);
    rewrite(1, 199);
    append(cut + 64, cut + 65);
    encoder.compact(GROUP, ordinal++, new StoredMark(cut, TERM));
    assertEquals(GroupHealth.HEALTHY, replay());
    assertEquals(cut + 1, index.first());
    assertEquals(cut + 65, index.last());
  }

  @Test
  void aLogWhoseFirstEntriesWereNeverMovedIsQuarantined() throws IOException {
    append(4, 8);
    assertEquals(new GroupHealth.Quarantined("entries 1..3 are missing"), replay());
  }

  @Test
  void aTruncationInAGapDropsAllThatLiesBehindIt() throws IOException {
    append(500, 501);
    rewrite(1, 63);
    encoder.truncate(GROUP, ordinal++, 64);
    assertEquals(GroupHealth.HEALTHY, replay());
    assertEquals(63, index.last());
  }

  @Test
  void aCompactionIntoAGapDoesNotCloseIt() throws IOException {
    append(500, 501);
    rewrite(1, 3);
    encoder.compact(GROUP, ordinal++, new StoredMark(200, TERM));
    assertEquals(new GroupHealth.Quarantined("entry 201 cannot be read"), replay());
  }
}
