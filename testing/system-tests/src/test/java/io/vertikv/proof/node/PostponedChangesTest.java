package io.vertikv.proof.node;

import static io.vertikv.proof.node.ShapedNode.ask;
import static io.vertikv.proof.node.ShapedNode.flat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.server.store.StoreVolume;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.group.Postponement;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.replica.RegionHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A longer retention shows more samples than the apply thread may describe. The node has one loop, so its two regions share that thread. The
 * key {@code b} is in the first region, and the hash tag {@code a} in the second.
 */
class PostponedChangesTest {
  private static final Shape SHAPE = Shape.BARE.withRegions(2);
  /** The changes repeat the name for each sample, so they take 5 MB. */
  private static final String SERIES = "{a}" + "-".repeat(200);
  private static final int SAMPLES = 25_000;
  private static final int SAMPLES_PER_COMMAND = 1_000;
  private static final String FAR_TIME = "1000000000";
  private static final String SHORT_RETENTION = "1000";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int LOOK_MILLIS = 5;

  @TempDir
  Path folder;
  private TestNode node;

  /** Keeps the second thread busy, so that a region's postponed entry waits for as long as the test wants. */
  private static final class Obstacle implements ApplyTarget {
    private static final long UNUSED_GROUP = Long.MAX_VALUE;

    volatile boolean removed;

    Obstacle placeIn(TestNode node) {
      Loop loop = node.core().store().host().overlapping(KeyRange.ALL).getFirst().loop();
      node.core().store().ports().storage().apply(loop).submit(UNUSED_GROUP, this, loop,
          List.of(new LogEntry(1, 1, EntryKind.COMMAND, new EntryBytes(Bytes.utf8("obstacle")))));
      return this;
    }

    @Override
    public Postponement applyOrPostpone(List<LogEntry> entries, EngineBatch batch) {
      return removed ? null : new Postponement(0, this::awaitRemoval);
    }

    private void awaitRemoval(BooleanSupplier isClosing) {
      try {
        assertTrue(Poll.until(PATIENCE, LOOK_MILLIS, () -> removed || isClosing.getAsBoolean()));
      } catch (InterruptedException interrupted) {
        throw new IllegalStateException("nobody interrupts this thread", interrupted);
      }
    }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {}

    @Override
    public void applied(List<LogEntry> entries) {}
  }

  @Test
  @Timeout(180)
  void otherRegionsGoOnAndTheConsumerGetsEverySampleAlsoAfterAStop() throws IOException, InterruptedException {
    String ts;
    try (TestNode started = start();
        RespWire writer = RespWire.connect(started.port());
        RespWire consumer = RespWire.connect(started.port())) {
      SHAPE.establish(List.of(started.port()), started.adminPort());
      addHiddenSamples(writer);
      ts = ask(writer, "RETENTION", "CREATE", "feed", "600", "CHANGES");

      Obstacle obstacle = new Obstacle().placeIn(started);
      askForChanges(consumer, ts);
      showSamplesAndWriteMore(writer, "first");
      obstacle.removed = true;
      ts = assertChanges(consumer, "first");

      assertEquals("OK", ask(writer, "TS.ALTER", SERIES, "RETENTION", SHORT_RETENTION));
      assertEquals("OK", ask(writer, "SET", "b", "hidden"));
      askForChanges(consumer, ts);
      ts = readUntil(consumer, "SET b hidden", new ArrayList<>());
      new Obstacle().placeIn(started);
      showSamplesAndWriteMore(writer, "second");
    }
    try (TestNode started = start(); RespWire consumer = RespWire.connect(started.port())) {
      askForChanges(consumer, ts);
      assertChanges(consumer, "second");
    }
  }

  private TestNode start() {
    node = TestNode.start(folder, StoreVolume.FILES, SHAPE.settings(Map.of("sync", "never")));
    return node;
  }

