package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.proof.run.NodeProcess;
import io.vertikv.tools.Main;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A schedule with encrypted backups in a bucket, beside which its heartbeat is a plain file. */
@Timeout(120)
@Tag("slow")
class EncryptedScheduleTest {
  @TempDir
  private Path folder;

  /** An embedded node has no client for S3. */
  private NodeProcess node(String log) throws IOException {
    return NodeProcess.launch(Main.class,
        List.of("-Xmx512m", "-Duser.home=" + folder, "-Daws.accessKeyId=test", "-Daws.secretAccessKey=test-secret",
            "-Daws.region=eu-test-1", "-Daws.disableEc2Metadata=true"),
        folder.resolve("data"), folder.resolve(log), List.of());
  }

  private static String run(int port, Object... words) throws IOException {
    try (ClusterLink link = new ClusterLink(new RedisServer(LocalServer.HOST, port, "", "", null))) {
      return ReplyParts.text(link.call(words));
    }
  }

  private static List<String> heartbeats(FakeS3 s3) {
    return s3.objects.keySet().stream().filter(name -> name.startsWith("prod/schedule/heartbeat-")).toList();
  }

  @Test
  void theHistoryGoesOnAfterARestartAlsoIfTheHeartbeatHasExpired() throws IOException, InterruptedException {
    FakeS3.useTestCredentials();
    try (FakeS3 s3 = new FakeS3()) {
      List<Object> storage = List.of(FakeS3.BUCKET + "prod", "--s3-endpoint", s3.endpoint(), "--encryption-key-file",
          Files.writeString(folder.resolve("key"), "ab".repeat(32)));
      try (NodeProcess node = node("first.log")) {
        int port = node.awaitPort();
        run(port, "SET", "k", 1);
        BackupRun.start("schedule", storage, "-p", port, "--full-every", "1d", "--incremental-every", "10s",
            "--keep", 2, "--cpu-percent", 100).expect(0, "");
        MoveTrial.await(() -> BackupRun.start("jobs", "list", "-p", port).expect(0, "").said()
            .contains("full backups stay") && !heartbeats(s3).isEmpty());
        node.kill();
      }
      List<String> heartbeats = heartbeats(s3);
      assertEquals(1, heartbeats.size());
      s3.objects.remove(heartbeats.getFirst());
      try (NodeProcess node = node("second.log")) {
        int port = node.awaitPort();
        MoveTrial.await(() -> heartbeats(s3).equals(heartbeats));
        run(port, "SET", "k", 2);
        BackupRun.start("create", storage, "-p", port, "--incremental").expect(0, "changes");
        BackupRun.start("unschedule", "-p", port).expect(0, "has ended");
        String list = BackupRun.start("list", storage).expect(0, "was restarted").said();
        assertFalse(list.contains("-fork-"), list);
        run(port, "SET", "k", 3);
        BackupRun.start("restore", storage, "-p", port, "--replace").expect(0, "restored as of");
        assertEquals("2", run(port, "GET", "k"));
      }
    }
  }
}
