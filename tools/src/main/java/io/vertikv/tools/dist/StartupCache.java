package io.vertikv.tools.dist;

import io.vertikv.tools.warmup.WarmUpPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Java's ahead-of-time cache: classes loaded and linked, and profiles, from one run of a node and a cluster. It halves the time
 * to start. It is valid for the Java and the jars that it was made with; where it does not fit, Java ignores it.
 */
final class StartupCache {
  static final String NAME = "vertikv.aot";
  private static final String DRAFT = NAME + ".new";
  /**
   * A later start compiles a method early only if it has qualified for C2 in the training. Java raises that bar, and stops profiling, while C2's queue is
   * long, as it is throughout a short training. The first two flags turn both off. The others lower the bar, so that methods qualify that run once for each
   * batch of transactions.
   */
  private static final String TRAINING_FLAGS = "-XX:Tier4LoadFeedback=100000 -XX:Tier3DelayOn=100000 "
      + "-XX:Tier4InvocationThreshold=1500 -XX:Tier4MinInvocationThreshold=300 -XX:Tier4CompileThreshold=5000 -XX:Tier3InvokeNotifyFreqLog=9";

  private StartupCache() {}

  /** Runs the layout's own launcher, so that flags and class path are those of every later start. */
  static void make(Path layout, Map<String, String> environment) throws IOException, InterruptedException {
    Path lib = layout.resolve("lib");
    Map<String, String> all = new HashMap<>(environment);
    all.put("VERTIKV_AOT", "off");
    all.put("VERTIKV_MEMORY", "1g"); // the cache does not depend on it, and a build machine may be busy
    all.put("VERTIKV_HEAP", "512m"); // for four nodes
    all.put("VERTIKV_JAVA_OPTS", TRAINING_FLAGS + " -XX:AOTCacheOutput=" + DRAFT); // relative: the path may have spaces
    BuildProcess.Ended ended = BuildProcess.run(lib, all, List.of(layout.resolve("bin/vertikv").toString(), "warm-up"));
    Path draft = lib.resolve(DRAFT);
    if (ended.status() == 0 && Files.isRegularFile(draft)) {
      // The launcher's umask hides the file from other users, whose Java would then start without it, silently.
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
      Files.move(draft, lib.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
      Distribution.say(layout.getFileName() + ": start-up cache of " + (Files.size(lib.resolve(NAME)) >> 20) + " MiB");
      ended.output().lines().filter(line -> line.startsWith(WarmUpPart.FAILED)).forEach(Distribution::say);
    } else {
      Files.deleteIfExists(draft);
      Distribution.say(
          "NO START-UP CACHE for " + layout + ": starts will take about twice as long. The warm-up ended with "
              + ended.status() + " and printed:\n" + ended.output());
    }
  }
}
