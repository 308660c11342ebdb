package io.vertikv.server.node;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.os.SystemError;
import io.vertikv.store.raftlog.device.LogDevice;

/** Tells a start that fails for want of room on the disk from one that fails for another reason. */
public final class FullDiskStart {
  private FullDiskStart() {}

  public static StartRefused refused(String message, Exception failure) {
    if (!isFull(failure)) return new StartRefused(message, failure);
    return StartRefused.forNow(
        message + ". The disk is full: make room (a few MiB are enough to start and to delete), and start again",
        failure);
  }

  private static boolean isFull(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof LogDevice.NoSpace) return true;
      if (cause instanceof EngineFailure engine && engine.kind() == EngineFailure.Kind.DISK_FULL) return true;
      String said = cause.getMessage();
      if (SystemError.NO_SPACE.isIn(said) || SystemError.QUOTA_EXCEEDED.isIn(said)) return true;
    }
    return false;
  }
}
