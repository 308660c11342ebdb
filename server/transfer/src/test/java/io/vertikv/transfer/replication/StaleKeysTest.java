package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with the key {@code u} waiting for a copy, at offset 10. */
class StaleKeysTest {
  private final Losses losses = new Losses();
  private final StaleKeys stale = new StaleKeys(losses, _ -> {
    throw new Refusal("NOPERM no");
  });

  private static WriteCommand command(String line) { return WriteCommand.of(0, List.of(line.split(" "))); }

  private boolean admits(long offset, String line) {
    stale.reach(offset);
    return stale.admits(command(line));
  }

  private List<String> waiting() {
    return stale.waiting().stream().map(key -> key.db() + ":" + new String(key.name(), StandardCharsets.UTF_8)).sorted()
        .toList();
  }

  private void copyAll(long offset) {
    for (Key key : stale.waiting()) stale.copied(key, offset);
  }

  @BeforeEach
  void fail() {
    stale.reach(10);
    stale.failed(command("ZUNIONSTORE u 2 a b AGGREGATE COUNT"), "ERR syntax error");
  }

  @Test
  void commandsThatTheCopyContainsAreSkippedAndLaterOnesRun() {
    assertEquals(List.of("0:u"), waiting());
    assertTrue(admits(15, "ZADD a 1 m"));
    assertFalse(admits(20, "ZINCRBY u 1 m"));
    copyAll(30);
    assertFalse(admits(30, "ZINCRBY u 1 m"));
    assertEquals(" stale", stale.note());
    assertTrue(admits(31, "ZINCRBY u 1 m"));
    stale.committed();
    assertEquals("", stale.note());
  }

  @Test
  void whatIsComputedFromAStaleKeyIsCopiedToo() {
    copyAll(100);
    assertFalse(admits(20, "ZRANGESTORE top u 0 9"));
    assertFalse(admits(21, "COPY u twin DB 2"));
    assertFalse(admits(22, "SORT ids BY w* STORE sorted"));
    assertEquals(List.of("0:sorted", "0:top", "2:twin"), waiting());
  }

  @Test
  void keysThatOneCommandWritesAreCopiedAgainTogether() {
    copyAll(100);
    assertFalse(admits(20, "RENAME u v"));
    assertFalse(admits(21, "MOVE v 3"));
    assertEquals(List.of("0:u", "0:v", "3:v"), waiting());
  }

  @Test
  void aFlushOrSwapBeforeTheOffsetOfACopyOutdatesIt() {
    copyAll(100);
    assertTrue(admits(20, "FLUSHALL"));
    assertEquals(List.of("0:u"), waiting());
    copyAll(100);
    assertTrue(admits(21, "SWAPDB 1 0"));
    assertEquals(List.of("0:u", "1:u"), waiting());
  }

  @Test
  void aCommandWhoseKeysAreUnknownIsALossThatTheCheckpointNames() {
    stale.clear();
    stale.failed(command("OTHER.ADD doc 1 1"), "ERR unknown");
    String names = "\"OTHER.ADD\" \"doc\": ERR unknown (the master does not name its keys: NOPERM no)";
    String text = FollowCheckpoint.position(7, "id", 10, 0) + stale.note();
    assertEquals("7 id 10 0 lost 1 [" + names + "]", text);
    assertEquals(new FollowCheckpoint(7, "id", 10, 0, 1, names, false), FollowCheckpoint.parse(text).orElseThrow());
    assertTrue(FollowCheckpoint.parse("7 id 10 0 #3" + stale.note()).isEmpty());
  }

  @Test
  void anyNumberOfLossesFitsIntoACheckpointAndTheRecord() throws Exception {
    for (int i = 0; i < 3; i++) losses.add("ü\r\n".repeat(200));
    assertTrue(FollowCheckpoint.parse("7 id 10 0" + losses.note()).isPresent());
    FollowRecord record = FollowRecord.parse("1 FOLLOWING 2 order-1 1700 up 9f ab []");
    assertEquals(new FollowRecord(FollowRecord.Phase.FOLLOWING, 2, "order-1", 1700, true, "9f", "ab", ""), record);
    assertEquals("1 SWITCHED 2 order-1 0 down - - [k]", record.switched("k").text());
    assertTrue(record.switched(losses.summary().repeat(3)).text().getBytes(StandardCharsets.UTF_8).length < 900);
  }

  @Test
  void aCopyThatIsAheadOfTheStreamOutlastsACommitAndAFunction() {
    copyAll(100);
    stale.committed();
    assertTrue(admits(20, "FUNCTION FLUSH"));
    assertEquals(List.of(), waiting());
    assertFalse(admits(21, "XREADGROUP GROUP g c STREAMS u >"));
  }

  @Test
  void aSwapConcernsOnlyTheKeysOfItsTwoDatabases() {
    assertTrue(admits(20, "SWAPDB 2 3"));
    assertEquals(List.of("0:u"), waiting());
    assertTrue(admits(21, "SWAPDB 0 3"));
    assertEquals(List.of("0:u", "3:u"), waiting());
  }

  @Test
  void aScriptBesideWaitingKeysIsALoss() {
    assertTrue(admits(20, "EVAL script 0"));
    assertTrue(losses.summary().contains("a script ran"), losses.summary());
  }

  @Test
  void aFailedCommandThatNoCopyOfAKeyRepairsIsALoss() {
    for (String line : List.of("FLUSHDB", "EVALSHA 12 1 k", "FT._DROPINDEXIFX i"))
      stale.failed(command(line), "ERR no");
    assertEquals(3, losses.count());
    assertEquals(List.of("0:u"), waiting());
  }

  @Test
  void theMasterNamesTheKeysOfACommandOfAnUnknownForm() {
    StaleKeys asking = new StaleKeys(losses,
        command -> command.words().stream().skip(1).map(name -> new Key(0, name)).toList());
    asking.failed(command("INCR a b"), "ERR arity");
    assertEquals(2, asking.waitingCount());
    asking.failed(command("OTHER"), "ERR unknown");
    assertEquals(1, losses.count());
  }

  @Test
  void keysBeyondTheLimitAreLosses() {
    List<Key> many = IntStream.range(1, StaleKeys.KEYS_MAX + 2)
        .mapToObj(i -> new Key(0, Integer.toString(i).getBytes(StandardCharsets.UTF_8))).toList();
    StaleKeys full = new StaleKeys(losses, _ -> many);
    full.failed(command("OTHER"), "ERR unknown");
    full.failed(command("INCR 1"), "ERR no");
    assertEquals(StaleKeys.KEYS_MAX, full.waitingCount());
    assertEquals(1, losses.count());
  }
}
