package io.vertikv.transfer.backup;

import java.io.InterruptedIOException;

/** Slows down the reading of data. */
@FunctionalInterface
public interface CopyPace {
  /** Returns when the caller may go on after so many bytes. */
  void pass(long bytes) throws InterruptedIOException;
}
