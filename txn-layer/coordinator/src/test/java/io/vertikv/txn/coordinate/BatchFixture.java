package io.vertikv.txn.coordinate;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two regions, and clients that increment their keys through one coordinator. Keys from "m" on lie in the second region. */
abstract class BatchFixture {
  @TempDir
  Path folder;
  DividedRegion regions;
  VirtualRegionLoop loop;

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(new TestReplicas(folder), units());
    loop = regions.replicas.loop;
    regions.leader.run(put("a", "0"), put("z", "0"));
    regions.splitKnown("m");
  }

  KeyUnits units() { return new SingleKeys(); }

  static TestOperation operation(Mode mode, Lane lane, Function<Tx, Object> body, String... declared) {
    return new TestOperation(mode, lane, body) {
      @Override
      public void keys(Consumer<byte[]> each) { Stream.of(declared).forEach(key -> each.accept(bytes(key))); }
    };
  }

  TestOperation start(Lane lane, Function<Tx, Object> body, String... declared) {
    return start(operation(Mode.WRITE, lane, body, declared));
  }

  TestOperation start(TestOperation operation) {
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  static int increment(Tx tx, String key) {
    byte[] before = tx.get(bytes(key));
    int next = before == null ? 1 : Integer.parseInt(text(before)) + 1;
    tx.put(bytes(key), bytes(String.valueOf(next)));
    return next;
  }

  TestOperation incrementBoth() {
    return start(null, tx -> increment(tx, "a") + "/" + increment(tx, "z"), "a", "z");
  }

  Object result(TestOperation operation) {
    loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  List<Object> results(List<TestOperation> all) { return all.stream().map(this::result).toList(); }

  Object at(String key, TestOperation operation) {
    regions.submitTo(bytes(key), operation);
    return result(operation);
  }

  int sent(String step) { return Collections.frequency(regions.steps, step); }

  /** For another transaction. */
  void lock(Lock.Intent intent, String key) {
    at(key, new TestOperation(Mode.READ, null, tx -> {
      new Lock(intent, new TransactionId(1, 1), List.of(bytes(key))).run(tx);
      return "ran";
    }));
  }

  TestOperation incrementAt(String key, String other) {
    return start(null, tx -> {
      increment(tx, other);
      return increment(tx, key);
    }, key, other);
  }

  /** Starts a member that another node has handed over, with the anchor "z". */
  Handover takeOver(TestOperation member, RequestId request, List<RegionFailure> ends) {
    ByteReader form = new ByteReader(new ByteWriter().u8(0xA9).u8(1).sized(bytes("z")).toByteArray());
    Handover handover = Handover.read(form, _ -> member);
    handover.name(request);
    regions.coordinator.takeOver(handover, ends::add);
    return handover;
  }
}
