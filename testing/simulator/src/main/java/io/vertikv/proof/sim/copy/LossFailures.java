package io.vertikv.proof.sim.copy;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.util.regex.Pattern;

/** The failures of a backup that a loss of commits explains. A backup must outlast all else that comes with a loss. */
final class LossFailures {
  /** As {@code JobBoard} has it. */
  private static final Pattern NO_SUCH_JOB = Pattern.compile("ERR there is no such job among the last \\d+");
  /** The answer of {@code RegionTour} to a snapshot's timestamp, if clocks have gone back together with the folders. */
  private static final String TIMESTAMP_NOT_REACHED = "ERR that time is in the future";

  private LossFailures() {}

  /** True if the cluster has lost the position or the timestamp that the backup has read, or the record of its job. */
  static boolean explain(IOException failure, boolean ofJob) {
    String cause = String.valueOf(failure.getMessage());
    if (cause.equals(TIMESTAMP_NOT_REACHED)) return true;
    if (!ofJob) return failure instanceof Refusal refusal && refusal.is(ErrorKind.OTHER_TIMELINE);
    // A failed job keeps only the text of its cause.
    return ErrorKind.of(cause) == ErrorKind.OTHER_TIMELINE || NO_SUCH_JOB.matcher(cause).matches();
  }
}
