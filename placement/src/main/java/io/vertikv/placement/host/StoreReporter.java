package io.vertikv.placement.host;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.driver.RegionAnswer;
import io.vertikv.placement.driver.StoreAnswer;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the placement leader of this store and of the regions that it leads, and does what comes back.
 *
 * <p>Looked at once a second: a store reports every ten seconds, a region every minute or, if it has much to do, every ten seconds, and both when the next look shows that
 * something has changed, a size by a quarter. A placement leader of another term than the one that heard the last report knows nothing, so
 * everything is reported again; a store without an answer goes on asking, and harms nobody. What does not fit into one report follows at once,
 * those first of which nothing was told for longest: a store may lead more regions than a report a second could tell of.
 */
public final class StoreReporter {
  public static final long STORE_MILLIS = 10_000;
  public static final long REGION_MILLIS = 60_000;
  static final long PATIENCE_MILLIS = 3_000;
  private static final long FORGOTTEN_MILLIS = 2 * REGION_MILLIS;
  private static final int SIZE_PART = 4;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Logger LOG = LoggerFactory.getLogger(StoreReporter.class);

  /**
   * What there is to tell.
   *
   * @param regions all of them
   * @param due     those to look at: all that have changed since this was asked last, and of the others some, where there are thousands
   */
  public record Facts(ClusterCommand.PutStore registration, Supplier<StoreReport> store,
      Supplier<Collection<? extends RegionReplica>> regions, Supplier<Collection<? extends RegionReplica>> due,
      History history) {
    /** All are looked at every time. */
    public Facts(ClusterCommand.PutStore registration, Supplier<StoreReport> store,
        Supplier<Collection<? extends RegionReplica>> regions, History history) {
      this(registration, store, regions, regions, history);
    }
  }

  /** Of what was replaced, on this store. */
  public interface History {
    History UNREAD = new History() {
      @Override
      public long oldestRead() { return 0; }

      @Override
      public void keepFrom(long ts) {}
    };

    /** The least timestamp that a transaction of the front end here reads at; 0: there is none. */
    long oldestRead();

    /** States from this timestamp on are wanted by somebody in the cluster; Long.MAX_VALUE: none is; 0: nobody knows yet. */
    void keepFrom(long ts);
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
  private final PlacementClient client;
  private final Facts facts;
  private final Map<Long, SentReport> told = new HashMap<>();
  /** Of the leader that has heard what was told; 0: none has. */
  private long term;
  /** Nobody knows what has been told: all regions are looked at. */
  private boolean anew = true;
  private boolean registered;
  private boolean registering;
  /** A refusal costs an entry of the log, so the next try takes its time. */
  private boolean refused;
  private long refusedMillis;
  private StoreReport lastStore;
  private long lastRead;
  private long storeMillis;
  private long lastLeader;
  private boolean askingStore;
  private boolean askingRegions;
  private String complaint = "";

  public StoreReporter(Loop loop, PlacementClient client, Facts facts) {
    this.loop = loop;
    this.client = client;
    this.facts = facts;
  }

  public void everySecond() {
    if (!registered) register();
    reportStore();
    reportRegions();
  }

  private void register() {
    if (registering || refused && nowMillis() - refusedMillis < STORE_MILLIS) return;
    registering = true;
    client.ask(new PlacementRequest.Register(facts.registration), PATIENCE_MILLIS, answer -> {
      registering = false;
      registered = answer instanceof PlacementAnswer.Done;
      lastStore = null;
      refused = answer instanceof PlacementAnswer.Refused;
      refusedMillis = nowMillis();
      if (answer instanceof PlacementAnswer.Refused(String why)) complain("this store is not registered: " + why);
    });
  }

  private void reportStore() {
    if (askingStore) return;
    StoreReport now = facts.store.get();
    long oldestRead = facts.history.oldestRead();
    boolean moved = client.leaderStore() != 0 && client.leaderStore() != lastLeader;
    boolean changed = moved || lastStore == null || lastStore.regions() != now.regions()
        || lastStore.leaders() != now.leaders() || lastRead == 0 && oldestRead != 0;
    if (!changed && nowMillis() - storeMillis < STORE_MILLIS) return;
    askingStore = true;
    lastLeader = client.leaderStore();
    client.ask(new PlacementRequest.OfStore(now, oldestRead), PATIENCE_MILLIS, answer -> {
      askingStore = false;
      if (answer instanceof PlacementAnswer.OfStore(long heardBy, StoreAnswer said, long keepFrom)) {
        lastRead = oldestRead;
        facts.history.keepFrom(keepFrom);
        storeHeard(now, heardBy, said);
      } else {
        notHeard(answer);
      }
    });
  }

