package io.vertikv.redis.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.ReplayedCommands;
import io.vertikv.redis.replay.FixedExpiry;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A copy that applies the change feed ends with the same samples, options and open buckets. */
class SeriesChangesTest {
  private final SeriesServer primary = new SeriesServer();
  private final Random random = new Random(1);
  private final List<String> keys = new ArrayList<>(List.of("a", "b", "c"));
  private long now = 1_000;

  private void change() {
    String key = keys.get(random.nextInt(keys.size()));
    String other = keys.get(random.nextInt(keys.size()));
    long past = Math.max(0, now - random.nextInt(random.nextBoolean() ? 100 : 30_000));
    Object value = List.<Object>of(1, 2.5, "nan", "-0", 0, 1.7e308, random.nextDouble()).get(random.nextInt(7));
    switch (random.nextInt(24)) {
      case 0, 1 -> primary.run("TS.CREATERULE", key, other, "AGGREGATION",
          Aggregator.values()[random.nextInt(Aggregator.values().length)].text(), 100);
      case 2 -> primary.run("TS.DELETERULE", key, other);
      case 3, 4 -> primary.run("TS.DEL", key, past, past + random.nextInt(random.nextBoolean() ? 200 : 20_000));
      case 5 -> primary.run("TS.ALTER", key, "RETENTION", 300 * random.nextInt(3) * random.nextInt(50));
      case 6 -> primary.run("TS.ALTER", key, "IGNORE", random.nextInt(2) * 50, random.nextInt(2), "LABELS", "at", now);
      case 7 -> primary.run(random.nextBoolean() ? "RENAME" : "COPY", key, other);
      case 8 -> primary.fill(key, (int) (now / 10), (int) ((now += random.nextInt(15_000)) / 10), i -> i % 7);
      case 9, 10, 11, 12 -> primary.run("TS.ADD", key, past / 10 * 10, value, "ON_DUPLICATE",
          random.nextBoolean() ? "LAST" : "SUM");
      default -> primary.run("TS.ADD", key, now += random.nextInt(30), value);
    }
  }

  @Test
  void aCopyEndsEqualInWhicheverOrderTheKeysAreDescribed() {
    SeriesServer copy = new SeriesServer();
    for (int commit = 0; commit < 600; commit++) {
      for (int left = random.nextInt(4); left >= 0; left--) change();
      Collections.shuffle(keys, random);
      for (WriteCommand command : primary.commit(keys)) {
        RespReply reply = ReplayedCommands.run(FixedExpiry.none(copy.tx),
            Args.of(0, command.words().toArray(byte[][]::new)));
        assertFalse(reply.toString().contains("Failure"), () -> text(command) + ": " + reply);
      }
      for (String key : keys) {
        Series original = primary.series(key);
        assertEquals(original == null, copy.series(key) == null);
        if (original == null) continue;
        assertEquals(primary.samples(key), copy.samples(key), "commit " + commit);
        assertEquals(original.options, copy.series(key).options);
        assertEquals(original.labels(), copy.series(key).labels());
        assertArrayEquals(original.links.encode(), copy.series(key).links.encode(), "commit " + commit);
      }
    }
  }

  private static String text(WriteCommand command) {
    return String.join(" ", IntStream.range(0, command.words().size()).mapToObj(command::text).toList());
  }

  @Test
  void anAppendIsOneCommandAndALargeRemovalReadsFewRows() {
    primary.run("TS.CREATE", "a");
    primary.run("TS.CREATE", "b");
    primary.fill("a", 0, 50_000, i -> i);
    primary.run("TS.CREATERULE", "a", "b", "AGGREGATION", "sum", 1_000);
    primary.commit(keys);
    primary.run("TS.ADD", "a", 500_000, 1.5);
    assertEquals(List.of("TS.ADD a 500000 1.5 ON_DUPLICATE LAST"),
        primary.commit(keys).stream().map(SeriesChangesTest::text).toList());
    assertEquals(1, primary.oldRowsRead);
    primary.run("TS.DEL", "a", 15, 400_005);
    assertEquals("TS.DEL a 20 400000", text(primary.commit(keys).get(1)));
    assertTrue(primary.oldRowsRead <= 14, primary.oldRowsRead + " rows");
  }

