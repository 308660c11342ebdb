package io.vertikv.txn.region.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.mvcc.HistoryKeys;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.CheckedKeys;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaChecksumTest {
  private static final Region REGION = new Region(5, new KeyRange(bytes("b"), bytes("d")), new RegionEpoch(1, 1),
      Membership.UNINITIALISED);
  private static final int ROWS = 100;
  private int slices;

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.UTF_8); }

  private CheckAnswer checksum(long sliceBytes, Consumer<EngineBatch> change) {
    MemoryEngine engine = new MemoryEngine();
    EngineBatch batch = new EngineBatch();
    for (int i = 0; i < ROWS; i++) batch.put(Family.WRITE, bytes("b%03d".formatted(i)), bytes("value" + i % 10));
    change.accept(batch);
    engine.write(batch);
    ReplicaChecksum checksum = new ReplicaChecksum(engine, engine.snapshot(), REGION, null);
    engine.write(new EngineBatch().put(Family.WRITE, bytes("c"), bytes("after " + sliceBytes)));
    for (slices = 0; !checksum.answer().isFinal(); slices++) checksum.advance(sliceBytes, true, CheckedKeys.ALL);
    return checksum.answer();
  }

  private static Consumer<EngineBatch> state(Consumer<AppliedState> change) {
    AppliedState state = new AppliedState();
    change.accept(state);
    return batch -> batch.put(Family.META, RegionKeys.appliedState(REGION.id()), state.encode());
  }

  @Test
  void slicesAndLaterWritesDoNotChangeIt() {
    assertEquals(checksum(1 << 20, _ -> {}), checksum(100, _ -> {}));
    assertTrue(slices >= ROWS / 10, slices + " slices");
  }

  @Test
  void itCoversWhatTheLogDeterminesAndNothingElse() {
    List<Consumer<EngineBatch>> others = List.of(_ -> {},
        batch -> batch.put(Family.WRITE, bytes("b050"), bytes("value1")),
        batch -> batch.delete(Family.WRITE, bytes("b099")),
        batch -> batch.delete(Family.WRITE, bytes("b099")).put(Family.WRITE, bytes("b099v"), bytes("alue9")),
        batch -> batch.put(Family.TTL, RegionKeys.reminder(bytes("b"), 1, bytes("b001")), new byte[0]),
        state(state -> state.counters = new long[]{1}), state(state -> state.index = 1));
    assertEquals(others.size(), others.stream().map(change -> checksum(100, change)).distinct().count());
    List<Consumer<EngineBatch>> same = List.of(_ -> {},
        batch -> batch.put(Family.WRITE, bytes("d"), bytes("neighbour")),
        batch -> batch.put(Family.HISTORY, HistoryKeys.of(bytes("b001"), 7), bytes("old")),
        state(state -> state.historyFloor = 9), state(state -> state.counters = new long[8]));
    assertEquals(1, same.stream().map(change -> checksum(100, change)).distinct().count());
  }

  @Test
  void aMalformedRecordIsDamage() {
    assertEquals(CheckAnswer.Kind.DAMAGED,
        checksum(100, batch -> batch.put(Family.META, RegionKeys.appliedState(REGION.id()), new byte[1])).kind());
  }

  private static FaultyEngine withTables() {
    FaultyEngine engine = new FaultyEngine(new MemoryEngine());
    engine.addTable("meta", Family.META, "", "");
    engine.addTable("shared", Family.WRITE, "a", "c");
    engine.addTable("own", Family.WRITE, "c", "e");
    engine.addTable("behind", Family.WRITE, "d", "e");
    return engine;
  }

  private static CheckAnswer answerOf(FaultyEngine engine, Region previous) {
    ReplicaChecksum checksum = new ReplicaChecksum(engine, engine.snapshot(), REGION, previous);
    while (!checksum.answer().isFinal()) checksum.advance(100, true, CheckedKeys.ALL);
    return checksum.answer();
  }

  @Test
  void aTableIsReadWithTheFirstReplicaThatUsesIt() {
    FaultyEngine engine = withTables();
    assertEquals(CheckAnswer.Kind.CHECKSUM, answerOf(engine, null).kind());
    assertEquals(List.of("meta", "own", "shared"), engine.verified.stream().sorted().toList());
    engine.verified.clear();
    answerOf(engine, new Region(4, new KeyRange(bytes("a"), bytes("b")), RegionEpoch.FIRST, Membership.UNINITIALISED));
    assertEquals(List.of("own"), engine.verified);
  }

  @ParameterizedTest
  @CsvSource({"own, DAMAGED", "meta, STORE_DAMAGED"})
  void aDamagedTableIsNamed(String table, CheckAnswer.Kind kind) {
    FaultyEngine engine = withTables();
    engine.damaged.add(table);
    CheckAnswer answer = answerOf(engine, null);
    assertEquals(kind, answer.kind());
    assertTrue(answer.text().contains("a bad block in " + table), answer.text());
  }

  @ParameterizedTest
  @CsvSource({"CORRUPTION, DAMAGED", "IO, FAILED"})
  void onlyCorruptionIsBlamedOnTheData(EngineFailure.Kind failure, CheckAnswer.Kind kind) {
    FaultyEngine engine = withTables();
    engine.failing.put(FaultyEngine.Call.VERIFY, failure);
    assertEquals(kind, answerOf(engine, null).kind());
  }
}
