package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vertikv ctl log-level}. */
@Command(name = "log-level", description = "Print the log levels of the node that is asked, or set one until it stops.")
final class LogLevelCommand extends CtlSubcommand {
  @Parameters(paramLabel = "LEVEL", arity = "0..1",
      description = "trace, debug, info, warn or error; or inherit, for the level of the enclosing package.")
  private String level;

  @Option(names = "--logger", paramLabel = "NAME",
      description = "A package, or a class with or without its package. By default all of VertiKV.")
  private String logger;

  @Override
  public Integer call() throws InterruptedException {
    return ctl.run(client -> {
      if (level == null && logger != null) throw new CtlFailed("--logger needs a level");
      JsonObject said = level == null ? client.get("/log-level") : client.post("/log-level?" + parameters());
      show(said, LogLevelCommand::print);
    });
  }

  private String parameters() {
    return "level=" + encoded(level) + (logger == null ? "" : "&logger=" + encoded(logger));
  }

  private static void print(JsonObject said, PrintWriter out) {
    Table table = new Table("logger", "level");
    said.getJsonObject("levels").forEach(each -> table.row(each.getKey(), each.getValue()));
    table.print(out);
  }
}