  private List<String> forRedis() {
    return ReplicaRules.rewrite(primary.commit(keys)).stream().map(SeriesChangesTest::text).toList();
  }

  @Test
  void aRedisGetsTheBucketOfALateSampleBeforeAndAfterItsRuleRuns() {
    primary.run("TS.CREATE", "a");
    primary.run("TS.CREATE", "b");
    primary.run("TS.CREATERULE", "a", "b", "AGGREGATION", "sum", 10);
    primary.run("TS.ADD", "a", 5, 5);
    primary.commit(keys);
    primary.run("TS.ADD", "a", 20, 1);
    assertEquals(List.of("TS.ADD a 20 1 ON_DUPLICATE LAST", "TS.ADD b 0 5 ON_DUPLICATE LAST"), forRedis());
    primary.run("TS.ADD", "a", 14, 4);
    String bucket = "TS.ADD b 10 4 ON_DUPLICATE LAST";
    assertEquals(List.of(bucket, "TS.ADD a 14 4 ON_DUPLICATE LAST", bucket), forRedis());
  }

  @Test
  void aRenamedSourceComesInBatchesThatEndAtItsOpenBucket() {
    primary.run("TS.CREATE", "a");
    primary.run("TS.CREATE", "b");
    primary.run("TS.CREATERULE", "a", "b", "AGGREGATION", "sum", 20);
    primary.fill("a", 0, 6, i -> i);
    primary.commit(keys);
    primary.run("RENAME", "a", "c");
    assertEquals(List.of("TS.MADD c 0 0 c 10 1 c 20 2 c 30 3", "TS.CREATERULE c b AGGREGATION SUM 20 0",
        "TS.MADD c 40 4 c 50 5"), forRedis().stream().skip(2).toList());
  }

  @Test
  void aCopyAppendsAllSamplesWhenALongerRetentionShowsMany() {
    primary.run("TS.CREATE", "a");
    primary.fill("a", 0, 2_000, i -> i);
    primary.run("TS.ALTER", "a", "RETENTION", 100);
    primary.commit(keys);
    primary.run("TS.ALTER", "a", "RETENTION", 0);
    List<WriteCommand> commands = primary.commit(keys);
    assertEquals("TS.DEL a 0 " + Long.MAX_VALUE, text(commands.get(1)));
    assertEquals(2_000, commands.stream().skip(2).mapToInt(command -> command.words().size() / 3).sum());
  }

  @Test
  void aRedisLosesARuleInThePageThatRemovesHiddenSamples() {
    primary.run("TS.CREATE", "a", "RETENTION", 10);
    primary.run("TS.CREATE", "b");
    primary.run("TS.CREATERULE", "a", "b", "AGGREGATION", "sum", 10);
    primary.fill("a", 0, 6, i -> i);
    primary.commit(keys);
    primary.run("TS.ALTER", "a", "RETENTION", 0);
    List<WriteCommand> page = primary.commit(keys).subList(0, 3);
    assertEquals(List.of("TS.DELETERULE a b", "TS.DEL a 0 39"),
        ReplicaRules.rewrite(page).stream().skip(1).map(SeriesChangesTest::text).toList());
  }

  @Test
  void aRedisGetsANewRuleBeforeItsOpenBucketAndTheDestinationLast() {
    primary.run("TS.CREATE", "a");
    primary.run("TS.CREATE", "b");
    primary.run("TS.CREATERULE", "b", "a", "AGGREGATION", "sum", 10);
    primary.run("TS.MADD", "b", 1, 1, "b", 11, 2);
    assertEquals(List.of("TS.ADD b 1 1 ON_DUPLICATE LAST", "TS.CREATERULE b a AGGREGATION SUM 10 0",
        "TS.ADD b 11 2 ON_DUPLICATE LAST", "TS.ADD a 0 1 ON_DUPLICATE LAST"),
        ReplicaRules.rewrite(primary.commit(keys)).stream().skip(2).map(SeriesChangesTest::text).toList());
  }
}
