package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code vertikv ctl operators}. */
@Command(name = "operators",
    description = "Print the running and finished operators of the current placement leader, with their reasons.")
final class OperatorsCommand extends CtlSubcommand {
  @Override
  public Integer call() throws InterruptedException {
    return showPlacement("operators", OperatorsCommand::print);
  }

  private static void print(JsonObject said, PrintWriter out) {
    Table table = new Table("operator", "region", "kind", "status", "steps", "what", "why");
    for (String part : new String[]{"running", "history"}) {
      each(said.getJsonArray(part),
          each -> table.row(each.getLong("operator"), each.getLong("region"), each.getString("kind"),
              each.getString("status"), each.getLong("done") + "/" + each.getLong("steps"), each.getString("wish"),
              each.getString("reason")));
    }
    table.print(out);
  }
}
