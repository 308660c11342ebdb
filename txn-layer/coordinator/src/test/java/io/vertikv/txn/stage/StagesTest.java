package io.vertikv.txn.stage;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.StageStep;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Staged writes whose steps run on one map, in virtual time. A row of the unit "a" has the key {@code a | 01 | name}. */
class StagesTest {
  private static final SingleKeys UNITS = new SingleKeys();
  private static final long DUE_MILLIS = 1_800_000_000_000L;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final MapTx region = new MapTx();
  private final Stages stages = new Stages();
  private final StageHost host = new StageHost(loop, UNITS, new Random(1), new TransactionId(1, 2), this::send, 1_000);
  /** Gives null for a step that the region runs. */
  private Function<Action, RegionFailure> refusal = _ -> null;
  private long stepMillis = 1;

  /** Copies the rows of its sources, and has their first values as its result. The value "?" is unreadable, and "!" meets a defect. The rows of "-" are left out. */
  private record Union(String target, List<String> names) implements StagedWrite {
    Union(String target, String... names) { this(target, List.of(names)); }

    @Override
    public List<byte[]> sources() { return names.stream().map(name -> bytes(name)).toList(); }

    @Override
    public byte[] recordKey(long id) { return row(target, "#" + id); }

    @Override
    public Builder begin(long id, List<byte[]> values, Rows rows) {
      String result = String.join("", values.stream().map(value -> text(value)).toList());
      if (result.equals("?")) return null;
      List<Input> inputs = new ArrayList<>();
      for (String name : names) inputs.add(rows.open(new KeyRange(row(name, ""), UNITS.endOf(bytes(name)))));
      return () -> {
        if (result.equals("!")) throw new IllegalStateException("a defect");
        OverlayCursor.Entry next = inputs.getFirst().next();
        if (next == null) inputs.removeFirst();
        else if (!result.equals("-")) copy(next.value(), id, rows);
        return inputs.isEmpty() ? bytes(result) : null;
      };
    }

    private void copy(byte[] value, long id, Rows rows) {
      byte[] key = row(target, id + "/" + text(value));
      rows.put(key, value);
      if (text(value).equals("expiring")) rows.remind(key, DUE_MILLIS);
    }
  }

  private static byte[] row(String unit, String name) { return UNITS.record(bytes(unit), bytes(name)); }

  private void send(Action step, Consumer<RegionFailure> then) {
    loop.schedule(stepMillis, () -> {
      region.clock(loop.wallMillis());
      RegionFailure failure = refusal.apply(step);
      if (failure == null) step.run(region);
      then.accept(failure);
    });
  }

  /** Returns the values of the source's rows. */
  private List<String> source(String name, int rows) {
    region.put(bytes(name), bytes(name));
    List<String> values = IntStream.range(0, rows).mapToObj(i -> name + (1_000 + i)).toList();
    for (String value : values) region.put(row(name, value), bytes(value));
    return values;
  }

  private RegionFailure prepare() {
    List<RegionFailure> told = new ArrayList<>();
    stages.prepare(host, told::add);
    for (int seconds = 0; told.isEmpty() && seconds < 10_000; seconds++) loop.elapse(1_000);
    assertEquals(1, told.size());
    return told.getFirst();
  }

  private StagedWrite.Done stage(Union write) {
    stages.want(write);
    assertNull(prepare());
    return find(write);
  }

  private StagedWrite.Done find(Union write) { return stages.find(write, region, _ -> true); }

  private List<String> rowsOf(StagedWrite.Done done) {
    String target = ((Union) done.write()).target();
    return region.data().subMap(row(target, done.id() + "/"), row(target, done.id() + "0")).values().stream()
        .map(value -> text(value)).toList();
  }

  private StageRecord recordOf(StagedWrite.Done done) {
    return StageRecord.decode(region.get(done.write().recordKey(done.id())));
  }

  @Test
  void allRowsOfMoreSourcesThanOneRoundReadsAreStored() {
    List<String> names = IntStream.range(10, 20).mapToObj(i -> "s" + i).toList();
    List<String> values = names.stream().flatMap(name -> source(name, 12).stream()).toList();
    StagedWrite.Done done = stage(new Union("t", names));
    assertEquals(values, rowsOf(done));
    assertEquals(String.join("", names), text(recordOf(done).result()));
  }

  @Test
  void aRowIsStoredWithItsReminder() {
    source("a", 0);
    region.put(row("a", "x"), bytes("expiring"));
    StagedWrite.Done done = stage(new Union("t", "a"));
    assertEquals(DUE_MILLIS, region.reminders().get(row("t", done.id() + "/expiring")));
  }

  @Test
  void onlyTheFirstWriteThatARunMissesIsStaged() {
    source("a", 1);
    stages.want(new Union("t", "a"));
    assertNull(stage(new Union("u", "a")));
    assertNotNull(find(new Union("t", "a")));
  }

  @Test
  void rowsOfASourceThatHasChangedAreNotFoundAndAreWrittenAgain() {
    Union write = new Union("t", "a");
    source("a", 1);
    StagedWrite.Done old = stage(write);
    assertNull(stages.find(write, region, _ -> false));
    List<String> values = source("a", 2);
    assertNull(find(write));

    assertNull(prepare());
    assertEquals(values, rowsOf(find(write)));
    assertTrue(recordOf(old).deadlineMillis() <= loop.wallMillis());
  }

