package io.vertikv.store.file;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class AtomicFilesTest {
  @Test
  void aFileSystemWithoutPermissionsIsLeftAsItIs() {
    Path file = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules");
    assertDoesNotThrow(() -> AtomicFiles.keepPrivate(file));
  }
}
