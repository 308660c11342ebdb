package io.vertikv.server.insight;

import static io.vertikv.server.insight.Diagnosis.Severity.CRITICAL;
import static io.vertikv.server.insight.Diagnosis.Severity.INFO;
import static io.vertikv.server.insight.Diagnosis.Severity.WARNING;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.driver.RegionHealth;
import io.vertikv.placement.driver.ReplicaWarning.Kind;
import io.vertikv.placement.scheduler.Obstacle;
import io.vertikv.placement.scheduler.ObstacleCause;
import io.vertikv.resp.session.stats.HotKey;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PageQuery;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.txn.route.Replicas;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What is wrong with a cluster, and what to do about it. A fault that only follows from another one is left out. */
final class Diagnosis {
  static final String WRITES_STUCK = "writes-stuck";
  static final String RESTORE_UNFINISHED = "restore-unfinished";
  /** An election is over sooner. */
  private static final long CANARY_WAIT_MILLIS_MAX = 5_000;
  private static final long CERTIFICATE_WARNING_DAYS = 14;
  /** A daily backup, with time to run. */
  private static final long BACKUP_HOURS_MAX = 26;
  private static final int DISK_FREE_PERCENT_MIN = 10;
  private static final int BUSY_PERCENT_MAX = 90;
  /** An election of the placement group is over sooner. */
  private static final long PLACEMENT_SILENCE_MILLIS_MAX = 5_000;
  private static final double HOT_KEY_SHARE = 0.25;
  private static final double HOT_KEY_RATE_MIN = 5_000;

  /** Worst first. */
  enum Severity { CRITICAL, WARNING, INFO }

  /** @param page of the console, with the details; may be empty */
  record Symptom(String id, Severity severity, String text, String action, List<Long> stores, String page) {
    JsonObject json() {
      return JsonObject.of("id", id, "severity", PageQuery.word(severity), "text", text, "action", action, "stores",
          new JsonArray(stores), "page", page);
    }
  }

  private final ClusterSight sight;
  private final List<Symptom> found = new ArrayList<>();

  private Diagnosis(ClusterSight sight) { this.sight = sight; }

  /** Worst first. */
  static List<Symptom> of(ClusterSight sight) {
    Diagnosis diagnosis = new Diagnosis(sight);
    boolean available = diagnosis.checkAvailability();
    if (available) diagnosis.checkWrites();
    sight.pulse().answering().forEach((store, node) -> {
      diagnosis.checkConditions(store, node, available);
      if (available) diagnosis.checkReadiness(store, node);
      diagnosis.checkDisk(store, node);
      diagnosis.found.addAll(EngineDiagnosis.of(store, node));
      diagnosis.checkWork(store, node);
      diagnosis.checkIndexes(store, node);
      diagnosis.checkCertificate(store, node.number("certificateExpiresAt"));
      node.objects("following").forEach(master -> diagnosis.checkFollowing(store, master));
    });
    BackupsPage.standby(sight.pulse()).ifPresent(diagnosis::checkStandby);
    diagnosis.checkRestore();
    diagnosis.checkCopies();
    if (available) diagnosis.checkObstacles();
    diagnosis.checkGateways();
    diagnosis.checkPlacement();
    diagnosis.checkBackups();
    diagnosis.checkHotKey();
    if (available) LimitDiagnosis.of(sight.pulse().answering()).ifPresent(diagnosis.found::add);
    return diagnosis.found.stream().sorted(Comparator.comparing(Symptom::severity)).toList();
  }

  private void add(String id, Severity severity, String page, List<Long> stores, String text, String action) {
    found.add(new Symptom(id, severity, text, action, stores, page));
  }

