package io.vertikv.proof.chaos.cluster;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Poll;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** What operators may ask a node, for one that is up. */
public final class AdminPort implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final long GOAL_SECONDS = 60;
  private static final int PAUSE_MILLIS = 200;
  private static final int CHECK_PAUSE_MILLIS = 50;
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final int port;
  private final Credentials login;
  /** Few requests share a connection, so an upgrade to HTTP/2 gains nothing. */
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(PATIENCE)
      .build();

  public AdminPort(int port) { this(port, Credentials.NONE); }

  public AdminPort(int port, Credentials login) {
    this.port = port;
    this.login = login;
  }

  /** A figure of /metrics by its name with labels; 0 when there is none of that name. */
  public double figure(String name) throws IOException, InterruptedException {
    String all = ask(request("/metrics").GET());
    return all.lines().filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1))).findFirst().orElse(0);
  }

  /** Whether /readyz says that the node is ready; false also if the node does not answer. */
  public boolean isReady() throws InterruptedException {
    try {
      return page("/readyz").startsWith("ready");
    } catch (IOException unanswered) {
      return false;
    }
  }

  /** What a GET of this path answers. */
  public String page(String path) throws IOException, InterruptedException {
    return ask(request(path).GET());
  }

  /** Asks until the goal is reached, as {@code vertikv ctl} does. */
  public void reach(String action, long store) throws IOException, InterruptedException {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(GOAL_SECONDS);
    String said = "";
    while (System.nanoTime() - untilNanos < 0) {
      said = step(action, store);
      if (said.contains("\"done\"")) return;
      Thread.sleep(PAUSE_MILLIS);
    }
    throw new ChaosFailed(action + " " + store + " is not reached in " + GOAL_SECONDS + " s: " + said.strip());
  }

  /** Asks once: of the groups that have not reached the goal, the first makes a step. */
  public String step(String action, long store) throws IOException, InterruptedException {
    return ask(request("/cluster/" + action + "?store=" + store)
        .POST(HttpRequest.BodyPublishers.noBody()));
  }

  /** Changes something of placement, as {@code vertikv ctl} does; asks again as long as no placement leader is known. */
  public void change(String page) throws IOException, InterruptedException {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(GOAL_SECONDS);
    HttpRequest request = request("/placement/" + page).timeout(PATIENCE)
        .POST(HttpRequest.BodyPublishers.noBody()).build();
    while (true) {
      HttpResponse<String> said = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (said.statusCode() == OK) return;
      if (said.statusCode() != UNAVAILABLE || System.nanoTime() - untilNanos >= 0)
        throw new ChaosFailed(page + " was refused: " + said.body().strip());
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** For a test or trial that needs several stores to lead regions. It does not wait for the leaders to move. */
  public void spreadLeaders() throws IOException, InterruptedException {
    change("config?" + PlacementSetting.GATHER_LEADERS.label() + "=0");
  }

  /** Asks placement once for a change, and returns its answer, which may be a refusal. */
  public String changeOnce(String page) throws IOException, InterruptedException {
    return ask(request("/placement/" + page).POST(HttpRequest.BodyPublishers.noBody()));
  }

  /**
   * Compares the replicas of a region, as {@code vertikv ctl check} does, and returns the result, such as {@code equal}.
   *
   * @param ticket a number that no earlier check of the region had
   */
  public String check(long region, long ticket) throws IOException, InterruptedException {
    HttpRequest.Builder asked = request("/check?region=" + region + "&ticket=" + ticket)
        .POST(HttpRequest.BodyPublishers.noBody());
    JsonObject said = new JsonObject();
    Poll.until(Duration.ofSeconds(GOAL_SECONDS), CHECK_PAUSE_MILLIS,
        () -> !said.clear().mergeIn(new JsonObject(ask(asked))).getString("result", "").equals("running"));
    return said.getString("result", said.encode());
  }

  private HttpRequest.Builder request(String path) { return login.request(port, path); }

  private String ask(HttpRequest.Builder request) throws IOException, InterruptedException {
    return http.send(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  @Override
  public void close() { http.close(); }
}
