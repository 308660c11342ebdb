package io.vertikv.transfer.job;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.nio.file.FileSystemException;

/** Why a worker or a coordinator could not go on, and what that means for the job. */
record JobFailure(CauseKind kind, String cause) {
  enum CauseKind {
    /** The cluster did not serve for a while. The work is repeated. */
    PASSING,
    /** The cluster has not kept the history that the work reads. The cause is its error, which the backup's code looks at. */
    HISTORY_LOST,
    /** The job fails. */
    FINAL
  }

  static JobFailure of(Throwable failure) {
    boolean isPlain = failure instanceof IOException && !(failure instanceof FileSystemException)
        && failure.getMessage() != null;
    return new JobFailure(kindOf(failure), JobProgress.shortened(isPlain ? failure.getMessage() : failure.toString()));
  }

  private static CauseKind kindOf(Throwable failure) {
    if (failure instanceof Refusal refusal && refusal.is(ErrorKind.TOO_OLD)) return CauseKind.HISTORY_LOST;
    for (Throwable each = failure; each != null; each = each.getCause())
      if (each instanceof Refusal refusal && refusal.isPassing()) return CauseKind.PASSING;
    return CauseKind.FINAL;
  }

  /** For the coordinator, of a worker's failure. */
  IOException at(long store) {
    return kind == CauseKind.HISTORY_LOST ? new Refusal(cause) : new IOException("store " + store + ": " + cause);
  }
}
