package io.vertikv.proof.run;

import io.vertikv.redis.type.KeyHash;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Splits the key space into regions of equal numbers of slots, as {@code vertikv ctl split --even} does. */
public final class EvenSplit implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final int POLL_MILLIS = 50;

  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
      .connectTimeout(REQUEST_TIMEOUT).build();
  private final HttpRequest request;
  private final Thread asking;
  private volatile String lastAnswer = "none";

  /** Repeats the request in the background until the regions exist, or until it is closed. The node may end meanwhile. */
  public EvenSplit(int regions, int adminPort, Credentials login) {
    request = login.request(adminPort, "/placement/regions/split?even=" + regions).timeout(REQUEST_TIMEOUT)
        .POST(HttpRequest.BodyPublishers.noBody()).build();
    asking = Thread.ofVirtual().start(this::ask);
  }

  /** Blocks until the regions exist. @throws TrialFailed if that takes minutes */
  public static void into(int regions, int adminPort, Credentials login) throws InterruptedException {
    try (EvenSplit split = new EvenSplit(regions, adminPort, login)) {
      split.await();
    }
  }

  /** The slot in the middle of one of so many regions, which are counted from 0. */
  public static int middleSlot(int region, int regions) {
    return KeyHash.SLOTS * (2 * region + 1) / (2 * regions);
  }

  /** A key in that slot: the prefix and a number, without a hash tag. */
  public static String keyIn(String prefix, int region, int regions) {
    for (int i = 0;; i++) {
      String key = prefix + i;
      if (KeyHash.slot(key.getBytes(StandardCharsets.UTF_8)) == middleSlot(region, regions)) return key;
    }
  }

  /** @throws TrialFailed if the regions do not exist within minutes */
  public void await() throws InterruptedException {
    try {
      if (!asking.join(TIMEOUT)) throw new TrialFailed(failure());
    } catch (InterruptedException stopped) {
      throw new InterruptedException(failure());
    }
  }

  private String failure() { return "the regions were not split; the last answer: " + lastAnswer; }

  private void ask() {
    try {
      while (!isDone()) Thread.sleep(POLL_MILLIS);
    } catch (InterruptedException closed) {
      lastAnswer = "none, because the request was cancelled";
    }
  }

  /** A node that has just started does not know its regions yet, and one that was killed does not answer. */
  private boolean isDone() throws InterruptedException {
    try {
      lastAnswer = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
      return new JsonObject(lastAnswer).getBoolean("done", false);
    } catch (IOException | DecodeException failed) {
      lastAnswer = failed.toString();
      return false;
    }
  }

  @Override
  public void close() {
    asking.interrupt();
    http.shutdownNow();
  }
}
