package io.vertikv.placement.host;

import io.vertikv.placement.driver.RegionAnswer;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the regions that one loop leads to placement, and carries out placement's orders. Used only on that loop.
 *
 * <p>A region is reported when its leader, range, peers or health have changed, when its size has changed by a quarter, and while
 * it has load ({@link FlowMeter}). An idle region is neither reported nor looked at. A new placement leader knows nothing, so
 * everything is reported again; a leader can also ask for that. What does not fit into one request follows at once.
 */
public final class RegionReporter {
  /** The interval of the reports of all regions that a placement leader before {@link Feature#REPORTS_ON_CHANGE} expects. */
  private static final long REPEAT_MILLIS = 60_000;
  private static final int SIZE_PART = 4;
  private static final Logger LOG = LoggerFactory.getLogger(RegionReporter.class);

  /** The regions that are led on the loop. */
  public interface Regions {
    Collection<Long> ids();

    /** Null if the region is not led here. */
    RegionReplica find(long id);
  }

  /** The way to {@link StoreReporter#send}. */
  public interface Sender {
    /** @param done called on the reporter's loop */
    void send(PlacementRequest.OfRegions regions, Consumer<PlacementAnswer> done);
  }

  /** @param doubtful placement may have another report, so this one is repeated after a while */
  private record SentReport(RegionReport report, long millis, boolean doubtful) {
    boolean same(RegionReport now) {
      return report.region().equals(now.region()) && report.leader().equals(now.leader())
          && report.health().equals(now.health()) && near(report.size().bytes(), now.size().bytes())
          && near(report.size().keys(), now.size().keys()) && report.size().oneKey() == now.size().oneKey();
    }

    /** A region that grows is to be split soon. */
    private static boolean near(long before, long now) {
      return Math.abs(now - before) <= before / SIZE_PART;
    }
  }

  private final Loop loop;
  private final Regions regions;
  private final ClusterVersion version;
  private final Sender sender;
  private final Map<Long, SentReport> told = new HashMap<>();
  /** The regions that are looked at next. */
  private final SequencedSet<Long> changed = new LinkedHashSet<>();
  /** The regions whose report may become due by time alone, with the time of their next look, the earliest first. */
  private final SequencedMap<Long, Long> watched = new LinkedHashMap<>();
  /** The regions of a request without an answer. It may still arrive, and after a newer one. */
  private final Set<Long> unanswered = new HashSet<>();
  /** Of the leader that has heard what was told. */
  private long term;
  private boolean asking;

  public RegionReporter(Loop loop, Regions regions, ClusterVersion version, Sender sender) {
    this.loop = loop;
    this.regions = regions;
    this.version = version;
    this.sender = sender;
  }

  /** Something has happened in a region that is led here, or was until now. */
  public void changed(long region) {
    changed.add(region);
  }

  /** @param leaderTerm see {@link StoreReporter#heardByTerm} */
  public void everySecond(long leaderTerm) {
    if (leaderTerm == 0 || asking) return;
    heardBy(leaderTerm);
    long nowMillis = nowMillis();
    while (!watched.isEmpty() && watched.firstEntry().getValue() <= nowMillis)
      changed.add(watched.pollFirstEntry().getKey());
    reportChanged();
  }

  private void heardBy(long leaderTerm) {
    if (leaderTerm == term) return;
    term = leaderTerm;
    told.clear();
    changed.addAll(regions.ids());
  }

  private void reportChanged() {
    long nowMillis = nowMillis();
    List<RegionReport> reports = new ArrayList<>();
    while (!changed.isEmpty() && reports.size() < PlacementRequest.BATCH_MAX)
      look(changed.removeFirst(), nowMillis).ifPresent(reports::add);
    if (reports.isEmpty()) return;
    asking = true;
    sender.send(new PlacementRequest.OfRegions(reports), answer -> {
      asking = false;
      if (answer instanceof PlacementAnswer.OfRegions(long heardBy, List<RegionAnswer> said)) {
        heardBy(heardBy);
        answered(reports, said, nowMillis);
        reportChanged();
      } else {
        reports.forEach(report -> lost(report.region().id()));
      }
    });
  }

  /** The region's report, if one is due. */
  private Optional<RegionReport> look(long id, long nowMillis) {
    RegionReplica region = regions.find(id);
    RegionReport report = region == null ? null : region.report().orElse(null);
    if (report == null) {
      told.remove(id);
      unanswered.remove(id);
      return Optional.empty();
    }
    FlowMeter flow = region.flow();
    flow.of(report.leader().term(), report.region().epoch().version(), nowMillis);
    SentReport before = told.get(id);
    boolean repeats = before != null && (before.doubtful || !version.supports(Feature.REPORTS_ON_CHANGE));
    boolean isDue = before == null || !before.same(report) || flow.isDue(nowMillis)
        || repeats && nowMillis - before.millis >= REPEAT_MILLIS;
    // A peer that is not healthy may recover without an event at its leader.
    if (isDue || flow.keepsMeasuring(nowMillis) || repeats || !report.health().good()) watch(id, isDue, nowMillis);
    return isDue ? Optional.of(report.with(flow.take(nowMillis))) : Optional.empty();
  }

  private void watch(long region, boolean reported, long nowMillis) {
    if (reported || !watched.containsKey(region)) watched.putLast(region, nowMillis + FlowMeter.BUSY_MILLIS);
  }

  private void lost(long id) {
    told.remove(id);
    unanswered.add(id);
    changed.add(id);
    RegionReplica region = regions.find(id);
    if (region != null) region.flow().reportLost();
  }

  private void answered(List<RegionReport> reports, List<RegionAnswer> said, long millis) {
    List<Order> orders = new ArrayList<>();
    for (int i = 0; i < Math.min(reports.size(), said.size()); i++) {
      RegionReport report = reports.get(i);
      boolean doubtful = unanswered.remove(report.region().id()) || said.get(i) instanceof RegionAnswer.Stale;
      told.put(report.region().id(), new SentReport(report, millis, doubtful));
      switch (said.get(i)) {
        case RegionAnswer.Nothing _ -> {}
        case RegionAnswer.Do(Order order) -> orders.add(order);
        case RegionAnswer.Stale stale -> LOG.info("region {}: placement knows a newer leader or range, of region {}",
            report.region().id(), stale.known().id());
      }
    }
    obey(orders);
  }

  /** An order is ignored unless its region is led on this loop and still has the order's epoch. */
  public void obey(List<Order> orders) {
    for (Order order : orders) {
      RegionReplica region = regions.find(order.region());
      if (region == null || !region.epoch().equals(order.epoch())) continue;
      String doing = region.obey(order.step());
      // The order may have found that the successor lags, which is no event in an idle region.
      if (order.step() instanceof Step.TransferLeader) changed.add(order.region());
      LOG.info("operator {} on region {}: {}: {}", order.operator(), order.region(), order.step().text(), doing);
    }
  }

  private long nowMillis() { return TimeUnit.NANOSECONDS.toMillis(loop.nanoTime()); }
}
