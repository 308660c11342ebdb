package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderStorageTest {
  private static final String FILE = StorageOwner.FOLDER + "/heartbeat-history";
  private static final List<String> CONTENTS = List.of("short", "a longer content");

  @TempDir
  private Path root;

  private Callable<Void> writer(String content) {
    return () -> {
      FolderStorage storage = new FolderStorage(root);
      for (int i = 0; i < 50; i++) {
        storage.put(FILE, content.getBytes(StandardCharsets.US_ASCII));
        String read = new String(storage.get(FILE), StandardCharsets.US_ASCII);
        assertTrue(CONTENTS.contains(read), read);
      }
      return null;
    };
  }

  @Test
  void severalWritersOfOneFileAllSucceedAndEachContentIsWhole()
      throws IOException, InterruptedException, ExecutionException {
    try (ExecutorService threads = Executors.newFixedThreadPool(CONTENTS.size())) {
      for (Future<Void> writer : threads.invokeAll(CONTENTS.stream().map(this::writer).toList())) writer.get();
    }
    assertEquals(Set.of(FILE), new FolderStorage(root).list().keySet());
  }

  @Test
  void aFailedWriteLeavesNoDraft() throws IOException {
    Files.createDirectories(root.resolve(FILE));
    FolderStorage storage = new FolderStorage(root);
    assertThrows(IOException.class, () -> storage.put(FILE, new byte[1]));
    assertEquals(Set.of(FILE), storage.list().keySet());
  }
}
