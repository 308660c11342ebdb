package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.tools.Main;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restores as jobs, with real nodes and the command line. */
class BackupJobTest {
  private static final int KEYS = 20_000;
  /** With these, the value continues over three files. */
  private static final int LARGE_ELEMENTS = 400;
  private static final int ELEMENT_BYTES = 100_000;
  private static final String KEY = "5e5a3e".repeat(10) + "5e5a";

  @TempDir
  private Path folder;

  private static ToolRun backup(Object... words) { return ToolRun.of(new BackupCommand(), words); }

  private static String idIn(ToolRun detached) {
    detached.expect(0, "job ");
    return detached.output().lines().findFirst().orElseThrow().substring("job ".length());
  }

  @Test
  void onlyAnAdministratorNamesATargetAndTheJobShowsNoSecret() throws IOException {
    Path keys = Files.writeString(folder.resolve("key"), KEY);
    Path storage = folder.resolve("backups");
    try (BackedUpNode node = new BackedUpNode()) {
      node.run("SET a 1", "RAW.SET r 1", "ACL SETUSER narrow on nopass ~* +@all -acl|setuser",
          "CONFIG SET slowlog-log-slower-than 0");
      node.backUp(storage, "--on-nodes", "--user", "narrow").expect(1, "needs +@all ~*");
      node.backUp(Path.of("relative"), "--on-nodes").expect(2, "absolute");
      node.backUp(storage, "--detach").expect(2, "need --on-nodes");
      for (String outcome : List.of("full backup", "changes")) {
        node.run("INCR a");
        node.backUp(storage, "--on-nodes", "--incremental", "--encryption-key-file", keys).expect(0, outcome);
      }
      List<String> contents = node.contents();
      assertFalse((node.run("JOB LIST") + node.run("SLOWLOG GET -1")).contains(KEY));
      node.restore(storage, "--on-nodes").expect(1, "has encrypted backups");
      node.restore(storage, "--on-nodes", "--encryption-key-file", keys).expect(1, "the cluster has keys");
      node.run("SET b 1");
      node.restore(storage, "--on-nodes", "--encryption-key-file", keys, "--replace").expect(0,
          "2 keys, then 1 commands");
      assertEquals(contents, node.contents());
      backup("verify", storage, "--encryption-key-file", keys).expect(0, "2 sets are whole");
    }
  }

  @Test
  @Tag("slow")
  void threeNodesBackUpToS3AndRestoreWhileAWorkingNodeIsKilled() throws IOException, InterruptedException {
    FakeS3.useTestCredentials();
    try (FakeS3 s3 = new FakeS3();
        ChaosCluster cluster = ChaosCluster.of(Shape.OPEN.withoutLease(), 3, Main.class, folder,
            List.of("--sync", "never"))) {
      cluster.start();
      RedisServer server = MoveTrial.local(cluster.node(0).redisPort());
      List<Object> address = List.of("-p", cluster.node(0).redisPort());
      List<Object> job = List.of(FakeS3.BUCKET + "b", "--on-nodes", "--send-credentials", "--s3-endpoint",
          s3.endpoint(),
          "--s3-region", "eu-test-1", "--cpu-percent", 100, "-p", cluster.node(0).redisPort());
      fill(server);
      List<String> contents = contents(server);

      s3.fault = request -> request.getRequestURI().getPath().contains("/part-")
          && request.getRequestMethod().equals("PUT")
          && FakeS3.refuse(request, 403, "AccessDenied", "Access Denied");
      BackupRun.start("create", job).expect(1, "AccessDenied");
      assertEquals(Set.of(), s3.objects.keySet());
      assertEquals(Map.of(), leases(server));

      s3.fault = killingAtFirstPart(cluster.node(2), "PUT");
      String id = idIn(backup(Stream.concat(Stream.of("create", "--detach"), job.stream()).toArray()));
      BackupRun.start("jobs", "follow", id, address).expect(0, "full backup");
      assertFalse(cluster.node(2).isUp());
      cluster.node(2).start();
      cluster.node(2).awaitReady();

      s3.fault = killingAtFirstPart(cluster.node(1), "GET");
      BackupRun.start("restore", job, "--replace").expect(0, "restored as of");
      assertFalse(cluster.node(1).isUp());
      assertEquals(contents, contents(server));
      assertEquals(Map.of(), leases(server));
      BackupRun.start("jobs", "list", address).expect(0, "AccessDenied");
    }
  }

  /** All requests for parts wait until the node is dead. */
  private static FakeS3.Fault killingAtFirstPart(ChaosNode node, String method) {
    return request -> {
      if (!request.getRequestMethod().equals(method) || !request.getRequestURI().getPath().contains("/part-"))
        return false;
      synchronized (node) {
        try {
          if (node.isUp()) node.kill();
        } catch (InterruptedException interrupted) {
          throw ClusterLink.interrupted();
        }
      }
      return false;
    };
  }

  private static void fill(RedisServer server) throws IOException {
    MoveTrial.fill(server, KEYS);
    try (ClusterLink link = new ClusterLink(server)) {
      for (int i = 0; i < LARGE_ELEMENTS; i++) link.call("RPUSH", "large", i + "x".repeat(ELEMENT_BYTES));
      link.call("RAW.SET", "raw", "value");
      link.call("TIKV.SET", "tikv", "value", 2, "NEWEST", 1, 0, 0, 0);
    }
  }

  private static Map<String, Long> leases(RedisServer server) throws IOException {
    try (ClusterLink link = new ClusterLink(server)) {
      return LeaseKeeper.all(link);
    }
  }

  /** The large list is compared by its elements, because a copy may cut it into other parts. */
  private static List<String> contents(RedisServer server) throws IOException {
    List<String> lines = new ArrayList<>();
    try (ClusterLink link = new ClusterLink(server);
        LeaseKeeper lease = LeaseKeeper.create(server, "contents", LeaseKeeper.SHORT, RetentionLease.Kind.SNAPSHOT)) {
      PastReader.snapshot(link, lease.ts(), PastReader.ALL,
          page -> page.commands().stream().filter(command -> !command.text(1).equals("large"))
              .forEach(
                  command -> lines.add(command.text(1) + command.words().stream().map(Arrays::hashCode).toList())));
      for (RespReply element : ReplyParts.items(link.call("LRANGE", "large", 0, -1)))
        lines.add(Integer.toString(Arrays.hashCode(ReplyParts.bytes(element))));
    }
    return lines;
  }
}
