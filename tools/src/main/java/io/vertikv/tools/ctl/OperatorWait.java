package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Waits for the operators that a request has started, up to one deadline for all requests of a command. */
final class OperatorWait {
  private static final long PAUSE_MILLIS = 200;

  private final AdminClient client;
  private final long seconds;
  private final String change;
  private final long untilNanos;

  /** @param change what happens to a region, such as "split" */
  OperatorWait(AdminClient client, long seconds, String change) {
    this.client = client;
    this.seconds = seconds;
    this.change = change;
    untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  /** Returns when the request is worth repeating. */
  void forAll(JsonObject answer) throws InterruptedException {
    JsonArray operators = answer.getJsonArray("operators");
    for (int i = 0; i < operators.size(); i++) await(operators.getLong(i));
  }

  private void await(long operator) throws InterruptedException {
    while (System.nanoTime() - untilNanos < 0) {
      Optional<JsonObject> found = find(client.placement("operators"), operator);
      if (found.isEmpty()) return;
      String status = found.get().getString("status");
      if (status.equals("succeeded") || status.equals("region-changed")) return;
      if (!status.equals("running"))
        throw new CtlFailed("region " + found.get().getLong("region") + " was not " + change + ": " + status
            + "; see the log of its leader's node");
      Thread.sleep(PAUSE_MILLIS);
    }
    throw new CtlFailed("not finished after " + seconds + " s; see `vertikv ctl operators`");
  }

  /** Empty: another placement leader has come, which knows nothing of it. */
  private static Optional<JsonObject> find(JsonObject said, long operator) {
    List<JsonObject> all = new ArrayList<>();
    for (String part : List.of("running", "history")) CtlSubcommand.each(said.getJsonArray(part), all::add);
    return all.stream().filter(each -> each.getLong("operator") == operator).findFirst();
  }
}
