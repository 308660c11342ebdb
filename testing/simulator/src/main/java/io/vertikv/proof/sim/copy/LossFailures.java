package io.vertikv.proof.sim.copy;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;

/** The failures of a backup that a loss of commits explains. A backup must outlast all else that comes with a loss. */
final class LossFailures {
  private LossFailures() {}

  /** True if the cluster has lost the position or the timestamp that the backup has read, or the record of its job. */
  static boolean explain(IOException failure, boolean ofJob) {
    ErrorKind cause = ErrorKind.of(String.valueOf(failure.getMessage()));
    // A snapshot's timestamp lies in the future if clocks have gone back together with the folders.
    if (cause == ErrorKind.FUTURE_TIMESTAMP) return true;
    if (!ofJob) return failure instanceof Refusal refusal && refusal.is(ErrorKind.OTHER_TIMELINE);
    // A failed job keeps only the text of its cause.
    return cause == ErrorKind.OTHER_TIMELINE || cause == ErrorKind.NO_SUCH_JOB;
  }
}
