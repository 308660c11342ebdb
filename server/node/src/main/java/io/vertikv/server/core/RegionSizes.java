package io.vertikv.server.core;

import io.vertikv.placement.report.RegionSize;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * The sizes of the regions that one loop leads, as the engine estimates them on a worker. A region is measured when it is led
 * anew or has a new range, and every ten seconds while it is written to. An element of a collection counts as a key. A region that was
 * found to hold one key is tested for a second one with each estimate. Used only on that loop.
 */
final class RegionSizes {
  /** Estimates how much ranges hold; blocks. */
  @FunctionalInterface
  interface Estimator {
    /** One size for each range. */
    List<RegionSize> weigh(List<KeyRange> ranges);
  }

  private static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(10);
  /** The estimate for an idle region changes with compactions, so idle regions are measured in turn, a fixed number in this time. */
  private static final long MEASURE_IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int IDLE_REGIONS_MAX = 128;
  /** Of many that are due at once, some now and some the next time. */
  private static final int REGIONS_MAX = 1024;

  /** @param applied up to which entry, when it was measured */
  private record Measured(RegionSize size, KeyRange range, long applied, long nanos) {}

  private final Loop loop;
  private final Executor workers;
  private final Estimator scales;
  private final Predicate<KeyRange> holdsOneKey;
  private final LongConsumer listener;
  /** The regions that are led here, the one with the oldest estimate first. */
  private final SequencedMap<Long, RegionHost.Hosted> led = new LinkedHashMap<>();
  private final Map<Long, Measured> measured = new HashMap<>();
  /** The regions that have changed since their estimate, or have none. */
  private final Set<Long> outdated = new LinkedHashSet<>();
  private boolean measuring;
  private int idleRegionsLeft = IDLE_REGIONS_MAX;
  private long idleSinceNanos;

  /**
   * @param holdsOneKey blocks
   * @param listener    gets the id of each region that has a new estimate and is still led here
   */
  RegionSizes(Loop loop, Executor workers, Estimator scales, Predicate<KeyRange> holdsOneKey, LongConsumer listener) {
    this.loop = loop;
    this.workers = workers;
    this.scales = scales;
    this.holdsOneKey = holdsOneKey;
    this.listener = listener;
    idleSinceNanos = loop.nanoTime();
  }

  /** Empty until the present range has been measured, so that placement takes no large region for a small one. */
  RegionSize of(Region region) {
    Measured known = measured.get(region.id());
    return known == null || !known.range.equals(region.range()) ? RegionSize.EMPTY : known.size;
  }

  /** Even an empty region has a byte, which tells placement that it was measured. */
  private static RegionSize asMeasured(RegionSize size, boolean oneKey) {
    return new RegionSize(Math.max(1, size.bytes()), size.keys(), oneKey);
  }

  /** A search for a split has found only one key in the region. */
  void foundOneKey(RegionHost.Hosted region) {
    if (!hasEstimate(region)) return;
    Measured known = measured.get(region.id());
    measured.put(region.id(), new Measured(asMeasured(known.size, true), known.range, known.applied, known.nanos));
    // A second key may have been written since the search.
    outdated.add(region.id());
    listener.accept(region.id());
  }

  /** Something may have changed in a region that is led here. */
  void changed(RegionHost.Hosted region) {
    led.put(region.id(), region);
    if (!hasEstimate(region) || region.group().appliedIndex() != measured.get(region.id()).applied)
      outdated.add(region.id());
  }

  private boolean hasEstimate(RegionHost.Hosted region) {
    Measured known = measured.get(region.id());
    return known != null && known.range.equals(region.region().range());
  }

  /** The region is not led here any more. */
  void forget(long region) {
    led.remove(region);
    measured.remove(region);
    outdated.remove(region);
  }

  void everySecond() {
    if (measuring) return;
    long nowNanos = loop.nanoTime();
    List<RegionHost.Hosted> due = new ArrayList<>();
    for (Iterator<Long> each = outdated.iterator(); each.hasNext() && due.size() < REGIONS_MAX;) {
      RegionHost.Hosted region = led.get(each.next());
      if (!hasEstimate(region) || nowNanos - measured.get(region.id()).nanos >= MEASURE_NANOS) due.add(region);
    }
    addIdle(due, nowNanos);
    if (!due.isEmpty()) measure(due);
  }

  private void addIdle(List<RegionHost.Hosted> due, long nowNanos) {
    if (nowNanos - idleSinceNanos >= MEASURE_IDLE_NANOS) {
      idleSinceNanos = nowNanos;
      idleRegionsLeft = IDLE_REGIONS_MAX;
    }
    for (RegionHost.Hosted region : led.values()) {
      if (idleRegionsLeft == 0 || outdated.contains(region.id())) return;
      if (nowNanos - measured.get(region.id()).nanos < MEASURE_IDLE_NANOS) return;
      idleRegionsLeft--;
      due.add(region);
    }
  }

  private void measure(List<RegionHost.Hosted> due) {
    measuring = true;
    List<KeyRange> ranges = due.stream().map(each -> each.region().range()).toList();
    List<Long> applied = due.stream().map(each -> each.group().appliedIndex()).toList();
    List<Boolean> hadOneKey = due.stream().map(each -> of(each.region()).oneKey()).toList();
    workers.execute(() -> {
      List<RegionSize> sizes = new ArrayList<>(scales.weigh(ranges));
      for (int i = 0; i < sizes.size(); i++)
        sizes.set(i, asMeasured(sizes.get(i), hadOneKey.get(i) && holdsOneKey.test(ranges.get(i))));
      loop.execute(() -> {
        measuring = false;
        for (int i = 0; i < sizes.size(); i++)
          take(due.get(i).id(), new Measured(sizes.get(i), ranges.get(i), applied.get(i), loop.nanoTime()));
      });
    });
  }

  private void take(long region, Measured estimate) {
    if (!led.containsKey(region)) return;
    led.putLast(region, led.get(region));
    measured.put(region, estimate);
    outdated.remove(region);
    listener.accept(region);
  }
}
