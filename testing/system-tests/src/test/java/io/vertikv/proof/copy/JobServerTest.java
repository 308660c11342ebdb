package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.proof.run.NodeProcess;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which server of S3 gets a job's credentials, if the node's environment names another than the operator's. Both are on loopback. */
@Timeout(180)
@Tag("slow")
class JobServerTest {
  private static final String TEMPORARY = "credentials of this job are temporary";

  @TempDir
  private Path home;
  private int port;

  /** In a process of its own, whose environment has nothing else for the SDK. */
  private ToolRun backup(Map<String, String> environment, String words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Duser.home=" + home, "-cp", System.getProperty("java.class.path"),
        Main.class.getName(), "backup"));
    command.addAll(List.of((words + " --send-credentials --cpu-percent 100 -p " + port).split(" ", -1)));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(
        Map.of("AWS_EC2_METADATA_DISABLED", "true", "AWS_ACCESS_KEY_ID", "operator", "AWS_SECRET_ACCESS_KEY",
            "secret"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new ToolRun(process.waitFor(), said);
    } finally {
      process.destroyForcibly();
    }
  }

  private static void assertSignedFor(String region, FakeS3 server) {
    assertEquals(List.of("operator " + region), server.authorizations.stream()
        .map(header -> header.replaceFirst(".*Credential=(\\w+)/\\d+/([^/]+)/.*", "$1 $2")).distinct().toList());
    server.authorizations.clear();
  }

  @Test
  void nodesUseTheOperatorsServerAndRegionOrRefuse() throws IOException, InterruptedException {
    try (FakeS3 ofOperator = new FakeS3();
        FakeS3 ofNode = new FakeS3();
        NodeProcess node = NodeProcess.launch(Main.class,
            List.of("-Xmx512m", "-Duser.home=" + home, "-Daws.endpointUrlS3=" + ofNode.endpoint(),
                "-Daws.ignoreConfiguredEndpointUrls=false", "-Daws.region=of-node-1", "-Daws.disableEc2Metadata=true"),
            home.resolve("data"), home.resolve("node.log"), List.of("--sync", "never"))) {
      port = node.awaitPort();
      String create = "create " + FakeS3.BUCKET + "b --on-nodes";
      String schedule = "schedule " + FakeS3.BUCKET + "b --full-every 1d --keep 1";
      for (String order : List.of(create, schedule)) backup(Map.of(), order).expect(1, "give --s3-endpoint");

      Path config = Files.writeString(home.resolve("config"), """
          [profile other]
          region = of-profile-1
          services = own
          [services own]
          s3 =
            endpoint_url = %s
          """.formatted(ofOperator.endpoint()));
      ToolRun lasting = backup(Map.of("AWS_PROFILE", "other", "AWS_CONFIG_FILE", config.toString()), create);
      lasting.expect(0, "full backup");
      assertFalse(lasting.output().contains(TEMPORARY));
      assertSignedFor("of-profile-1", ofOperator);

      ToolRun detached = backup(Map.of("AWS_ENDPOINT_URL", ofOperator.endpoint(), "AWS_DEFAULT_REGION", "of-shell-1",
          "AWS_SESSION_TOKEN", "token"), "restore " + FakeS3.BUCKET + "b --on-nodes --detach");
      detached.expect(0, TEMPORARY);
      String id = detached.output().replaceFirst("(?ms).*^job (\\w+)$.*", "$1");
      BackupRun.start("jobs", "follow", id, "-p", port).expect(0, TEMPORARY).expect(0, "restored as of");
      assertSignedFor("of-shell-1", ofOperator);
      assertEquals(List.of(), ofNode.authorizations);
    }
  }
}
