package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.run.Executables;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A program of an earlier commit, built from the git repository of the working folder. It stays for the next time. */
final class OlderBuild {
  private static final int COMMIT_DIGITS = 12;

  private OlderBuild() {}

  /** The unpacked distribution; blocks for a few minutes when it has to be built. */
  static Path of(String commit, PrintWriter out) throws IOException, InterruptedException {
    String id = answer(List.of("git", "rev-parse", "--verify", "--short=" + COMMIT_DIGITS, commit + "^{commit}"));
    Path source = Path.of(System.getProperty("java.io.tmpdir"), "vertikv-build-" + id);
    Optional<Path> found = distribution(source);
    if (found.isPresent()) {
      out.printf("the build of %s in %s is used again%n", id, source);
      return found.get();
    }
    out.printf("%s is built in %s%n", id, source);
    out.flush();
    Folders.delete(source);
    Files.createDirectories(source);
    Path archive = source.resolve("source.tar");
    String root = answer(List.of("git", "rev-parse", "--show-toplevel"));
    answer(List.of("git", "-C", root, "archive", "--output=" + archive, id));
    answer(List.of("tar", "-xf", archive.toString(), "-C", source.toString()));
    Files.delete(archive);
    // The launcher of a source checkout builds what is not built, and says how far it is.
    run(new ProcessBuilder(source.resolve("bin/vertikv").toString(), "version").inheritIO());
    return distribution(source).orElseThrow(() -> new ChaosFailed("the build in " + source + " left no distribution"));
  }

  /** The launcher leaves the mark when all of a build is there. */
  private static Optional<Path> distribution(Path source) throws IOException {
    Path target = source.resolve("tools/target");
    if (!Files.isDirectory(target)) return Optional.empty();
    try (Stream<Path> all = Files.list(target)) {
      return all.filter(each -> Files.exists(each.resolve("lib/.built"))).findFirst();
    }
  }

  private static String answer(List<String> command) throws IOException, InterruptedException {
    return Executables.output(command, said -> new ChaosFailed(String.join(" ", command) + " failed: " + said));
  }

  private static void run(ProcessBuilder command) throws IOException, InterruptedException {
    if (command.start().waitFor() != 0) throw new ChaosFailed(String.join(" ", command.command()) + " failed");
  }
}
