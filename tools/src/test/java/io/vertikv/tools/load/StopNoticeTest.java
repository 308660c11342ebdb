package io.vertikv.tools.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.load.StoppableWrites;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A signal to a load whose last deadline is ahead. The clock of its writes stands still. */
@Timeout(60)
class StopNoticeTest {
  private static final String NOTICE = "vertikv: stopped by a signal. A part is stored.";

  private final StringWriter said = new StringWriter();
  private final StoppableWrites writes = new StoppableWrites(() -> 0);

  /** The command's thread is another one, which the interrupt does not concern. */
  private StopNotice notice() {
    return CompletableFuture
        .supplyAsync(() -> new StopNotice(new PrintWriter(said), () -> "A part is stored.", writes::stop),
            Thread.ofPlatform()::start)
        .join();
  }

  @Test
  @Tag("slow")
  void theProcessOfALoadThatGetsNoAnswerOutlastsItsDeadline() throws InterruptedIOException {
    writes.confirm(1_500);
    writes.confirm(100);
    long beganNanos = System.nanoTime();
    try (StopNotice notice = notice()) {
      notice.stopCommand();
    }
    assertTrue(Duration.ofNanos(System.nanoTime() - beganNanos).toMillis() >= 6_500);
    assertEquals(NOTICE + " A write may still be applied within 2 s; waiting for that.", said.toString().strip());
    assertThrows(InterruptedIOException.class, () -> writes.confirm(100));
    assertTrue(Thread.interrupted());
  }

  @Test
  void aLoadThatHasEndedNeedsNoWait() throws InterruptedIOException {
    writes.confirm(600_000);
    StopNotice notice = notice();
    notice.close();
    notice.stopCommand();
    assertEquals(NOTICE, said.toString().strip());
  }
}
