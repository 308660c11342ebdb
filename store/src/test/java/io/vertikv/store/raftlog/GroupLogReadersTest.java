package io.vertikv.store.raftlog;

import static io.vertikv.store.raftlog.Logs.append;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.store.raftlog.device.FileLogDevice;
import io.vertikv.store.raftlog.device.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Readers on other threads while the writer appends, moves entries and deletes and reuses segment files under them. */
class GroupLogReadersTest {
  private static final int ROUNDS = 500;

  @TempDir
  Path folder;

  @Test
  @Timeout(30)
  void readersSeeOnlyWhatWasWrittenWhileSegmentsComeAndGo() throws Exception {
    SegmentedLog log = SegmentedLog.open(FileLogDevice.open(folder, 0), new RaftLogConfig(4096, 4096, 500, 2, 4096));
    // The laggard keeps its entries for ever, so they move; the busy group's are compacted a little behind its end.
    log.write(List.of(append(1, 1, 1, text(1), text(2), text(3), text(4))));
    log.write(List.of(append(2, 1, 1, text(1))));
    AtomicBoolean stop = new AtomicBoolean();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    AtomicLong compacted = new AtomicLong();
    AtomicLong reads = new AtomicLong();
    Thread laggard = reader(stop, failure, () -> read(log.group(1), 1, 5));
    Thread busy = reader(stop, failure, () -> {
      GroupLog group = log.group(2);
      // The owner never asks for what it has compacted; what it asks for may be compacted just then.
      long from = group.lastIndex();
      if (from > compacted.get()) reads.addAndGet(readUnlessCompacted(group, from));
    });
    for (int i = 2; i <= ROUNDS; i++) {
      log.write(List.of(append(2, i, 1, text(i))));
      compacted.set(i - 20);
      if (i > 20) log.write(List.of(new LogOperation.Compact(2, i - 20)));
      if (log.reclaimable()) log.reclaim();
    }
    stop.set(true);
    laggard.join();
    busy.join();
    if (failure.get() != null) throw new AssertionError("a reader failed", failure.get());
    assertTrue(reads.get() > 0);
    assertTrue(log.segmentCount() < 8);
    log.close();
  }

  private static long readUnlessCompacted(GroupLog group, long from) {
    try {
      read(group, from, from + 1);
      return 1;
    } catch (IndexOutOfBoundsException compactedMeanwhile) {
      assertTrue(group.firstIndex() > from);
      return 0;
    }
  }

  private static void read(GroupLog group, long from, long to) {
    long next = from;
    for (StoredEntry entry : group.entries(from, to, Long.MAX_VALUE)) {
      assertEquals(next, entry.index());
      assertEquals(text(next++), new String(entry.payload().array(), java.nio.charset.StandardCharsets.UTF_8));
    }
    assertEquals(to, next);
  }

  private interface Reading {
    void read() throws IOException;
  }

  private static Thread reader(AtomicBoolean stop, AtomicReference<Throwable> failure, Reading reading) {
    return Thread.ofPlatform().start(() -> {
      try {
        while (!stop.get()) reading.read();
      } catch (IOException | RuntimeException | AssertionError met) {
        failure.compareAndSet(null, met);
      }
    });
  }

  private static String text(long index) { return ("entry " + index + " ").repeat(20); }

  /** A segment whose reads let the writer go first. */
  private record Overtaken(LogFile file, Consumer<ByteBuffer> onRead) implements LogFile {
    @Override
    public long capacity() { return file.capacity(); }

    @Override
    public void write(ByteBuffer source, long position) throws IOException { file.write(source, position); }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      onRead.accept(target);
      if (target.hasRemaining()) file.read(target, position);
    }

    @Override
    public void sync() throws IOException { file.sync(); }

    @Override
    public void close() throws IOException { file.close(); }
  }

  /** What the read of the first entry meets, after the writer has moved both entries and deleted their segment. */
  enum Race {
    CLOSED_FILE, REUSED_FILE, NO_SEGMENT
  }

  @ParameterizedTest
  @EnumSource
  void aReadThatAMoveOvertakesIsRepeatedAtTheNewPlace(Race race) throws IOException {
    SimLogDevice device = Logs.device();
    SegmentedLog written = SegmentedLog.open(device, new RaftLogConfig(4096, 4096, 0, 2, 4096));
    Logs.writeEach(written, append(1, 1, 1, text(1)), append(1, 2, 1, text(2)));
    IndexView found = written.group(1).index().view();
    SegmentTable segments = new SegmentTable();
    GroupLog group = new GroupLog(1, segments);
    LogFile old = device.open(1);
    segments.add(new Segment(1, new Overtaken(old, target -> {
      for (StoredEntry entry : written.group(1).entries(1, 3, Long.MAX_VALUE))
        group.index().move(List.of(entry), Segment.place(2, Segment.offsetOf(found.place(entry.index()))));
      group.publish();
      segments.removeOldest();
      if (race == Race.REUSED_FILE) target.position(target.limit());
    }), 0));
    segments.add(new Segment(2, device.open(1), 0));
    for (long index = 1; index <= 2; index++) group.index().add(1, found.place(index), found.length(index), null);
    group.publish();
    if (race == Race.CLOSED_FILE) old.close();
    read(group, 1, 3);
  }
}
