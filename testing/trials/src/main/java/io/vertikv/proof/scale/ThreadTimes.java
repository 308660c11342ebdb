package io.vertikv.proof.scale;

import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The CPU time that a process and each of its threads have used so far, from /proc.
 *
 * @param processNanos includes threads that have ended
 * @param threads by Linux thread id
 */
public record ThreadTimes(long processNanos, Map<Long, Task> threads) {
  /** @param name cut to 15 characters by Linux */
  public record Task(String name, long cpuNanos) {}

  private static final Pattern DUMPED_THREAD = Pattern.compile("(?m)^\"(.*)\" .* nid=(\\d+) ");

  public static ThreadTimes of(long pid) throws IOException {
    Map<Long, Task> threads = new HashMap<>();
    try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
      for (Path task : tasks) {
        try {
          long nanos = Long.parseLong(Files.readString(task.resolve("schedstat")).split(" ", 2)[0]);
          threads.put(Long.valueOf(task.getFileName().toString()),
              new Task(Files.readString(task.resolve("comm")).strip(), nanos));
        } catch (IOException unreadable) {
          // A thread may end while the folder is read.
          if (Files.exists(task)) throw unreadable;
        }
      }
    }
    return new ThreadTimes(ProcessUsage.of(pid).cpuNanos(), threads);
  }

  /** What was used since then, with the full names of the threads that the output of {@code jcmd Thread.print} lists. */
  ThreadTimes since(ThreadTimes before, String threadDump) {
    Map<Long, String> names = new HashMap<>();
    DUMPED_THREAD.matcher(threadDump).results()
        .forEach(found -> names.put(Long.valueOf(found.group(2)), found.group(1)));
    Map<Long, Task> used = new HashMap<>();
    threads.forEach((id, task) -> {
      long earlier = before.threads.get(id) instanceof Task known ? known.cpuNanos : 0;
      used.put(id, new Task(names.getOrDefault(id, task.name), task.cpuNanos - earlier));
    });
    return new ThreadTimes(processNanos - before.processNanos, used);
  }
}