  /** False: some keys are not served. */
  private boolean checkAvailability() {
    List<Long> down = sight.unreachable().stream().filter(store -> !sight.isGateway(store)).toList();
    long leaderless = sight.leaderless();
    LastKnown.Reading<JsonObject> placement = sight.placement().stores();
    boolean unplaced = placement.isStale()
        && (placement.value() == null || placement.ageMillis() > PLACEMENT_SILENCE_MILLIS_MAX);
    if (leaderless > 0 && !down.isEmpty()) {
      add("no-quorum", CRITICAL, "stores", down,
          regions(leaderless) + " no quorum, because " + stores(down, "does", "do")
              + " not answer. Those keys can be neither read nor written.",
          "Start those nodes with their data, or repair the network; service then resumes by itself. Only if their data is lost for "
              + "good, use `vertikv ctl unsafe-recover`, which can lose acknowledged writes.");
      return false;
    }
    if (leaderless > 0)
      add("regions-leaderless", CRITICAL, "regions", List.of(),
          regions(leaderless) + " no leader. Those keys can be neither read nor written.",
          "An election takes seconds. If this lasts, check the network between the nodes, their disks and their logs.");
    else if (unplaced)
      add("placement-unavailable", CRITICAL, "stores", down,
          capital(placement.problem()) + ". Writes need its timestamps.",
          "Start the nodes that are down, and check the network. `vertikv ctl members` shows the placement group.");
    checkReplicas(down);
    return leaderless == 0 && !unplaced;
  }

  private void checkReplicas(List<Long> down) {
    long degraded = sight.count(RegionHealth.DEGRADED);
    String exposed = degraded == 0
        ? ""
        : " " + regions(degraded) + " a replica out of service, so another failure may stop writes.";
    if (!down.isEmpty())
      add("store-unreachable", WARNING, "stores", down, capital(stores(down, "does", "do")) + " not answer." + exposed,
          "Start the node, or check its network. If it is lost, start a new node and run `vertikv ctl stores remove "
              + down.getFirst() + " --yes`.");
    else if (degraded > 0)
      add("regions-degraded", WARNING, "regions", List.of(), exposed.strip(),
          "Placement replaces such replicas if a store has room. Check that it makes progress.");
    long few = sight.totals().underReplicated();
    if (few > 0)
      add("replicas-missing", WARNING, "operators", List.of(),
          regions(few) + " fewer replicas than the setting `replicas` or a placement rule asks for.",
          "Placement adds them if there are enough stores with room. If there are not, start another node.");
    long pending = sight.count(RegionHealth.PENDING);
    if (pending > 0)
      add("regions-pending", INFO, "regions", List.of(), regions(pending) + " a replica that is catching up.",
          "Wait until it has before you restart another node.");
  }

  /** Placement's warnings, except for missing replicas, which this node counts also under an older placement leader. */
  private void checkCopies() {
    for (JsonObject warning : sight.warnings()) {
      String id = warning.getString("id");
      if (id.equals(Kind.REPLICAS_MISSING.label()) || id.equals(Obstacle.WARNING_ID)) continue;
      Severity severity = id.equals(Kind.SINGLE_COPY.label())
          ? CRITICAL
          : id.equals(Kind.SINGLE_STORE.label()) ? INFO : WARNING;
      add(id, severity, "regions", List.of(), warning.getString("text"), warning.getString("action"));
    }
  }

  private void checkObstacles() {
    for (JsonObject warning : sight.warnings()) {
      if (!warning.getString("id").equals(Obstacle.WARNING_ID)) continue;
      List<Long> stores = warning.getJsonArray("stores").stream().map(store -> ((Number) store).longValue()).toList();
      Severity severity = warning.getString("cause").equals(ObstacleCause.NO_SPLIT_KEY.label()) ? INFO : WARNING;
      add(Obstacle.WARNING_ID, severity, "operators", stores, warning.getString("text"), warning.getString("action"));
    }
  }

  private void checkGateways() {
    List<Long> down = sight.unreachable().stream().filter(sight::isGateway).toList();
    if (!down.isEmpty())
      add("gateway-unreachable", INFO, "stores", down,
          capital(stores(down, "does", "do")) + " not answer. A gateway holds no data.",
          "Start the node if clients need it. Placement forgets a gateway after `down-after-millis`.");
  }

  private void checkWrites() {
    sight.canaries().given().forEach((store, json) -> checkCanaries(store, CanaryReport.of(json)));
    SortedMap<Long, NodePulse> failing = sight.pulse().answering();
    failing.values().removeIf(node -> node.number("recentFailures") == 0);
    if (failing.isEmpty()) return;
    List<Long> stores = List.copyOf(failing.keySet());
    long failures = failing.values().stream().mapToLong(node -> node.number("recentFailures")).sum();
    add("commands-fail", WARNING, "stores", stores,
        capital(stores(stores, "has", "have")) + " answered " + counted(failures, "command")
            + " with TRYAGAIN or UNKNOWN in the last 10 s.",
        "A few are normal when a leader is lost. If this lasts, run `vertikv ctl members` and check the network.");
  }

