package io.vertikv.proof.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.pages.Terminal.Job;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command lines of the recipes as they stand there, with a node and a real Redis in place of the example hosts. */
@Tag("slow")
class RecipesTest {
  private static final String MIGRATION = "docs/start/migration.md";
  private static final String BACKUPS = "docs/operate/backups.md";
  private static final String OPERATIONS = "docs/operate/operations.md";
  private static final String SECURITY = "docs/operate/security.md";

  @TempDir
  private Path folder;
  private final List<AutoCloseable> opened = new ArrayList<>();
  private Terminal terminal;

  @BeforeEach
  void open() throws IOException {
    terminal = closeLater(new Terminal(folder));
    startNode();
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) each.close();
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.add(resource);
    return resource;
  }

  /** An empty one, for all later lines. */
  private void startNode() {
    RunningNode node = closeLater(RunningNode.start(Shape.BARE, Map.of()));
    terminal.use(node.port(), node.adminPort());
    name("node1", node.port());
  }

  private RedisProcess startRedis(String host, String... options) throws IOException, InterruptedException {
    RedisProcess redis = closeLater(RedisProcess.start(Installed.orSkip(PeerProgram.REDIS_7_2), options));
    name(host, redis.port());
    terminal.run("redis-cli -h " + host + " CONFIG SET repl-diskless-sync-delay 0");
    return redis;
  }

  private void name(String host, int port) {
    terminal.replace("-h " + host, "-p " + port);
    terminal.replace(host + ":6379", "127.0.0.1:" + port);
    terminal.replace(host + " 6379", "127.0.0.1 " + port);
  }

  private static List<String> lines(String page, String section) throws IOException {
    return Page.of(page).section(section).commands();
  }

  private void runOrStart(List<String> lines) throws IOException, InterruptedException {
    for (String line : lines) {
      if (line.startsWith("vertikv start")) terminal.start(line).await("Ready after", 1);
      else terminal.run(line);
    }
  }

  private String name() throws IOException, InterruptedException { return terminal.run("redis-cli HGET user:1 name"); }

  @Test
  void noRecipeIsLeftOut() throws IOException {
    assertEquals(List.of("Live migration", "Comparing the data", "Importing files", "Users", "Settings",
        "Migrating back to Redis"), Page.of(MIGRATION).sectionsWithCommands());
    assertEquals(List.of("Nightly backups", "Jobs", "Encryption", "After a mistake", "After a disaster"),
        Page.of(BACKUPS).sectionsWithCommands());
    assertEquals(List.of("Forming a cluster", "Growing a single node"), Page.of(OPERATIONS).sectionsWithCommands());
    assertEquals(lines(OPERATIONS, "Forming a cluster"), lines(OPERATIONS, "Growing a single node"));
    assertEquals(List.of("Users"), Page.of(SECURITY).sectionsWithCommands());
    for (String line : lines(OPERATIONS, "Forming a cluster"))
      assertTrue(lines("README.md", "Start").contains("bin/" + line), "ReadmeTest does not run " + line);
  }

  @Test
  void aRedisMovesIn() throws Exception {
    int redis = startRedis("old-redis").port();
    int sentinel = closeLater(RedisProcess.sentinel(Installed.orSkip(PeerProgram.REDIS_7_2))).port();
    terminal.replace("26379", sentinel);
    terminal.run("redis-cli -p 26379 SENTINEL MONITOR mymaster 127.0.0.1 " + redis + " 1");
    terminal.run("redis-cli -h old-redis HSET user:1 name ada");
    for (String line : lines(MIGRATION, "Live migration")) terminal.run(line);
    for (String line : lines(MIGRATION, "Comparing the data")) terminal.run(line);
    assertEquals("ada", name());
    assertEquals("OK", terminal.run("redis-cli SET after switch"));
  }

  @Test
  void filesAreImported() throws Exception {
    Path files = startRedis("old-redis", "--appendonly", "yes", "--appendfsync", "always").folder();
    terminal.run("redis-cli -h old-redis HSET user:1 name ada && redis-cli -h old-redis SAVE");
    terminal.run("cp -r " + files + "/dump.rdb " + files + "/appendonlydir .");
    terminal.run("cp dump.rdb shard1.rdb && gzip <dump.rdb >shard2.rdb.gz");
    for (String line : lines(MIGRATION, "Importing files")) {
      terminal.run("redis-cli FLUSHALL");
      terminal.run(line);
      assertEquals("ada", name(), line);
    }
  }

  @Test
  void usersKeepTheirPasswordsAndRules() throws Exception {
    startRedis("old-redis");
    terminal.run("redis-cli -h old-redis ACL SETUSER shop on '>secret' '~shop:*' +@all");
    ChaosPorts ports = ChaosPorts.free(1).getFirst();
    terminal.export("VERTIKV_PORT", ports.redis());
    terminal.export("VERTIKV_ADMIN_PORT", ports.admin());
    terminal.use(ports.redis(), ports.admin());
    runOrStart(lines(MIGRATION, "Users"));
    assertEquals("OK", terminal.run("REDISCLI_AUTH=secret redis-cli --user shop SET shop:a 1"));
    assertTrue(terminal.run("! REDISCLI_AUTH=secret redis-cli --user shop GET other").startsWith("NOPERM"));
  }

  @Test
  void aNodeStartsWithARedisConf() throws Exception {
    ChaosPorts ports = ChaosPorts.free(1).getFirst();
    Files.writeString(folder.resolve("redis.conf"), "port 6379\nrequirepass secret\nsave 900 1\n");
    terminal.replace("/etc/redis/", "");
    terminal.replace("/var/lib/", "");
    terminal.replace("6380", ports.redis());
    terminal.export("VERTIKV_ADMIN_PORT", ports.admin());
    terminal.export("VERTIKV_NODE_PORT", ports.node());
    runOrStart(lines(MIGRATION, "Settings"));
    assertTrue(terminal.run("! redis-cli -p 6380 PING").startsWith("NOAUTH"));
    assertEquals("PONG", terminal.run("REDISCLI_AUTH=secret redis-cli -p 6380 PING"));
  }

  @Test
  void theDataGoesBackToARedis() throws Exception {
    startRedis("new-redis");
    terminal.run("redis-cli HSET user:1 name ada");
    for (String line : lines(MIGRATION, "Migrating back to Redis")) {
      if (line.contains("new-redis INFO"))
        terminal.run("until " + line + " | grep master_link_status:up; do sleep 0.1; done");
      else terminal.run(line);
    }
    assertEquals("ada", terminal.run("redis-cli -h new-redis HGET user:1 name"));
    assertTrue(Files.size(folder.resolve("dump.rdb")) > 0);
  }

  @Test
  void backupsAreTakenAndRestored() throws Exception {
    terminal.replace("/backups", "backups");
    terminal.run("redis-cli HSET user:1 name ada");
    for (String line : lines(BACKUPS, "Nightly backups")) {
      if (!line.contains(" archive ")) {
        terminal.run(line);
        continue;
      }
      terminal.replace("2027-01-31T02:59:50Z", Instant.now());
      terminal.run("redis-cli HSET user:1 name mistake");
      Job archive = terminal.start(line);
      archive.await("changes", 1);
      archive.stop();
    }
    startNode();
    List<String> names = new ArrayList<>();
    for (String line : lines(BACKUPS, "After a disaster")) {
      terminal.run(line);
      names.add(name());
    }
    assertEquals(List.of("", "mistake", "ada"), names);
  }

  @Test
  void theNodesBackUpAndRestore() throws Exception {
    terminal.replace("/mnt/backups", folder.resolve("shared"));
    terminal.replace("s3://bucket/shop", folder.resolve("bucket"));
    terminal.run("redis-cli HSET user:1 name ada");
    for (String line : lines(BACKUPS, "Jobs")) {
      String printed = terminal.run(line);
      if (!line.contains("--detach")) continue;
      String follow = printed.lines().toList().getLast().replace("job ", "jobs follow ");
      terminal.replace("jobs follow ID", follow);
      assertTrue(terminal.run("vertikv backup " + follow).contains("full backup"));
      terminal.run("redis-cli HSET user:1 name mistake");
    }
    assertEquals("ada", name());
  }

  @Test
  void backupsAreEncryptedAndAMistakeIsUndone() throws Exception {
    Files.writeString(folder.resolve("backup.key"), "ab".repeat(32));
    terminal.replace("/encrypted", "encrypted");
    terminal.replace("/backups", "encrypted --encryption-key-file backup.key");
    terminal.run("redis-cli HSET user:1 name ada");
    for (String line : lines(BACKUPS, "Encryption")) terminal.run(line);
    terminal.replace("2027-01-31T02:59:50Z", Instant.now());
    terminal.run("redis-cli SET newer 1 && redis-cli DEL user:1");
    for (String line : lines(BACKUPS, "After a mistake")) terminal.run(line);
    assertEquals("ada", name());
    assertEquals("ada\n1", terminal.run("redis-cli -n 9 HGET user:1 name && redis-cli GET newer"));
  }

  /** placement.md has no list of the settings, and refers to this command. */
  @Test
  void ctlConfigPrintsEveryPlacementSettingWithItsDefaultAndBounds() throws Exception {
    String table = terminal.run("vertikv ctl config").replaceAll(" +", " ");
    String json = terminal.run("vertikv ctl config --json").replaceAll("\\s", "");
    for (PlacementSetting setting : PlacementSetting.values()) {
      String end = " " + setting.standard() + " " + setting.meaning();
      assertTrue(table.lines().map(String::strip)
          .anyMatch(line -> line.startsWith(setting.label() + " ") && line.endsWith(end)), setting + " in " + table);
      String bounds = "\"default\":" + setting.standard() + ",\"least\":" + setting.least() + ",\"most\":"
          + setting.most();
      assertTrue(json.contains(bounds), setting + " in " + json);
    }
  }

  @Test
  void usersAreMade() throws Exception {
    for (String line : lines(SECURITY, "Users")) assertEquals("OK", terminal.run(line));
    assertTrue(terminal.run("! redis-cli GET shop:a").startsWith("NOAUTH"));
    assertEquals("OK", terminal.run("REDISCLI_AUTH=secret redis-cli --user shop SET shop:a 1"));
    assertTrue(terminal.run("! REDISCLI_AUTH=secret redis-cli --user shop GET other").startsWith("NOPERM"));
  }
}
