package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.tools.compare.CompareCommand;
import io.vertikv.tools.load.ImportCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Search indexes, suggestions and the labels of time series in the change feed and in every kind of copy, between two nodes with many regions. */
@Tag("slow")
@Timeout(180)
class SearchCopiesTest {
  private static final int DOCUMENTS = 40;

  @TempDir
  private static Path saved;
  @AutoClose
  private static BackedUpNode source;
  @AutoClose
  private static BackedUpNode target;
  @TempDir
  private Path folder;

  /** The source has a region that begins at the catalog of database 0. */
  @BeforeAll
  static void start() throws IOException {
    source = new BackedUpNode(Shape.OPEN, Map.of("replication.rdb-file", saved.resolve("dump.rdb").toString()));
    target = new BackedUpNode(Shape.OPEN, Map.of());
    source.ctl("rules", "set", "last", "--slots", "15360-16383", "--replicas", 1).expect(0);
    MoveTrial.await(() -> ReplyParts.items(source.call(0, "SNAPSHOT", "CURSORS")).size() > Shape.OPEN.regions());
  }

  @BeforeEach
  void empty() throws IOException {
    source.call(0, "FLUSHALL");
    target.call(0, "FLUSHALL");
  }

  /** Database 2 has only an index. */
  private static void fill() throws IOException {
    source.run("FT.CREATE books PREFIX 1 book: SCHEMA title TEXT", "FT.ALIASADD a books",
        "FT.ALIASADD z books", "FT.ALTER books SCHEMA ADD year NUMERIC", "FT.SUGADD titles emma 2 PAYLOAD 7");
    for (int i = 0; i < DOCUMENTS; i++) source.call(0, "HSET", "book:" + i, "title", "story " + i, "year", i);
    source.call(2, "FT.CREATE", "empty", "SCHEMA", "kind", "TAG");
    source.call(0, "PING");
  }

  private static void change() throws IOException {
    source.run("FT.CREATE years PREFIX 1 book: SCHEMA year NUMERIC", "FT.ALIASUPDATE z years",
        "FT.ALTER books SCHEMA ADD kind TAG", "HSET book:1 kind novel", "FT.SUGADD titles emil 1",
        "TS.ADD sales 1 2 LABELS shop old", "TS.ALTER sales LABELS shop main");
  }

  private static ToolRun compare(int port, Object... options) {
    return ToolRun.of(new CompareCommand(), Stream.concat(
        Stream.of(source.server(), LocalServer.HOST + ":" + port, "--rechecks", 0, "--leave-out", "users"),
        Stream.of(options)).toArray());
  }

  private static void assertCopied() throws IOException {
    compare(target.running().port()).expect(0, " 0 differences");
    target.call(0, "PING");
    assertEquals("[1, book:7]", target.run("FT.SEARCH a @title:(stories)(7) NOCONTENT"));
    assertEquals("[1, book:1]", target.run("FT.SEARCH books @kind:{novel} NOCONTENT"));
    assertEquals("[" + DOCUMENTS + "]", target.run("FT.SEARCH z * LIMIT 0 0"));
    assertEquals("[emma, 7, emil, nil]", target.run("FT.SUGGET titles em WITHPAYLOADS"));
    assertEquals("[sales]", target.run("TS.QUERYINDEX shop=main"));
  }

  private static void catchUp(BackedUpNode follower, BackedUpNode followed) throws IOException {
    String mark = followed.run("INCR mark");
    MoveTrial.await(() -> follower.run("GET mark").equals(mark));
  }

  private static ToolRun importing(Path file, Object... options) {
    return ToolRun.of(new ImportCommand(),
        Stream.of(target.address(), List.of(options), List.of(file)).flatMap(List::stream).toArray());
  }

  private static String feed(long ts, Object... options) throws IOException {
    StringBuilder feed = new StringBuilder();
    try (ClusterLink link = source.newLink()) {
      long now = link.now();
      PastReader.Changes changes = PastReader.Changes.upTo(new TimelinePosition(ts, TimelinePosition.UNKNOWN));
      while (changes.untilTs() < now) {
        changes = PastReader.next(link, changes, options);
        for (WriteCommand each : changes.commits().stream().flatMap(commit -> commit.commands().stream()).toList())
          feed.append(each.db()).append(' ')
              .append(String.join(" ", IntStream.range(0, each.words().size()).mapToObj(each::text).toList()))
              .append('\n');
      }
    }
    return feed.toString();
  }

