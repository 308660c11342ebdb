package io.vertikv.tools.backup;

import io.vertikv.store.loop.Backoff;
import io.vertikv.transfer.backup.StorageOutage;
import io.vertikv.transfer.copy.ClusterLink;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Gives requests to S3 a time limit, and repeats them through an outage. All of ours may be sent twice. Any thread; blocks.
 *
 * <p>The limit is on time without progress, so a slow link can still carry a large part. A socket has no timeout for writing. Each attempt therefore
 * runs on a virtual thread: interrupting that closes the socket on which it waits, also under TLS.
 */
final class S3Requests {
  private static final long PAUSE_MILLIS_MIN = 100;
  private static final long PAUSE_MILLIS_MAX = 5_000;
  private static final int TEXT_CHARS_MAX = 500;
  private static final Set<Integer> PASSING_STATUS = Set.of(408, 429, 500, 502, 503, 504);

  /** One attempt. */
  @FunctionalInterface
  interface Request<T> {
    T send(Progress progress) throws IOException;
  }

  /** When an attempt last moved bytes. */
  static final class Progress {
    private volatile long lastNanos = System.nanoTime();

    /** The same stream; reading it counts as progress. */
    InputStream of(InputStream body) {
      return new FilterInputStream(body) {
        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
          int count = super.read(into, offset, length);
          lastNanos = System.nanoTime();
          return count;
        }
      };
    }
  }

  private final Duration timeout;
  private final Duration retryFor;
  private final Consumer<String> warn;

  /** @param retryFor counted from a request's first failure */
  S3Requests(Duration timeout, Duration retryFor, Consumer<String> warn) {
    this.timeout = timeout;
    this.retryFor = retryFor;
    this.warn = warn;
  }

  Duration timeout() { return timeout; }

  /**
   * @param what names the request in messages
   * @throws StorageOutage it has failed for too long
   */
  <T> T send(String what, Request<T> request) throws IOException {
    long deadlineNanos = 0;
    Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
    for (StorageOutage first = null;;) {
      try {
        return attempt(what, request);
      } catch (StorageOutage outage) {
        if (first == null) deadlineNanos = System.nanoTime() + retryFor.toNanos();
        if (System.nanoTime() - deadlineNanos >= 0) throw outage;
        if (first == null) {
          first = outage;
          warn.accept(outage.getMessage() + "; retrying for " + retryFor.toSeconds() + " s");
        }
      } catch (IOException refusal) {
        if (first != null) refusal.addSuppressed(first);
        throw refusal;
      }
      ClusterLink.pause(backoff.nextMillis());
    }
  }

  private <T> T attempt(String what, Request<T> request) throws IOException {
    Progress progress = new Progress();
    FutureTask<T> task = new FutureTask<>(() -> request.send(progress));
    Thread.ofVirtual().name("s3").start(task);
    try {
      return await(task, progress);
    } catch (TimeoutException stalled) {
      throw new StorageOutage(what + ": no progress for " + timeout.toSeconds() + " s", stalled);
    } catch (ExecutionException failed) {
      throw explained(what, failed.getCause());
    } catch (InterruptedException interrupted) {
      throw ClusterLink.interrupted();
    } finally {
      task.cancel(true);
    }
  }

  private <T> T await(FutureTask<T> task, Progress progress)
      throws ExecutionException, InterruptedException, TimeoutException {
    while (true) {
      long sinceNanos = progress.lastNanos;
      try {
        return task.get(sinceNanos + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException late) {
        if (progress.lastNanos == sinceNanos) throw late;
      }
    }
  }

  private static IOException explained(String what, Throwable failure) {
    if (failure instanceof AwsServiceException answer && answer.awsErrorDetails() != null) {
      String message = what + ": HTTP " + answer.statusCode() + " " + text(answer.awsErrorDetails());
      return PASSING_STATUS.contains(answer.statusCode())
          || "RequestTimeout".equals(answer.awsErrorDetails().errorCode())
              ? new StorageOutage(message, failure)
              : new IOException(message, failure);
    }
    String message = what + ": " + failure.getMessage();
    if (isCausedBy(failure, IOException.class) && !isCausedBy(failure, CertificateException.class))
      return new StorageOutage(message, failure);
    if (failure instanceof SdkException) return new IOException(message, failure);
    throw new IllegalStateException(message, failure);
  }

  private static String text(AwsErrorDetails error) {
    String text = (error.errorCode() == null ? "" : error.errorCode() + ": ")
        + Objects.requireNonNullElse(error.errorMessage(), "");
    return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX)).replaceAll("\\p{Cc}+", " ").strip();
  }

  private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
    return failure != null && (type.isInstance(failure) || isCausedBy(failure.getCause(), type));
  }
}
