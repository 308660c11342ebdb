package io.vertikv.proof.soak;

import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How the nodes of this trial are started, so that their sizes can be measured and level off early. */
final class SoakNodes {
  static final int HEAP_MEBIBYTES = 384;
  static final String CLUSTER = "soak";
  /** For the three nodes of the cluster, beside {@link #SETTINGS}. */
  static final List<String> CLUSTER_SETTINGS = List.of("--cluster", CLUSTER, "--server-event-bus", "true");
  /** The optimizing compiler would take much of a small machine, and its code and work space would grow for hours under this load. */
  static final String FIRST_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";
  /** Small bounds for everything that grows up to a bound. */
  static final List<String> SETTINGS = List.of("--memory-block-cache", "8MiB", "--memory-memtables", "8MiB",
      "--memory-memtables-max", "8MiB", "--memory-version-cache", "1MiB", "--memory-scripts", "1MiB",
      "--log-segment-size",
      "2MiB", "--log-total-size", "8MiB", "--log-retention-size", "16MiB", "--engine-table-size", "1MiB",
      "--engine-read-depth", "8", "--check-interval", "1m");
  /** Turkish changes the case of i and I differently, Egyptian Arabic has other digits, and this zone's offset has 45 minutes. */
  static final List<String> OTHER_LOCALE = List.of("-Duser.language=tr", "-Duser.country=TR",
      "-Duser.language.format=ar",
      "-Duser.country.format=EG", "-Duser.timezone=Pacific/Chatham");

  private SoakNodes() {}

  /**
   * The words before {@code start}. The whole heap is resident from the start, so the rest of the resident size is native memory.
   * The number of malloc's arenas is that of the product's launcher.
   */
  static List<String> command(Path dumps, List<String> javaFlags) {
    return command(Main.class, dumps, javaFlags);
  }

  /** The command that starts any program with the flags of a node. */
  static List<String> command(Class<?> mainClass, Path dumps, List<String> javaFlags) {
    List<String> flags = new ArrayList<>(NodeProcess.memoryFlags(HEAP_MEBIBYTES, dumps));
    flags.addAll(List.of("-Xms" + HEAP_MEBIBYTES + "m", "-XX:+AlwaysPreTouch", FIRST_COMPILER_ONLY));
    // A full collection otherwise leaves some garbage in place, and the kernel rounds memory up to huge pages over time.
    flags.addAll(List.of("-XX:MarkSweepDeadRatio=0", "-XX:-UseTransparentHugePages"));
    flags.addAll(javaFlags);
    List<String> command = new ArrayList<>(List.of("env", "MALLOC_ARENA_MAX=2"));
    command.addAll(Program.own(mainClass).command(flags, List.of()));
    return command;
  }

  /** Starts a node that is a cluster of its own, and does not wait for it. The caller establishes the shape. */
  static NodeProcess launchSingle(Shape shape, Path data) throws IOException {
    List<String> command = new ArrayList<>(command(data.getParent(), List.of()));
    command.addAll(List.of("start", "--port", "0", "--admin-port", "0", "--node-port", "0", "--data", data.toString()));
    command.addAll(shape.flags(SETTINGS));
    return NodeProcess.launch(command, Path.of(data + ".log"));
  }
}
