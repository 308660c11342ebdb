package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code vertikv ctl log-level}. */
@Command(name = "log-level", description = "Print the log levels of the node that is asked, or set one until it stops.")
final class LogLevelCommand implements Callable<Integer> {
  @ParentCommand
  private CtlCommand ctl;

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
      JsonObject said = level == null ? client.logLevels() : client.setLogLevel(parameters());
      if (ctl.json()) ctl.out().println(said.encodePrettily());
      else print(said.getJsonObject("levels"));
    });
  }

  private String parameters() {
    return "level=" + PlacementAsk.encoded(level) + (logger == null ? "" : "&logger=" + PlacementAsk.encoded(logger));
  }

  private void print(JsonObject levels) {
    Table table = new Table("logger", "level");
    levels.forEach(each -> table.row(each.getKey(), each.getValue()));
    table.print(ctl.out());
  }
}
