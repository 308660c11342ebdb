package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that a coordinator leaves to the leaders of two regions. Keys from "m" on lie in the second. */
class DelegatedCommandsTest {
  @TempDir
  Path folder;
  private DividedRegion regions;

  @BeforeEach
  void elect() throws IOException { regions = new DividedRegion(folder); }

  /** As REPLAY: it extends a checkpoint, and delegates what it may. Its result lists the commands that ran at the coordinator. */
  private static final class Window extends TestOperation {
    Window(String... commands) { super(Mode.WRITE, null, tx -> apply(tx, commands)); }

    private static List<String> apply(Tx tx, String... commands) {
      TestOperation.append("checkpoint", "+").run(tx);
      List<String> here = new ArrayList<>();
      List<DelegatedCommand> delegated = new ArrayList<>();
      for (String command : commands) {
        byte[] unit = bytes(command.split(" ", 2)[0]);
        if (tx.execution().mayDelegate(unit)) delegated.add(new DelegatedCommand(unit, bytes(command)));
        else here.add(command);
      }
      for (String command : here) new SingleKeys().runDelegated(tx, bytes(command));
      tx.execution().delegate(delegated);
      return here;
    }

    @Override
    public boolean is(OperationTrait trait) { return trait == OperationTrait.DELEGATES; }
  }

  private Window start(String... commands) {
    Window window = new Window(commands);
    regions.coordinator.run(window, failure -> {
      if (failure == null) window.completed();
      else window.failed(failure);
    });
    return window;
  }

  private Object await(TestOperation operation) {
    regions.replicas.loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  private TestOperation submit(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    return operation;
  }

  private String values(String... keys) {
    return Stream.of(keys).map(key -> await(submit(key, TestOperation.get(key)))).toList().toString();
  }

  private long keysInSecondRegion() {
    return (long) await(submit("n", new TestOperation(Mode.READ, null, tx -> tx.region().counter(0))));
  }

  @Test
  void aWindowOfAnySizeReadsOnlyItsCheckpointAndTakesOnePrewriteInEachRegion() {
    regions.splitKnown("m");
    String[] commands = IntStream.range(0, 2_000).mapToObj(i -> (i % 2 == 0 ? "a" : "n") + i + " x")
        .toArray(String[]::new);
    assertEquals(List.of(), await(start(commands)));
    assertEquals(1, Collections.frequency(regions.steps, "ReadUnits"));
    assertEquals(2, Collections.frequency(regions.steps, "Prewrite"));
    assertEquals("[x, x, +]", values("a0", "n1999", "checkpoint"));
    assertEquals(1_000, keysInSecondRegion());
  }

  @Test
  void theCommandsOfAKeyKeepTheirOrderAndEachWindowWaitsForTheLast() {
    regions.splitKnown("m");
    for (int i = 0; i < 3; i++) assertEquals(List.of(), await(start("o 1", "n 1", "a 1", "n 2", "o 2", "n 3")));
    assertEquals("[111, 123123123, 121212]", values("a", "n", "o"));
    assertEquals(0, regions.counters.conflicts.sum());
  }

  @Test
  void aShareThatItsRegionCannotRunLeavesNothingAndRunsAtTheCoordinator() {
    regions.splitKnown("m");
    assertEquals(List.of("n 1", "o fail"), await(start("a 1", "n 1", "o fail")));
    assertEquals(List.of("a slow"), await(start("a slow", "n 2")));
    assertEquals("[1slow, 12, ++]", values("a", "n", "checkpoint"));
    assertEquals(2, keysInSecondRegion());
  }

  @Test
  void aCommandCannotWriteAUnitThatThePrewriteDoesNotHold() {
    regions.splitKnown("m");
    TestOperation stray = new TestOperation(Mode.WRITE, null, tx -> {
      boolean delegates = tx.execution().mayDelegate(bytes("n"));
      if (delegates) tx.execution().delegate(List.of(new DelegatedCommand(bytes("n"), bytes("o stray"))));
      return delegates;
    }) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.DELEGATES; }
    };
    regions.coordinator.run(stray, _ -> stray.completed());
    assertEquals(false, await(stray));
    assertEquals("[null]", values("o"));
  }

  @Test
  void aPreparedShareStaysHiddenUntilAllRegionsHaveTheirs() {
    regions.splitKnown("m");
    regions.silence("n");
    Window window = start("a 1", "n 1");
    regions.replicas.loop.elapse(50);
    TestOperation read = submit("a", TestOperation.get("a"));
    regions.replicas.loop.elapse(50);
    assertFalse(read.isDone() || window.isDone());
    regions.deliverDelayed();
    assertEquals("1", await(read));
    await(window);
  }

  @Test
  void aPrewriteWithAShareKeepsItsBytes() {
    byte[] record = new TransactionId(1, 2).toByteArray();
    Prewrite prewrite = new Prewrite(new TransactionId(3, 4), record,
        TransactionRecord.prepared(bytes("p"), List.of(), List.of(), Effects.NONE), List.of())
        .running(List.of(new DelegatedCommand(bytes("b"), bytes("2")), new DelegatedCommand(bytes("a"), bytes("1"))),
            new SingleKeys());
    byte[] sent = ByteWriter.measured(prewrite::writeTo);
    assertEquals("13" + "02" + "01610131" + "01620132" + "00000000000000030000000000000004" + "0000000000000000"
        + "1000000000000000010000000000000002" + "020170000000" + "0000000000000000000000",
        HexFormat.of().formatHex(sent));
    assertArrayEquals(sent, ByteWriter.measured(Action.read(new ByteReader(sent), new SingleKeys())::writeTo));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aShareWhoseLeaderDoesNotAnswerTakesEffectOnce(boolean hasRun) {
    regions.splitKnown("m");
    List<RegionFailure> faults = new ArrayList<>(
        List.of(hasRun ? new RegionFailure.Unknown("lost") : new RegionFailure.Unavailable("no leader")));
    regions.faults = (step, key) -> step.equals("Prewrite") && key.startsWith("n") && !faults.isEmpty()
        ? faults.removeFirst()
        : null;
    await(start("a 1", "n 1"));
    assertEquals(List.of(), faults);
    assertEquals("[1, 1, +]", values("a", "n", "checkpoint"));
  }
}
