package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LossFailuresTest {
  private static final String NO_SUCH_JOB = ErrorKind.NO_SUCH_JOB.text("10");

  @Test
  void aLossExplainsALostPositionTimestampOrJob() {
    assertTrue(LossFailures.explain(new Refusal(ErrorKind.FUTURE_TIMESTAMP.text()), false));
    assertTrue(LossFailures.explain(new Refusal(ErrorKind.OTHER_TIMELINE.text()), false));
    assertTrue(LossFailures.explain(new IOException(ErrorKind.OTHER_TIMELINE.text()), true));
    assertTrue(LossFailures.explain(new Refusal(NO_SUCH_JOB), true));
    assertFalse(LossFailures.explain(new Refusal(NO_SUCH_JOB), false));
  }

  @Test
  void aLossExplainsNoOtherFailure() {
    for (IOException failure : List.of(new Refusal(ErrorKind.TOO_OLD, "the snapshot has ended"),
        new Refusal(ErrorKind.TRY_AGAIN, "no leader"), new Refusal(ErrorKind.SYNTAX.text()),
        new SocketException("Connection reset"), new IOException(new IllegalStateException("a defect")),
        new IOException("the job has skipped the range 1"), new IOException())) {
      assertFalse(LossFailures.explain(failure, false), failure::toString);
      assertFalse(LossFailures.explain(failure, true), failure::toString);
    }
  }
}
