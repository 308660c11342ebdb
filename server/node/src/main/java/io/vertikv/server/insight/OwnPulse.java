package io.vertikv.server.insight;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.stats.HotKey;
import io.vertikv.resp.session.stats.KeySampler;
import io.vertikv.resp.session.stats.Statistics;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.search.store.IndexStatus;
import io.vertikv.server.admin.FollowPage;
import io.vertikv.server.admin.StandbyPages;
import io.vertikv.server.console.EscapedText;
import io.vertikv.server.core.LeaderlessRegion;
import io.vertikv.server.core.StoreStorage;
import io.vertikv.server.lease.LeaseReadings;
import io.vertikv.server.metrics.StoreReadings;
import io.vertikv.server.node.Certificates;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.store.StoreService;
import io.vertikv.store.loop.Durations;
import io.vertikv.store.rpc.net.TlsFiles;
import io.vertikv.transfer.job.JobsStatus;
import io.vertikv.transfer.replication.ReplicationService;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes this node's {@link NodePulse}. Only for the home loop. */
final class OwnPulse {
  private static final int LEASES_MAX = 32;
  private static final int INDEXES_MAX = 32;
  private static final int USERS_MAX = 32;
  /** Ten seconds: a client that waits for a leader gets an error only every few seconds. */
  private static final int FAILURE_LOOKS = 5;

  private final NodeContext context;
  private final StoreService store;
  private final FrontEnd frontEnd;
  private final Supplier<JobsStatus> jobs;
  private final Supplier<List<IndexStatus>> indexes;
  private final long startedAt;
  private final Set<String> reading = new HashSet<>();
  private final Set<String> writing = new HashSet<>();
  /** At the latest looks, the oldest first. */
  private final Deque<Long> failureTotals = new ArrayDeque<>();
  private final EngineHistory engine = new EngineHistory();
  private JsonObject condition = new JsonObject();
  private Map<String, Integer> waitingBefore = Map.of();
  private Set<Long> leaderlessBefore = Set.of();
  private volatile Set<Long> leaderless = Set.of();

  OwnPulse(NodeContext context, StoreService store, FrontEnd frontEnd, Supplier<JobsStatus> jobs,
      Supplier<List<IndexStatus>> indexes) {
    this.context = context;
    this.store = store;
    this.frontEnd = frontEnd;
    this.jobs = jobs;
    this.indexes = indexes;
    startedAt = store.loop().wallMillis();
    for (int i = 0; i < frontEnd.routes().count(); i++) {
      BoundCommand route = frontEnd.routes().at(i);
      if (route.handler != null) (route.mode == Mode.READ ? reading : writing).add(route.name);
    }
  }

  /** The regions here that had no leader at the last two looks, which an ordinary election does not outlast. Any thread. */
  Set<Long> leaderless() {
    return leaderless;
  }

  /** Reads the node's condition once for all nodes that ask. The counts of leaderless regions and of failures compare successive looks. */
  void look() {
    Set<Long> now = store.core().routing().replicas().leaderless().map(LeaderlessRegion::id)
        .collect(Collectors.toSet());
    leaderless = now.stream().filter(leaderlessBefore::contains).collect(Collectors.toSet());
    leaderlessBefore = now;
    StoreReadings readings = store.readings();
    StoreStorage storage = store.core().store().ports().storage();
    condition = new JsonObject().put("notReady", notReady()).put("leaderless", leaderless.size())
        .put("catchUp", store.core().catchUp().text())
        .put("broken", readings.loop().broken()).put("stalled", readings.engine().stall().ordinal())
        .put("recentFailures", countRecentFailures()).put("engineErrors", readings.engine().backgroundErrors())
        .put("slowScripts", frontEnd.scripts().figures().slow())
        .put("busyPercent", Math.round(100 * readings.loop().busyShares().stream().reduce(0.0, Math::max)))
        .put("diskCapacity", storage.space().capacity()).put("diskAvailable", storage.space().available())
        .put("diskFull", Objects.requireNonNullElse(storage.room().lacking(), ""))
        .put("slowScore", store.core().health().slowScore())
        .put("certificateExpiresAt", context.certificates().map(OwnPulse::firstExpiryMillis).orElse(0L));
    condition.put(EngineReport.FIELD, engine.add(store.loop().nanoTime(), readings.engine(),
        readings.disk().engineFilesMax(), readings.disk().coldReads().waiting()).json());
    putCopies(store.leases(), frontEnd.replication());
    condition.put("indexes", indexes()).put(LimitDiagnosis.WAITING, waitingByUser())
        .put("syncMillis", store.core().health().pace().syncMillis())
        .put("lagMillis", store.core().health().pace().lagMillis()).put("meanBusyPercent",
            Math.round(100 * readings.loop().busyShares().stream().mapToDouble(share -> share).average().orElse(0)));
  }

