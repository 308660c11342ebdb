package io.vertikv.transfer.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.transfer.copy.CopyRuntime;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupManifestTest {
  private static final String ID = BackupSet.newId(1, true, "0000000a", CopyRuntime.SYSTEM);
  private static final String NAME = BackupSet.manifestName(ID, 1);

  @Test
  void aNullInAnyFieldIsDamage(@TempDir Path folder) throws IOException {
    FolderStorage storage = new FolderStorage(folder);
    new BackupManifest(ID, 1, BackupManifest.Source.UNKNOWN, List.of(), List.of(), List.of(), ClusterSettings.NONE)
        .writeTo(storage);
    BackupSet set = BackupSet.allIn(storage).getFirst();
    assertEquals(ID, BackupManifest.of(set, storage).id());
    JsonObject whole = new JsonObject(new String(storage.get(NAME), UTF_8));
    List<JsonObject> damaged = new ArrayList<>();
    for (String field : List.of("version", "parts", "catchUp", "users", "settings", "cluster", "bulkLength", "timeline",
        "incomplete", "forkShared", "tookOver", "standby"))
      damaged.add(whole.copy().putNull(field));
    damaged.add(whole.copy().put("parts", new JsonArray().addNull()));
    damaged.add(whole.copy().put("parts", JsonArray.of(new JsonObject().putNull("bytes"))));
    for (JsonObject json : damaged) {
      storage.put(NAME, json.encode().getBytes(UTF_8));
      assertEquals(NAME + " is damaged: it is no manifest",
          assertThrows(DamagedBackup.class, () -> BackupManifest.of(set, storage), json::encode).getMessage());
    }
  }
}
