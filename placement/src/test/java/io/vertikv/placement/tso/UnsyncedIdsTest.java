package io.vertikv.placement.tso;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.TestLoop;
import io.vertikv.placement.TestTransport;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.CommandOutcome;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.ids.IdOutcome;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.raft.RaftConfig;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupHost;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.OtherStores;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.StoreSupports;
import io.vertikv.store.group.Succession;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.loop.SerialWorker;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Power cuts of a placement group whose store acknowledges commands before it syncs them. */
class UnsyncedIdsTest {
  private static final long ID = 1;
  private static final int STEPS_MAX = 1_000;

  @Test
  void aBlockOfIdsIsNotReservedAgainAfterAPowerCut() throws IOException {
    Store store = new Store(new SimLogDevice(new SplittableRandom(1)));
    long first = store.reserve(100);
    assertEquals(first + 100, store.afterPowerCut().reserve(100));
  }

  @Test
  void aSingleIdIsNotGrantedAgainAfterAPowerCut() throws IOException {
    Store store = new Store(new SimLogDevice(new SplittableRandom(1)));
    long first = store.allocate(new RequestKey(0, 1));
    assertEquals(first + 1, store.afterPowerCut().allocate(new RequestKey(0, 2)));
  }

  /** The clock of each start begins at the same time. */
  @Test
  void timestampsRiseAfterAPowerCutThatSetsTheClockBack() throws IOException {
    Store store = new Store(new SimLogDevice(new SplittableRandom(1)));
    store.loop.wall += 60_000;
    store.until(() -> store.placement.next() != 0);
    long last = store.placement.next();
    assertTrue(store.afterPowerCut().placement.next() > last);
  }

  @Test
  void aChangeOfTheClustersRecordOutlastsAPowerCut() throws IOException {
    Store store = new Store(new SimLogDevice(new SplittableRandom(1)));
    store.decide(new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, 5L)));
    assertEquals(5, store.placement.cluster().config().get(PlacementSetting.REPLICAS));
    assertEquals(5, store.afterPowerCut().placement.cluster().config().get(PlacementSetting.REPLICAS));
  }

  /** The only voter of the group. Its engine never flushes. */
  private static final class Store {
    private final TestLoop loop = new TestLoop();
    private final List<SerialWork> lanes = new ArrayList<>();
    private final SimLogDevice device;
    private final PlacementGroup placement;

    Store(SimLogDevice device) throws IOException {
      this.device = device;
      SerialWorker.Factory factory = (_, work, _) -> {
        lanes.add(work);
        return new SerialWorker() {
          @Override
          public void wake() {}

          @Override
          public void join() {}
        };
      };
      SegmentedLog log = SegmentedLog.open(device, RaftLogConfig.defaults());
      LogWriter writer = LogWriter.start(factory, log, LogWriterConfig.defaults(SyncMode.NEVER), loop::nanoTime,
          _ -> {}, Store::fail);
      MemoryEngine engine = new MemoryEngine();
      ApplyWorker apply = new ApplyWorker(factory, engine, WriteBehind.NONE, Store::fail);
      apply.start("apply");
      placement = new PlacementGroup(loop, PlacementState.read(engine, ReadTier.DISK),
          (target, entries) -> apply.submit(ID, target, loop, entries));
      OtherStores others = new OtherStores(_ -> true, new StoreSupports(ID), new Succession(ID));
      GroupHost host = new GroupHost(loop, writer, apply, engine, new GroupWire(loop, new TestTransport(), others),
          Runnable::run, RaftConfig.defaults(), GroupLimits.defaults());
      RaftGroup group = new RaftGroup(host, RaftGroup.Identity.alone(ID, ID),
          new RaftGroup.Machine(placement, placement, SnapshotPort.NONE, 0), log.group(ID), new SplittableRandom(1));
      placement.bind(new PlacementRaft(group, loop));
      group.start();
      until(() -> placement.next() != 0);
    }

    private static void fail(Throwable failure) { throw new AssertionError(failure); }

    private void until(BooleanSupplier done) {
      for (int steps = 0; !done.getAsBoolean(); steps++) {
        assertTrue(steps < STEPS_MAX, "the condition was never met");
        for (SerialWork lane : lanes) while (lane.step() == 0) {}
        loop.pass(1);
      }
    }

    CommandResult decide(ClusterCommand command) {
      List<CommandOutcome> said = new ArrayList<>();
      placement.commands().propose(command, said::add);
      until(() -> !said.isEmpty());
      return assertInstanceOf(CommandOutcome.Decided.class, said.getFirst()).result();
    }

    long reserve(int count) {
      return assertInstanceOf(CommandResult.Ids.class, decide(new ClusterCommand.ReserveIds(count))).first();
    }

    long allocate(RequestKey key) {
      List<IdOutcome> said = new ArrayList<>();
      placement.ids().allocate(key, said::add);
      until(() -> !said.isEmpty());
      return assertInstanceOf(IdOutcome.Allocated.class, said.getFirst()).id();
    }

    Store afterPowerCut() throws IOException { return new Store(device.copy(new SplittableRandom(1))); }
  }
}
