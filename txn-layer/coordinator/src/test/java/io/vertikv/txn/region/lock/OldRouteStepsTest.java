package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.action.TransactionHeartbeat;
import io.vertikv.txn.named.NamedLock;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.route.ActionOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps that read none of their keys, and come by an old route. Both halves of a split have the same version. */
class OldRouteStepsTest {
  private static final long UNKNOWN_VERSION = -1;

  @TempDir
  Path folder;
  private DividedRegion regions;

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(folder);
    regions.leader.run(put("a", "0"), put("z", "0"));
    regions.splitKnown("m");
  }

  private static NamedLockStep lockRow(String key, long version) {
    return new NamedLockStep(new NamedLockRequest(1, 1, 0, NamedLockRequest.Verb.TRY, List.of(new NamedLock(1, 7))),
        bytes(key), version);
  }

  private RegionFailure runAt(String place, Action step) {
    TestOperation operation = new TestOperation(Mode.READ, null, tx -> {
      new ActionOperation(step, _ -> {}).run(tx);
      return null;
    });
    regions.submitTo(bytes(place), operation);
    regions.replicas.loop.elapse(100);
    assertTrue(operation.isDone());
    return operation.failure;
  }

  @Test
  void aRegionNamesItsRangeOnlyForItsOwnKeys() {
    NamedLockStep step = lockRow("z", UNKNOWN_VERSION);

    assertInstanceOf(RegionFailure.EpochNotMatch.class, runAt("a", step));
    assertNull(runAt("z", step));
    assertEquals(NamedLockRequest.Status.MOVED, step.response().status());
    assertTrue(step.bounds().range().contains(bytes("z")));
  }

  @Test
  void aRegionOfTheSameVersionLocksNoRowOfItsSibling() {
    NamedLockStep first = lockRow("z", UNKNOWN_VERSION);
    assertNull(runAt("z", first));

    assertInstanceOf(RegionFailure.EpochNotMatch.class, runAt("a", lockRow("z", first.bounds().version())));
  }

  /** The sender of a heartbeat stops it when it hears that the region knows no such lock. */
  @Test
  void aRegionAnswersNoHeartbeatForItsSibling() {
    Action heartbeat = new TransactionHeartbeat(new TransactionId(1, 1), bytes("z"), List.of(), List.of(), null);

    assertInstanceOf(RegionFailure.EpochNotMatch.class, runAt("a", heartbeat));
    assertNull(runAt("z", heartbeat));
  }
}
