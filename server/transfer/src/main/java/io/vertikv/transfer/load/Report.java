package io.vertikv.transfer.load;

import io.vertikv.transfer.copy.ClusterLink;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Tells an operator how far a long command is, and what it has left out. Any thread. */
public final class Report {
  /** Where the lines go. Any thread. */
  public interface Lines {
    void say(String line);

    void warn(String line);

    /** Comes every few seconds at most. */
    void progress(long seconds, String line);
  }

  private record Printed(PrintWriter out, PrintWriter err) implements Lines {
    @Override
    public void say(String line) {
      out.println(line);
      out.flush();
    }

    @Override
    public void warn(String line) {
      err.println("vertikv: " + line);
      err.flush();
    }

    @Override
    public void progress(long seconds, String line) { say(seconds + " s: " + line); }
  }

  private static final long LINE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Lines lines;
  private final LongSupplier nanoTime;
  private final long beganNanos;
  private volatile long toldNanos;
  private final AtomicLong losses = new AtomicLong();
  private final StoppableWrites writes;
  private volatile String leftBehind = "Nothing was changed.";
  private volatile String caveat = "";

  public Report(PrintWriter out, PrintWriter err) { this(new Printed(out, err), System::nanoTime, 0); }

  /** @param elapsedMillis how long the work has run already */
  public Report(Lines lines, LongSupplier nanoTime, long elapsedMillis) {
    this.lines = lines;
    this.nanoTime = nanoTime;
    writes = new StoppableWrites(nanoTime);
    toldNanos = nanoTime.getAsLong();
    beganNanos = toldNanos - TimeUnit.MILLISECONDS.toNanos(elapsedMillis);
  }

  /** How often {@link #lost} was called. */
  public long losses() {
    return losses.get();
  }

  /** Counts losses that another process has named. */
  public void countLosses(long count) {
    losses.addAndGet(count);
  }

  public void say(String line) { lines.say(line); }

  public void warn(String line) { lines.warn(line); }

  /** Now and then it is printed. */
  public void progress(Supplier<String> line) {
    if (nanoTime.getAsLong() - toldNanos < LINE_NANOS) return;
    toldNanos = nanoTime.getAsLong();
    lines.progress(seconds(), line.get());
  }

  /**
   * Records what the operator must know if a signal ends the command from here on. Call it before the step that makes it true.
   *
   * @throws InterruptedIOException the command is being stopped, and must not begin that step
   */
  public void ifStopped(String sentences) throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
    leftBehind = sentences;
  }

  /** See {@link #ifStopped}. */
  public String leftBehind() { return (leftBehind + " " + caveat).strip(); }

  /** Adds to {@link #leftBehind} what holds only until the command has cleaned up; empty: nothing. */
  void ifStoppedAlso(String sentences) {
    caveat = sentences;
  }

  /** The permit for the command's loads beside clients. */
  public StoppableWrites writes() { return writes; }

  public void lost(String what) {
    losses.incrementAndGet();
    warn("left out: " + what);
  }

  /** Since the start. */
  public long seconds() {
    return TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - beganNanos);
  }

  /** {@code 1,000}. */
  public static String count(long number) { return String.format(Locale.ROOT, "%,d", number); }

  /** {@code 1.5 GiB}. */
  public static String size(long bytes) {
    if (bytes < 1 << 10) return bytes + " B";
    if (bytes < 1 << 20) return tenths(bytes, 1L << 10) + " KiB";
    if (bytes < 1 << 30) return tenths(bytes, 1L << 20) + " MiB";
    return tenths(bytes, 1L << 30) + " GiB";
  }

  private static String tenths(long bytes, long unit) {
    long tenths = Math.round(10.0 * bytes / unit);
    return tenths / 10 + "." + tenths % 10;
  }
}
