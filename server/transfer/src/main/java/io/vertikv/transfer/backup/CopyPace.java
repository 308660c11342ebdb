package io.vertikv.transfer.backup;

import io.vertikv.store.background.BackgroundRate;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.InterruptedIOException;

/** Slows down the reading of data. */
@FunctionalInterface
public interface CopyPace {
  CopyPace UNLIMITED = _ -> {};

  /** Keeps several threads together below a rate, outside of a node. @param bytesPerSecond 0: any */
  static CopyPace atRate(long bytesPerSecond, CopyRuntime runtime) {
    BackgroundRate rate = new BackgroundRate(bytesPerSecond, () -> 1);
    return bytes -> {
      long nowNanos = runtime.nanoTime();
      long restMillis = rate.restMillis(bytes, nowNanos, nowNanos);
      if (restMillis > 0) runtime.pause(restMillis);
    };
  }

  /** Returns when the caller may go on after so many bytes. */
  void pass(long bytes) throws InterruptedIOException;
}
