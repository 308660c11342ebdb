package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compaction rules whose keys lie in different regions: in pipelines, transactions and copies. */
@Tag("slow")
@Timeout(180)
class SeriesRulesTest {
  /** Enough pairs that most lie in two of the 16 regions. */
  private static final int PAIRS = 12;

  @AutoClose
  private static BackedUpNode source;
  @AutoClose
  private static BackedUpNode target;
  @TempDir
  private Path folder;

  @BeforeAll
  static void start() throws IOException {
    source = new BackedUpNode(Shape.OPEN, Map.of("limits.output-buffer", "1MiB"));
    target = new BackedUpNode(Shape.OPEN, Map.of());
  }

  @BeforeEach
  void createRules() throws IOException {
    source.run("FLUSHALL");
    target.run("FLUSHALL");
    for (int i = 0; i < PAIRS; i++)
      source.run("TS.CREATE s" + i, "TS.CREATE d" + i, "TS.CREATERULE s%d d%d AGGREGATION sum 10".formatted(i, i));
  }

  private static List<RespReply> pipeline(List<String> lines) throws IOException {
    try (ClusterLink link = source.newLink()) {
      return link.pipeline(lines.stream().map(line -> WriteCommand.of(0, List.of(line.split(" ")))).toList());
    }
  }

  private static RespReply sample(long time, long value) {
    return RespReply.array(RespReply.integer(time), RespReply.simple(Long.toString(value)));
  }

  @Test
  void aPipelineSeesItsWritesToASourceInTheDestination() throws IOException {
    for (int i = 0; i < PAIRS; i++) {
      List<RespReply> replies = pipeline(Stream.of("TS.ADD s# 1 5", "TS.ADD s# 11 6", "TS.GET d#", "TS.ADD s# 21 7",
          "TS.ADD d# 10 100 ON_DUPLICATE SUM", "TS.GET d#", "TS.ADD s# 31 8", "COPY d# {d#}c", "TS.GET {d#}c",
          "TS.GET d# LATEST", "TS.ADD s# 32 1", "TS.ADD s# 41 1", "WATCH d#", "MULTI", "TS.ADD s# 51 1", "TS.GET d#",
          "EXEC", "WATCH d#", "TS.ADD s# 61 2", "MULTI", "EXEC", "BEGIN", "TS.ADD s# 71 1", "TS.GET d#", "ROLLBACK",
          "TS.GET d#", "EVAL return(redis.call('TS.ADD',KEYS[1],81,1)) 1 s#", "TS.GET d#")
          .map(replacing(i)).toList());
      assertEquals(
          List.of(sample(0, 5), sample(10, 106), sample(20, 7), sample(30, 8),
              RespReply.array(RespReply.integer(51), sample(40, 1)), RespReply.NIL_ARRAY, sample(60, 2), sample(50, 1),
              sample(60, 2)),
          Stream.of(2, 5, 8, 9, 16, 20, 23, 25, 27).map(replies::get).toList());
    }
  }

  private static UnaryOperator<String> replacing(int pair) { return line -> line.replace("#", Integer.toString(pair)); }

  private static void fill(String key, int from, int until) throws IOException {
    for (int start = from; start < until; start += 1_000) {
      source.call(0, "TS.MADD",
          IntStream.range(start, start + 1_000).mapToObj(time -> List.<Object>of(key, time, time % 9)).toList());
    }
  }

  @Test
  void aLongRangeIsStreamed() throws IOException {
    source.run("TS.CREATE long");
    fill("long", 0, 40_000);
    List<RespReply> all = IntStream.range(0, 40_000).mapToObj(time -> sample(time, time % 9)).toList();
    assertEquals(all, ReplyParts.items(source.call(0, "TS.RANGE", "long", "-", "+")));
    assertEquals(all.reversed().subList(0, 30_000),
        ReplyParts.items(source.call(0, "TS.REVRANGE", "long", "-", "+", "COUNT", 30_000)));
  }

  private static void change() throws IOException {
    for (int i = 0; i < PAIRS; i++) {
      pipeline(Stream.of("TS.ADD s# 1 5", "TS.ADD s# 11 6", "TS.ADD s# 2 1", "TS.ADD s# 21 7", "TS.DEL s# 20 +",
          "TS.ADD d# 0 1 ON_DUPLICATE SUM", "RENAME d# e#", "TS.ADD s# 12 3").map(replacing(i)).toList());
    }
  }

  private static void assertCopied() throws IOException {
    for (int i = 0; i < PAIRS; i++) assertEquals("[[0, 7], [10, 9]]", target.run("TS.RANGE e" + i + " - + LATEST"));
  }

  @Test
  void backupsKeepRulesAndOpenBuckets() throws IOException {
    source.backUp(folder, "--incremental").expect(0);
    change();
    source.backUp(folder, "--incremental").expect(0, "changes");
    target.restore(folder).expect(0);
    assertCopied();
  }

  @Test
  void aStandbyHasRulesAndOpenBuckets() throws IOException {
    target.ctl("follow", source.server(), "--standby", "--wait", "--seconds", 60).expect(0);
    change();
    source.run("SET mark 1");
    MoveTrial.await(() -> target.run("GET mark").equals("1"));
    assertCopied();
    target.ctl("promote", "--yes", "--force").expect(0);
    assertEquals("[10, 9]", target.run("TS.ADD s0 20 1", "TS.GET e0"));
  }
}
