package io.vertikv.server.insight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.driver.ReplicaWarning;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PageQuery;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnosisTest {
  private final MadeCluster cluster = new MadeCluster(4);

  private List<String> found() {
    return Diagnosis.of(cluster.sight()).stream().map(each -> PageQuery.word(each.severity()) + " " + each.id())
        .toList();
  }

  @Test
  void placementsWarningsAboutCopiesAreFindings() {
    for (ReplicaWarning.Kind kind : ReplicaWarning.Kind.values())
      cluster.warnings.add(JsonObject.of("id", kind.label(), "text", "", "action", ""));
    assertEquals(
        List.of("critical single-copy", "warning replicas-lowered", "warning few-replicas", "info single-store"),
        found());
  }

  @Test
  void workThatPlacementCannotDoIsAFindingWithItsStores() {
    cluster.warnings.add(JsonObject.of("id", "placement-blocked", "text", "", "action", "", "cause", "no-split-key",
        "stores", JsonArray.of()));
    assertEquals("All is well.", OverviewPage.of(cluster.sight()).getString("summary"));
    cluster.warnings.add(JsonObject.of("id", "placement-blocked", "text", "", "action", "", "cause", "low-space",
        "stores", JsonArray.of(2)));
    assertEquals(List.of("warning placement-blocked", "info placement-blocked"), found());
    assertEquals(List.of(2L), Diagnosis.of(cluster.sight()).getFirst().stores());
    assertEquals("Serving, but 1 problem needs attention.", OverviewPage.of(cluster.sight()).getString("summary"));
  }

  @Test
  void aHealthyClusterHasNoFindings() {
    JsonObject page = OverviewPage.of(cluster.sight());
    assertEquals(List.of("ok", "All is well.", "[]"),
        List.of(page.getString("status"), page.getString("summary"), page.getJsonArray("findings").encode()));
    assertEquals(List.of(3L, 4L, 400L, 6L),
        Stream.of("storesUp", "regions", "bytes", "keys").map(page.getJsonObject("totals")::getLong).toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|',
      textBlock = """
          critical disk-full         | {"diskFull": "There is no room.", "diskCapacity": 1000}
          warning disk-low           | {"diskCapacity": 1000, "diskAvailable": 99}
          warning write-stall        | {"stalled": 1, "slowScore": 100}
          warning write-stall        | {"stalled": 1, "engine": {"slowedShare": 1, "debtBytes": 300000000000}}
          warning writers-slowed     | {"engine": {"slowedShare": 0.11, "debtBytes": 70000000000}}
          info compaction-debt       | {"engine": {"debtBytes": 35000000000}}
          warning reads-wait         | {"engine": {"waitingReads": 11}}
          info index-misses          | {"engine": {"misses": 1100, "indexMisses": 551}}
          info blob-garbage          | {"engine": {"blobBytes": 4000000000, "garbageBytes": 2000000001}}
          warning few-open-files     | {"engine": {"files": 257, "filesMax": 256}}
          warning disk-slow          | {"slowScore": 80}
          warning engine-errors      | {"engineErrors": 1}
          warning replicas-broken    | {"broken": 2}
          warning index-failed       | {"indexes": [{"name": "a", "failure": null}, {"name": "b", "failure": "x"}]}
          warning slow-script        | {"slowScripts": 1}
          info loop-busy             | {"busyPercent": 95}
          warning not-ready          | {"notReady": ["store: catching up"]}
          critical regions-leaderless| {"leaderless": 1, "notReady": ["data: no leader is known"]}
          warning certificate        | {"certificateExpiresAt": 1800500000000}
          critical certificate       | {"certificateExpiresAt": 1799999999999}
          info hot-key               | {"accesses": 20000, "hotKeys": [{"db": 0, "name": "", "cut": false, "slot": 0, "reads": 5000, "writes": 0}]}
          warning lease-large        | {"leases": [{"name": "a", "bytes": 6, "bytesMax": 10}]}
          critical follow-failed     | {"following": [{"master": "r:1", "state": "failed", "problem": "x", "losses": 0}]}
          warning follow-interrupted | {"following": [{"master": "r:1", "state": "connecting", "problem": "", "losses": 0}]}
          warning standby-interrupted  | {"standby": {"primary": "a:1", "state": "interrupted", "problem": "x", "appliedTs": 1}}
          critical standby-interrupted | {"standby": {"primary": "a:1", "state": "yielded", "problem": "x", "appliedTs": 0}}
          critical restore-unfinished  | {"restoring": true}
          warning follow-losses      | {"following": [{"master": "r:1", "state": "connected", "problem": "", "losses": 3}]}
          """)
  void aFaultOfANodeIsOneFinding(String finding, String pulse) {
    cluster.nodes.get(2L).mergeIn(new JsonObject(pulse));
    assertEquals(List.of(finding), found());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|',
      textBlock = """
          {}                                         | {}                  | No event loop and no disk is busy. | do not help
          {"syncMillis": 20, "busyPercent": 80}      | {}                  | the disk of store 2.               | faster disks
          {"busyPercent": 30, "lagMillis": 5}        | {}                  | other threads or programs share.   | CPU limit
          {"busyPercent": 80, "meanBusyPercent": 45} | {}                  | a single event loop of store 2.    | do not help
          {"busyPercent": 80, "meanBusyPercent": 75} | {}                  | the processors of store 2.         | moves leaders
          {"busyPercent": 80, "meanBusyPercent": 75} | {"busyPercent": 80} | the processors of stores 2, 3.     | Add processors
          """)
  void waitingClientsAreAFindingWithTheirUserAndTheLimit(String second, String third, String limit, String action) {
    cluster.nodes.get(2L).mergeIn(new JsonObject(second)).put("waitingByUser", JsonObject.of("app", 5, "reports", 7));
    cluster.nodes.get(3L).mergeIn(new JsonObject(third)).put("waitingByUser", JsonObject.of("app", 4));

    assertEquals(List.of("warning at-limit"), found());
    Diagnosis.Symptom finding = Diagnosis.of(cluster.sight()).getFirst();
    assertTrue(finding.text().contains("16, and 9 of them belong to the user app.") && finding.text().endsWith(limit),
        finding.text());
    assertTrue(finding.action().contains(action), finding.action());
  }

  @Test
  void whatIsWithinItsLimitsIsNoFinding() {
    cluster.nodes.get(2L).mergeIn(new JsonObject(
        """
            {"diskCapacity": 1000, "diskAvailable": 100, "slowScore": 79, "busyPercent": 90, "certificateExpiresAt": 1802000000000,
             "leases": [{"name": "a", "bytes": 5, "bytesMax": 10}]}"""));
    assertEquals(List.of(), found());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{'waitingReads': 10}",
      "{'slowedShare': 0.1, 'debtBytes': 34000000000, 'files': 256, 'filesMax': 256}",
      "{'misses': 9000, 'indexMisses': 4500}", "{'misses': 9000, 'indexMisses': 8500}",
      "{'blobBytes': 9000000000, 'garbageBytes': 4500000000}", "{'blobBytes': 1000000000, 'garbageBytes': 1000000000}"})
  void anEngineWithinItsLimitsIsNoFinding(String engine) {
    cluster.nodes.get(2L).put("engine", new JsonObject(engine.replace('\'', '"')));
    assertEquals(List.of(), found());
  }

  @Test
  void aMissingBackupIsAHintAndAnOldOneAWarning() {
    cluster.nodes.values().forEach(JsonObject::clear);
    assertEquals(List.of("info no-backup"), found());
    cluster.nodes.get(3L).put("lastBackupAt", MadeCluster.NOW - TimeUnit.HOURS.toMillis(27));
    assertEquals(List.of("warning backup-old"), found());
  }

  @Test
  void aScheduleDecidesWhenABackupIsOldAndAStandbyNeedsNone() {
    JsonObject schedule = JsonObject.of("runsHere", true, "failures", 0, "ageMillis", 5L, "ageMillisMax", 5L, "damaged",
        0);
    JsonObject told = JsonObject.of("number", 2L, "schedule", schedule, "copyProblem", "");
    cluster.nodes.values().forEach(JsonObject::clear);
    cluster.nodes.get(1L).put("backupSchedule", JsonObject.of("number", 1L, "copyProblem", "of an older record"));
    cluster.nodes.get(2L).put("backupSchedule", told);
    assertEquals(List.of(), found());
    schedule.put("ageMillis", 6L).put("failures", 2).put("failing", "prune").put("cause", "full").put("damaged", 1);
    assertEquals(List.of("warning backup-fails", "warning backup-old", "warning backup-damaged"), found());
    told.put("schedule", JsonObject.of("runsHere", false)).put("copyProblem", "no rights");
    assertEquals(List.of("warning schedule-not-copied"), found());
  }

  @Test
  void oneLostStoreIsAWarningAndTwoAreTheLossOfTheQuorum() {
    cluster.lose(3);
    assertEquals(List.of("warning store-unreachable"), found());
    assertEquals(
        "Store 3 (node3) does not answer. All 4 regions have a replica out of service, so another failure may stop writes.",
        Diagnosis.of(cluster.sight()).getFirst().text());
    cluster.lose(2);
    cluster.led = false;
    assertEquals(List.of("critical no-quorum"), found());
    assertEquals(List.of(2L, 3L), Diagnosis.of(cluster.sight()).getFirst().stores());
    assertEquals("Not serving.", OverviewPage.of(cluster.sight()).getString("summary"));
  }

  @Test
  void oneLateAnswerAndAShortElectionOfPlacementRaiseNoAlarm() {
    assertEquals(List.of(), found());
    cluster.nodes.remove(3L);
    cluster.missing.put(3L, NodeQuestions.Absence.SILENT);
    cluster.led = false;
    assertEquals(List.of(), found());
    assertEquals(List.of("warning store-unreachable"), found());
    assertEquals(List.of("critical placement-unavailable", "warning store-unreachable"), found());
  }

  @Test
  void whatAnOperatorHasBegunIsRecalled() {
    cluster.stores.get(0).put("draining", true);
    cluster.stores.get(1).put("state", "removing");
    cluster.nodes.remove(3L);
    cluster.missing.put(3L, NodeQuestions.Absence.OLDER);
    cluster.schedulers.add(JsonObject.of("scheduler", "replica-repair", "runs", false))
        .add(JsonObject.of("scheduler", "merge", "runs", false));
    assertEquals(
        List.of("warning scheduler-paused", "info store-drained", "info store-removing", "info scheduler-paused",
            "info mixed-versions"),
        found());
  }

  @Test
  void aRegionWithTooFewVotersIsAWarning() {
    cluster.regions.getFirst().getJsonArray("peers").getJsonObject(2).put("role", "learner");
    assertEquals(List.of("warning replicas-missing"), found());
  }

  @Test
  void aRemovedStoreIsNotMissed() {
    cluster.stores.add(JsonObject.of("store", 4, "state", "removed", "address", "node4", "draining", true));
    cluster.missing.put(4L, NodeQuestions.Absence.NOT_CONNECTED);
    assertEquals(List.of(), found());
  }
}
