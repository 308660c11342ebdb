package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.NIL;
import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.RedisServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The masters of a Redis Cluster. */
class MasterShardTest {
  @AutoClose
  private final CannedServer server = new CannedServer();

  private static MasterShard shard(int fromSlot, int toSlot) {
    BitSet slots = new BitSet();
    slots.set(fromSlot, toSlot);
    return new MasterShard(null, slots);
  }

  @Test
  void aMasterHasAllItsRangesAndTheAskedHostIfItNamesNone() throws IOException {
    server.on("CLUSTER SLOTS", List.of(),
        List.of(List.of(0, 1, List.of(NIL, 7000)), List.of(2, 3, List.of("other", 7001)),
            List.of(4, 4, List.of("", 7000))));
    RedisServer any = server.listen();
    assertFails("reports no slots", () -> MasterShard.ofCluster(any));
    assertEquals(List.of(any.host() + ":7000 {0, 1, 4}", "other:7001 {2, 3}"),
        MasterShard.ofCluster(any).stream().map(shard -> shard.master() + " " + shard.slots()).toList());
    assertThrows(IllegalArgumentException.class, () -> any.at("other"));
    assertThrows(IllegalArgumentException.class, () -> any.at("other:65536"));
  }

  @Test
  void onlyTheMasterOfTheFirstSlotBringsDefinitions() {
    for (String name : List.of("FUNCTION", "FT._DROPINDEXIFX", "SET")) {
      assertTrue(shard(0, 5).brings(WriteCommand.of(0, name)));
      assertEquals(name.equals("SET"), shard(5, 9).brings(WriteCommand.of(0, name)));
    }
    assertNotEquals(shard(0, 5).name(), shard(0, 6).name());
  }

  @Test
  void aFlushAtOneMasterRemovesOnlyTheKeysOfItsSlots() throws IOException {
    // The slots of "a" and "b" are 15495 and 3300.
    List<Object> page = List.of(string(0, "a"), string(0, "b"), string(1, "b"), List.of(0, "PING"));
    CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("RETENTION LIST", List.of()).on("RETENTION CREATE", 1)
        .on("SNAPSHOT", List.of(NIL, page), List.of(NIL, List.of())).on(CatalogCommands.READ, List.of());
    shard(0, 8_000).clearSlots(cluster, db -> db == 0);
    assertEquals(List.of("DEL b"), cluster.heard("DEL"));
    cluster.on("SNAPSHOT", List.of(NIL, page), List.of(NIL, List.of()));
    shard(8_000, 16_384).clear(cluster);
    assertEquals(List.of("DEL b", "DEL a"), cluster.heard("DEL"));
    assertEquals(List.of(), cluster.heard("FUNCTION"));
    assertEquals(List.of(), cluster.heard("FLUSH"));
  }

  @Test
  void aFlushOfUnknownOutcomeIsRepeatedOnlyAfterItsDeadline() throws IOException {
    CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("WRITE-DEADLINE", "+OK").on("FLUSHALL",
        "-UNKNOWN perhaps", "+OK");
    new MasterShard(null, null).clear(cluster);
    assertEquals(List.of("WRITE-DEADLINE 10000", "FUNCTION FLUSH", "FLUSHALL", "WRITE-DEADLINE 10000", "FLUSHALL"),
        cluster.heard(""));
    assertTrue(cluster.runtime().nanoTime() > Duration.ofSeconds(11).toNanos());
  }

  private static List<Object> string(int db, String key) {
    List<Object> items = new ArrayList<>(List.of(db));
    new BatchedKey(key.getBytes(ISO_8859_1), 0, false, new byte[1]).toPart(db).toCommand().words()
        .forEach(word -> items.add(new String(word, ISO_8859_1)));
    return items;
  }

  @Test
  void theFirstMasterDropsTheIndexesOfTheFlushedDatabase() throws IOException {
    CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("RETENTION LIST", List.of()).on("RETENTION CREATE", 1)
        .on("SNAPSHOT", List.of(NIL, List.of())).on(CatalogCommands.READ, index("first"), index("second"));
    shard(0, 5).clearSlots(cluster, db -> db == 1);
    assertEquals(List.of("FT._DROPINDEXIFX second"), cluster.heard("FT._DROP"));
  }

  private static List<Object> index(String name) {
    return List.of(List.of(CatalogCommands.CREATE, name, "SCHEMA", "f", "TEXT"));
  }

  @Test
  void aKeyInSeveralPartsIsRemovedOnce() throws IOException {
    List<Object> later = new ArrayList<>(List.of(0));
    new KeyPart(0, "b".getBytes(ISO_8859_1), 1, 0, RdbPayload.encode(new RdbValue.Text(new byte[1]))).toCommand()
        .words()
        .forEach(word -> later.add(new String(word, ISO_8859_1)));
    CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("RETENTION LIST", List.of()).on("RETENTION CREATE", 1)
        .on("SNAPSHOT", List.of(NIL, List.of(string(0, "b"), later)), List.of(NIL, List.of()));
    shard(1, 8_000).clear(cluster);
    assertEquals(List.of("DEL b"), cluster.heard("DEL"));
  }
}
