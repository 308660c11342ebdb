package io.vertikv.proof.copies;

import io.vertikv.proof.volume.FileTraffic;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts what a job reads and writes at one node. A job runs on threads that end with it, while the threads of sockets, logs and
 * compactions stay. So the job's bytes are those of the process, less those of the threads that are still alive.
 */
final class JobTraffic {
  private static final FileTraffic NONE = new FileTraffic(0, 0, 0);

  private final Path process;
  private final Map<Path, FileTraffic> threadsBefore;
  private final FileTraffic before;

  JobTraffic(long pid) throws IOException {
    process = Path.of("/proc", Long.toString(pid));
    threadsBefore = threads();
    before = FileTraffic.read(process.resolve("io"));
  }

  /** The traffic since this object was made, of the threads that have ended. */
  FileTraffic ofEndedThreads() throws IOException {
    Map<Path, FileTraffic> alive = threads();
    FileTraffic traffic = FileTraffic.read(process.resolve("io")).minus(before);
    for (Map.Entry<Path, FileTraffic> thread : alive.entrySet())
      traffic = traffic.minus(thread.getValue().minus(threadsBefore.getOrDefault(thread.getKey(), NONE)));
    return traffic;
  }

  private Map<Path, FileTraffic> threads() throws IOException {
    Map<Path, FileTraffic> threads = new HashMap<>();
    try (DirectoryStream<Path> tasks = Files.newDirectoryStream(process.resolve("task"))) {
      for (Path task : tasks) {
        try {
          threads.put(task, FileTraffic.read(task.resolve("io")));
        } catch (IOException unreadable) {
          // A thread may end while the folder is read.
          if (Files.exists(task)) throw unreadable;
        }
      }
    }
    return threads;
  }
}
