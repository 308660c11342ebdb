package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderIdentityTest {
  @TempDir
  private Path root;

  private FolderIdentity of(String name) throws IOException { return FolderIdentity.of(root.resolve(name)); }

  @Test
  void aFileStaysTheSameWhenItIsWrittenRenamedOrPutBackButNotWhenItIsCopied() throws IOException {
    Files.writeString(root.resolve("original"), "1");
    String recorded = of("original").text();
    Files.copy(root.resolve("original"), root.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);
    assertFalse(of("copy").isSameAs(recorded));
    Files.writeString(Files.move(root.resolve("original"), root.resolve("renamed")), "2");
    assertTrue(of("renamed").isSameAs(recorded));
    Files.move(root.resolve("copy"), root.resolve("original"));
    assertTrue(of("original").isSameAs(recorded));
    assertFalse(of("original").isSameAs(""));
  }
}
