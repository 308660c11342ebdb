package io.vertikv.resp.admin;

import io.vertikv.resp.admin.cluster.ClusterHandlers;
import io.vertikv.resp.admin.copy.CopyCommands;
import io.vertikv.resp.admin.copy.JobCommands;
import io.vertikv.resp.admin.copy.PlacementCommands;
import io.vertikv.resp.admin.copy.ReplicationCommands;
import io.vertikv.resp.admin.copy.StandbyCommands;
import io.vertikv.resp.admin.sentinel.SentinelCommands;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.resp.session.SessionCommand;
import java.util.HashMap;
import java.util.Map;

/** The code of {@code ServerCommands}, by the names of the table. */
public final class AdminCommands {
  private AdminCommands() {}

  public static Map<String, SessionCommand> all(ServerFacts facts) {
    Map<String, SessionCommand> all = new HashMap<>();
    all.put("INFO", new InfoCommand(facts));
    all.putAll(CommandCommands.all());
    all.putAll(StatusCommands.all(facts));
    all.putAll(SlowLogCommands.all());
    all.putAll(LatencyCommands.all());
    all.putAll(MemoryCommands.all(facts));
    all.putAll(facts.answersCluster()
        ? ClusterHandlers.all(facts::cluster, facts.clustered())
        : ClusterHandlers.disabled(facts::cluster));
    SentinelCommands sentinel = new SentinelCommands(facts::cluster, facts.sentinelMasters(), false);
    all.putAll(sentinel.handlers());
    all.putAll(ReplicationCommands.code());
    all.put("ROLE", sentinel.role(all.get("ROLE")));
    all.putAll(CopyCommands.code());
    all.putAll(StandbyCommands.code(facts::cluster));
    // A node puts the code for its own jobs in the place of this.
    all.putAll(JobCommands.code(ClusterJobs.NONE));
    all.putAll(PlacementCommands.code(facts.placement()));
    all.put("DEBUG", DebugCommand::run);
    all.put("MODULE|LIST", (session, args) -> BuiltInModules.list());
    all.put("MODULE|HELP", SessionCommand.help("MODULE <subcommand>. Subcommands are:", "LIST",
        "    List the modules whose types are built in.", "HELP", "    Print this help."));
    return Map.copyOf(all);
  }
}
