package io.vertikv.txn.region.check;

import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.NoAnswer;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.SafeQuarantine;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store's part in the consistency check, which follows CockroachDB's. The store checks the regions that it leads, one
 * at a time ({@link RegionComparison}), on request or by its {@link CheckSchedule}, and reads its replicas for any
 * leader ({@link CheckSnapshots}). In the background, it compares the written keys of the regions that have changed
 * ({@link ComparedRegions}), and reads its files apart from that ({@link FileScrub}). Used only on the home loop.
 */
public final class ConsistencyChecks implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ConsistencyChecks.class);
  private static final int REQUESTS_MAX = 64;
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * Where it works.
   *
   * @param transport of the home loop
   * @param leads whether this store leads a region
   * @param engineWanted whether snapshots must be released, so that a damaged table can be discarded
   */
  public record Environment(long store, Loop home, Transport transport, Engine engine, Executor workers,
      RegionHost host, CheckConfig config, LongPredicate leads,
      BooleanSupplier engineWanted, ClusterVersion version, BackgroundShare background) {}

  /** @param then null: the schedule has chosen the region */
  private record Job(long region, Consumer<CheckResult> then) {}

  private final Environment place;
  private final SafeQuarantine quarantine;
  private final StoreConditions conditions;
  private final CheckSnapshots snapshots;
  private final ComparedRegions compared;
  private final CheckSchedule schedule;
  private final FileScrub scrub;
  private final Queue<Job> requested = new ArrayDeque<>();
  /** By region: what its last check here found and could not repair. */
  private final SortedMap<Long, String> faults = new TreeMap<>();
  /** Null: none. */
  private Job running;
  private long suspicions;
  private boolean stopped;

  /** Before replicas are opened. Blocks. */
  public ConsistencyChecks(Environment place, SafeQuarantine quarantine, StoreConditions conditions) {
    this.place = place;
    this.quarantine = quarantine;
    this.conditions = conditions;
    CheckRate rate = new CheckRate(place.config);
    CheckRecords records = new CheckRecords(place.engine, place.workers);
    snapshots = new CheckSnapshots(place, rate, this::wasRead);
    compared = new ComparedRegions(records, place.config.unchangedMillis());
    schedule = new CheckSchedule(records, place.config.intervalMillis(), this::need);
    scrub = new FileScrub(place, rate, quarantine::tryFor, this::report);
    place.host.beforeCheck(snapshots::take);
  }

  public boolean leads(long region) { return place.leads.test(region); }

  /** The version of the region's range here, which splits and merges raise; 0: it has no replica here. */
  public long rangeVersion(long region) {
    RegionHost.Hosted replica = place.host.region(region);
    return replica == null ? 0 : replica.region().epoch().version();
  }

  /** How often a first round here has found a fault. */
  public long suspicions() { return suspicions; }

  /** Checks a region that this store leads. {@code then} is called once, unless the store stops. */
  public void check(long region, Consumer<CheckResult> then) {
    if (requested.size() == REQUESTS_MAX) {
      then.accept(CheckResult.notChecked(REQUESTS_MAX + " checks are waiting at store " + place.store));
    } else {
      requested.add(new Job(region, then));
      startNext();
    }
  }

  public void everySecond() {
    snapshots.everySecond();
    if (faults.keySet().removeIf(region -> place.host.region(region) == null)) report();
    if (stopped || place.config.intervalMillis() == 0) return;
    if (checksChanges()) scrub.everySecond();
    if (running != null) return;
    long due = schedule.next(place.home.wallMillis(), this::listRegions, place.leads);
    if (due != 0) start(new Job(due, null));
  }

  /** False: every region is compared in each interval, and its tables are read with it. */
  private boolean checksChanges() {
    return place.version.supports(Feature.CHECKS_OF_CHANGES);
  }

  private Set<Long> listRegions() {
    Set<Long> regions = place.host.all().stream().map(RegionHost.Hosted::id).collect(Collectors.toSet());
    compared.keepOnly(regions);
    return regions;
  }

  private ComparedRegions.Need need(long id) {
    RegionHost.Hosted replica = place.host.region(id);
    if (replica == null || !checksChanges()) return ComparedRegions.Need.CHANGED;
    Region region = replica.region();
    if (region.membership().peers().size() == 1) return ComparedRegions.Need.NONE;
    return compared.need(id, region.epoch(), replica.executor().applied().rowsTs(), place.home.wallMillis());
  }

  private void startNext() {
    if (running == null && !stopped && !requested.isEmpty()) start(requested.remove());
  }

  private void start(Job job) {
    running = job;
    RegionHost.Hosted leader = place.host.region(job.region);
    // A fault may lie in a table's replaced rows, and must not seem to be gone.
    boolean withTables = job.then != null || faults.containsKey(job.region) || !checksChanges();
    Predicate<RegionEpoch> needsWhole = epoch -> withTables
        || compared.needsWhole(job.region, epoch, place.home.wallMillis());
    if (leader == null) finish(CheckResult.notChecked("it has left store " + place.store));
    else
      new RegionComparison(place.home, this::ask, leader, withTables, needsWhole, () -> suspicions++, this::finish)
          .start();
  }

  private void finish(CheckResult result) {
    Job job = running;
    running = null;
    if (result.outcome() == CheckResult.Outcome.EQUAL) {
      LOG.debug("check of region {}: equal: {}", job.region, result.detail());
    } else {
      LOG.warn("check of region {}: {}: {}", job.region, result.outcome().label(), result.detail());
      schedule.retry(job.region, place.home.wallMillis());
    }
    if (result.outcome() == CheckResult.Outcome.FAULTY) faults.put(job.region, result.detail());
    else if (result.outcome() != CheckResult.Outcome.NOT_CHECKED) faults.remove(job.region);
    report();
    if (job.then != null) job.then.accept(result);
    startNext();
  }

  private void wasRead(long region) {
    boolean own = running != null && running.region == region;
    schedule.wasRead(region, own && running.then == null);
    // Another store leads the region, and reports what it finds.
    if (!own && faults.remove(region) != null) report();
  }

  private void report() {
    conditions.set(StoreCondition.REPLICAS_DIFFER, Optional.ofNullable(faults.firstEntry()).map(first -> "in region "
        + first.getKey() + (faults.size() > 1 ? " (one of " + faults.size() + ")" : "") + ", " + first.getValue())
        .or(scrub::fault));
  }

  /** Releases the snapshots, so that the engine can close. */
  public void stop() {
    stopped = true;
    snapshots.stop();
    scrub.stop();
  }

  private void ask(long store, CheckRequest request, Consumer<CheckAnswer> then) {
    if (stopped || request instanceof CheckRequest.Equal && !checksChanges()) return;
    if (store == place.store) {
      place.home.execute(() -> answer(request, then));
      return;
    }
    StoreRequests.within(ANSWER_NANOS, place.home, place.transport).ask(store, request.encode(), CheckAnswer::decode)
        .start(then,
            failure -> then.accept(CheckAnswer.failed(
                failure instanceof NoAnswer.Undecodable(String reason) ? "sent " + reason : "does not answer")));
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> reply) {
    CheckRequest request;
    try {
      request = CheckRequest.decode(payload);
    } catch (MalformedBytes malformed) {
      reply.accept(CheckAnswer.failed("cannot decode " + malformed.getMessage()).encode());
      return;
    }
    answer(request, answer -> {
      reply.accept(answer.encode());
      place.transport.flush();
    });
  }

  /** A replica that was closed since its snapshot gives no checksum: its tables may have been dropped. */
  private void answer(CheckRequest request, Consumer<CheckAnswer> then) {
    RegionHost.Hosted replica = place.host.region(request.region());
    if (replica == null || replica.group().peer() != request.peer()) {
      then.accept(CheckAnswer.ABSENT);
      return;
    }
    switch (request) {
      case CheckRequest.Read read -> then.accept(snapshots.answer(replica, read));
      case CheckRequest.Equal equal -> {
        if (equal.whole()) compared.wasEqual(replica.id(), equal.epoch(), equal.commitTs(), place.home.wallMillis());
        else compared.partWasEqual(replica.id(), equal.epoch(), equal.commitTs());
        then.accept(CheckAnswer.NOTED);
      }
      case CheckRequest.Replace replace -> replica.loop().execute(() -> {
        boolean done = replica.region().epoch().equals(replace.epoch())
            && quarantine.tryFor(replica, "a consistency check found that " + replace.reason());
        place.home.execute(() -> then.accept(done ? CheckAnswer.QUARANTINED : CheckAnswer.KEPT));
      });
    }
  }
}
