package io.vertikv.transfer.load;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AofManifestTest {
  @TempDir
  Path folder;

  private Path manifest(String lines) throws IOException {
    return Files.writeString(folder.resolve("a.manifest"), lines.replace(';', '\n'));
  }

  @Test
  void theBaseComesFirstAndTheIncrementsByTheirNumbers() throws IOException {
    Path manifest = manifest("# note;;file j seq 10 type i;file i seq 9 type i;file old type h;file b type b");
    Files.createDirectory(folder.resolve("nested.manifest"));
    List<Path> expected = Stream.of("b", "i", "j").map(folder::resolve).toList();
    assertEquals(expected, AofManifest.files(manifest));
    assertEquals(expected, AofManifest.files(folder));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      file a type x               | names no file of its folder and a type
      file .. type b              | names no file of its folder and a type
      file a type b;file b type b | more than one base file
      file a type h               | names no file
      file a type i seq one       | a seq that is no number
      """)
  void aDamagedManifestIsRefused(String lines, String why) {
    assertFails(why, () -> AofManifest.files(manifest(lines)));
  }

  @Test
  void aLargeFileIsNotReadAsAManifest() {
    assertFails("too long", () -> AofManifest.files(manifest("#".repeat((1 << 20) + 1))));
  }

  @Test
  void aFolderNeedsExactlyOneManifest() throws IOException {
    assertFails("has 0 files", () -> AofManifest.files(folder));
    Files.copy(manifest("file a type b"), folder.resolve("b.manifest"));
    assertFails("has 2 files", () -> AofManifest.files(folder));
  }
}
