package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vertikv ctl schedulers}. */
@Command(name = "schedulers",
    description = "Print the schedulers and how often each could not act, by reason; or pause or resume one.")
final class SchedulersCommand extends CtlSubcommand {
  @Override
  public Integer call() throws InterruptedException {
    return showPlacement("schedulers", SchedulersCommand::print);
  }

  private static void print(JsonObject said, PrintWriter out) {
    if (said.getBoolean("collecting"))
      out.printf("The placement leader is waiting for region reports and schedules nothing yet.%n%n");
    Table table = new Table("scheduler", "runs", "started", "not because");
    each(said.getJsonArray("schedulers"),
        each -> table.row(each.getString("scheduler"), each.getBoolean("runs") ? "yes" : "paused",
            each.getLong("started"), each.getJsonObject("notBecause").stream()
                .map(reason -> reason.getKey() + " " + reason.getValue()).collect(Collectors.joining(", "))));
    table.print(out);
  }

  @Command(name = "pause", description = "Pause a scheduler. Its running operators continue.")
  int pause(@Parameters(paramLabel = "NAME") String name) throws InterruptedException {
    return changePlacement("schedulers/pause?name=" + encoded(name));
  }

  @Command(name = "resume", description = "Resume a scheduler.")
  int resume(@Parameters(paramLabel = "NAME") String name) throws InterruptedException {
    return changePlacement("schedulers/resume?name=" + encoded(name));
  }
}
