package io.vertikv.store.group.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.group.HandLoop;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.SegmentedLog;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogsTest implements Backlogs.Group {
  @Override
  public CatchUpLane laneTo(long peer) { return null; }

  @Override
  public boolean isUrgent() { return false; }

  @Override
  public List<LogEntry> read(long first, long end) { throw new AssertionError("nothing is to be read"); }

  @Override
  public void loaded() {}

  @Test
  void aPeerThatCannotBeReachedGetsNoBacklog() throws IOException {
    GroupLog log = SegmentedLog.open(Logs.device(), Logs.SMALL).group(1);
    Backlogs backlogs = new Backlogs(this, log, new Backlogs.Environment(new HandLoop(), Runnable::run, 1024, 1));
    assertEquals(List.of(), backlogs.entries(2, 1, 5, 1024));
    assertFalse(backlogs.has(2));
  }
}
