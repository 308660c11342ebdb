package io.vertikv.proof.run;

import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes Java's archive of the classes that a node loads, which halves the time of a start. The slow tests start nodes hundreds of times,
 * and cannot use the distribution's cache, because their class path differs.
 */
public final class ClassArchive {
  private ClassArchive() {}

  /** @param arguments the file to write */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    write(Path.of(arguments[0]));
  }

  /** Runs a node once, and blocks for several seconds. */
  public static void write(Path archive) throws IOException, InterruptedException {
    Path classes = Path.of(archive + ".classes");
    Program program = Program.own(Main.class);
    int port = ChaosPorts.free(1).getFirst().node();
    ScratchFolder.use("vertikv-classes", new PrintWriter(System.out, true), folder -> {
      try (NodeProcess node = NodeProcess.launch(program, List.of("-XX:DumpLoadedClassList=" + classes),
          Shape.PRODUCTION.flags(List.of("--cluster", "training", "--join", "127.0.0.1:" + port, "--node-port",
              Integer.toString(port), "--port", "0", "--admin-port", "0", "--data", folder.resolve("data").toString())),
          folder.resolve("node.log"))) {
        // Nearly every node of a test also loads the classes of logins, splits and leases.
        Shape.PRODUCTION.establish(List.of(node.awaitPort()), node.adminPort());
        node.terminate();
      }
      return true;
    });
    Executables.output(program.withoutFolders().command(
        List.of("-Xshare:dump", "-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + archive), List.of()));
  }
}