  private void storeHeard(StoreReport report, long heardBy, StoreAnswer said) {
    lastStore = report;
    storeMillis = nowMillis();
    heardBy(heardBy);
    // Of a region that is here no more nobody says anything.
    told.values().removeIf(each -> storeMillis - each.millis > FORGOTTEN_MILLIS);
    switch (said) {
      case WELCOME -> complaint = "";
      case UNKNOWN -> registered = false;
      case REMOVED -> complain("this store was removed from the cluster permanently: stop it");
    }
  }

  private void heardBy(long leaderTerm) {
    if (leaderTerm == term) return;
    term = leaderTerm;
    told.clear();
    anew = true;
  }

  private void notHeard(PlacementAnswer answer) {
    lastStore = null;
    anew = true;
    if (answer instanceof PlacementAnswer.Refused(String why)) complain("placement rejected the report: " + why);
    else LOG.debug("not reported: {}", answer);
  }

  private void reportRegions() {
    // Who does not hear of the store does not hear of its regions: there may be thousands to look at.
    if (askingRegions || lastStore == null) return;
    Collection<? extends RegionReplica> regions = (anew ? facts.regions : facts.due).get();
    anew = false;
    // Read after them: the meter of one that is new begins when it is first looked at.
    long nowMillis = nowMillis();
    List<Due> due = new ArrayList<>();
    for (RegionReplica region : regions) {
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
    if (!due.isEmpty()) report(due, nowMillis);
  }

  private void report(List<Due> due, long millis) {
    List<Due> batch = due.subList(0, Math.min(due.size(), PlacementRequest.BATCH_MAX));
    List<RegionReport> reports = batch.stream().map(each -> each.report.with(each.region.flow().take(millis))).toList();
    List<Due> more = due.subList(batch.size(), due.size());
    askingRegions = true;
    client.ask(new PlacementRequest.OfRegions(reports), PATIENCE_MILLIS, answer -> {
      askingRegions = false;
      if (answer instanceof PlacementAnswer.OfRegions(long heardBy, List<RegionAnswer> said)) {
        regionsHeard(reports, heardBy, said, millis);
        if (!more.isEmpty()) report(more, millis);
      } else {
        notHeard(answer);
      }
    });
  }

  private void regionsHeard(List<RegionReport> reports, long heardBy, List<RegionAnswer> said, long millis) {
    heardBy(heardBy);
    List<Order> orders = new ArrayList<>();
    for (int i = 0; i < Math.min(reports.size(), said.size()); i++) {
      RegionReport report = reports.get(i);
      told.put(report.region().id(), new SentReport(report, millis));
      switch (said.get(i)) {
        case RegionAnswer.Nothing _ -> {}
        case RegionAnswer.Do(Order order) -> orders.add(order);
        case RegionAnswer.Stale stale -> LOG.info("region {}: placement has a newer epoch: {}", report.region().id(),
            stale.known());
      }
    }
    obey(orders);
  }

  /** Each is void unless the region is led here and still has the epoch that the order was made for. */
  public void obey(List<Order> orders) {
    if (orders.isEmpty()) return;
    Map<Long, RegionReplica> here = new HashMap<>();
    for (RegionReplica region : facts.regions.get()) here.put(region.id(), region);
    for (Order order : orders) {
      RegionReplica region = here.get(order.region());
      if (region == null || !region.epoch().equals(order.epoch())) continue;
      String doing = region.obey(order.step());
      LOG.info("operator {} on region {}: {}: {}", order.operator(), order.region(), order.step(), doing);
    }
  }

  /** Once, until something else is the matter. */
  private void complain(String what) {
    if (!what.equals(complaint)) LOG.warn("{}", what);
    complaint = what;
  }

  private long nowMillis() { return loop.nanoTime() / NANOS_PER_MILLI; }
}
