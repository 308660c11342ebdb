package io.vertikv.tools.load;

import io.vertikv.server.shell.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Tells an operator how far a long command is, and what it has left out. Any thread. */
public final class Report {
  private static final long LINE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** What a command does. */
  @FunctionalInterface
  public interface Work {
    void run(Report report) throws IOException;
  }

  private final PrintWriter out;
  private final PrintWriter err;
  private final long beganNanos = System.nanoTime();
  private volatile long toldNanos = beganNanos;
  private final AtomicLong losses = new AtomicLong();

  private Report(CommandLine command) {
    out = command.getOut();
    err = command.getErr();
  }

  /** Returns the exit code. */
  public static int of(CommandLine command, Work work) {
    Report report = new Report(command);
    try {
      work.run(report);
      if (report.losses.get() > 0) report.warn("left out in all: " + report.losses);
      return report.losses.get() == 0 ? ExitCode.OK : ExitCode.INCOMPLETE;
    } catch (IllegalArgumentException refused) {
      report.warn(refused.getMessage());
      return ExitCode.USAGE;
    } catch (IOException failure) {
      report.warn(failure instanceof FileSystemException ? failure.toString() : failure.getMessage());
      return ExitCode.FAILED;
    }
  }

  public PrintWriter out() { return out; }

  public void say(String line) {
    out.println(line);
    out.flush();
  }

  public void warn(String line) {
    err.println("vertikv: " + line);
    err.flush();
  }

  /** Now and then it is printed. */
  public void progress(Supplier<String> line) {
    if (System.nanoTime() - toldNanos < LINE_NANOS) return;
    toldNanos = System.nanoTime();
    say(seconds() + " s: " + line.get());
  }

  public void lost(String what) {
    losses.incrementAndGet();
    warn("left out: " + what);
  }

  /** Since the start. */
  public long seconds() {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
  }

  /** {@code 1,000}. */
  public static String count(long number) { return String.format(Locale.ROOT, "%,d", number); }
}
