package io.vertikv.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.config.setting.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigReaderTest {
  private static final long GIB = 1L << 30;
  private static final Machine MACHINE = new Machine(8, 16 * GIB, 4 * GIB);

  @TempDir
  private Path folder;

  @Test
  void aFlagWinsOverTheEnvironmentThatOverTheFileAndThatOverTheDefault() throws IOException {
    Path file = write("port = 1001, admin-port = 1002, node-port = 1003");
    Map<String, String> environment = Map.of("VERTIKV_PORT", "2001", "VERTIKV_ADMIN_PORT", "2002");
    EffectiveConfig config = read(Map.of("port", "3001"), environment, file);
    assertEquals(3001, config.node().listen().port());
    assertEquals(2002, config.node().listen().adminPort());
    assertEquals(1003, config.node().listen().nodePort());
    assertEquals("127.0.0.1", config.node().listen().bind());
    assertEquals(List.of("--port", "VERTIKV_ADMIN_PORT", file + ": 1", "default"),
        List.of(reason(config, "port"), reason(config, "admin-port"), reason(config, "node-port"),
            reason(config, "bind")));
  }

  @Test
  void everySettingCanComeFromFlagEnvironmentAndFile() throws IOException {
    for (Setting<?> setting : NodeConfig.settings()) {
      String text = setting.defaultText();
      Path file = write(setting.path() + " = \"" + text + "\"");
      assertEquals(setting.flag(), reason(read(Map.of(setting.path(), text)), setting.path()).replace(", auto", ""));
      assertEquals(setting.variable(),
          reason(read(Map.of(), Map.of(setting.variable(), text), null), setting.path()).replace(", auto", ""));
      assertEquals(file + ": 1", reason(read(Map.of(), Map.of(), file), setting.path()).replace(", auto", ""));
    }
  }

  @ParameterizedTest(name = "{0} = {1}")
  @CsvSource(delimiter = '|', quoteCharacter = '~',
      textBlock = """
          port                 | 65536      | must be a whole number from 0 to 65535
          port                 | -1         | must be a whole number from 0 to 65535
          port                 | six        | must be a whole number from 0 to 65535
          port                 | 6379.5     | must be a whole number from 0 to 65535
          port                 | 99999999999999999999 | must be a whole number from 0 to 65535
          bind                 | a b        | must be a host name or address
          sync                 | sometimes  | must be one of always, interval, never
          data                 | ~~         | must be the path of a folder
          cluster              | My Cluster | must be 1 to 63 lower-case letters, digits and hyphens, beginning with a letter or digit
          join                 | nowhere    | must be at most 64 values separated by commas, each host:port or [address]:port
          roles                | king       | must be at most 4 values separated by commas, each one of all, gateway
          limits.bulk-length   | 65MiB      | must be a size from 1KiB to 64MiB, such as 512KiB or 16MiB
          limits.bulk-length   | 16m        | must be a size from 1KiB to 64MiB, such as 512KiB or 16MiB
          limits.bulk-length   | -1         | must be a size from 1KiB to 64MiB, such as 512KiB or 16MiB
          limits.bulk-length   | 999999999999999GiB | must be a size from 1KiB to 64MiB, such as 512KiB or 16MiB
          gc.interval          | 5          | must be a time from 100ms to 1h with its unit, such as 250ms or 10s
          gc.interval          | 2h         | must be a time from 100ms to 1h with its unit, such as 250ms or 10s
          server.event-loops   | 0          | must be auto or a whole number from 1 to 256
          memory.block-cache   | lots       | must be auto or a size from 8MiB to 4096GiB, such as 512KiB or 16MiB
          server.transport     | kqueue     | must be one of auto, epoll, nio
          store.labels         | zone       | must be at most 16 values separated by commas, each name=value, both 1 to 63 of A-Z a-z 0-9 . _ / : -
          """)
  void aBadValueIsRefusedWithNameValueAndWhatIsAllowed(String path, String text, String allowed) {
    String flag = "--" + path.replace('.', '-');
    assertEquals(List.of(path + " = " + text + " (" + flag + "): " + allowed), problems(Map.of(path, text)));
  }

  @ParameterizedTest(name = "{0} = {1}")
  @CsvSource({"logging.level,WARN,warn", "sync,Always,always", "roles,ALL,all", "server.transport,NIO,nio",
      "tls.auth-clients,Optional,optional", "tls.auth-clients,False,no", "tls.cluster,NO,false",
      "server.cluster-mode,TRUE,true", "server.cluster-mode,Yes,true", "server.event-loops,AUTO,4",
      "memory.memtables,Auto,64MiB", "memory.block-cache,2GB,2GiB", "memory.block-cache,2gb,2GiB",
      "memory.block-cache,2Gi,2GiB", "gc.interval,5S,5s"})
  void wordsAndUnitsAreTakenInAnyLetterCaseFromEverywhere(String path, String text, String value) throws IOException {
    String variable = NodeConfig.settings().stream().filter(each -> each.path().equals(path)).findFirst().orElseThrow()
        .variable();
    for (EffectiveConfig config : List.of(read(Map.of(path, text)), read(Map.of(), Map.of(variable, text), null),
        read(Map.of(), Map.of(), write(path + " = " + text)))) {
      assertEquals(value, config.values().stream().filter(each -> each.setting().path().equals(path)).findFirst()
          .orElseThrow().shown());
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|',
      textBlock = """
          prot = 1                        | unknown setting prot (FILE: 1); did you mean port?
          limits { bulk-lenght = 1 }      | unknown setting limits.bulk-lenght (FILE: 1); did you mean limits.bulk-length?
          server = 5                      | unknown setting server (FILE: 1); `vertikv config --reference` lists them all
          port { number = 5 }             | unknown setting port.number (FILE: 1); `vertikv config --reference` lists them all
          join = [a, b]                   | join = a,b (FILE: 1): must be at most 64 values separated by commas, each host:port or [address]:port
          """)
  void theFileIsHeldToTheSameRules(String content, String problem) throws IOException {
    Path file = write(content);
    assertEquals(List.of(problem.replace("FILE", file.toString())),
        assertThrows(ConfigRefused.class, () -> read(Map.of(), Map.of(), file)).problems());
  }

  @Test
  void aFileThatCannotBeReadOrParsedIsRefused() throws IOException {
    Path missing = folder.resolve("missing.conf");
    assertEquals(List.of("config = " + missing + ": must be a file that can be read"),
        assertThrows(ConfigRefused.class, () -> read(Map.of(), Map.of(), missing)).problems());
    Path broken = write("port = [");
    String problem = assertThrows(ConfigRefused.class, () -> read(Map.of(), Map.of(), broken)).getMessage();
    assertTrue(problem.startsWith("config = " + broken + ": "), problem);
  }

  @Test
  void aNodeOfAClusterSaysWhereItIsReached() {
    Map<String, String> three = Map.of("join", "127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7001", "node-port", "7001");
    NodeConfig node = read(three, Map.of(), null).node();
    assertEquals(List.of("127.0.0.1:7001", "127.0.0.1:7002"), node.cluster().join());
    assertEquals(2, node.cluster().founderCount());
    assertTrue(node.cluster().foundersListed());
    assertEquals(List.of(8001, 9001), List.of(node.discoveryPort(), node.busPort()));
    Map<String, String> without = new HashMap<>(three);
    without.put("node-port", "0");
    assertEquals(List.of("node-port = 0: must be from 1 to 65535 in a cluster, because other nodes connect to it"),
        problems(without));
    without.put("node-port", "64900");
    assertEquals(List.of("discovery.port = 0: would follow node-port to 65900; must be set, from 1 to 65535"),
        problems(without));
    without.put("discovery.port", "6379");
    without.put("discovery.bus-port", "6380");
    assertEquals(List.of("discovery.port = 6379, discovery.bus-port = 6380: must differ from each other and from port, "
        + "admin-port and node-port"), problems(without));
  }

  @Test
  void withAHeadlessServiceJoinSaysWhichPodsMayFound() {
    ClusterConfig cluster = read(Map.of("discovery.mode", "kubernetes", "discovery.kubernetes-service", "kv", "join",
        "kv-0.kv:16379,kv-1.kv:16379,kv-2.kv:16379", "bind", "0.0.0.0"), Map.of(), null).node().cluster();
    assertTrue(cluster.foundersListed());
    assertEquals(3, cluster.founderCount());
  }

  @Test
  void theNameOfAStoreCannotBeTakenForAnId() {
    assertEquals("1kv-0", read(Map.of("store.name", "1kv-0"), Map.of(), null).node().store().name());
    for (String bad : List.of("3", "-a", "a b", "a".repeat(254)))
      assertEquals(1, problems(Map.of("store.name", bad)).size(), bad);
  }

  @Test
  void allProblemsAreToldTogether() throws IOException {
    Path file = write("prot = 1, sync = foo");
    assertEquals(3,
        assertThrows(ConfigRefused.class, () -> read(Map.of("port", "x"), Map.of(), file)).problems().size());
  }

  @Test
  void anUnknownVariableIsRefusedButNotTheLaunchersOrThoseOfKubernetes() {
    ConfigRefused refused = assertThrows(ConfigRefused.class, () -> read(Map.of(), Map.of("VERTIKV_PROT", "1"), null));
    assertEquals(List.of("unknown setting VERTIKV_PROT (VERTIKV_PROT); did you mean port?"), refused.problems());
    Map<String, String> harmless = Map.of("VERTIKV_HEAP", "2g", "VERTIKV_PORT", "tcp://10.0.0.1:6379",
        "VERTIKV_SERVICE_HOST",
        "10.0.0.1", "VERTIKV_PORT_6379_TCP_ADDR", "10.0.0.1", "VERTIKV_SERVICE_PORT_REDIS", "6379", "PATH", "/bin");
    assertEquals(6379, read(Map.of(), harmless, null).node().listen().port());
  }

  @ParameterizedTest(name = "{0} = {1}")
  @CsvSource(delimiter = '|',
      textBlock = """
          admin-port                 | 6379   | port = 6379, admin-port = 6379, node-port = 16379: must be three different ports
          join                       | a:1    | bind = 127.0.0.1: a:1 cannot reach this node there; set bind to an address of this machine, or to 0.0.0.0
          join                       | ::1:1  | join = ::1:1 (--join): must be at most 64 values separated by commas, each host:port or [address]:port
          join                       | [::1]:70000 | join = [::1]:70000: the port must be from 1 to 65535
          founders                   | 3      | founders = 3: must be 0 or at least the number of nodes in join, which is 0
          discovery.mode             | multicast | founders = 0: must be from 1 to 64 unless join lists the founders
          discovery.mode             | kubernetes | discovery.kubernetes-service = "": must name the service with discovery.mode = kubernetes
          roles                      | gateway | roles = gateway: needs a cluster to join; set join or discovery.mode
          log.total-size             | 64MiB  | log.total-size = 64MiB: must be at least twice log.segment-size, which is 64MiB
          memory.block-cache         | 32MiB  | memory.memtables = 64MiB: must not exceed memory.block-cache = 32MiB
          limits.pipeline-bytes      | 8MiB   | limits.pipeline-bytes = 8MiB: must be at least limits.bulk-length, which is 16MiB
          limits.unauthenticated-bulk-length | 17MiB | limits.unauthenticated-bulk-length = 17MiB: must not be over limits.bulk-length, which is 16MiB
          store.labels               | zone=a,zone=b | store.labels = zone=a,zone=b: must name each label once
          """)
  void valuesThatDoNotFitTogetherAreRefused(String path, String text, String problem) {
    assertEquals(List.of(problem), problems(Map.of(path, text)));
  }

  @Test
  void autoFollowsTheMachine() {
    NodeConfig large = ConfigReader.read(ConfigSources.NONE, MACHINE).node();
    assertEquals(4, large.server().eventLoops());
    assertEquals(new MemoryConfig(4 * GIB, 64L << 20, 2 * GIB, 814L << 20, GIB, 45L << 20, GIB / 4), large.memory());
    NodeConfig small = ConfigReader.read(ConfigSources.NONE, new Machine(1, GIB / 2, GIB / 8)).node();
    assertEquals(1, small.server().eventLoops());
    assertEquals(new MemoryConfig(GIB / 8, GIB / 32, GIB / 16, 18L << 20, GIB / 32, 1 << 20, 8 << 20), small.memory());
  }

  @Test
  void aPasswordIsNeverShown() {
    EffectiveConfig config = read(Map.of("server.requirepass", "opensesame"));
    assertEquals("opensesame", config.node().server().requirepass());
    assertFalse((config.text() + config.node()).contains("opensesame"));
    String problem = problems(Map.of("server.requirepass", "open\nsesame")).getFirst();
    assertFalse(problem.contains("sesame"), problem);
  }

  @Test
  void theClusterSecretDefaultsToThePasswordAndIsNeverShown() {
    assertEquals(List.of(), read(Map.of()).node().cluster().secret().texts());
    assertEquals(List.of("p"), read(Map.of("server.requirepass", "p")).node().cluster().secret().texts());
    EffectiveConfig config = read(
        Map.of("server.requirepass", "p", "cluster-secret", "sesame2", "cluster-secret-previous", "sesame1"));
    assertEquals(List.of("sesame2", "sesame1"), config.node().cluster().secret().texts());
    assertFalse((config.text() + config.node()).contains("sesame"));
    assertTrue(problems(Map.of("cluster-secret-previous", "old")).getFirst().contains("must be empty unless"));
  }

  @Test
  void theCollectorIsAUrlAndItsHeadersAreNeverShown() {
    Map.of("http://c:4318", "http://c:4318/v1/traces", "https://[::1]/", "https://[::1]/v1/traces", "http://c/otlp",
        "http://c/otlp").forEach(
            (given, url) -> assertEquals(url, read(Map.of("tracing.endpoint", given)).node().tracing().url()));
    for (String bad : List.of("c:4318", "grpc://c", "http://user:password@c", "http://c:99999", "http://a..b"))
      assertEquals(1, problems(Map.of("tracing.endpoint", bad)).size(), bad);
    EffectiveConfig config = read(Map.of("tracing.headers", "x-key=sesame"));
    assertFalse((config.text() + config.node() + problems(Map.of("tracing.headers", "sesame"))).contains("sesame"));
  }

  @Test
  void openTelemetrysVariablesFillTheSettingsThatAreNotGiven() {
    Map<String, String> variables = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://c/otlp/\r", "OTEL_SDK_DISABLED", "",
        "OTEL_TRACES_SAMPLER", "parentbased_traceidratio", "OTEL_TRACES_SAMPLER_ARG", "0.25", "OTEL_PROPAGATORS", "b3",
        "OTEL_EXPORTER_OTLP_HEADERS", "key=sesame");
    EffectiveConfig config = read(Map.of(), variables, null);
    assertEquals("tracing to 'http://c/otlp/v1/traces' of one in 4", config.node().tracing().toString());
    assertEquals(List.of("OTEL_PROPAGATORS has no effect"), config.notes());
    assertFalse((config.text() + config.node()).contains("sesame"));
    assertEquals("tracing to 'http://d' of one in 7",
        read(Map.of("tracing.endpoint", "http://d", "tracing.one-in", "7"), variables, null).node().tracing()
            .toString());
    assertFalse(read(Map.of("tracing.endpoint", ""), variables, null).node().tracing().isOn());
    assertEquals("http://e",
        read(Map.of(), Map.of("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http://e"), null).node().tracing().url());
  }

  @Test
  void aVariableThatTurnsTracingOffIsNamedAndStopsNoNode() {
    Map.of("OTEL_SDK_DISABLED", "TRUE", "OTEL_TRACES_EXPORTER", "none", "OTEL_TRACES_SAMPLER", "always_off",
        "OTEL_EXPORTER_OTLP_PROTOCOL", "grpc", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http://user:sesame@c")
        .forEach((variable, text) -> {
          EffectiveConfig config = read(Map.of(), Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://c", variable, text),
              null);
          assertFalse(config.node().tracing().isOn(), variable);
          assertTrue(config.notes().getFirst().contains(variable), variable);
          assertFalse(config.text().contains("sesame"));
        });
  }

  @Test
  void whatIsPrintedReadsBackAsTheSameConfiguration() throws IOException {
    EffectiveConfig config = read(
        Map.of("data", "/a \"quoted\" folder", "limits.bulk-length", "1048577", "gc.interval", "1500ms"));
    EffectiveConfig again = read(Map.of(), Map.of(), write(config.text()));
    assertEquals(config.node(), again.node());
  }

  private EffectiveConfig read(Map<String, String> flags) { return read(flags, Map.of(), null); }

  private static EffectiveConfig read(Map<String, String> flags, Map<String, String> environment, Path file) {
    return ConfigReader.read(new ConfigSources(flags, environment, Optional.ofNullable(file)), MACHINE);
  }

  private List<String> problems(Map<String, String> flags) {
    return assertThrows(ConfigRefused.class, () -> read(flags)).problems();
  }

  private static String reason(EffectiveConfig config, String path) {
    return config.values().stream().filter(value -> value.setting().path().equals(path)).findFirst().orElseThrow()
        .reason();
  }

  private Path write(String content) throws IOException {
    return Files.writeString(folder.resolve("vertikv.conf"), content);
  }
}
