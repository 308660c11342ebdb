package io.vertikv.server.core;

import io.vertikv.placement.host.RegionSplitter;
import io.vertikv.placement.operator.SplitBy;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.split.SplitChild;
import io.vertikv.txn.region.split.SplitListener;
import io.vertikv.txn.split.CutEstimate;
import io.vertikv.txn.split.CutSearch;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Splits regions that are led here, as placement orders: where it says, or where a worker finds that the pieces will be about
 * equal, which is looked for one region at a time. Of the regions' loop.
 */
public final class SplitRunner {
  private static final Logger LOG = LoggerFactory.getLogger(SplitRunner.class);
  /** Placement orders a split again and again as long as the region is large, and a search may read all of it. */
  private static final long WHOLE_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** A region in which no cut was found, for a reason that placement is not told. */
  private record Whole(RegionEpoch epoch, long foundNanos) {}

  /** An order, and what the region was when it came. */
  private record Wanted(RegionEpoch epoch, Step.Split order, RegionPeers parents) {}

  private final Loop loop;
  private final Executor workers;
  private final Engine engine;
  private final KeyUnits units;
  private final AtomicBoolean searching;
  private final Predicate<RegionHost.Hosted> reportOneKey;
  private final Map<Long, Whole> whole = new HashMap<>();

  /**
   * @param workers read all of a region
   * @param units   what stays together
   * @param searching set while a worker searches split keys for any loop of the store
   * @param reportOneKey tells placement that a region holds one key, so that it orders no split; false: it cannot be told
   */
  public SplitRunner(Loop loop, Executor workers, Engine engine, KeyUnits units,
      AtomicBoolean searching, Predicate<RegionHost.Hosted> reportOneKey) {
    this.loop = loop;
    this.workers = workers;
    this.engine = engine;
    this.units = units;
    this.searching = searching;
    this.reportOneKey = reportOneKey;
  }

  public RegionSplitter of(RegionHost.Hosted region) {
    return (order, parents) -> split(region, order, parents);
  }

  private String split(RegionHost.Hosted region, Step.Split order, RegionPeers parents) {
    if (region.executor().reconfiguration().isSplitting()) return "it is being split";
    Wanted wanted = new Wanted(region.region().epoch(), order, parents);
    if (!order.keys().isEmpty()) {
      cut(region, wanted, order.keys().stream().map(Bytes::array).toList());
      return "it is split";
    }
    if (isWhole(region)) return "not now: it was found to be one piece, or damaged";
    if (!searching.compareAndSet(false, true)) return "not now: another search for split keys is running";
    KeyRange range = region.region().range();
    CutSearch.Weight weight = order.by() == SplitBy.KEYS ? CutSearch.Weight.UNITS : CutSearch.Weight.BYTES;
    workers.execute(() -> {
      try {
        byte[] only = CutEstimate.onlyUnit(engine, range, units).orElse(null);
        if (only != null) {
          long bytes = engine.approximateBytes(Family.WRITE, range);
          loop.execute(() -> foundOneKey(region, range, units.nameOf(only), bytes));
          return;
        }
        int pieces = order.parts().size() + 1;
        List<byte[]> keys = CutEstimate.find(engine, range, units, pieces)
            .orElseGet(() -> CutSearch.find(engine, range, units, weight, pieces));
        loop.execute(() -> found(region, wanted, keys));
      } catch (RuntimeException failed) {
        loop.execute(() -> notFound(region, failed));
      }
    });
    return "the split keys are being searched";
  }

  private void foundOneKey(RegionHost.Hosted region, KeyRange range, String name, long bytes) {
    searching.set(false);
    if (!region.region().range().equals(range)) return;
    LOG.info("region {} is not split: its {} MiB are one key, {}", region.id(), bytes >> 20, name);
    if (!reportOneKey.test(region)) leave(region);
  }

  /** Blocks; any thread. */
  boolean holdsOneKey(KeyRange range) {
    try {
      return CutEstimate.onlyUnit(engine, range, units).isPresent();
    } catch (EngineFailure | MalformedBytes unreadable) {
      // Placement then orders a split, and its search reports the damage.
      return false;
    }
  }

  /** Other copies can replace one that is damaged; the only one goes on with what can be read of it. */
  private void notFound(RegionHost.Hosted region, RuntimeException failed) {
    searching.set(false);
    LOG.warn("region {} is not split: its keys can not be read", region.id(), failed);
    leave(region);
    boolean damaged = !(failed instanceof EngineFailure engine) || engine.kind() == EngineFailure.Kind.CORRUPTION;
    if (damaged && region.group().membership().voters().size() > 1) region.guard().broke(failed);
  }

  /** To look again soon would be of no use. */
  private void leave(RegionHost.Hosted region) {
    whole.put(region.id(), new Whole(region.region().epoch(), loop.nanoTime()));
  }

  private void found(RegionHost.Hosted region, Wanted wanted, List<byte[]> keys) {
    searching.set(false);
    if (!keys.isEmpty()) {
      cut(region, wanted, keys);
      return;
    }
    LOG.info("region {} is not split: its data cannot be divided", region.id());
    leave(region);
  }

  private boolean isWhole(RegionHost.Hosted region) {
    whole.values().removeIf(each -> loop.nanoTime() - each.foundNanos >= WHOLE_NANOS);
    Whole found = whole.get(region.id());
    return found != null && found.epoch.equals(region.region().epoch());
  }

  /** The region may have changed since the order came: then it is refused. */
  private void cut(RegionHost.Hosted region, Wanted wanted, List<byte[]> keys) {
    SplitLogger told = new SplitLogger(region.id(), Math.min(keys.size(), wanted.order.parts().size()));
    if (!keys.stream().allMatch(units::mayBeginRegion)) {
      told.notSplit("the first region would have no place for a key");
      return;
    }
    Step.Split order = wanted.order;
    RegionPeers parents = wanted.parents;
    List<SplitChild> children = new ArrayList<>();
    for (int i = 0; i < told.children; i++) {
      Step.Part part = order.parts().get(i);
      Map<Long, Long> peers = new HashMap<>();
      for (int p = 0; p < Math.min(parents.size(), part.peers().size()); p++)
        peers.put(parents.at(p).id(), part.peers().get(p));
      children.add(new SplitChild(part.region(), keys.get(i), peers));
    }
    region.guard()
        .run(() -> region.executor().reconfiguration().split(wanted.epoch, children, told));
  }

  private record SplitLogger(long region, int children) implements SplitListener {
    @Override
    public void split() { LOG.info("region {} is split: {} new regions", region, children); }

    @Override
    public void notSplit(String reason) { LOG.info("region {} is not split: {}", region, reason); }

    @Override
    public void unknown() { LOG.info("region {}: leadership was lost while it was split", region); }
  }
}
