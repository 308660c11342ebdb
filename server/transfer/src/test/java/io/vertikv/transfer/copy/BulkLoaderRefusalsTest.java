package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a loader does with keys and batches that the cluster does not take. */
class BulkLoaderRefusalsTest {
  private final List<String> lost = Collections.synchronizedList(new ArrayList<>());
  private final CannedServer cluster = CannedServer.cluster(1_000, 10_000);

  private void load(int db, int valueBytes, String... keys) throws IOException {
    try (BulkLoader loader = new BulkLoader(cluster, 1, 64 << 10, lost::add)) {
      for (String key : keys) loader.addString(db, key.getBytes(UTF_8), new byte[valueBytes], 0);
      loader.finish();
    }
  }

  @Test
  void aKeyThatCannotBeSentIsNamedOnceAndItsOldValueRemoved() throws IOException {
    load(0, 2_000, "large", "large");
    load(5, 1, "elsewhere");
    load(0, 1, "k".repeat(1_001));
    assertEquals(3, lost.size());
    assertTrue(lost.getFirst().matches("\"large\" of database 0: .*limits.bulk-length.*"), lost.getFirst());
    assertEquals("\"elsewhere\" of database 5: there is no such database (server.databases)", lost.get(1));
    assertEquals(List.of("DEL large"), cluster.heard("DEL"));
  }

  @Test
  void aLoadEndsWhenVeryManyKeysAreRefused() {
    String[] keys = IntStream.rangeClosed(0, 10_000).mapToObj(Integer::toString).toArray(String[]::new);
    assertFails("more than 10000 keys were refused", () -> load(0, 1_001, keys));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anImpossibleCountOfStoredKeysEndsTheLoad(int stored) {
    cluster.on("RESTORE-KEYS", stored);
    assertFails(stored + " of 1 keys were stored", () -> load(0, 1, "a"));
  }

  @Test
  void batchesAreNotTriedAgainOnceTheClusterOrTheUserLacksThem() throws IOException {
    for (String error : List.of("ERR unknown command", "NOPERM no", ErrorKind.UNKNOWN_TO_SOME.text())) {
      int before = cluster.heard("RESTORE").size();
      cluster.on("RESTORE-KEYS", "-" + error);
      load(0, 600, "a", "b", "c");
      assertEquals(1 + 3, cluster.heard("RESTORE").size() - before);
    }
    assertEquals(3, cluster.heard("RESTORE-KEYS").size());
    assertEquals(List.of(), lost);
  }

  @Test
  void anErrorOfTheValueLosesOneKeyAndAnyOtherEndsTheLoad() throws IOException {
    cluster.on("RESTORE", "-WRONGTYPE no");
    load(0, 1, "a");
    assertEquals(List.of("\"a\" of database 0: WRONGTYPE no"), lost);
    cluster.on("RESTORE", "-" + ErrorKind.UNKNOWN_TO_SOME.text());
    assertFails("older program", () -> load(0, 1, "b"));
    assertEquals(List.of("DEL a"), cluster.heard("DEL"));
  }

  @Test
  void rawKeysKeepTheirOrderAsCommandsAfterARefusedBatch() throws IOException {
    cluster.on("RESTORE-KEYS", "-ERR too old");
    List<String> lines = List.of("RAW.SET c " + "v".repeat(1_000), "RAW.SET b " + "v".repeat(600),
        "RAW.SET a " + "v".repeat(600), "RAW.SET b v");
    try (BulkLoader loader = new BulkLoader(cluster, 1, 64 << 10, lost::add)) {
      for (String line : lines) loader.add(WriteCommand.of(WriteCommand.NO_DATABASE, List.of(line.split(" ", -1))));
      loader.finish();
    }
    assertEquals(lines, cluster.heard("RAW"));
    assertEquals(1, cluster.heard("RESTORE-KEYS").size());
  }

  @Test
  void keysOfTwoDatabasesArriveInTheirOwnThroughTheSortFile(@TempDir Path folder) throws IOException {
    cluster.on("RESTORE-KEYS", "-ERR unknown command");
    try (BulkLoader loader = new BulkLoader(cluster, 1, 4 << 10, lost::add)) {
      loader.sortIn(folder, _ -> {}, failure -> lost.add(failure.toString()));
      for (int i = 0; i < 40; i++) loader.addString(i / 20, (i / 20 + ":" + i).getBytes(UTF_8), new byte[500], 0);
      loader.finish();
    }
    List<String> heard = cluster.heard("");
    // An earlier SELECT only asks whether the database exists.
    int selected = heard.lastIndexOf("SELECT 1");
    for (int i = 0; i < heard.size(); i++)
      if (heard.get(i).startsWith("RESTORE-PART"))
        assertEquals(i > selected, heard.get(i).startsWith("RESTORE-PART 1:"));
    assertEquals(40, Set.copyOf(cluster.heard("RESTORE-PART")).size());
    assertEquals(List.of(), lost);
  }

  @ParameterizedTest
  @CsvSource({"RESTORE-KEYS, true", "DEL, true", "NONE, false"})
  void aLoadWithoutDeadlinesKnowsWhetherAnyOfItsTriesMayRunLate(String unanswered, boolean late) throws IOException {
    cluster.on("RESTORE-KEYS", 1).on(unanswered, "-UNKNOWN perhaps", 1);
    try (BulkLoader loader = new BulkLoader(cluster, 1, 64 << 10, lost::add)) {
      loader.addString(0, "stored".getBytes(UTF_8), new byte[1], 0);
      loader.addString(0, "refused".getBytes(UTF_8), new byte[2_000], 0);
      loader.finish();
      assertEquals(late, loader.mayRunLate());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSenderThatIsStoppedOrInterruptedBeginsNoFurtherBatch(boolean interrupted) {
    SortBuffer buffer = new SortBuffer(64 << 10);
    for (byte key = 0; key < 2; key++) buffer.add(0, new BatchedKey(new byte[]{key}, 0, false, new byte[600]));
    buffer.sort();
    try (ShareSender sender = new ShareSender(cluster.link(), 1_000, (_, why) -> lost.add(why))) {
      cluster.answering("RESTORE-KEYS", _ -> {
        if (interrupted) Thread.currentThread().interrupt();
        else sender.stop();
        return 1;
      });
      assertFails("it was stopped", sender.start(buffer, buffer.divide(1).getFirst())::await);
    }
    assertEquals(1, cluster.heard("RESTORE").size());
  }
}
