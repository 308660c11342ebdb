package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.NIL;
import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CannedServer;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of single keys from a master that is old, refuses some commands, or changes meanwhile. */
class KeyCopierTest {
  private static final String INFO = "master_replid:id\r\nmaster_repl_offset:50";
  private static final String FOOTER = "\0".repeat(10);
  private static final String DUMP = "\0\5value" + FOOTER;

  private final Losses losses = new Losses();
  private final StaleKeys stale = new StaleKeys(losses, _ -> List.of());
  /** Refuses batches, so that each key arrives as a command. */
  private final CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("RESTORE-KEYS", "-ERR unknown command");
  @AutoClose
  private final CannedServer master = new CannedServer().on("", "+OK").on("INFO server", "redis_version:7.2.0")
      .on("EXEC", List.of(INFO, -1, DUMP));

  private void copy(int db, BitSet slots, String... keys) throws IOException {
    for (String key : keys) stale.failed(WriteCommand.of(db, "INCR", key), "ERR no");
    KeyCopier.copy(stale, new MasterShard(master.listen(), slots), "id", cluster, () -> 1_000_000);
  }

  private void assertLost(String part) {
    assertEquals(0, stale.waitingCount());
    assertEquals(1, losses.count());
    assertTrue(losses.summary().contains(part), losses.summary());
  }

  @Test
  void aCopyReplacesTheKeyAndCountsUpToItsOffset() throws IOException {
    master.on("EXEC", List.of(INFO, 2_000_000, DUMP, -2, NIL));
    copy(1, null, "a", "gone");
    assertEquals(List.of("SELECT 1"), master.heard("SELECT"));
    assertEquals(Set.of("DEL a", "DEL gone"), Set.copyOf(cluster.heard("DEL")));
    assertEquals(1, cluster.heard("RESTORE-PART a NEW 2000000 \0\5value").size());
    stale.reach(50);
    assertFalse(stale.admits(WriteCommand.of(1, "INCR", "a")));
    stale.reach(51);
    assertTrue(stale.admits(WriteCommand.of(1, "INCR", "a")));
  }

  @Test
  void theTtlOfAnOldMasterCountsFromTheClustersTime() throws IOException {
    master.on("INFO server", "redis_version:6.2.0").on("EXEC", List.of(INFO, 500, DUMP));
    copy(0, null, "a");
    assertEquals(List.of("PTTL a"), master.heard("P"));
    assertEquals(1, cluster.heard("RESTORE-PART a NEW 1000500 ").size());
  }

  @Test
  void keysOfDifferentSlotsAreCopiedInBlocksOfTheirOwn() throws IOException {
    master.on("INFO server", "redis_version:7.2.4\r\nvalkey_version:9.0.0");
    copy(0, new BitSet(), "a", "b");
    assertEquals(2, master.heard("EXEC").size());
    assertEquals(2, cluster.heard("RESTORE-PART ").size());
  }

  @Test
  void aKeyThatMayNotBeReadDoesNotHoldUpTheOthers() throws IOException {
    master.on("DUMP secret", "-NOPERM no").on("EXEC", "-EXECABORT no", "-EXECABORT no", List.of(INFO, -1, DUMP));
    copy(0, null, "secret", "a");
    assertLost("\"secret\" of database 0 (\"INCR\" \"secret\": ERR no) was not copied: NOPERM no");
    assertEquals(1, cluster.heard("RESTORE-PART a ").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"INFO server", "SELECT", "MULTI", "EXEC"})
  void aLastingRefusalLosesTheKey(String command) throws IOException {
    master.on(command, "-NOPERM no");
    copy(1, null, "a");
    assertLost("was not copied: NOPERM no");
    assertEquals(List.of(), cluster.heard("DEL"));
  }

  @Test
  void nothingIsCopiedFromAVertikv() throws IOException {
    master.on("INFO server", "vertikv_version:1.0.0");
    copy(0, null, "a");
    assertLost("a VertiKV master has no offset");
  }

  @Test
  void anUnreadableValueIsLostAndTheNextOneIsCopied() throws IOException {
    master.on("EXEC", List.of(INFO, -1, "d\5value" + FOOTER, -1, DUMP));
    copy(0, null, "new", "a");
    assertLost("\"new\" of database 0");
    assertEquals(List.of("DEL new"), cluster.heard("DEL new"));
    assertEquals(1, cluster.heard("RESTORE-PART a ").size());
  }

  @Test
  void aKeyWaitsForALaterRoundIfTheMasterCannotGiveItNow() {
    master.on("EXEC", "-LOADING wait", "-MOVED 1 other", List.of("master_replid:other", -1, DUMP),
        List.of(INFO, -1, "-ERR no"));
    for (String why : List.of("LOADING", "MOVED", "replication id has changed", "DUMP was answered"))
      assertFails(why, () -> copy(0, null, "a"));
    assertEquals(1, stale.waitingCount());
    assertEquals(0, losses.count());
    assertEquals(List.of(), cluster.heard("DEL"));
  }
}
