package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.background.BackgroundShare.Signals;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One thread passes a thousand pages of a MiB in virtual time, at a node with two processors. */
class JobPaceTest implements CopyRuntime {
  private static final int PAGES = 1_000;
  private static final int MIB = 1 << 20;

  private final BackgroundShare background = new BackgroundShare(BackgroundShare.SLOWDOWN_MAX);
  private long nowNanos;

  /** With 64 MiB a second and 5 % of the processors. In the last two cases the pages wait in a busy cluster. */
  @ParameterizedTest
  @CsvSource({"false, 1, 15.6", "true, 1, 125", "false, 50, 500", "true, 50, 500"})
  void aBackupBesideACrowdKeepsAnEighthOfItsRateAndItsProcessors(boolean crowd, long pageMillis, double seconds)
      throws InterruptedIOException {
    Signals signals = new Signals(crowd, 0, 0, Map.of());
    assertEquals(seconds, secondsOf(pace(ClusterJobs.JobKind.BACKUP, signals, Map.of()), pageMillis), 0.2);
  }

  @ParameterizedTest
  @CsvSource({"0, 10", "1, 80"})
  void aRestoreIsPacedByTheSlowestEngineAlone(double pressure, double seconds) throws InterruptedIOException {
    Signals signals = new Signals(true, 1_000, 0, Map.of(3L, pressure));
    assertEquals(seconds, secondsOf(pace(ClusterJobs.JobKind.RESTORE, signals, Map.of("threads", "1")), 10), 0.2);
  }

  /** A page of a MiB counts as 215 ms at most, and has a tenth of a processor. */
  @ParameterizedTest
  @ValueSource(longs = {250, 2_000})
  void aLongWaitForEachPageDoesNotCountAsWork(long pageMillis) throws InterruptedIOException {
    Signals signals = new Signals(true, 0, 0, Map.of());
    assertEquals(2_147, secondsOf(pace(ClusterJobs.JobKind.BACKUP, signals, Map.of()), pageMillis), 1.0);
  }

  @Test
  void theCommandLineKeepsItsRate() throws InterruptedIOException {
    assertEquals(100, secondsOf(CopyPace.atRate(10 * MIB, this), 1), 0.2);
    assertEquals(1, secondsOf(CopyPace.atRate(0, this), 1));
  }

  private CopyPace pace(ClusterJobs.JobKind kind, Signals signals, Map<String, String> options) {
    for (int second = 0; second < 10; second++) background.secondPassed(signals);
    RespLink.Opener cluster = () -> null;
    JobNode node = new JobNode(1, cluster.in(this), null, null, false, 2, 4L << 30, null, background);
    return new JobPace(node, new JobOptions(options).order(kind, "/backups", ""), () -> false).forThread();
  }

  private double secondsOf(CopyPace pace, long pageMillis) throws InterruptedIOException {
    long beganNanos = nowNanos;
    for (int page = 0; page < PAGES; page++) {
      pause(pageMillis);
      pace.pass(MIB);
    }
    return (nowNanos - beganNanos) / 1e9;
  }

  @Override
  public long nanoTime() { return nowNanos; }

  @Override
  public void pause(long millis) { nowNanos += TimeUnit.MILLISECONDS.toNanos(millis); }

  @Override
  public Signal newSignal() { throw new UnsupportedOperationException(); }

  @Override
  public Task start(String name, Runnable work) { throw new UnsupportedOperationException(); }

  @Override
  public RandomGenerator random() { throw new UnsupportedOperationException(); }

  @Override
  public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) {
    throw new UnsupportedOperationException();
  }

  @Test
  void aPausedJobPassesNoPageAndAStoppedOneEnds() throws InterruptedIOException {
    RespLink.Opener cluster = () -> null;
    JobNode node = new JobNode(1, cluster.in(this), null, null, false, 2, 4L << 30, null, background);
    long resumedNanos = TimeUnit.MINUTES.toNanos(1);
    CopyPace pace = new JobPace(node, new JobOptions(Map.of()).order(ClusterJobs.JobKind.BACKUP, "/backups", ""),
        () -> nowNanos < resumedNanos).forThread();
    pace.pass(1);
    assertTrue(nowNanos >= resumedNanos);
    Thread.currentThread().interrupt();
    try {
      assertThrows(InterruptedIOException.class, () -> pace.pass(1));
    } finally {
      assertTrue(Thread.interrupted());
    }
  }
}
