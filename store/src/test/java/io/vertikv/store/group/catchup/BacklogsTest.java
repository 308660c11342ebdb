package io.vertikv.store.group.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.store.group.HandLoop;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.SegmentedLog;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BacklogsTest implements Backlogs.Group {
  private final HandLoop loop = new HandLoop();
  private final ArrayDeque<Runnable> workers = new ArrayDeque<>();
  private final Backlogs backlogs;
  private CatchUpLane lane = new CatchUpLane(loop, new CatchUpBudget(0, 1 << 20), 9);

  BacklogsTest() throws IOException {
    SegmentedLog log = SegmentedLog.open(Logs.device(), Logs.SMALL);
    Logs.writeEach(log, Logs.append(1, 1, 1, "a", "b"));
    backlogs = new Backlogs(this, log.group(1), new Backlogs.Environment(loop, workers::add, 1024, 1));
  }

  @Override
  public CatchUpLane laneTo(long peer) { return lane; }

  @Override
  public boolean isUrgent() { return true; }

  @Override
  public List<LogEntry> read(long first, long end) {
    return LongStream.range(first, end).mapToObj(index -> new LogEntry(index, 1, EntryKind.NO_OP, Payload.NONE))
        .toList();
  }

  @Override
  public void loaded() {}

  @Test
  void aPeerThatCannotBeReachedGetsNoBacklog() {
    lane = null;

    assertEquals(List.of(), backlogs.entries(2, 1, 3, 1024));

    assertFalse(backlogs.has(2));
    assertEquals(0, workers.size());
  }

  @Test
  void nothingIsLoadedBehindTheEndOfTheLog() {
    assertEquals(List.of(), backlogs.entries(2, 3, 3, 1024));

    assertFalse(backlogs.has(2));
    assertEquals(0, workers.size());
  }

  /** The lane allows two loads at a time. */
  @Test
  void anUrgentBacklogKeepsItsPlaceWhenItsPeerAcceptsEarlierEntries() {
    for (long peer = 2; peer <= 4; peer++) assertEquals(List.of(), backlogs.entries(peer, 2, 3, 1024));
    assertEquals(2, workers.size());

    backlogs.accepted(4, 1);
    while (!workers.isEmpty()) {
      workers.remove().run();
      loop.run();
    }

    assertEquals(read(2, 3), backlogs.entries(4, 2, 3, 1024));
  }
}
