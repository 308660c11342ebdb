package io.vertikv.proof.chaos.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * The shared library that delays a process's syncs and reads, and shifts its wall clock, built from {@code faults.c}. Debian's
 * libfaketime shifts only the clock, and its libfiu and libeatmydata make a sync fail or skip it, but cannot delay it.
 */
public record FaultLibrary(Path file) {
  private static final String SOURCE = "faults.c";

  /**
   * Compiles it into this folder with the {@code cc} of the PATH. Blocks.
   *
   * @throws IOException if there is no compiler, or the system is not Linux with glibc
   */
  public static FaultLibrary compile(Path folder) throws IOException, InterruptedException {
    Path source = Files.createDirectories(folder).resolve(SOURCE);
    try (InputStream text = FaultLibrary.class.getResourceAsStream(SOURCE)) {
      Files.copy(text, source, StandardCopyOption.REPLACE_EXISTING);
    }
    Path file = folder.resolve("faults.so").toAbsolutePath();
    ShellCommand
        .run(List.of("cc", "-std=c23", "-shared", "-fPIC", "-O1", "-o", file.toString(), source.toString(), "-ldl"));
    return new FaultLibrary(file);
  }
}
