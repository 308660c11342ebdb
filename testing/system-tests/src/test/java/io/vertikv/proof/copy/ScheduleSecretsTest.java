package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The keys of a schedule, which are encrypted with the cluster secret, while that secret changes. */
@Timeout(180)
@Tag("slow")
class ScheduleSecretsTest {
  private static final String KEY = "ab".repeat(32);

  @TempDir
  private Path folder;

  private RunningNode start(String secret, String previous) {
    return RunningNode.start(Shape.BARE, Map.of("data", folder.resolve("data").toString(), "sync", "always",
        "cluster-secret", secret, "cluster-secret-previous", previous));
  }

  private static String latestJob(JobClient jobs) throws IOException { return jobs.list().getFirst().getString("id"); }

  @Test
  void aScheduleKeepsItsKeysWhenTheOldSecretIsGone() throws IOException {
    Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    RespReply exported;
    try (RunningNode node = start("the old secret", ""); ClusterLink link = new ClusterLink(new LocalServer(node))) {
      new JobClient(link).schedule(folder.resolve("backups").toString(),
          Map.of("full-every", "10", "keep", "2", "encryption-keys", KEY), report);
      exported = link.call("JOB", "EXPORT-SCHEDULE");
    }
    try (RunningNode node = start("the new secret", "the old secret");
        ClusterLink link = new ClusterLink(new LocalServer(node))) {
      // The keys are encrypted anew before the node submits a job.
      JobClient jobs = new JobClient(link);
      String before = latestJob(jobs);
      MoveTrial.await(() -> !latestJob(jobs).equals(before));
    }
    try (RunningNode node = start("the new secret", ""); ClusterLink link = new ClusterLink(new LocalServer(node))) {
      assertArrayEquals(ReplyParts.bytes(exported), ReplyParts.bytes(link.call("JOB", "EXPORT-SCHEDULE")));
    }
  }
}