  private static long now() throws IOException {
    try (ClusterLink link = source.newLink()) {
      return link.now();
    }
  }

  @Test
  void everyShareOfTheFeedHasTheDefinitionsInTheirPresentDatabase() throws IOException {
    long ts = now();
    source.run("FT._CREATEIFNX i SCHEMA t TEXT", "FT._ALIASADDIFNX a i", "SWAPDB 0 1");
    source.call(1, "FT._ALTERIFNX", "i", "SCHEMA", "ADD", "n", "TAG");
    source.call(0, "SWAPDB", 0, 1);
    source.run("MULTI", "FLUSHDB", "FT._CREATEIFNX i SCHEMA t TEXT", "EXEC", "FT._DROPINDEXIFX i");
    for (int share = 0; share < 3; share++) assertEquals("""
        0 FT._CREATEIFNX i SCHEMA t TEXT
        0 FT._ALIASADDIFNX a i
        -1 SWAPDB 0 1
        1 FT._ALTERIFNX i SCHEMA ADD n TAG
        -1 SWAPDB 0 1
        0 FLUSHDB
        0 FT._CREATEIFNX i SCHEMA t TEXT
        0 FT._DROPINDEXIFX i
        """, feed(ts, "SHARE", share, 3));
  }

  @Test
  void theFeedRepeatsEveryStateOfASuggestion() throws IOException {
    long ts = now();
    source.run("FT.SUGADD k a 0", "FT.SUGADD k a 1.5 PAYLOAD p", "PEXPIREAT k 4000000000000", "FT.SUGADD k a -1.5 INCR",
        "MULTI", "FT.SUGADD k b 1", "FT.SUGDEL k a", "FT.SUGADD k a 3", "FT.SUGDEL k b", "EXEC", "MULTI",
        "FT.SUGADD k c 1", "FT.SUGDEL k a", "EXEC", "FT.SUGDEL k c");
    assertEquals("""
        0 FT.SUGADD k  0
        0 FT.SUGADD k a 1.5 PAYLOAD p
        0 PEXPIREAT k 4000000000000
        0 FT.SUGADD k a 1 PAYLOAD p
        0 FT.SUGADD k a -1 INCR
        0 FT.SUGDEL k a
        0 FT.SUGADD k a 3
        0 PEXPIREAT k 4000000000000
        0 FT.SUGADD k c 1
        0 FT.SUGDEL k a
        0 DEL k
        """, feed(ts));
  }

  @Test
  void aCatalogIsNoKey() throws IOException {
    fill();
    for (int db : List.of(0, 2)) {
      long keys = 0;
      String cursor = "0";
      do {
        List<RespReply> page = ReplyParts.items(source.call(db, "SCAN", cursor, "COUNT", 1));
        keys += ReplyParts.items(page.getLast()).size();
        cursor = ReplyParts.text(page.getFirst());
      } while (!cursor.equals("0"));
      assertEquals(db == 0 ? DOCUMENTS + 1 : 0, keys);
      assertEquals(keys, ReplyParts.integer(source.call(db, "DBSIZE")));
      assertEquals(keys, ReplyParts.items(source.call(db, "KEYS", "*")).size());
    }
    assertEquals(RespReply.NIL, source.call(2, "RANDOMKEY"));
    source.call(0, "FLUSHDB");
    assertEquals("[]", source.run("FT._DEFINITIONS"));
    assertEquals(1, ReplyParts.items(source.call(2, "FT._DEFINITIONS")).size());
  }

  @Test
  void aRestoreBringsTheIndexesOfItsMoment() throws IOException {
    fill();
    source.backUp(folder, "--incremental").expect(0);
    change();
    source.backUp(folder, "--incremental").expect(0, "changes");

    target.call(3, "FT._CREATEIFNX", "own", "SCHEMA", "t", "TEXT");
    target.restore(folder).expect(1, "the cluster has search indexes");
    target.restore(folder, "--match", "book:*").expect(0, DOCUMENTS + " keys");
    compare(target.running().port()).expect(4, "index \"books\" of db 0: only at the source",
        "index \"own\" of db 3: only at the target");
    target.restore(folder, "--replace").expect(0);
    assertCopied();

    target.call(0, "FT._ALIASDELIFX", "a");
    compare(target.running().port()).expect(4, "index \"books\" of db 0: the definitions differ");
    target.restore(folder, "--replace", "--on-nodes").expect(0);
    assertCopied();
  }

