package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.tools.backup.BackupCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine;

/** One {@code vertikv backup …} on a thread of its own. Closing it interrupts the command. */
public final class BackupRun implements AutoCloseable {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final StringWriter said = new StringWriter();
  private final CompletableFuture<Integer> code = new CompletableFuture<>();
  private final Thread thread;

  private BackupRun(String[] words) {
    PrintWriter to = new PrintWriter(said, true);
    thread = Thread.ofPlatform().daemon()
        .unstarted(() -> code.complete(new CommandLine(new BackupCommand()).setOut(to).setErr(to).execute(words)));
  }

  /** A list stands for its elements. */
  public static BackupRun start(Object... arguments) {
    BackupRun run = new BackupRun(
        Stream.of(arguments).flatMap(each -> each instanceof List<?> list ? list.stream() : Stream.of(each))
            .map(Object::toString).toArray(String[]::new));
    run.thread.start();
    return run;
  }

  /** Waits for its end. */
  public BackupRun expect(int exitCode, String words) {
    assertEquals(exitCode, code.join(), said());
    assertTrue(said().contains(words), said());
    return this;
  }

  /** Fails if the command ends first. */
  void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      assertTrue(!code.isDone() && !Thread.currentThread().isInterrupted(), said());
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  void await(String words) { await(() -> said().contains(words)); }

  String said() { return said.toString(); }

  @Override
  public void close() {
    thread.interrupt();
    code.join();
  }
}
