package io.vertikv.transfer.copy;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;

/**
 * The token of the {@link WriteFence} that the connections of a restore or of a standby's first copy share. A try of unknown outcome may
 * still run, and undo later writes. So it <em>spends</em> the token, and nothing more is sent until the fence has a new one. Any thread.
 */
public final class WriterToken {
  /** Changes the fence. Called on one thread at a time, and never after it has failed. */
  @FunctionalInterface
  public interface Renewal {
    /** Returns the new token, once the regions refuse the spent one. */
    long replace() throws IOException;
  }

  private static final long PAUSE_MILLIS = 20;

  private final CopyRuntime runtime;
  private final Renewal renewal;
  private long token;
  private boolean spent;
  private boolean renewing;
  /** Why the renewal has failed; null: it has not. */
  private Throwable failure;

  public WriterToken(CopyRuntime runtime, long token, Renewal renewal) {
    this.runtime = runtime;
    this.token = token;
    this.renewal = renewal;
  }

  /** Only a new claim of the job brings a new token. So the work fails with a passing cause, and is repeated under that claim. */
  public static WriterToken ofJob(CopyRuntime runtime, long token) {
    return new WriterToken(runtime, token, () -> {
      throw new Refusal(ErrorKind.TRY_AGAIN, "the job needs a new claim");
    });
  }

  /** True once a try under this token may still run, or the fence has a later one. */
  public synchronized boolean isSpent(long used) {
    return spent || used != token;
  }

  synchronized void spend(long used) { spent |= used == token; }

  /** Blocks while the token is renewed. @throws Lost that has failed */
  long current() throws IOException {
    while (true) {
      boolean renews;
      synchronized (this) {
        if (failure != null) throw new Lost(failure);
        if (!spent) return token;
        renews = !renewing;
        renewing = true;
      }
      if (renews) renew();
      else runtime.pause(PAUSE_MILLIS);
    }
  }

  private void renew() {
    try {
      long next = renewal.replace();
      synchronized (this) {
        token = next;
        spent = false;
        renewing = false;
      }
    } catch (IOException | RuntimeException | OutOfMemoryError thrown) {
      synchronized (this) {
        failure = thrown;
      }
    }
  }

  /** No further try can succeed. */
  static final class Lost extends IOException {
    private static final long serialVersionUID = 1L;

    Lost(Throwable cause) {
      super("a write of unknown outcome was not shut out: " + cause.getMessage(), cause);
    }
  }
}