  private static void addHiddenSamples(RespWire writer) throws IOException {
    assertEquals("OK", ask(writer, "TS.CREATE", SERIES));
    for (int from = 0; from < SAMPLES; from += SAMPLES_PER_COMMAND) {
      List<String> command = new ArrayList<>(List.of("TS.MADD"));
      for (int time = from; time < from + SAMPLES_PER_COMMAND; time++)
        command.addAll(List.of(SERIES, Integer.toString(time), Integer.toString(time % 7)));
      assertInstanceOf(WireReply.Items.class, writer.ask(command.toArray(String[]::new)));
    }
    assertEquals(FAR_TIME, ask(writer, "TS.ADD", SERIES, FAR_TIME, "1"));
    assertEquals("OK", ask(writer, "TS.ALTER", SERIES, "RETENTION", SHORT_RETENTION));
  }

  /** Replies do not wait for the engine, so only the applied indexes show that the apply thread has passed the postponed entry. */
  private void showSamplesAndWriteMore(RespWire writer, String value) throws IOException, InterruptedException {
    List<RegionHost.Hosted> regions = node.core().store().host().overlapping(KeyRange.ALL);
    assertEquals("OK", ask(writer, "TS.ALTER", SERIES, "RETENTION", "0"));
    long altered = lastIndex(regions.getLast());
    assertEquals("OK", ask(writer, "SET", "{a}:later", value));
    assertEquals("OK", ask(writer, "SET", "b", value));
    long written = lastIndex(regions.getFirst());
    assertTrue(Poll.until(PATIENCE, LOOK_MILLIS, () -> appliedIndex(regions.getFirst()) >= written));
    assertEquals(value + " " + value, ask(writer, "MGET", "b", "{a}:later"));
    assertTrue(appliedIndex(regions.getLast()) < altered, "the entry is postponed");
  }

  private long lastIndex(RegionHost.Hosted region) {
    return node.core().store().ports().storage().log().group(region.id()).lastIndex();
  }

  private long appliedIndex(RegionHost.Hosted region) {
    return RegionHost.appliedIndex(node.core().store().ports().storage().engine(), region.id());
  }

  /** Returns the timestamp for the next call. */
  private static String assertChanges(RespWire consumer, String value) throws IOException {
    List<String> changes = new ArrayList<>();
    String ts = readUntil(consumer, "SET b " + value, changes);
    assertTrue(changes.removeFirst().startsWith("TS.ALTER " + SERIES + " RETENTION 0"));
    assertEquals("TS.DEL " + SERIES + " 0 " + Long.MAX_VALUE, changes.removeFirst());
    List<String> expected = new ArrayList<>(
        IntStream.range(0, SAMPLES).mapToObj(time -> SERIES + " " + time + " " + time % 7).toList());
    expected.addAll(List.of(SERIES + " " + FAR_TIME + " 1", "SET {a}:later " + value, "SET b " + value));
    assertIterableEquals(expected, changes);
    return ts;
  }

  private static void askForChanges(RespWire consumer, String afterTs) throws IOException {
    consumer.write(List.of("CHANGES", afterTs, "BLOCK", "1000"));
    consumer.flush();
  }

  /** Goes on from a request that is under way. Collects each command, but of a TS.MADD each sample. Returns the next timestamp. */
  private static String readUntil(RespWire consumer, String last, List<String> changes) throws IOException {
    while (true) {
      List<WireReply> reply = items(consumer.read());
      for (WireReply commit : items(reply.getLast()))
        for (WireReply command : items(items(commit).getLast())) collect(items(command), changes);
      String ts = flat(reply.getFirst());
      if (!changes.isEmpty() && changes.getLast().equals(last)) return ts;
      askForChanges(consumer, ts);
    }
  }

  private static void collect(List<WireReply> command, List<String> changes) {
    List<String> words = command.stream().skip(1).map(ShapedNode::flat).toList();
    if (!words.getFirst().equals("TS.MADD")) changes.add(String.join(" ", words));
    else for (int at = 1; at < words.size(); at += 3) changes.add(String.join(" ", words.subList(at, at + 3)));
  }

  private static List<WireReply> items(WireReply reply) {
    return assertInstanceOf(WireReply.Items.class, reply, () -> flat(reply)).values();
  }
}