  /** The users with the most connections that wait for admission. A burst that one look has met does not count. */
  private JsonObject waitingByUser() {
    Map<String, Integer> now = frontEnd.admission().waits().byUser();
    JsonObject lasting = new JsonObject();
    now.entrySet().stream().filter(user -> waitingBefore.containsKey(user.getKey()))
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed()).limit(USERS_MAX)
        .forEach(user -> lasting.put(user.getKey(), user.getValue()));
    waitingBefore = now;
    return lasting;
  }

  /** The failed indexes, and then those that have the most left to do. */
  private JsonArray indexes() {
    return new JsonArray(indexes.get().stream()
        .sorted(Comparator.comparing((IndexStatus index) -> index.failure() == null)
            .thenComparingDouble(IndexStatus::built).thenComparingLong(index -> -index.backlog()))
        .limit(INDEXES_MAX)
        .map(index -> JsonObject.of("name", index.name(), "db", frontEnd.databases().latest().numberOf(index.db()),
            "built", index.built(), "backlog", index.backlog(), "lags", index.lags(), "failure", index.failure()))
        .toList());
  }

  /** The replies TRYAGAIN and UNKNOWN. CONFIG RESETSTAT lowers their total. */
  private long countRecentFailures() {
    failureTotals.add(frontEnd.statistics().outageErrors().values().stream().mapToLong(Long::longValue).sum());
    if (failureTotals.size() > FAILURE_LOOKS + 1) failureTotals.remove();
    return failureTotals.getLast() - Collections.min(failureTotals);
  }

  private JsonObject conditions() {
    JsonObject all = new JsonObject();
    store.core().store().conditions().present().forEach((each, detail) -> all.put(each.label(), detail));
    return all;
  }

  private static long firstExpiryMillis(Certificates certificates) {
    TlsFiles.Expiry expiry = certificates.expiry();
    return expiry.authority().filter(expiry.certificate()::isAfter).orElse(expiry.certificate()).toEpochMilli();
  }

  private JsonArray notReady() {
    JsonArray failing = new JsonArray();
    context.readiness().now().forEach((name, check) -> {
      if (!check.passes()) failing.add(name + ": " + check.detail());
    });
    return failing;
  }

  private JsonArray hotKeys() {
    Stream<HotKey> all = frontEnd.clients().loops().stream().flatMap(loop -> loop.keySampler().hotKeys().stream());
    return new JsonArray(HotKey.hottest(all, ClusterPulse.HOT_KEYS_MAX).stream().map(NodePulse::encode).toList());
  }

  private void putCopies(LeaseReadings leases, RedisReplication replication) {
    List<JsonObject> largest = leases.leases().stream().limit(LEASES_MAX)
        .map(lease -> JsonObject.of("name", EscapedText.of(lease.name().array()), "since",
            Timestamps.millis(lease.fromTs()),
            "bytes", lease.bytes(), "bytesMax", leases.bytesMax()))
        .toList();
    List<JsonObject> replicas = replication.replicas().stream()
        .map(replica -> JsonObject.of("address", replica.connection().host() + ":" + replica.connection().port(),
            "online",
            replica.online(), "lagMillis", replica.lagMillis(), "problem", replica.problem()))
        .toList();
    condition.put("lastBackupAt", Timestamps.millis(leases.lastBackupTs())).put("leases", new JsonArray(largest))
        .put("following", FollowPage.masters(replication)).put("replicas", new JsonArray(replicas))
        .put("standbys", StandbyPages.standbys(replication)).put("backupSchedule", jobs.get().scheduleJson())
        .put("restoring", replication.incompleteCopy() == IncompleteCopy.OF_BACKUP);
    if (replication instanceof ReplicationService service && service.primary().isPresent())
      condition.put("standby", StandbyPages.json(service.standbyWatch().status()));
  }

  /** The counters, conditions and hot keys as of now, and the rest as of the last {@link #look}. */
  JsonObject answer() {
    Statistics front = frontEnd.statistics();
    Durations latency = frontEnd.stageTimes().whole();
    JsonObject pulse = new JsonObject().mergeIn(condition).put("startedAt", startedAt)
        .put("nanos", store.loop().nanoTime()).put("clients", front.connectedClients()).put("hotKeys", hotKeys())
        .put("accesses", ofSamplers(KeySampler::accesses)).put("conditions", conditions());
    for (Rates.Counter counter : Rates.Counter.values()) {
      pulse.put(counter.field, switch (counter) {
        case COMMANDS -> JsonArray.of(front.commands());
        case READS -> JsonArray.of(calls(front, reading));
        case WRITES -> JsonArray.of(calls(front, writing));
        case ERRORS -> JsonArray.of(front.errorReplies());
        case INPUT_BYTES -> JsonArray.of(front.traffic().inputBytes());
        case OUTPUT_BYTES -> JsonArray.of(front.traffic().outputBytes());
        case LATENCY -> array(Durations.BUCKETS, latency::count);
        case BAND_READS -> array(KeySampler.BANDS, band -> ofSamplers(sampler -> sampler.reads(band)));
        case BAND_WRITES -> array(KeySampler.BANDS, band -> ofSamplers(sampler -> sampler.writes(band)));
      });
    }
    return pulse;
  }

  private static long calls(Statistics front, Set<String> names) {
    return front.byCommand().stream().filter(each -> names.contains(each.name()))
        .mapToLong(Statistics.CommandStatistics::calls).sum();
  }

  private long ofSamplers(ToLongFunction<KeySampler> count) {
    long sum = 0;
    for (FrontLoop loop : frontEnd.clients().loops()) sum += count.applyAsLong(loop.keySampler());
    return sum;
  }

  private static JsonArray array(int length, IntFunction<Long> value) {
    return new JsonArray(IntStream.range(0, length).mapToObj(value).toList());
  }
}