  @Test
  void aStandbyHasTheIndexesBeforeAndAfterASwitchover() throws IOException {
    fill();
    target.run("FT._CREATEIFNX own SCHEMA t TEXT");
    target.ctl("follow", source.server(), "--standby").expect(1, "this cluster has search indexes");
    target.ctl("follow", source.server(), "--standby", "--force", "--wait", "--seconds", 60).expect(0);
    change();
    catchUp(target, source);
    assertCopied();
    assertHas(assertThrows(Refusal.class, () -> target.run("FT.DROPINDEX books")).getMessage(), "READONLY");

    target.ctl("switchover").expect(0);
    target.call(2, "FT.DROPINDEX", "empty");
    target.call(0, "PING");
    catchUp(source, target);
    assertCopied();
    source.ctl("switchover").expect(0);
    target.ctl("promote", "--yes", "--force").expect(0);
  }

  @Test
  void aReplicaThatIsAVertikvGetsTheIndexesOfAllDatabases() throws IOException {
    fill();
    LocalServer replica = new LocalServer(target.running());
    replica.follow(new LocalServer(source.running()));
    change();
    assertEquals("OK", replica.text("REPLICAOF", "NO", "ONE"));
    assertCopied();
  }

  @Test
  void aRedisWithoutTheModuleGetsAllKeysAndTheIndexesAreNamed() throws Exception {
    fill();
    source.run("DEL titles");
    try (RedisProcess redis = RedisProcess.start(Installed.orSkip(PeerProgram.REDIS_7_2))) {
      LocalServer replica = new LocalServer(redis.port());
      replica.follow(new LocalServer(source.running()));
      source.run("MULTI", "SET one 1", "FT._DROPINDEXIFX books", "FT._CREATEIFNX i SCHEMA t TAG", "SET two 2", "EXEC");
      MoveTrial.await(() -> replica.number("EXISTS", "one", "two") == 2);
      assertHas(source.run("INFO replication"), "no place for the search index \"empty\" of database 2");
      compare(redis.port()).expect(4, "index \"i\" of db 0: only at the source", " 2 differences");
    }
  }

  @Test
  void aSavedFileHasTheIndexes() throws IOException {
    fill();
    change();
    source.run("SAVE");
    importing(saved.resolve("dump.rdb"), "--match", "book:*").expect(0);
    assertEquals("[]", target.run("FT._DEFINITIONS"));
    for (int i = 0; i < 2; i++) importing(saved.resolve("dump.rdb")).expect(0);
    assertCopied();

    target.run("FT._DROPINDEXIFX books", "FT._CREATEIFNX books SCHEMA other TAG");
    importing(saved.resolve("dump.rdb")).expect(4, "\"books\": ERR an index of that name exists");
  }

  @Test
  void anAppendOnlyFileBringsWhatCanBeHadAndNamesTheRest() throws IOException {
    ByteWriter file = new ByteWriter();
    for (String line : List.of("_FT._CREATEIFNX old SCHEMA t TEXT", "_FT._ALIASADDIFNX a old",
        "FT._CREATEIFNX i SCHEMA t TEXT", "_FT._CREATEIFNX brief TEMPORARY 9 SCHEMA t TEXT", "_FT.ALIASUPDATE a i",
        "SELECT 1", "_FT._DROPINDEXIFX old _FORCEKEEPDOCS", "_FT.SYNUPDATE i g car auto",
        "_FT._CREATEIFNX odd FILTER unknown(@t) SCHEMA t TEXT"))
      RespLink.encode(WriteCommand.of(0, List.of(line.split(" "))).words(), file);
    importing(Files.write(folder.resolve("appendonly.aof"), file.finish())).expect(4,
        "\"brief\": ERR TEMPORARY is not supported", "'_FT.SYNUPDATE' cannot be replayed", "\"odd\": ERR ");
    assertEquals("[[FT._CREATEIFNX, i, SCHEMA, t, TEXT], [FT._ALIASADDIFNX, a, i]]", target.run("FT._DEFINITIONS"));
  }
}