  private void checkCanaries(long store, CanaryReport report) {
    if (report.waitMillis() == 0) return;
    boolean stuck = report.waitMillis() > CANARY_WAIT_MILLIS_MAX;
    add(stuck ? WRITES_STUCK : "writes-late", stuck ? CRITICAL : WARNING, "stores", List.of(store),
        capital(stores(List.of(store), "has", "")) + " not committed a test write"
            + (report.region() == 0 ? "" : " to region " + report.region()) + " for "
            + Math.max(1, report.waitMillis() / 1_000) + " s.",
        "A write needs a timestamp from the placement leader, and the disks of most replicas. "
            + "Find those nodes with `vertikv ctl members`, and check their disks, load and network.");
  }

  private void checkConditions(long store, NodePulse node, boolean available) {
    node.conditions().forEach((label, detail) -> {
      if (!available && label.equals(StoreCondition.NO_TIMESTAMPS.label())) return;
      ConditionAdvice advice = ConditionAdvice.of(label);
      add(label, advice.severity(), "stores", List.of(store),
          capital(stores(List.of(store), advice.predicate(), "")) + ": " + detail + ".", advice.action());
    });
  }

  private static boolean hasAny(NodePulse node, StoreCondition... conditions) {
    return Stream.of(conditions).anyMatch(each -> node.conditions().containsKey(each.label()));
  }

  private void checkReadiness(long store, NodePulse node) {
    if (!node.notReady().isEmpty()
        && !hasAny(node, StoreCondition.DISK_STALLED, StoreCondition.LOOP_STALLED, StoreCondition.NO_TIMESTAMPS))
      add("not-ready", WARNING, "stores", List.of(store),
          "Store " + store + " is not ready (" + String.join("; ", node.notReady()) + ").",
          "A node that starts or stops is not ready for a short time. If this lasts, read its log.");
  }

  private void checkDisk(long store, NodePulse node) {
    List<Long> its = List.of(store);
    String disk = "The disk of store " + store;
    if (!node.text("diskFull").isEmpty())
      add("disk-full", CRITICAL, "stores", its, disk + " is full. " + node.text("diskFull"),
          "Enlarge the disk, delete keys or add a node. Commands that add data fail while this store leads a region.");
    else if (node.number("diskAvailable") < node.number("diskCapacity") / 100 * DISK_FREE_PERCENT_MIN)
      add("disk-low", WARNING, "stores", its, disk + " has less than " + DISK_FREE_PERCENT_MIN + " % free.",
          "Enlarge the disk, delete keys or add a node.");
    if (node.number("stalled") > 0)
      add("write-stall", WARNING, "stores", its, disk + " does not keep up, so RocksDB stalls writes.",
          "Check the disk, and `engine.write-rate` if you have set it. Write less until compactions have caught up.");
    else if (node.number("slowScore") >= PlacementSetting.SLOW_STORE_SCORE.standard()
        && !hasAny(node, StoreCondition.DISK_STALLED, StoreCondition.LOOP_STALLED, StoreCondition.NO_TIMESTAMPS,
            StoreCondition.SLOW))
      add("disk-slow", WARNING, "stores", its, disk + " syncs slowly.",
          "Check the disk and what else uses it. Drain the store if clients are waiting.");
    if (node.number("engineErrors") > 0)
      add("engine-errors", WARNING, "stores", its,
          "Flushes or compactions have failed on store " + store + " since it started.",
          "Read the node's log, and check its disk.");
    if (node.number("broken") > 0)
      add("replicas-broken", WARNING, "stores", its,
          "Store " + store + " has " + counted(node.number("broken"), "broken replica") + ".",
          "Its /readyz names the cause. Placement replaces the replicas if another store can take them; check the disk.");
  }

  private void checkIndexes(long store, NodePulse node) {
    node.objects("indexes").stream().filter(index -> index.getString("failure") != null).findFirst()
        .ifPresent(index -> add("index-failed", WARNING, "stores", List.of(store),
            "Store " + store + " cannot answer queries of the index " + index.getString("name") + ": "
                + index.getString("failure") + ".",
            "If the heap has no room, give the node more memory, or drop indexes. "
                + "Otherwise read its log, and check its disk."));
  }

