package io.vertikv.tools.ctl;

import io.vertikv.placement.time.Timestamps;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vertikv ctl barriers}. */
@Command(name = "barriers", description = "List the barriers that keep old snapshots, or set or remove one.")
final class BarriersCommand extends CtlSubcommand {
  @Override
  public Integer call() throws InterruptedException {
    return showPlacement("barriers", BarriersCommand::print);
  }

  private static void print(JsonObject said, PrintWriter out) {
    Table table = new Table("barrier", "timestamp", "keeps from", "until");
    each(said.getJsonArray("barriers"), each -> table.row(each.getString("barrier"),
        each.getLong("timestamp"), each.getString("time"), each.getString("until")));
    table.print(out);
  }

  @Command(name = "set",
      description = "Keep the snapshot at a timestamp, and all later ones. It must still be within gc.retention on all nodes.")
  int set(@Parameters(paramLabel = "NAME") String name,
      @Option(names = "--at", paramLabel = "TIMESTAMP",
          description = "A timestamp, as returned by BEGIN READONLY. Default: now.") Long at,
      @Option(names = "--minutes", paramLabel = "M", defaultValue = "60",
          description = "How long the barrier lasts. Default: ${DEFAULT-VALUE}.") long minutes)
      throws InterruptedException {
    long ts = at == null ? Timestamps.of(System.currentTimeMillis(), 0) : at;
    return changePlacement("barriers/put?name=" + encoded(name) + "&ts=" + ts + "&millis="
        + TimeUnit.MINUTES.toMillis(minutes));
  }

  @Command(name = "remove", description = "Remove a barrier, which releases its snapshots.")
  int remove(@Parameters(paramLabel = "NAME") String name) throws InterruptedException {
    return changePlacement("barriers/remove?name=" + encoded(name));
  }
}