  @Test
  void completeRowsStayAliveWhileAnotherWriteTakesLongerThanTheirLife() {
    source("a", 1);
    source("b", 400);
    StagedWrite.Done first = stage(new Union("t", "a"));
    long beganMillis = loop.wallMillis();
    stepMillis = 2_000;
    refusal = _ -> {
      assertTrue(recordOf(first).deadlineMillis() > loop.wallMillis());
      return null;
    };
    assertEquals(400, rowsOf(stage(new Union("u", "b"))).size());
    assertTrue(loop.wallMillis() - beganMillis > StageStep.LIFE_MILLIS);
  }

  @Test
  void aRenewalDoesNotBringBackARecordThatWasFlushed() {
    Union write = new Union("t", "a");
    List<String> values = source("a", 1);
    source("b", 100);
    StagedWrite.Done flushed = stage(write);
    stepMillis = 2_000;
    loop.schedule(10_000, () -> region.delete(write.recordKey(flushed.id())));
    assertNotNull(stage(new Union("u", "b")));

    assertNull(prepare());
    assertNull(recordOf(flushed));
    assertNotEquals(flushed.id(), find(write).id());
    assertEquals(values, rowsOf(find(write)));
  }

  @Test
  void aSourceThatStaysUnreadableFailsTheOperationAfterSomeAttempts() {
    region.put(bytes("a"), bytes("?"));
    for (int attempt = 0; attempt < 8; attempt++) assertNull(stage(new Union("t", "a")));
    stages.want(new Union("t", "a"));
    assertSame(StagedRows.STALE, prepare());
    assertEquals(1, region.data().size());
  }

  @Test
  void aDefectOfTheBuilderFailsTheOperationAndEndsTheLifeOfItsRecord() {
    region.put(bytes("a"), bytes("!"));
    stages.want(new Union("t", "a"));
    assertEquals(new RegionFailure.Defect("a defect"), prepare());
    Map.Entry<byte[], byte[]> record = region.data().lastEntry();
    assertTrue(StageRecord.decode(record.getValue()).deadlineMillis() <= loop.wallMillis());
    assertFalse(stages.hasWanted());
  }

  @Test
  void aRefusedReadOrWriteFailsTheOperationAndLeavesNoRowsToFind() {
    source("a", 20);
    RegionFailure full = new RegionFailure.DiskFull("no room");
    Stream.of(ReadUnits.class, StageStep.class).forEach(refused -> {
      int[] seen = {0};
      refusal = step -> refused.isInstance(step) && ++seen[0] == 3 ? full : null;
      stages.want(new Union("t", "a"));
      assertEquals(full, prepare());
      assertNull(find(new Union("t", "a")));
    });
  }

  @Test
  void aStepIsRepeatedThroughSplitsForHalfAMinute() {
    source("a", 1);
    long beganMillis = loop.wallMillis();
    refusal = _ -> loop.wallMillis() - beganMillis < 10_000
        ? new RegionFailure.EpochNotMatch(List.of())
        : new RegionFailure.SeveralRegions();
    stages.want(new Union("t", "a"));
    assertInstanceOf(RegionFailure.Unavailable.class, prepare());
    assertEquals(31, Math.ceilDiv(loop.wallMillis() - beganMillis, 1_000));
  }

  @Test
  void anOperationThatWantsAnotherWriteInEachRunIsRefusedAtLast() {
    source("a", 0);
    stepMillis = 0;
    for (int run = 0; run < 256; run++) assertNotNull(stage(new Union("t" + run, "a")));
    stages.want(new Union("u", "a"));
    assertInstanceOf(RegionFailure.Busy.class, prepare());
  }

  @Test
  void aSourceWhoseFirstValueExceedsOneReadingIsRefused() {
    region.put(bytes("a"), new byte[(int) ReadUnits.BYTES_MAX + 1]);
    stages.want(new Union("t", "a"));
    assertInstanceOf(RegionFailure.TooLarge.class, prepare());
  }

  @Test
  void sourcesWhoseFirstRowsTogetherExceedTwoReadingsAreRefused() {
    byte[] large = new byte[(int) ReadUnits.BYTES_MAX * 3 / 4];
    for (String name : List.of("a", "b", "c")) {
      source(name, 0);
      region.put(row(name, "x"), large);
    }
    stages.want(new Union("t", "a", "b", "c"));
    assertInstanceOf(RegionFailure.TooLarge.class, prepare());
  }

  @Test
  void aRefusedCheckOfCompleteRowsFailsTheOperation() {
    source("a", 1);
    Union write = new Union("t", "a");
    assertNotNull(stage(write));
    RegionFailure full = new RegionFailure.DiskFull("no room");
    List<RegionFailure> faults = new ArrayList<>(List.of(full));
    refusal = _ -> faults.isEmpty() ? null : faults.removeFirst();

    assertEquals(full, prepare());
    assertNull(find(write));
  }

  /** As an intersection of large sets without a common member does. */
  @Test
  void aWriteThatOnlyReadsForLongerThanItsLifeKeepsItsRecordAlive() {
    source("-", 400);
    long beganMillis = loop.wallMillis();
    stepMillis = 2_000;
    refusal = _ -> {
      Map.Entry<byte[], byte[]> record = region.data().ceilingEntry(bytes("t"));
      assertTrue(record == null || StageRecord.decode(record.getValue()).deadlineMillis() > loop.wallMillis());
      return null;
    };

    assertEquals(List.of(), rowsOf(stage(new Union("t", "-"))));
    assertTrue(loop.wallMillis() - beganMillis > StageStep.LIFE_MILLIS);
  }
}
