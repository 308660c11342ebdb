package io.vertikv.tools.ctl;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv ctl switchover} and {@code promote}, and what {@code ctl follow} shows of a standby. */
final class StandbyControl {
  private static final long LOOK_MILLIS = 200;
  private static final long NEAR_MILLIS = 2_000;

  private StandbyControl() {}

  @Command(name = "switchover",
      description = "Make this standby the primary, and its primary a standby. Nothing is lost.")
  static final class Switchover extends CtlSubcommand {
    @Option(names = "--address", paramLabel = "HOST:PORT,...", defaultValue = "",
        description = "Where the primary reaches this cluster's Redis ports; by default at their advertised addresses.")
    private String address;

    @Override
    public Integer call() throws InterruptedException {
      return ctl.run(client -> {
        client.order("/standby/switchover", new JsonObject().put("address", address), ctl.seconds());
        JsonObject status = await(ctl, client, "/standby", said -> !isIn(said, "switching"),
            "the switchover is not decided");
        if (!isIn(status, "primary"))
          throw new CtlFailed("the switchover is cancelled: " + status.getString("cancelled"));
        show(status, (_, out) -> out.println("this cluster is the primary"));
        ctl.out().flush();
        await(ctl, client, "/standby?followed", said -> said.getBoolean("followed"), "the old primary does not follow");
        if (!ctl.json()) ctl.out().println("the old primary is its standby");
      });
    }
  }

  @Command(name = "promote", description = "Make this standby a primary after its primary is lost.")
  static final class Promote extends CtlSubcommand {
    @Option(names = "--yes", description = "Accept the loss of the commits that have not arrived.")
    private boolean yes;

    @Option(names = "--force", description = "Also if the primary answers, or the data is incomplete.")
    private boolean force;

    @Override
    public Integer call() throws InterruptedException {
      return ctl.run(client -> {
        if (!yes) {
          show(client.get("/standby"), StandbyControl::print);
          throw new CtlFailed(
              "the primary's later commits would be lost, and it would not be stopped. To go on, add --yes");
        }
        show(client.order("/standby/promote", new JsonObject().put("force", force), ctl.seconds()),
            (said, out) -> out.println(said.getString("outcome")));
      });
    }
  }

  private static boolean isIn(JsonObject status, String state) { return status.getString("state").equals(state); }

  static JsonObject awaitCaughtUp(CtlCommand ctl, AdminClient client) throws InterruptedException {
    return await(ctl, client, "/standby",
        said -> isIn(said, "following") && said.getLong("appliedTs") != 0 && said.getLong("lagMillis") < NEAR_MILLIS,
        "the standby has not caught up");
  }

  /** The clusters go on by themselves, also through a failover, so a failed question is repeated. */
  private static JsonObject await(CtlCommand ctl, AdminClient client, String path, Predicate<JsonObject> done,
      String otherwise)
      throws InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(ctl.seconds());
    while (true) {
      String problem;
      try {
        JsonObject said = client.get(path);
        if (done.test(said)) return said;
        problem = said.getString("problem");
      } catch (CtlFailed failure) {
        problem = failure.getMessage();
      }
      if (System.nanoTime() - deadlineNanos > 0)
        throw new CtlFailed(
            otherwise + " after " + ctl.seconds() + " s; see ctl follow" + (problem.isEmpty() ? "" : ": " + problem));
      Thread.sleep(LOOK_MILLIS);
    }
  }

  static void print(JsonObject status, PrintWriter out) {
    long ts = status.getLong("appliedTs");
    Table table = new Table("standby of", "state", "applied", "lag", "by store", "problem");
    table.row(status.getString("primary"), status.getString("state"),
        ts == 0 ? Report.size(status.getLong("copiedBytes")) : Instant.ofEpochMilli(Timestamps.millis(ts)),
        ts == 0 ? "" : status.getLong("lagMillis") + " ms", status.getLong("store"), status.getString("problem"));
    table.print(out);
  }
}