  private void checkWork(long store, NodePulse node) {
    if (node.number("slowScripts") > 0)
      add("slow-script", WARNING, "clients", List.of(store),
          "A script has been blocking a region on store " + store + " for too long.",
          "Send SCRIPT KILL or FUNCTION KILL to any node.");
    if (node.number("busyPercent") > BUSY_PERCENT_MAX)
      add("loop-busy", INFO, "slowlog", List.of(store),
          "An event loop of store " + store + " is busy " + node.number("busyPercent") + " % of the time.",
          "If latency is too high, look for slow commands and hot keys, or add processors or nodes.");
  }

  /** @param expiresAt 0: the node has none */
  private void checkCertificate(long store, long expiresAt) {
    long leftMillis = expiresAt - sight.wallMillis();
    if (expiresAt == 0 || leftMillis > TimeUnit.DAYS.toMillis(CERTIFICATE_WARNING_DAYS)) return;
    add("certificate", leftMillis > 0 ? WARNING : CRITICAL, "stores", List.of(store),
        "A certificate of store " + store + (leftMillis > 0 ? " expires in " + duration(leftMillis) : " has expired")
            + ".",
        "Replace the files; the node loads them without a restart. New connections fail with an expired certificate.");
  }

  private void checkFollowing(long store, JsonObject master) {
    String state = master.getString("state");
    String link = "Replication from " + master.getString("master");
    String problem = master.getString("problem").isEmpty() ? "" : " (" + master.getString("problem") + ")";
    if (state.equals("failed"))
      add("follow-failed", CRITICAL, "backups", List.of(store), link + " has failed" + problem + ".",
          "Do not switch clients over. Remove the cause, and start following again.");
    else if (state.equals("connecting"))
      add("follow-interrupted", WARNING, "backups", List.of(store), link + " is not connected" + problem + ".",
          "Check that server, the network and the password. The node keeps trying.");
    if (master.getLong("losses") > 0)
      add("follow-losses", WARNING, "backups", List.of(store),
          link + " has skipped keys or writes: " + master.getLong("losses") + ".",
          "Run `vertikv ctl follow` at that node before you switch clients over.");
  }

  private void checkStandby(JsonObject role) {
    if (role.getString("problem").isEmpty()) return;
    add("standby-interrupted", role.getString("state").equals("yielded") ? CRITICAL : WARNING, "backups", List.of(),
        "This cluster takes no writes, and does not follow " + role.getString("primary") + " ("
            + role.getString("problem") + ").",
        "Check that cluster, the network and the password. The standby keeps trying.");
  }

  private void checkRestore() {
    if (sight.pulse().answering().values().stream().anyMatch(NodePulse::isRestoring))
      add(RESTORE_UNFINISHED, CRITICAL, "backups", List.of(),
          "A restore is loading, or has failed. Clients can neither read nor write, and get LOADING.",
          "Wait for the restore; `vertikv backup jobs list` shows a job. If it has failed, repeat it with --replace, "
              + "or run `vertikv backup accept-restore`.");
  }

  private void checkPlacement() {
    List<Long> drained = sight.storesWith(store -> store.getBoolean("draining", false));
    if (!drained.isEmpty())
      add("store-drained", INFO, "stores", drained, capital(stores(drained, "is", "are")) + " drained of leaders.",
          "After the maintenance, run `vertikv ctl stores undrain " + drained.getFirst() + "`.");
    List<Long> leaving = sight.storesWith(store -> store.getString("state").equals("removing"));
    if (!leaving.isEmpty())
      add("store-removing", INFO, "operators", leaving, capital(stores(leaving, "is", "are")) + " being removed.",
          "Keep the node running until its state is removed.");
    for (JsonObject scheduler : sight.activity("schedulers")) {
      String name = scheduler.getString("scheduler");
      if (!scheduler.getBoolean("runs"))
        add("scheduler-paused", name.equals(SchedulerName.REPLICA_REPAIR.label()) ? WARNING : INFO, "operators",
            List.of(),
            "The scheduler " + name + " is paused.", "Run `vertikv ctl schedulers resume " + name + "`.");
    }
    List<Long> older = sight.storesWith(
        store -> sight.pulse().answers().missing().get(store.getLong("store")) == NodeQuestions.Absence.OLDER);
    if (!older.isEmpty())
      add("mixed-versions", INFO, "stores", older,
          capital(stores(older, "runs", "run")) + " an older release, whose load and health are missing here.",
          "Finish the upgrade, one node at a time.");
  }

