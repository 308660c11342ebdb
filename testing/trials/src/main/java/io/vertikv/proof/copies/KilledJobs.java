package io.vertikv.proof.copies;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.story.TwoSiteBank;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The part {@code kills}: a backup of running banks, and its restore into a new cluster, each as a {@link JobUnderKills}. */
final class KilledJobs {
  private static final int TIKV_KEYS = 1_000;
  private static final int TABLE_TRANSFERS_MIN = 10;

  private final CopyFixtures fixtures;
  private final CopiesReport report;

  KilledJobs(CopyFixtures fixtures) {
    this.fixtures = fixtures;
    report = fixtures.report();
  }

  void run() throws IOException, InterruptedException {
    SeededDump data = fixtures.data();
    CopiedCluster source = fixtures.takeLoaded();
    Path bucket = fixtures.newFolder("bucket");
    TwoSiteBank keyBank = new TwoSiteBank(source.redisPorts());
    try (MeteredS3 storage = new MeteredS3(bucket)) {
      long keyTransfers;
      long tableTransfers;
      try (keyBank; TableBank tableBank = new TableBank(source.sqlPorts(), source.login())) {
        keyBank.open();
        tableBank.open();
        writeTikvKeys(source);
        keyBank.awaitProgressAt(source.anyNode().redisPort());
        tableTransfers = tableBank.awaitTransfers(TABLE_TRANSFERS_MIN);
        keyTransfers = keyBank.acknowledged();
        new JobUnderKills(source, storage, report, data.bytes(), "writing the snapshot").run("backup", "create");
        keyBank.requireAllAt(source.anyNode().redisPort());
      }
      source.discard();
      CopiedCluster target = fixtures.start("restored", fixtures.plan().regions());
      new JobUnderKills(target, storage, report, data.bytes(), "loading the snapshot").run("restore");
      data.requireIn(target);
      requireTransfers("Redis keys", keyBank.auditAt(target.anyNode().redisPort()).transfers(), keyTransfers);
      requireTransfers("SQL tables", new TableBank(target.sqlPorts(), target.login()).audit(), tableTransfers);
      requireTikvKeys(target);
      report.say("the restored cluster has all %,d keys of the file, and %,d of TiKV", data.keys(), TIKV_KEYS);
      fixtures.leaveLoaded(target);
    }
    Folders.delete(bucket);
  }

  private void requireTransfers(String bank, long restored, long beforeBackup) {
    if (restored < beforeBackup)
      throw new TrialFailed(
          "the bank in " + bank + " has " + restored + " of the " + beforeBackup + " earlier transfers");
    report.say("the restored bank in %s is exact, with %d transfers", bank, restored);
  }

  private static Map<String, String> tikvKeys() {
    return IntStream.range(0, TIKV_KEYS).boxed().collect(Collectors.toMap(i -> "tikv:" + i, i -> "value " + i));
  }

  private static void writeTikvKeys(CopiedCluster cluster) throws IOException {
    try (ClusterLink link = cluster.link()) {
      long startTs = link.now();
      long commitTs = link.now();
      List<WriteCommand> commands = tikvKeys().entrySet().stream().map(key -> WriteCommand.of(WriteCommand.NO_DATABASE,
          "TIKV.SET", key.getKey(), key.getValue(), commitTs, "NEWEST", startTs, 0, 0, 0)).toList();
      for (RespReply reply : link.pipeline(commands)) Refusal.unless(reply);
    }
  }

  private static void requireTikvKeys(CopiedCluster cluster) throws IOException {
    Map<String, String> found = new HashMap<>();
    for (RespReply from = RespReply.bulk(""); !(from instanceof RespReply.Nil);) {
      List<RespReply> page = ReplyParts.items(cluster.call("TIKV.SCAN", ReplyParts.bytes(from), ""));
      List<RespReply> items = ReplyParts.items(page.getLast());
      for (int i = 0; i < items.size(); i += 2)
        found.put(ReplyParts.text(items.get(i)), ReplyParts.text(items.get(i + 1)));
      from = page.getFirst();
    }
    if (!found.equals(tikvKeys())) throw new TrialFailed("the " + found.size() + " restored keys of TiKV differ");
  }
}
