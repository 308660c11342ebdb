package io.vertikv.store.snapshot.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSnapshotsTest {
  @TempDir
  Path root;

  /** The system itself would replace an empty folder. */
  @Test
  void aRenameReplacesNoFolder() throws IOException {
    DiskSnapshots disk = DiskSnapshots.open(root);
    disk.create("one");
    disk.create("other");
    assertThrows(FileAlreadyExistsException.class, () -> disk.rename("one", "other"));
    assertEquals(List.of("one", "other"), disk.list());
  }

  @Test
  void aReadBeyondTheEndOfAFileFails() throws IOException {
    SnapshotFolder folder = DiskSnapshots.open(root).create("one");
    Files.write(folder.path("file"), new byte[3]);
    try (SnapshotFile file = folder.open("file")) {
      assertThrows(EOFException.class, () -> file.read(ByteBuffer.allocate(4), 0));
    }
  }
}
