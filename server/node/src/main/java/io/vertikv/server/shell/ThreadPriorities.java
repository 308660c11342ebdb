package io.vertikv.server.shell;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Lowers the priority of this process's threads by their names, on Linux. Java's own priorities do nothing there by default, and do not reach
 * its compilers. A process without privileges cannot raise a priority again, and a new thread inherits the priority of its creator.
 */
public final class ThreadPriorities {
  /** With so much more niceness, a thread gets a tenth of the time of another one while both want the processor. */
  static final int NICENESS = 10;
  private static final int NICE_MAX = 19;
  private static final int PRIO_PROCESS = 0;
  private static final Path PROCESS = Path.of("/proc/self");
  /** Among the fields that follow the name in a file stat, from 0. */
  private static final int NICE_FIELD = 16;

  /** @param name Linux keeps 15 characters */
  record Task(String name, int nice) {
    static Task read(Path folder) throws IOException {
      String stat = Files.readString(folder.resolve("stat"), StandardCharsets.ISO_8859_1);
      int nameEnd = stat.lastIndexOf(')');
      return new Task(stat.substring(stat.indexOf('(') + 1, nameEnd),
          Integer.parseInt(stat.substring(nameEnd + 2).split(" ")[NICE_FIELD]));
    }
  }

  private static final class Native {
    @SuppressWarnings("restricted")
    static final MethodHandle SET_PRIORITY = Linker.nativeLinker().downcallHandle(
        Linker.nativeLinker().defaultLookup().findOrThrow("setpriority"),
        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
  }

  private ThreadPriorities() {}

  /** False on other systems, and if /proc is of another namespace, whose numbers would name other threads here. */
  public static boolean canBeLowered() {
    return Files.isDirectory(PROCESS.resolve("task").resolve(Long.toString(ProcessHandle.current().pid())));
  }

  /** Lowers the threads whose names begin with one of these, relative to the process's first thread. A second call changes only new threads. Blocks. */
  public static void lower(List<String> namePrefixes) throws IOException {
    int nice = Math.min(NICE_MAX, Task.read(PROCESS).nice + NICENESS);
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(PROCESS.resolve("task"))) {
      for (Path thread : threads) {
        try {
          Task task = Task.read(thread);
          if (task.nice < nice && namePrefixes.stream().anyMatch(task.name::startsWith)
              && !setNice(Integer.parseInt(thread.getFileName().toString()), nice))
            throw new IOException("the system refuses setpriority for the thread " + task.name);
        } catch (IOException failed) {
          // A thread may end at any time.
          if (Files.exists(thread)) throw failed;
        }
      }
    }
  }

  private static boolean setNice(int thread, int nice) {
    try {
      return (int) Native.SET_PRIORITY.invokeExact(PRIO_PROCESS, thread, nice) == 0;
    } catch (Throwable impossible) {
      throw new IllegalStateException("a call of the C library failed", impossible);
    }
  }
}
