package io.vertikv.proof.volume;

import io.vertikv.proof.scale.ThreadTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** What a node has read from files and written to them, whether or not the page cache has served it. */
public record FileTraffic(long readBytes, long reads, long writtenBytes) {
  /**
   * Linux counts sockets and files together. Only the event loops use sockets, so their part is subtracted. That part includes what they
   * write of the Raft log, which is nothing with {@code sync = always}.
   */
  static FileTraffic of(long pid) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    ThreadTimes times = ThreadTimes.of(pid);
    FileTraffic traffic = read(process.resolve("io"));
    for (Map.Entry<Long, ThreadTimes.Task> thread : times.threads().entrySet()) {
      if (ThreadKind.of(thread.getValue().name()) == ThreadKind.LOOPS)
        traffic = traffic.minus(read(process.resolve("task/" + thread.getKey() + "/io")));
    }
    return traffic;
  }

  /** The counters in the file {@code io} of a process or a thread, which include its sockets. */
  public static FileTraffic read(Path file) throws IOException {
    Map<String, Long> counters = new HashMap<>();
    for (String line : Files.readAllLines(file)) {
      int colon = line.indexOf(':');
      counters.put(line.substring(0, colon), Long.valueOf(line.substring(colon + 1).strip()));
    }
    return new FileTraffic(counters.get("rchar"), counters.get("syscr"), counters.get("wchar"));
  }

  public FileTraffic minus(FileTraffic other) {
    return new FileTraffic(readBytes - other.readBytes, reads - other.reads, writtenBytes - other.writtenBytes);
  }
}
