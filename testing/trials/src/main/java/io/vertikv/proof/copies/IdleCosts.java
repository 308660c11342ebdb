package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.cluster.RegionScale;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The part {@code idle}: what a lease and a waiting consumer cost with few and with many regions; a backup and a restore of the many. */
final class IdleCosts {
  private static final int FEW_REGIONS = 16;
  private static final String LEASE = "idle-consumer";
  private static final String MARK = "idle-mark";
  private static final int BLOCK_MILLIS = 1_000;
  /** Longer than a region stays awake after its last request. */
  private static final int QUIET_SECONDS = 5;
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String COMMIT_INDEX = "vertikv_raft_commit_index{";

  /** The entries of all Raft groups, each counted once; and the Raft messages and requests between the nodes. */
  private record RaftWork(double entries, double messages, long nanos) {
    RaftWork perSecondSince(RaftWork before) {
      double seconds = (nanos - before.nanos) / 1e9;
      return new RaftWork((entries - before.entries) / seconds, (messages - before.messages) / seconds, nanos);
    }
  }

  /** Waits for changes, and renews its lease after each reply. */
  private static final class WaitingConsumer {
    private final ClusterLink link;
    private long positionTs;
    private int renewals;

    WaitingConsumer(ClusterLink link) throws IOException {
      this.link = link;
      positionTs = LeaseKeeper.create(link, LEASE, Duration.ofHours(1), RetentionLease.Kind.CHANGES);
    }

    /** Returns whether commits have arrived. */
    boolean read() throws IOException {
      List<RespReply> reply = ReplyParts.items(link.call("CHANGES", positionTs, "BLOCK", BLOCK_MILLIS));
      positionTs = ReplyParts.integer(reply.getFirst());
      link.call("RETENTION", "RENEW", LEASE, positionTs);
      renewals++;
      return !ReplyParts.items(reply.get(1)).isEmpty();
    }

    void waitFor(int seconds) throws IOException {
      for (long beganNanos = System.nanoTime(); CopiesReport.secondsSince(beganNanos) < seconds;)
        if (read()) throw new TrialFailed("the consumer has got a commit, in a cluster without writes");
    }
  }

  private final CopyFixtures fixtures;
  private final CopiesReport report;

  IdleCosts(CopyFixtures fixtures) {
    this.fixtures = fixtures;
    report = fixtures.report();
  }

  void run(int manyRegions) throws IOException, InterruptedException {
    fixtures.discardLoaded();
    CopiedCluster few = fixtures.start("few-regions", FEW_REGIONS);
    RaftWork small = measure(few);
    few.discard();
    CopiedCluster many = fixtures.start("many-regions", manyRegions);
    RaftWork large = measure(many);
    report.judge(CopyFigure.IDLE_ENTRIES, large.entries / small.entries);
    report.judge(CopyFigure.IDLE_MESSAGES, large.messages / small.messages);
    backUpAndRestore(many);
    many.discard();
  }

  /** The result includes what the cluster does without the consumer, because a difference of two such small rates is mostly noise. */
  private RaftWork measure(CopiedCluster cluster) throws IOException, InterruptedException {
    int seconds = fixtures.plan().seconds();
    TimeUnit.SECONDS.sleep(QUIET_SECONDS);
    RaftWork before = count(cluster);
    TimeUnit.SECONDS.sleep(seconds);
    RaftWork alone = count(cluster).perSecondSince(before);
    try (ClusterLink link = cluster.link()) {
      WaitingConsumer consumer = new WaitingConsumer(link);
      consumer.waitFor(QUIET_SECONDS);
      before = count(cluster);
      int renewalsBefore = consumer.renewals;
      consumer.waitFor(seconds);
      RaftWork work = count(cluster).perSecondSince(before);
      report.say(
          "each second: %.1f entries and %.1f messages alone; %.1f and %.1f with the consumer, which renewed %d times",
          alone.entries, alone.messages, work.entries, work.messages, consumer.renewals - renewalsBefore);
      link.call("SET", MARK, 1);
      if (!Poll.until(PATIENCE, 0, consumer::read)) throw new TrialFailed("the waiting consumer does not get a write");
      link.call("RETENTION", "DROP", LEASE);
      return work;
    }
  }

  private static RaftWork count(CopiedCluster cluster) throws IOException, InterruptedException {
    double entries = 0;
    double messages = 0;
    for (ChaosNode node : cluster.nodes()) {
      try (AdminPort admin = node.admin()) {
        String metrics = admin.page("/metrics");
        if (!metrics.contains(COMMIT_INDEX)) throw new TrialFailed("/metrics lacks the commit indexes");
        entries += metrics.lines().filter(line -> line.startsWith(COMMIT_INDEX))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
        messages += RegionScale.messagesSent(metrics);
      }
    }
    // Each node has a replica of every group.
    return new RaftWork(entries / CopiedCluster.NODES, messages, System.nanoTime());
  }

  private void backUpAndRestore(CopiedCluster cluster) throws IOException, InterruptedException {
    SeededDump data = fixtures.smallData();
    report.say("%s", cluster.importFile(data).lastLine());
    report.say("by the client: %s", cluster.tool("backup", "create", fixtures.newFolder("client-backup")).lastLine());
    cluster.call("DEL", MARK);
    Path storage = fixtures.newFolder("backup");
    report.say("by the nodes: %s",
        cluster.tool("backup", "create", storage, "--on-nodes", "--cpu-percent", 100).lastLine());
    cluster.call("SET", MARK, 2);
    report.say("%s", cluster.tool("restore", storage, "--on-nodes", "--replace").lastLine());
    if (cluster.call("GET", MARK) instanceof RespReply.Bulk)
      throw new TrialFailed("the restore has not replaced the data");
    data.requireIn(cluster);
    report.say("the restored cluster has every key");
  }
}
