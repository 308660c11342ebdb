package io.vertikv.server.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.backup.FolderOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
  @TempDir
  private Path parent;

  @Test
  void aFolderIsMadeAndHeldUntilItIsClosed() throws IOException {
    Path path = parent.resolve("deep/er");
    try (DataFolder folder = DataFolder.open(path)) {
      assertEquals(path, folder.path());
      assertEquals("vertikv data " + DataFolder.FORMAT_NEWEST + "\n", Files.readString(path.resolve("VERSION")));
      String refusal = assertThrows(StartRefused.class, () -> DataFolder.open(path)).getMessage();
      assertEquals("the data folder " + path + " is in use by process " + ProcessHandle.current().pid()
          + ": stop that one, or choose another folder with --data", refusal);
    }
    DataFolder.open(path).close();
  }

  @Test
  void nobodyElseCanReadWhatIsInANewFolderOrInOneThatWasOpen() throws IOException {
    Path path = Files.createDirectories(parent.resolve("data"));
    Path aside = Files.createDirectories(path.resolve("aside-1"));
    Files.writeString(path.resolve("VERSION"), "vertikv data 1\n");
    for (Path folder : List.of(path, aside))
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    DataFolder.open(path).close();
    DataFolder.open(parent.resolve("new")).close();
    for (Path folder : List.of(path, aside, parent.resolve("new")))
      assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
  }

  @Test
  void aLockFileThatACrashLeftBehindIsNoObstacle() throws IOException {
    Files.writeString(parent.resolve("LOCK"), "4194304\n");
    DataFolder.open(parent).close();
    assertEquals(ProcessHandle.current().pid() + "\n", Files.readString(parent.resolve("LOCK")));
  }

  @Test
  void aCrashBeforeTheVersionWasWrittenIsNoObstacle() throws IOException {
    Files.writeString(parent.resolve("LOCK"), "");
    Files.writeString(parent.resolve("VERSION.new"), "vert");
    Files.createDirectory(parent.resolve("lost+found"));
    DataFolder.open(parent).close();
    assertEquals("vertikv data " + DataFolder.FORMAT_NEWEST + "\n", Files.readString(parent.resolve("VERSION")));
    assertFalse(Files.exists(parent.resolve("VERSION.new")));
  }

  @Test
  void aFolderOfSomebodyElseIsLeftAlone() throws IOException {
    Files.writeString(parent.resolve("thesis.tex"), "");
    String refusal = assertThrows(StartRefused.class, () -> DataFolder.open(parent)).getMessage();
    assertTrue(refusal.contains("not empty (it has thesis.tex)"), refusal);
    assertFalse(Files.exists(parent.resolve("VERSION")));
  }

  @Test
  void theFormatRisesAndNeverFalls() throws IOException {
    Files.writeString(parent.resolve("VERSION"), "vertikv data 1\n");
    DataFolder.open(parent).close();
    assertEquals("vertikv data 1\n", Files.readString(parent.resolve("VERSION")));
    for (int format : new int[]{DataFolder.FORMAT_NEWEST, DataFolder.FORMAT_OLDEST}) {
      DataFolder.refuseOlder(parent, format);
      // 503a928 opens format 1 alone, and says so of any other number in this place.
      assertEquals("vertikv data " + DataFolder.FORMAT_NEWEST + "\n", Files.readString(parent.resolve("VERSION")));
      DataFolder.open(parent).close();
    }
  }

  @Test
  void aNewerFormatIsRefused() throws IOException {
    int newest = DataFolder.FORMAT_NEWEST;
    Files.writeString(parent.resolve("VERSION"), "vertikv data " + (newest + 1) + "\n");
    String newer = assertThrows(StartRefused.class, () -> DataFolder.open(parent)).getMessage();
    assertTrue(newer.contains("has format " + (newest + 1) + ", this program reads formats up to " + newest), newer);
    Files.writeString(parent.resolve("VERSION"), "something");
    String foreign = assertThrows(StartRefused.class, () -> DataFolder.open(parent)).getMessage();
    assertTrue(foreign.contains("did not write: \"something\""), foreign);
  }

  @Test
  void aFileInItsPlaceIsRefused() throws IOException {
    Path file = Files.writeString(parent.resolve("file"), "");
    assertTrue(assertThrows(StartRefused.class, () -> DataFolder.open(file)).getMessage().contains("cannot be used"));
  }

  @Test
  void onlyAFolderOfAnOlderProgramCountsAsCopiedWhenItsFilesWereMade() throws IOException {
    long beforeMillis = Files.getLastModifiedTime(parent).toMillis() - 1_000;
    try (DataFolder fresh = DataFolder.open(parent.resolve("new"))) {
      assertFalse(DataFolder.origin(fresh.path()).isCopiedAfter(0));
    }
    Path path = Files.createDirectory(parent.resolve("old"));
    Files.writeString(path.resolve("VERSION"), "vertikv data 31\n");
    for (int start = 0; start < 2; start++) {
      try (DataFolder old = DataFolder.open(path)) {
        FolderOrigin origin = DataFolder.origin(old.path());
        assertTrue(origin.isCopiedAfter(beforeMillis));
        assertFalse(origin.isCopiedAfter(System.currentTimeMillis()));
        DataFolder.refuseOlder(path, DataFolder.FORMAT_NEWEST);
      }
    }
  }
}