  private void checkBackups() {
    long last = sight.pulse().lastBackupAt();
    JsonObject told = BackupsPage.schedule(sight.pulse());
    if (!told.getString("copyProblem", "").isEmpty())
      add("schedule-not-copied", WARNING, "backups", List.of(), capital(told.getString("copyProblem")) + ".",
          "A standby's login needs +@all ~* to copy the schedule. At a primary, run `vertikv backup schedule`.");
    if (told.getJsonObject("schedule") != null) checkSchedule(told.getJsonObject("schedule"));
    else if (last == 0)
      add("no-backup", INFO, "backups", List.of(), "No backup is known.",
          "Run `vertikv backup schedule`. Replicas do not protect against a mistaken delete.");
    else if (sight.wallMillis() - last > TimeUnit.HOURS.toMillis(BACKUP_HOURS_MAX))
      add("backup-old", WARNING, "backups", List.of(),
          "The last backup is " + duration(sight.wallMillis() - last) + " old.",
          "Check the job that runs `vertikv backup`.");
    for (JsonObject lease : BackupsPage.leases(sight.pulse())) {
      if (BackupsPage.shareOfLimit(lease) > 0.5)
        add("lease-large", WARNING, "backups", List.of(lease.getLong("store")),
            "The retention lease " + lease.getString("name") + " has used more than half of disk.lease-max.",
            "Run the backup or consumer that holds it, or RETENTION DROP it. At the limit it is dropped.");
    }
  }

  /** A standby leaves the backups to its primary. */
  private void checkSchedule(JsonObject schedule) {
    if (!schedule.getBoolean("runsHere")) return;
    if (schedule.getInteger("failures") > 0)
      add("backup-fails", WARNING, "backups", List.of(), "The " + schedule.getString("failing") + " has failed "
          + counted(schedule.getInteger("failures"), "time") + " (" + schedule.getString("cause") + ").",
          "Remove the cause. The cluster keeps trying.");
    if (schedule.getLong("ageMillis") > schedule.getLong("ageMillisMax"))
      add("backup-old", WARNING, "backups", List.of(), "The last backup is older than the schedule allows.",
          "Run `vertikv ctl jobs`, which shows a job that fails, is slow or is paused.");
    if (schedule.getInteger("damaged") > 0)
      add("backup-damaged", WARNING, "backups", List.of(),
          "Damaged full backups: " + schedule.getInteger("damaged") + ".",
          "Run `vertikv backup verify`, and check the storage. Older backups stay in their place.");
  }

  /** Without the key's name, which not every user may see. */
  private void checkHotKey() {
    ClusterPulse pulse = sight.pulse();
    if (pulse.hotKeys().isEmpty()) return;
    HotKey hottest = pulse.hotKeys().getFirst();
    double share = pulse.share(hottest);
    if (hottest.accesses() >= HOT_KEY_RATE_MIN && share >= HOT_KEY_SHARE)
      add("hot-key", INFO, "heat", List.of(), "One key gets " + Math.round(100 * share) + " % of all accesses.",
          "More nodes do not help a single key. If it is a limit, cache it in the clients or spread it over several keys.");
  }

  /** {@code 3 of 16 regions have}. */
  private String regions(long count) {
    int all = sight.totals().regions();
    if (count >= all) return count == 1 ? "The only region has" : "All " + count + " regions have";
    return count + " of " + all + " regions " + (count == 1 ? "has" : "have");
  }

  /** {@code stores 2 and 3 do}, with the store's name if it has one. */
  private String stores(List<Long> ids, String verbOfOne, String verbOfMany) {
    List<String> names = ids.stream().map(id -> {
      JsonObject store = sight.stores().getOrDefault(id, new JsonObject());
      String name = store.getString("name", "").isEmpty() ? store.getString("address", "") : store.getString("name");
      return name.isEmpty() ? id.toString() : id + " (" + name + ")";
    }).toList();
    if (names.size() == 1) return "store " + names.getFirst() + " " + verbOfOne;
    return "stores " + String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast() + " "
        + verbOfMany;
  }

  private static String capital(String text) { return Character.toUpperCase(text.charAt(0)) + text.substring(1); }

  private static String duration(long millis) {
    long hours = Math.ceilDiv(millis, TimeUnit.HOURS.toMillis(1));
    return hours <= 48 ? counted(hours, "hour") : counted(hours / 24, "day");
  }

  static String counted(long count, String noun) { return count + " " + noun + (count == 1 ? "" : "s"); }
}
