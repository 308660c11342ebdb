package io.vertikv.proof.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * Gives a process a tenth of a processor until it is closed: by the quota of a cgroup if this user may create one, or
 * else by stopping the process for 90 of every 100 ms.
 */
public sealed interface Starvation extends AutoCloseable {
  /** Which of the two ways is used, for the trial's output. */
  String method();

  @Override
  void close() throws IOException;

  static Starvation of(ProcessHandle process) throws IOException {
    Optional<Starvation> quota = Quota.of(process);
    return quota.isPresent() ? quota.get() : Signals.of(process);
  }

  /** A child of the cgroup that the trial runs in, so all limits of that cgroup still apply. */
  record Quota(ProcessHandle process, Path group) implements Starvation {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    /** Of the kernel's default period of 100 ms. */
    private static final String QUOTA_MICROS = "10000";

    /** Empty if the system refuses any step. */
    static Optional<Starvation> of(ProcessHandle process) throws IOException {
      Optional<Path> parent = ownGroup().filter(Files::isWritable);
      if (parent.isEmpty()) return Optional.empty();
      Path group = parent.get().resolve("vertikv-starved-" + process.pid());
      try {
        Path version2 = Files.createDirectory(group).resolve("cpu.max");
        Path limit = Files.exists(version2) ? version2 : group.resolve("cpu.cfs_quota_us");
        Files.writeString(limit, QUOTA_MICROS, StandardOpenOption.WRITE);
        move(process, group);
        return Optional.of(new Quota(process, group));
      } catch (IOException refused) {
        if (Files.exists(group)) Files.delete(group);
        return Optional.empty();
      }
    }

    /** In version 1's hierarchy of the cpu controller, or else in the single hierarchy of version 2. */
    private static Optional<Path> ownGroup() throws IOException {
      Path memberships = Path.of("/proc/self/cgroup");
      if (!Files.exists(memberships)) return Optional.empty();
      Optional<Path> unified = Optional.empty();
      for (String line : Files.readAllLines(memberships)) {
        String[] fields = line.split(":", 3);
        if (List.of(fields[1].split(",")).contains("cpu")) return Optional.of(Path.of(ROOT + "/cpu" + fields[2]));
        if (fields[1].isEmpty()) unified = Optional.of(Path.of(ROOT + fields[2]));
      }
      return unified;
    }

    private static void move(ProcessHandle process, Path group) throws IOException {
      Files.writeString(group.resolve("cgroup.procs"), Long.toString(process.pid()));
    }

    @Override
    public String method() { return "a cgroup"; }

    @Override
    public void close() throws IOException {
      if (process.isAlive()) move(process, group.getParent());
      Files.delete(group);
    }
  }

  /** A shell sends the signals, and continues the process when it is told to end. */
  record Signals(Process shell) implements Starvation {
    private static final String TURNS = "trap 'kill -CONT $0; exit' TERM; "
        + "while kill -STOP $0; do sleep 0.09; kill -CONT $0; sleep 0.01; done";

    static Starvation of(ProcessHandle process) throws IOException {
      return new Signals(new ProcessBuilder("sh", "-c", TURNS, Long.toString(process.pid()))
          .redirectError(ProcessBuilder.Redirect.DISCARD).start());
    }

    @Override
    public String method() { return "SIGSTOP and SIGCONT"; }

    @Override
    public void close() {
      shell.destroy();
      shell.onExit().join();
    }
  }
}
