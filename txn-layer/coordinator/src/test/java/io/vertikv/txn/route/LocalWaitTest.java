package io.vertikv.txn.route;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.cache.SharedRows;
import io.vertikv.txn.region.direct.DirectReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wait that is on its way to a region whose loop is busy, while a coordinator on another loop may copy that region's rows. */
class LocalWaitTest {
  private static final long SHORT_MILLIS = 20;
  private static final byte[] QUEUE = bytes("q");

  @TempDir
  Path folder;
  private DividedRegion regions;
  private VirtualRegionLoop loop;
  private SharedRows rows;
  private DirectReader reader;

  @BeforeEach
  void loadAnEmptyQueue() throws IOException {
    regions = new DividedRegion(folder);
    loop = regions.replicas.loop;
    regions.leader.run(put("q", "x"));
    regions.leader.run(new TestOperation(Mode.WRITE, null, LocalWaitTest::pop));
    rows = regions.leader.region.runner().sharedRows();
    reader = new DirectReader(loop, _ -> rows, new SplittableRandom(1));
    regions.coordinator.copyRowsThrough(reader);
  }

  private static Object pop(Tx tx) {
    String element = text(tx.get(QUEUE));
    if (element != null) tx.delete(QUEUE);
    return element;
  }

  private static final class BlockingPop extends TestOperation implements WaitingOperation {
    private final Waiter place;

    BlockingPop(Waiter place) {
      super(Mode.WRITE, null, tx -> {
        Object element = pop(tx);
        if (element == null) tx.execution().await(place, List.of(QUEUE));
        return element;
      });
      this.place = place;
    }

    @Override
    public Waiter waiter() { return place; }
  }

  /** Returns the wait, which the region has not seen yet. */
  private LocalWait send(BlockingPop blocked) {
    RegionGateway busy = new RegionGateway() {
      @Override
      public void submit(RegionOperation operation) {}

      @Override
      public void flush() {}
    };
    LocalWait wait = new LocalWait(blocked, loop, new LocalReplica(1, 1, loop, busy, null, rows, null), null, _ -> {});
    wait.send();
    return wait;
  }

  private TestOperation coordinate(Lane lane, Function<Tx, Object> body) {
    TestOperation operation = new TestOperation(Mode.WRITE, lane, body) {
      @Override
      public void keys(Consumer<byte[]> each) { each.accept(QUEUE); }
    };
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    });
    return operation;
  }

  @Test
  void aBatchDoesNotTakeTheElementOfAClientThatHasBlockedBefore() {
    BlockingPop blocked = new BlockingPop(new Waiter("list", false, 0));
    LocalWait wait = send(blocked);
    regions.silence("q");
    Lane lane = new Lane();
    coordinate(lane, tx -> {
      tx.put(QUEUE, bytes("x"));
      return null;
    });
    TestOperation pop = coordinate(lane, LocalWaitTest::pop);
    loop.elapse(SHORT_MILLIS);
    regions.submitTo(QUEUE, wait);
    regions.deliverDelayed();
    loop.until(pop::isDone);

    assertNull(pop.failure);
    assertNull(pop.result);
    assertEquals("x", blocked.result);
  }

  private Object copy() { return reader.copyRow(QUEUE, 0, 100); }

  @Test
  void rowsAreCopiedAgainWhenAllWaitsHaveEnded() {
    LocalWait served = send(new BlockingPop(new Waiter("list", false, 0)));
    LocalWait refused = send(new BlockingPop(new Waiter("list", false, 0)));
    served.completed();
    assertNull(copy());

    refused.failed(new RegionFailure.NotLeader(0));
    assertNotNull(copy());
  }

  @Test
  void aWaitForReplicasLetsRowsBeCopied() {
    send(new BlockingPop(new Waiter()));

    assertNotNull(copy());
  }
}
