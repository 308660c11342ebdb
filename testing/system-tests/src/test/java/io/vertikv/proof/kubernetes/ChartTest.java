package io.vertikv.proof.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.setting.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the chart without a cluster. {@code vertikv trial kubernetes} validates and runs it. */
@Tag("slow")
class ChartTest {
  private static final Path CHART = Path.of("../..", KubernetesPlan.CHART);
  private static final String ALL_OPTIONS = "--values=" + CHART.resolve("ci/all-options-values.yaml");
  private static final String NODES = "--show-only=templates/statefulset.yaml";
  private static final Pattern SETTING = Pattern.compile("- name: (VERTIKV_\\w+)\\n +value: \"(.*)\"");

  @Test
  void allOptionsGiveAllObjects() throws Exception {
    String rendered = render(ALL_OPTIONS);
    assertEquals(
        "ConfigMap CronJob CronJob Job NetworkPolicy Pod PodDisruptionBudget PrometheusRule Service Service Service "
            + "Service Service ServiceMonitor StatefulSet StatefulSet",
        rendered.lines().filter(line -> line.startsWith("kind: ")).map(line -> line.substring("kind: ".length()))
            .sorted().collect(Collectors.joining(" ")));
    assertTrue(rendered.contains("{{ $labels."), "the rules have lost their templates");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeAcceptsTheSettingsThatTheChartGivesIt(boolean gateway) throws Exception {
    String pods = render(ALL_OPTIONS, NODES).split("kind: StatefulSet", -1)[gateway ? 2 : 1];
    assertEquals(!gateway, pods.contains("volumeClaimTemplates"));
    Map<String, String> environment = SETTING.matcher(pods).results()
        .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
    NodeConfig node = ConfigReader
        .read(new ConfigSources(Map.of("bind", "0.0.0.0"), environment, Optional.empty()),
            new Machine(2, 2L << 30, 1L << 29))
        .node();
    assertEquals(5, node.cluster().founderCount());
    assertEquals(gateway, node.cluster().gateway());
    assertTrue(node.tls().admin());
    assertEquals(gateway ? 0 : 600_000, node.server().shutdownWaitMillis());
    assertEquals(List.of(2379, 2479), node.tikv().openPorts());
    assertEquals("1000000", environment.get("VERTIKV_LIMITS_PIPELINE_COMMANDS"));
  }

  @ParameterizedTest
  @CsvSource({"sql.enabled=true, 5432", "config.sql-port=5433, 5433", "sentinel.enabled=true, 26379",
      "config.sql\\.port=5434, 5434", "config.sentinel-port=26381, 26381",
      "config.sentinel\\.replica-port=26380, 26380", "tikv.enabled=true, 2379", "tikv.enabled=true, 2479"})
  void aPortForClientsIsInThePodsTheServicesAndTheNetworkPolicy(String value, int port) throws Exception {
    String rendered = render("--set=gateways.replicas=1,tikv.allowAnonymous=true," + value);
    assertEquals(2, count(rendered, "containerPort: " + port + "}"));
    assertEquals(3, count(rendered, "port: " + port + ", targetPort"));
    assertEquals(1, count(rendered, "- port: " + port));
  }

  @Test
  void thePodsGetTheirVolumesAndServiceAccount() throws Exception {
    String rendered = render(ALL_OPTIONS, "--set=serviceAccountName=shop");
    assertEquals(2, count(rendered, "secretName: shop-users"));
    assertEquals(2, count(rendered, "mountPath: /etc/vertikv/users"));
    assertEquals(4, count(rendered, "serviceAccountName: \"shop\""));
    assertEquals(2, count(rendered, "serviceAccountName: \"default\""));
  }

  @Test
  void fullEverySetsTheClustersScheduleInThePlaceOfTheCronJobs() throws Exception {
    String values = "--set=gateways.replicas=1,backup.fullEvery=1d,backup.incrementalEvery=15m,backup.encryptionKeySecret=key,"
        + "backup.existingClaim=shared,backup.enabled=";
    String rendered = render(values + true);
    assertEquals(List.of(0L, 1L, 1L, 1L, 1L), Stream
        .of("kind: CronJob", "hook: post-install,post-upgrade", "value: \"15m\"", "secretName: \"key\"",
            "claimName: \"shared\"")
        .map(part -> count(rendered, part)).toList());
    assertEquals(1, count(render(values + true, NODES), "mountPath: /backups"));
    String ended = render(values + false);
    assertTrue(ended.matches("(?s).*name: STORAGE\n +value: \"\".*") && !ended.contains("claimName"), ended);
    assertEquals(render(NODES), render(NODES, "--set=backup.enabled=true,backup.fullEvery=1d,backup.s3=s3://b"));
  }

  @Test
  void theAdminServiceLeadsToUnreadyPodsAndTheClientServiceDoesNot() throws Exception {
    String services = render("--show-only=templates/services.yaml");
    for (String service : services.split("---\n", -1))
      assertEquals(service.contains("port: 9379"), service.contains("publishNotReadyAddresses: true"), service);
  }

  @Test
  void aSinglePodIsTheOnlyFounder() throws Exception {
    assertEquals(1,
        count(render(NODES, "--set=replicas=1"), "\"vertikv-0.vertikv-headless.default.svc.cluster.local:16379\""));
  }

  @Test
  void theValuesOfAnOlderChartStillMakePodsWaitForEachOther() throws Exception {
    String rendered = render("--set=update=null,sql=null,sentinel=null,extraVolumes=null,serviceAccountName=null");
    assertEquals(1, count(rendered, "value: \"3600s\""));
    assertEquals(1, count(rendered, "terminationGracePeriodSeconds: 3690"));
  }

  private static long count(String text, String part) {
    return text.lines().filter(line -> line.contains(part)).count();
  }

  @ParameterizedTest
  @CsvSource({"3GiB, 3Gi", "3GB, 3Gi", "3Gi, 3Gi", "3G, 3G"})
  void sizesAreSpelledAsKubernetesWantsThem(String given, String spelled) throws Exception {
    String rendered = render(NODES, "--set=resources.limits.memory=" + given + ",persistence.size=" + given);
    assertTrue(
        rendered.lines().map(String::strip).toList().containsAll(List.of("memory: " + spelled, "storage: " + spelled)),
        rendered);
  }

  @Test
  void scalingChangesNoPod() throws Exception {
    assertEquals(render(NODES).replace("replicas: 3", "replicas: 9"), render(NODES, "--set=replicas=9"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      replicas=2                          | replicas
      replica=5                           | replica
      founders=4                          | founders
      founders=5                          | replicas must be at least founders
      auth.password=secret                | password
      auth.existingSecret=                | existingSecret
      resources.limits.memory=null        | memory
      persistence.size=20                 | size
      config.gc.retention=1m              | config
      config.server\\.requirepass=secret  | server.requirepass is set by the chart
      tikv.enabled=true                   | tikv.allowAnonymous
      sentinel.passwordKey=key            | needs sentinel.enabled
      extraVolumes[0].name=data           | used by the chart
      backup.enabled=true                 | set either s3 or existingClaim
      backup.s3=/backups                  | s3
      backup.fullEvery=daily              | fullEvery
      backup.incrementalEvery=5m          | needs fullEvery
      """)
  void aBadValueIsRefusedByName(String value, String named) throws IOException {
    Installed.orSkip(PeerProgram.HELM);
    String refusal = assertThrows(TrialFailed.class, () -> render("--set=" + value)).getMessage();
    assertTrue(refusal.contains(named), refusal);
  }

  @Test
  void theTrialNamesEachMissingProgramWithItsPackage() {
    List<String> missing = KubernetesCommand.missingPrograms(List.of());
    assertTrue(missing.contains("kube-apiserver on the PATH (conda-forge: kubernetes-server)"), missing::toString);
  }

  private static String render(String... options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Installed.orSkip(PeerProgram.HELM).toString(), "template",
        "--kubeconfig=/dev/null", "--kube-version=1.34.0", "vertikv", CHART.toString()));
    command.addAll(List.of(options));
    return Executables.output(command);
  }
}
