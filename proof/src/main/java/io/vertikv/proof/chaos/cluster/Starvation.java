package io.vertikv.proof.chaos.cluster;

import io.vertikv.proof.run.ChildCgroup;
import java.io.IOException;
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
    Optional<Starvation> quota = ChildCgroup.ofProcessor(process, Quota.MICROS).map(Quota::new);
    return quota.isPresent() ? quota.get() : Signals.of(process);
  }

  record Quota(ChildCgroup group) implements Starvation {
    private static final int MICROS = 10_000;

    @Override
    public String method() { return "a cgroup"; }

    @Override
    public void close() throws IOException { group.close(); }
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
