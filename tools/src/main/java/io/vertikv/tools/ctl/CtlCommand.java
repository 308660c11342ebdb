package io.vertikv.tools.ctl;

import io.vertikv.server.shell.ExitCode;
import io.vertikv.tools.load.StopNotice;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vertikv ctl}: status, add-peer, remove-peer, transfer-leader here; what placement knows and does in classes of its own. */
@Command(name = "ctl", sortOptions = false, header = "Inspect and administer a cluster.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {MembersCommand.class, StoresCommand.class, RegionsCommand.class, SplitCommand.class,
        MergeCommand.class, CheckCommand.class,
        OperatorsCommand.class,
        SchedulersCommand.class, PlacementConfigCommand.class, RulesCommand.class, BarriersCommand.class,
        TimestampCommand.class, FollowCommand.class, StandbyCommand.class, StandbyCommand.Switchover.class,
        StandbyCommand.Promote.class,
        JobStatusCommand.class, LogLevelCommand.class, UnsafeRecoverCommand.class})
public final class CtlCommand implements Callable<Integer> {
  private static final long PAUSE_MILLIS = 300;
  /** How long a store that was just started may take to become known to the others. */
  private static final long ARRIVAL_SECONDS = 10;

  @CommandLine.Spec
  private CommandSpec spec;
  @Option(names = {"--admin", "--endpoint"}, defaultValue = "127.0.0.1:9379", paramLabel = "HOST:PORT",
      scope = CommandLine.ScopeType.INHERIT, description = "Admin port of any node, by default ${DEFAULT-VALUE}.")
  private String admin;
  @CommandLine.Mixin
  private AdminLogin login;

  @Option(names = "--seconds", defaultValue = "300", scope = CommandLine.ScopeType.INHERIT,
      description = "How long to wait for a change, by default ${DEFAULT-VALUE}. "
          + "After a timeout it is safe to repeat the command.")
  private long seconds;
  @Option(names = "--json", scope = CommandLine.ScopeType.INHERIT, description = "Print JSON instead of tables.")
  private boolean json;
  @Option(names = {"-h", "--help"}, usageHelp = true, scope = CommandLine.ScopeType.INHERIT,
      description = "Show this help.")
  private boolean help;

  @Override
  public Integer call() { throw new CommandLine.ParameterException(spec.commandLine(), "A command is needed."); }

  @Command(name = "status",
      description = "Print this node's view of the stores and groups, placement's warnings and the state of the backups, as JSON.")
  int status() throws InterruptedException {
    return run(client -> {
      JsonObject status = withWarnings(client.get("/cluster"), client);
      client.find(JobStatusCommand.PAGE).ifPresent(jobs -> {
        jobs.remove("history");
        status.put("backups", jobs);
      });
      out().println(status.encodePrettily());
    });
  }

  /** The node's own view is needed most when there is no placement leader, so a failure to get the warnings is part of the answer. */
  private static JsonObject withWarnings(JsonObject status, AdminClient client) throws InterruptedException {
    try {
      JsonObject stores = client.get("/placement/stores");
      if (stores.containsKey("layout")) status.put("layout", stores.getJsonObject("layout"));
      return status.put("warnings", stores.getJsonArray("warnings", new JsonArray()));
    } catch (CtlFailed unanswered) {
      return status.put("warningsUnknown", unanswered.getMessage());
    }
  }

  @Command(name = "add-peer", description = "Add a voting replica on a running store.")
  int addPeer(@Parameters(paramLabel = "STORE") long store) throws InterruptedException {
    return run(client -> reach(client, "add-peer", store));
  }

  @Command(name = "remove-peer", description = "Remove a store's replica, even if the store is down.")
  int removePeer(@Parameters(paramLabel = "STORE") long store) throws InterruptedException {
    return run(client -> reach(client, "remove-peer", store));
  }

  @Command(name = "transfer-leader", description = "Transfer leadership to a store.")
  int transferLeader(@Parameters(paramLabel = "STORE") long store) throws InterruptedException {
    return run(client -> reach(client, "transfer-leader", store));
  }

  interface Work {
    void with(AdminClient client) throws InterruptedException;
  }

  boolean json() { return json; }

  int run(Work work) throws InterruptedException {
    try {
      return run(work, login.client(admin));
    } catch (CtlFailed failure) {
      out().flush();
      err().println("vertikv: " + failure.getMessage());
      return ExitCode.FAILED;
    }
  }

  private int run(Work work, AdminClient client) throws InterruptedException {
    try (StopNotice notice = new StopNotice(err(), client::leftBehind)) {
      try {
        work.with(client);
        return ExitCode.OK;
      } catch (InterruptedException interrupted) {
        if (notice.isSignalled()) return ExitCode.FAILED;
        throw interrupted;
      } finally {
        out().flush();
      }
    }
  }

  long seconds() { return seconds; }

  PrintWriter out() { return spec.commandLine().getOut(); }

  PrintWriter err() { return spec.commandLine().getErr(); }

  /** Asks for the goal until it is reached; a line whenever something new is said. */
  private void reach(AdminClient client, String action, long store) throws InterruptedException {
    long began = System.nanoTime();
    String last = "";
    while (true) {
      JsonObject said = client.post("/cluster/" + action + "?store=" + store);
      String text = said.getString("text", "");
      if (!text.equals(last)) out().println(text);
      out().flush();
      last = text;
      long waited = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
      String state = said.getString("state", "");
      if (state.equals("done")) return;
      if (state.equals("refused") || state.equals("absent") && waited >= Math.min(seconds, ARRIVAL_SECONDS))
        throw new CtlFailed("refused: " + text);
      if (waited >= seconds)
        throw new CtlFailed(
            "not finished after " + seconds
                + " s; the change does not continue automatically, so run the command again");
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
