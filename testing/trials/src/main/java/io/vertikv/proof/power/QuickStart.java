package io.vertikv.proof.power;

import io.vertikv.proof.run.Program;
import io.vertikv.tools.Main;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The programs of nodes that live for seconds. Each start is a new process, as after a real cut, and most of its time goes to loading and
 * compiling classes. The distribution's start-up cache lacks the classes of search, and a checkout may have none, so a long run records its
 * own.
 */
final class QuickStart {
  /** Neither the optimizing compiler nor a concurrent collector would pay, nor would compiling ahead what a training has run. */
  private static final List<String> FLAGS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmn48m",
      "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote", "-XX:-AOTReplayTraining",
      "-XX:-AOTRecordTraining");
  private static final String COLLECTOR = "-XX:\\+Use\\w+GC";
  private static final String CACHE = "-XX:(AOTCache|SharedArchiveFile)=.*";

  private QuickStart() {}

  /** With the start-up cache of this process, if it has one. */
  static Program program() {
    return own(COLLECTOR, List.of());
  }

  /** Java records no classes from folders. */
  static boolean canRecord() {
    return Stream.of(program().classPath().split(":", -1)).allMatch(entry -> entry.endsWith(".jar"));
  }

  /** Writes the cache when it is stopped with SIGTERM. */
  static Program recording(Path cache) {
    return own(COLLECTOR + "|" + CACHE, List.of("-XX:+BytecodeVerificationRemote", "-XX:AOTCacheOutput=" + cache));
  }

  static Program using(Path cache) { return own(COLLECTOR + "|" + CACHE, List.of("-XX:AOTCache=" + cache)); }

  private static Program own(String droppedFlags, List<String> more) {
    Program own = Program.own(Main.class);
    List<String> kept = own.flags().stream().filter(flag -> !flag.matches(droppedFlags)).toList();
    return new Program(own.classPath(), own.mainClass(), Stream.of(kept, FLAGS, more).flatMap(List::stream).toList());
  }
}
