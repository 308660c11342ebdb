package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderIdentityTest {
  @TempDir
  private Path root;

  private FolderIdentity of(String name) throws IOException { return FolderIdentity.of(root.resolve(name)); }

  @Test
  void aFileStaysTheSameWhenItIsWrittenOrRenamedButNotWhenItIsCopied() throws IOException {
    Files.writeString(root.resolve("original"), "1");
    FolderIdentity first = of("original");
    // The clock for the time of birth is coarse, also where that for the last change is not.
    do
      Files.copy(root.resolve("original"), root.resolve("copy"), StandardCopyOption.REPLACE_EXISTING);
    while (Files.getAttribute(root.resolve("copy"), "creationTime")
        .equals(Files.getAttribute(root.resolve("original"), "creationTime")));
    assertFalse(of("copy").isSameAs(first.text()));
    Files.writeString(Files.move(root.resolve("original"), root.resolve("renamed")), "2");
    assertTrue(of("renamed").isSameAs(first.text()));
    assertFalse(of("renamed").isSameAs(""));
  }

  @Test
  void theTimeOfBirthCountsMoreThanTheInodeOrThePlace() {
    String recorded = new FolderIdentity(1, 100, "here").text();
    assertTrue(new FolderIdentity(2, 100, "there").isSameAs(recorded));
    assertFalse(new FolderIdentity(2, 200, "here").isSameAs(recorded));
    assertFalse(new FolderIdentity(1, 200, "there").isSameAs(recorded));
    assertTrue(new FolderIdentity(1, 200, "here").isSameAs(recorded));
    assertTrue(new FolderIdentity(2, 0, "here").isSameAs(recorded));
    assertTrue(new FolderIdentity(1, 0, "there").isSameAs(recorded));
    assertFalse(new FolderIdentity(2, 0, "there").isSameAs(recorded));
  }

  @Test
  void aFolderWithoutAnIntactRecordIsNoCopyAndARecordOfOtherFilesStaysUntilTheCopyIsDated() {
    FolderIdentity identity = new FolderIdentity(1, 100, "here");
    List<String> written = new ArrayList<>();
    for (String recorded : List.of("", "damaged", "2,200,there x", "2,100,there 7\n"))
      assertFalse(new FolderOrigin(identity, recorded, written::add).isUndated());
    assertTrue(new FolderOrigin(identity, "2,200,there 7\n", written::add).isUndated());
    String fresh = "1,100,here 0\n";
    assertEquals(List.of(fresh, fresh, fresh, "1,100,here 7\n"), written);
  }

  @Test
  void aRecordWithoutATimeOfBirthIsComparedByInodeOrPlace() {
    String recorded = new FolderIdentity(1, 0, "here").text();
    assertTrue(new FolderIdentity(2, 100, "here").isSameAs(recorded));
    assertFalse(new FolderIdentity(2, 100, "there").isSameAs(recorded));
  }

  @Test
  void aFileSystemWithoutInodesAndTimesOfBirthTellsOnlyThePlace() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(root.resolve("folder.zip"), Map.of("create", "true"))) {
      Path file = Files.writeString(Files.createDirectory(zip.getPath("/data")).resolve("VERSION"), "1");
      FileTime time = FileTime.fromMillis(1_800_000_000_000L);
      for (Path each : List.of(file, file.getParent()))
        Files.getFileAttributeView(each, BasicFileAttributeView.class).setTimes(time, time, time);
      FolderIdentity identity = FolderIdentity.of(file);
      assertEquals(List.of(0L, 0L), List.of(identity.inode(), identity.birth()));
    }
  }
}
