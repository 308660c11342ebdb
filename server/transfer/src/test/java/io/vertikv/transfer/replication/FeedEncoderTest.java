package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.type.WriteCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What replicas are sent of search indexes and of the rules of time series. */
class FeedEncoderTest {
  private static final String CREATE = "FT._CREATEIFNX i SCHEMA t TEXT";

  private final List<String> omissions = new ArrayList<>();

  private FeedEncoder encoder(FeedEncoder.Receiver receiver) {
    return new FeedEncoder(RdbDialect.AUTO, receiver, RdbExport.REFUSE_DROPPED_TTLS, omissions::add, Set.of());
  }

  /** @param lines each is a database and a command */
  private static String sent(FeedEncoder out, boolean continues, String... lines) throws IOException {
    out.commit(Stream.of(lines).map(line -> List.of(line.split(" ")))
        .map(words -> WriteCommand.of(Integer.parseInt(words.getFirst()), words.subList(1, words.size()))).toList(),
        continues);
    return new String(out.take(), StandardCharsets.UTF_8).replaceAll("\\*\\d+\r\n", "| ").replaceAll("\\$\\d+\r\n", "")
        .replace("\r\n", " ").strip();
  }

  @Test
  void aRedisGetsDefinitionsAfterTheBlockOfTheirCommit() throws IOException {
    FeedEncoder out = encoder(FeedEncoder.Receiver.OTHER);
    assertEquals("| MULTI | SELECT 0 | DEL a", sent(out, true, "0 DEL a", "0 " + CREATE));
    assertEquals("| SELECT 1 | DEL b | EXEC | SELECT 0 | " + CREATE, sent(out, false, "1 DEL b"));
    assertEquals("| FT._ALTERIFNX i SCHEMA ADD n TAG", sent(out, false, "0 FT._ALTERIFNX i SCHEMA ADD n TAG"));
    assertEquals(List.of(), omissions);
  }

  @Test
  void aRuleWaitsForTheLastPageOfItsCommitWhichMayCreateTheDestination() throws IOException {
    FeedEncoder out = encoder(FeedEncoder.Receiver.REDIS_8);
    String rule = "TS.CREATERULE a b AGGREGATION SUM 10 0";
    assertEquals("| MULTI | SELECT 0 | TS.CREATE a", sent(out, true, "0 TS.CREATE a", "0 " + rule));
    assertEquals("| TS.CREATE b | " + rule + " | EXEC", sent(out, false, "0 TS.CREATE b"));
    assertEquals("| MULTI | DEL a | DEL b | EXEC", sent(out, false, "0 DEL a", "0 DEL b"));
  }

  @Test
  void aRedisKeepsTheIndexesOfDatabaseZeroOverFlushesAndSwaps() throws IOException {
    FeedEncoder out = encoder(FeedEncoder.Receiver.OTHER);
    sent(out, false, "0 " + CREATE);
    assertEquals("| SELECT 2 | FLUSHDB | SELECT 0 | " + CREATE, sent(out, false, "2 FLUSHDB"));
    assertEquals("| SWAPDB 2 3", sent(out, false, "-1 SWAPDB 2 3"));
    assertEquals("| SWAPDB 0 1 | FT._DROPINDEXIFX i", sent(out, false, "-1 SWAPDB 0 1"));
    assertEquals(
        List.of("Redis has no place for the search index \"i\" of database 1: it has indexes only in database 0"),
        omissions);
    assertEquals("", sent(out, false, "1 FT._ALIASADDIFNX a i"));
    assertEquals("| SWAPDB 0 1 | " + CREATE + " | FT._ALIASADDIFNX a i", sent(out, false, "-1 SWAPDB 0 1"));
    assertEquals("| FLUSHALL", sent(out, false, "-1 FLUSHALL"));
  }

  @Test
  void aReplicaThatMayLackAckedGetsOnlyTheDeletionOfTrimmedEntries() throws IOException {
    String[] commit = {"0 XTRIM s MINID 2-1 ACKED", "0 XDEL s 2-0"};
    FeedEncoder older = new FeedEncoder(RdbDialect.REDIS74, FeedEncoder.Receiver.REDIS_8, RdbExport.REFUSE_DROPPED_TTLS,
        omissions::add, Set.of());
    assertEquals("| SELECT 0 | XDEL s 2-0", sent(older, false, commit));
    assertEquals("| MULTI | SELECT 0 | XTRIM s MINID 2-1 ACKED | XDEL s 2-0 | EXEC",
        sent(encoder(FeedEncoder.Receiver.VERTIKV), false, commit));
  }

  @Test
  void redis8GetsTheNamesThatItsOwnMastersSend() throws IOException {
    assertEquals("| SELECT 0 | _" + CREATE, sent(encoder(FeedEncoder.Receiver.REDIS_8), false, "0 " + CREATE));
  }

  @Test
  void aVertikvGetsTheDefinitionsOfAllDatabasesWithinTheirCommit() throws IOException {
    assertEquals("| MULTI | SELECT 1 | DEL a | " + CREATE + " | EXEC",
        sent(encoder(FeedEncoder.Receiver.VERTIKV), false, "1 DEL a", "1 " + CREATE));
  }

  @Test
  void anOlderRedisGetsNoIdempotentIdsAndNoTtlsOfFields() throws IOException {
    FeedEncoder out = new FeedEncoder(RdbDialect.REDIS72, FeedEncoder.Receiver.OTHER,
        (db, key) -> omissions.add(db + new String(key, StandardCharsets.UTF_8)), omissions::add, Set.of());
    assertEquals("| SELECT 0 | DEL a",
        sent(out, false, "0 XIDMPRECORD s p i 1-1", "0 XCFGSET s", "0 HPEXPIREAT h 5 FIELDS 1 f", "0 DEL a"));
    assertEquals(List.of("0h"), omissions);
  }

  @Test
  void onlyARedisGetsACopyAsAScript() throws IOException {
    String copy = "0 COPY a b DB 1 REPLACE";
    String script = sent(encoder(FeedEncoder.Receiver.OTHER), false, copy);
    assertTrue(script.startsWith("| SELECT 0 | EVAL ") && script.endsWith(" 2 a b DB 1 REPLACE"), script);
    assertEquals("| SELECT 0 | COPY a b DB 1 REPLACE", sent(encoder(FeedEncoder.Receiver.VERTIKV), false, copy));
  }

  @Test
  void aVeryLargeGapIsPaddedInParts() {
    FeedEncoder out = encoder(FeedEncoder.Receiver.OTHER);
    out.pad(1L << 40);
    assertEquals(256, out.length() >> 10);
  }

  @Test
  void aSwapThatNamesDatabaseZeroLastAlsoRebuildsTheIndexes() throws IOException {
    FeedEncoder out = encoder(FeedEncoder.Receiver.OTHER);
    sent(out, false, "0 " + CREATE, "1 " + CREATE);
    assertEquals("| SWAPDB 1 0 | FT._DROPINDEXIFX i | " + CREATE, sent(out, false, "-1 SWAPDB 1 0"));
  }
}
