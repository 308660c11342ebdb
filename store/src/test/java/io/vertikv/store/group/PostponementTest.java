package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Attachment;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.StoredEntry;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entry that needs long work holds up its own group, and no other. */
class PostponementTest {
  private static final String APPLY = "apply";
  private static final String PREPARE = "apply-long";

  private final HandLoop loop = new HandLoop();
  private final HandLanes lanes = new HandLanes();
  private final MemoryEngine engine = new MemoryEngine();
  private final MemorySegment marksFile = MemorySegment.ofArray(new long[ApplyMarks.BYTES / Long.BYTES]);
  private final ApplyWorker worker = new ApplyWorker(lanes, engine, WriteBehind.NONE, new ApplyMarks(marksFile, "1.0"),
      failure -> {
        throw failure;
      });
  private final List<String> told = new ArrayList<>();
  private Runnable duringPreparation = () -> {};

  PostponementTest() { worker.start(APPLY); }

  /** Writes a row for each entry. */
  private final class Group implements ApplyWorker.Replay {
    private final int id;
    private final Set<Long> unprepared;
    private long stopsAt;

    Group(int id, Long... longEntries) {
      this.id = id;
      unprepared = new HashSet<>(List.of(longEntries));
    }

    void submit(long first, long last) {
      worker.submit(id, this, loop, LongStream.rangeClosed(first, last)
          .mapToObj(index -> new LogEntry(index, 1, EntryKind.COMMAND, new EntryBytes(Bytes.utf8("entry")))).toList());
    }

    private byte[] row(long index) { return new byte[]{(byte) id, (byte) index}; }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {
      for (LogEntry entry : entries) batch.put(Family.META, row(entry.index()), new byte[1]);
    }

    @Override
    public Postponement applyOrPostpone(List<LogEntry> entries, EngineBatch batch) {
      List<LogEntry> brief = entries.stream().takeWhile(entry -> !unprepared.contains(entry.index())).toList();
      apply(brief, batch);
      if (brief.size() == entries.size()) return null;
      long index = entries.get(brief.size()).index();
      return new Postponement(brief.size(), _ -> {
        assertNotNull(engine.get(Family.META, row(index - 1), ReadTier.DISK), "the engine has the earlier entries");
        duringPreparation.run();
        unprepared.remove(index);
      });
    }

    @Override
    public void applied(List<LogEntry> entries) { told.add(id + ":" + entries.stream().map(LogEntry::index).toList()); }

    @Override
    public LogEntry toApply(LogEntry entry) { return entry.index() == stopsAt ? null : entry; }

    @Override
    public void stopped(LogEntry before) { told.add(id + " stops at " + before.index()); }
  }

  private void assertApplied(String... expected) {
    while (lanes.step(APPLY) != SerialWork.NEVER) loop.run();
    loop.run();
    assertEquals(List.of(expected), told);
    assertEquals(0, worker.backlogBytes(), "entries that wait for a preparation slow no other group");
    told.clear();
  }

  @Test
  void otherGroupsPassAndTheGroupKeepsItsOrder() {
    Group slow = new Group(1, 2L, 3L);
    Group other = new Group(2);
    slow.submit(1, 4);
    other.submit(1, 1);
    assertApplied("1:[1]", "2:[1]");
    slow.submit(5, 5);
    worker.submit(1, slow, loop, List.of());
    other.submit(2, 2);
    assertApplied("2:[2]");

    lanes.run(PREPARE);
    assertApplied("1:[2]");
    lanes.run(PREPARE);
    slow.submit(6, 6);
    assertApplied("1:[3, 4]", "1:[5]", "1:[]", "1:[6]");
  }

  @Test
  void aReplayGoesOnAfterThePreparationAndStopsAfterItsEntries() throws IOException {
    SegmentedLog log = SegmentedLog.open(new SimLogDevice(new SplittableRandom(1)), RaftLogConfig.defaults());
    // The replay reads two of these at a time.
    for (long index = 1; index <= 6; index++) {
      StoredEntry entry = new StoredEntry(index, 1, (byte) 1, Bytes.of(new byte[3 << 19]));
      log.write(List.of(new LogOperation.Append(1, Optional.empty(), List.of(entry))));
    }
    Group slow = new Group(1, 2L, 5L);
    slow.stopsAt = 6;
    worker.replay(slow, loop, new ApplyWorker.Past(log.group(1), LostPeers.NONE), 1, 6);
    new Group(2).submit(1, 1);
    assertApplied("1:[1]", "2:[1]");
    lanes.run(PREPARE);
    assertApplied("1:[2]", "1:[3, 4]");
    lanes.run(PREPARE);
    assertApplied("1:[5]", "1 stops at 6");
  }

  /** A snapshot has the recorded membership, and must not name a peer that joins after its index. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMembershipBehindAPostponedEntryIsRecordedWhenItIsApplied(boolean isReplayed) throws IOException {
    Membership joined = Membership.of(PeerSet.of(1, 2, 3), PeerSet.of(4));
    EntryBytes command = new EntryBytes(Bytes.utf8("entry"));
    List<LogEntry> entries = List.of(new LogEntry(1, 1, EntryKind.COMMAND, command),
        new LogEntry(2, 1, EntryKind.COMMAND, command),
        new LogEntry(3, 1, EntryKind.MEMBERSHIP, new MembershipPayload(joined, Attachment.NONE)));
    Group slow = new Group(1, 2L);
    if (isReplayed) {
      SegmentedLog log = SegmentedLog.open(new SimLogDevice(new SplittableRandom(1)), RaftLogConfig.defaults());
      log.write(
          List.of(new LogOperation.Append(1, Optional.empty(), entries.stream().map(EntryCodec::stored).toList())));
      worker.replay(slow, loop, new ApplyWorker.Past(log.group(1), LostPeers.NONE), 1, 3);
    } else {
      worker.submit(1, slow, loop, entries);
    }
    assertApplied("1:[1]");
    assertEquals(Optional.empty(), GroupRecord.membership(engine, 1));
    lanes.run(PREPARE);
    assertApplied("1:[2, 3]");
    assertEquals(Optional.of(joined), GroupRecord.membership(engine, 1));
  }

  @Test
  void aStopLeavesAPostponedEntryToTheNextStart() {
    new Group(1, 2L).submit(1, 3);
    assertApplied("1:[1]");
    duringPreparation = worker::close;
    lanes.run(PREPARE);
    assertEquals(SerialWork.ENDED, lanes.step(PREPARE));
    assertEquals(SerialWork.ENDED, lanes.step(APPLY));
    loop.run();
    assertEquals(List.of(), told);
  }

  @Test
  void aPreparationThatEndsTheProcessMakesItsEntryASuspect() {
    new Group(1, 2L).submit(1, 3);
    assertApplied("1:[1]");
    MemorySegment atTheEnd = MemorySegment.ofArray(new long[ApplyMarks.BYTES / Long.BYTES]);
    duringPreparation = () -> atTheEnd.copyFrom(marksFile);
    lanes.run(PREPARE);
    new ApplyMarks(atTheEnd, "1.0").newLane().mark(1, 2, 2);
    assertEquals(List.of(new ApplyMarks.Mark(1, 2, 2)), new ApplyMarks(atTheEnd, "1.0").fatal());
  }
}
