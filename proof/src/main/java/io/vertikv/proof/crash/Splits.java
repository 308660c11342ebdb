package io.vertikv.proof.crash;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Lets the node split its data while it is written to: asks until it has, or until the end. The node may be gone at any time. */
public final class Splits implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final long PAUSE_MILLIS = 50;

  private final HttpClient http = HttpClient.newBuilder().connectTimeout(PATIENCE).build();
  private final HttpRequest wish;
  private final Thread asking;

  public Splits(int adminPort, int regions) {
    wish = HttpRequest
        .newBuilder(URI.create("http://127.0.0.1:" + adminPort + "/placement/regions/split?even=" + regions))
        .timeout(PATIENCE).POST(HttpRequest.BodyPublishers.noBody()).build();
    asking = Thread.ofVirtual().start(this::ask);
  }

  /** Blocks. False: the node has not split its data in that time. */
  public boolean await(Duration patience) throws InterruptedException {
    return asking.join(patience);
  }

  private void ask() {
    try {
      while (!isDone()) Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException over) {
      // The round is.
    }
  }

  /** A node that has just started does not know its regions yet, and one that was killed does not answer. */
  private boolean isDone() throws InterruptedException {
    try {
      HttpResponse<String> said = http.send(wish, HttpResponse.BodyHandlers.ofString());
      return said.body().replace(" ", "").contains("\"done\":true");
    } catch (IOException gone) {
      return false;
    }
  }

  @Override
  public void close() {
    asking.interrupt();
    http.shutdownNow();
  }
}
