package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.HardState;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.ready.LogAppend;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.StoredState;
import io.vertikv.store.raftlog.writer.LogAdmission;
import io.vertikv.store.raftlog.writer.LogSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What becomes of the appends of a node, before any of them is durable. */
class LogFeedTest {
  private static final long GROUP = 4;

  private final List<LogOperation> operations = new ArrayList<>();
  private final HeldEntries held = new HeldEntries();
  private final HostedLog log;
  private final LogFeed feed;

  LogFeedTest() throws IOException {
    HandLoop loop = new HandLoop();
    LogSink sink = (operation, _, _) -> {
      operations.add(operation);
      return LogAdmission.ACCEPTED;
    };
    log = new HostedLog(SegmentedLog.open(Logs.device(), Logs.SMALL).group(GROUP), LostPeers.NONE, held, null);
    GroupHost host = new GroupHost(loop, sink, null, null, new GroupWire(loop, null, null), Runnable::run,
        RaftConfig.defaults(), GroupLimits.defaults());
    feed = new LogFeed(GROUP, host, log, held, StoredState.NONE, _ -> {});
  }

  private void append(long truncateFrom, long... indexes) {
    List<LogEntry> entries = LongStream.of(indexes)
        .mapToObj(index -> new LogEntry(index, 1, EntryKind.NO_OP, Payload.NONE)).toList();
    feed.append(new LogAppend(new HardState(1, 0, 0), truncateFrom, entries, List.of(), null));
  }

  @Test
  void aCutWithoutNewEntriesReachesTheLogByItself() {
    append(0, 1, 2, 3);
    assertEquals(3, log.lastIndex());
    operations.clear();

    append(2);

    assertEquals(new LogOperation.Truncate(GROUP, 2), operations.getFirst());
    assertEquals(1, log.lastIndex());
  }

  @Test
  void onlyTheAppendWithTheJoinedEntryIsAPartOfTheJointAppend() {
    JointAppend joint = new JointAppend(2);
    feed.join(2, joint);

    append(0);
    append(0, 1);
    append(0, 2);
    append(0, 3);

    assertEquals(Arrays.asList(null, null, joint, null), operations.stream().map(LogOperation::joint).toList());
  }
}
