package io.vertikv.tools.ctl;

import io.vertikv.server.config.Variables;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code vertikv ctl follow}. */
@Command(name = "follow", description = "Replace all data by that of a Redis and follow it; without an address, print how far that is.")
final class FollowCommand implements Callable<Integer> {
  private static final long LOOK_MILLIS = 500;

  @ParentCommand
  private CtlCommand ctl;

  @Parameters(arity = "0..1", paramLabel = "HOST:PORT", description = "The master, as the node reaches it.")
  private String master;

  @Option(names = "--master-user", paramLabel = "NAME", defaultValue = "", description = "A user there. His password, or the default user's, is taken from "
      + Variables.MASTER_PASSWORD + ".")
  private String user;

  @Option(names = "--tls", description = "Over TLS, with the files of the node's replication.tls-* settings.")
  private boolean tls;

  @Option(names = "--cluster", description = "All masters of the Redis Cluster that it belongs to.")
  private boolean cluster;

  @Option(names = "--wait", description = "Return when the full copy is whole and the writes since have been applied.")
  private boolean waits;

  @Option(names = "--stop", description = "Apply the last writes, then follow nobody: REPLICAOF NO ONE.")
  private boolean stops;

  @Override
  public Integer call() throws InterruptedException {
    return ctl.run(client -> {
      if (stops && master != null) throw new CtlFailed("--stop takes no address");
      JsonObject said = stops || master != null ? client.follow(order(), ctl.seconds()) : client.masters();
      if (waits) said = await(client);
      if (ctl.json()) ctl.out().println(said.encodePrettily());
      else print(said.getJsonArray("masters"));
    });
  }

  private JsonObject order() {
    if (stops) return new JsonObject();
    return new JsonObject().put("master", master).put("user", user).put("tls", tls).put("cluster", cluster)
        .put("password", Objects.requireNonNullElse(System.getenv(Variables.MASTER_PASSWORD), ""));
  }

  private JsonObject await(AdminClient client) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(ctl.seconds());
    while (true) {
      JsonObject said = client.masters();
      List<JsonObject> masters = said.getJsonArray("masters").stream().map(JsonObject.class::cast).toList();
      if (masters.stream().allMatch(FollowCommand::isNear)) return said;
      boolean failed = masters.stream().anyMatch(each -> each.getString("state").equals("failed"));
      if (failed || System.nanoTime() - deadlineNanos > 0) {
        print(said.getJsonArray("masters"));
        throw new CtlFailed(failed ? "it has failed" : "not there after " + ctl.seconds() + " s; it goes on by itself");
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  /** A master that is written to is always a little ahead. */
  private static boolean isNear(JsonObject master) {
    return master.getString("state").equals("connected") && master.getLong("lagBytes") < 1 << 20;
  }

  private void print(JsonArray masters) {
    if (masters.isEmpty()) {
      ctl.out().println("this node follows nobody");
      return;
    }
    Table table = new Table("master", "state", "offset", "lag", "silent", "problem");
    PlacementAsk.each(masters,
        each -> table.row(each.getString("master"), each.getString("state"), each.getLong("offset"),
            Table.size(each.getLong("lagBytes")), each.getLong("silentMillis") / 1000 + " s",
            each.getString("problem")));
    table.print(ctl.out());
  }
}
