package io.vertikv.placement.host;

import io.vertikv.placement.driver.RegionAnswer;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the regions that one loop leads to placement, and carries out placement's orders. Used only on that loop.
 *
 * <p>A region is reported every minute, every ten seconds while it is busy, and when it has changed (its size: by a quarter). A placement
 * leader of a new term knows nothing, so everything is reported again. What does not fit into one report follows at once, the longest
 * unreported first.
 */
public final class RegionReporter {
  private static final long REGION_MILLIS = 60_000;
  private static final long FORGOTTEN_MILLIS = 2 * REGION_MILLIS;
  private static final int SIZE_PART = 4;
  private static final Logger LOG = LoggerFactory.getLogger(RegionReporter.class);

  /** The replicas on the loop. */
  public interface Regions {
    Collection<? extends RegionReplica> all();

    /** Those that have changed since the last call, and some of the others. */
    Collection<? extends RegionReplica> due();
  }

  /** The way to {@link StoreReporter#send}. */
  public interface Sender {
    /** @param done called on the reporter's loop */
    void send(PlacementRequest.OfRegions regions, Consumer<PlacementAnswer> done);
  }

  private record SentReport(RegionReport report, long millis) {
    boolean same(RegionReport now) {
      return report.region().equals(now.region()) && report.leader().equals(now.leader())
          && report.health().equals(now.health()) && near(report.size().bytes(), now.size().bytes())
          && near(report.size().keys(), now.size().keys());
    }

    /** A region that grows is to be split soon. */
    private static boolean near(long before, long now) {
      return Math.abs(now - before) <= before / SIZE_PART;
    }
  }

  /** @param toldMillis when it was reported last; 0: not to this leader */
  private record Due(RegionReplica region, RegionReport report, long toldMillis) {}

  private final Loop loop;
  private final Regions regions;
  private final Sender sender;
  private final Map<Long, SentReport> told = new HashMap<>();
  /** Of the leader that has heard what was told. */
  private long term;
  /** Changes may have been missed, so all regions are checked. */
  private boolean checkAll = true;
  private boolean asking;
  private long prunedMillis;

  public RegionReporter(Loop loop, Regions regions, Sender sender) {
    this.loop = loop;
    this.regions = regions;
    this.sender = sender;
    prunedMillis = nowMillis();
  }

  /** @param leaderTerm see {@link StoreReporter#heardByTerm} */
  public void everySecond(long leaderTerm) {
    if (leaderTerm == 0) checkAll = true;
    if (leaderTerm == 0 || asking) return;
    heardBy(leaderTerm);
    Collection<? extends RegionReplica> some = checkAll ? regions.all() : regions.due();
    checkAll = false;
    // Read afterwards, because the meter of a new region starts when it is first listed.
    long nowMillis = nowMillis();
    prune(nowMillis);
    List<Due> due = due(some, nowMillis);
    if (!due.isEmpty()) report(due, nowMillis);
  }

  private void heardBy(long leaderTerm) {
    if (leaderTerm == term) return;
    term = leaderTerm;
    told.clear();
    checkAll = true;
  }

  /** Forgets regions that have left. */
  private void prune(long nowMillis) {
    if (nowMillis - prunedMillis < REGION_MILLIS) return;
    prunedMillis = nowMillis;
    told.values().removeIf(each -> nowMillis - each.millis > FORGOTTEN_MILLIS);
  }

  private List<Due> due(Collection<? extends RegionReplica> some, long nowMillis) {
    List<Due> due = new ArrayList<>();
    for (RegionReplica region : some) {
      RegionReport report = region.report().orElse(null);
      if (report == null) {
        told.remove(region.id());
        continue;
      }
      region.flow().of(report.leader().term(), report.region().epoch().version(), nowMillis);
      SentReport before = told.get(region.id());
      boolean isDue = before == null || !before.same(report) || nowMillis - before.millis >= REGION_MILLIS
          || region.flow().isBusy(nowMillis);
      if (isDue) due.add(new Due(region, report, before == null ? 0 : before.millis));
    }
    due.sort(Comparator.comparingLong(Due::toldMillis));
    return due;
  }

  private void report(List<Due> due, long millis) {
    List<Due> batch = due.subList(0, Math.min(due.size(), PlacementRequest.BATCH_MAX));
    List<RegionReport> reports = batch.stream().map(each -> each.report.with(each.region.flow().take(millis))).toList();
    List<Due> more = due.subList(batch.size(), due.size());
    asking = true;
    sender.send(new PlacementRequest.OfRegions(reports), answer -> {
      asking = false;
      if (answer instanceof PlacementAnswer.OfRegions(long heardBy, List<RegionAnswer> said)) {
        heardBy(heardBy);
        answered(reports, said, millis);
        if (!more.isEmpty()) report(more, millis);
      } else {
        checkAll = true;
      }
    });
  }

  private void answered(List<RegionReport> reports, List<RegionAnswer> said, long millis) {
    List<Order> orders = new ArrayList<>();
    for (int i = 0; i < Math.min(reports.size(), said.size()); i++) {
      RegionReport report = reports.get(i);
      told.put(report.region().id(), new SentReport(report, millis));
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
    if (orders.isEmpty()) return;
    Map<Long, RegionReplica> here = new HashMap<>();
    for (RegionReplica region : regions.all()) here.put(region.id(), region);
    for (Order order : orders) {
      RegionReplica region = here.get(order.region());
      if (region == null || !region.epoch().equals(order.epoch())) continue;
      String doing = region.obey(order.step());
      LOG.info("operator {} on region {}: {}: {}", order.operator(), order.region(), order.step().text(), doing);
    }
  }

  private long nowMillis() { return TimeUnit.NANOSECONDS.toMillis(loop.nanoTime()); }
}
