package io.vertikv.proof.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.server.store.StoreVolume;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB itself knows the entries of only twenty tables after a restart. */
class CountsAfterRestartTest {
  private static final int KEYS = 120_000;
  private static final int KEYS_PER_COMMAND = 500;
  private static final int REGIONS = 4;
  private static final int TABLES_MIN = 100;
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int LOOK_MILLIS = 20;

  @TempDir
  Path folder;

  private TestNode start() {
    return TestNode.start(folder, StoreVolume.FILES, Map.of("sync", "never", "engine.table-size", "128KiB"));
  }

  @Test
  void placementCountsTheKeysOfAllTablesAndNeverShowsAFraction() throws IOException, InterruptedException {
    try (TestNode node = start();
        AdminPort admin = new AdminPort(node.adminPort());
        RespWire wire = RespWire.connect(node.port())) {
      load(wire);
      assertTrue(Poll.until(PATIENCE, LOOK_MILLIS,
          () -> new JsonObject(admin.changeOnce("regions/split?even=" + REGIONS)).getBoolean("done", false)));
      RocksEngine engine = (RocksEngine) node.core().store().ports().storage().engine();
      // The engine's own flush after the split, and its own compactions, run beside these.
      assertTrue(Poll.until(PATIENCE, LOOK_MILLIS, () -> {
        engine.flush();
        engine.compact(Family.WRITE, KeyRange.ALL);
        return engine.tables(Family.WRITE).size() > TABLES_MIN;
      }), () -> engine.tables(Family.WRITE).size() + " tables");
    }
    try (TestNode node = start();
        AdminPort admin = new AdminPort(node.adminPort());
        RespWire wire = RespWire.connect(node.port())) {
      JsonObject page = firstMeasuredPage(admin);
      assertEquals(KEYS, page.getJsonObject("totals").getLong("keys"), KEYS / 5.0);
      assertEquals(REGIONS, page.getJsonArray("regions").size());
      double share = (double) KEYS / REGIONS;
      for (Object region : page.getJsonArray("regions"))
        assertEquals(share, ((JsonObject) region).getLong("keys"), share / 5);
      assertEquals(new WireReply.Number(KEYS), wire.ask("DBSIZE"));
      assertEquals(new WireReply.Number(0), wire.ask("DEBUG", "RECOUNT"));
    }
  }

  private static void load(RespWire wire) throws IOException {
    Random random = new Random(1);
    byte[] value = new byte[150];
    for (int first = 0; first < KEYS; first += KEYS_PER_COMMAND) {
      List<String> command = new ArrayList<>(List.of("MSET"));
      for (int key = first; key < first + KEYS_PER_COMMAND; key++) {
        random.nextBytes(value);
        Collections.addAll(command, "key:" + key, Base64.getEncoder().encodeToString(value));
      }
      assertEquals(new WireReply.Text("OK"), wire.ask(command.toArray(String[]::new)));
    }
  }

  private static JsonObject firstMeasuredPage(AdminPort admin) throws IOException, InterruptedException {
    AtomicReference<JsonObject> page = new AtomicReference<>();
    boolean measured = Poll.until(PATIENCE, LOOK_MILLIS, () -> {
      page.set(new JsonObject(admin.page("/placement/regions")));
      return page.get().getJsonObject("totals", new JsonObject()).getBoolean("measured", false);
    });
    assertTrue(measured, () -> page.get().encode());
    return page.get();
  }
}
