package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.fault.Mutation;
import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.CommandTable;
import io.vertikv.resp.command.ConnectionCommands;
import io.vertikv.resp.command.DataCommands;
import io.vertikv.resp.command.Databases;
import io.vertikv.resp.command.TransactionCommands;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.RespConfig;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** EVAL for all stores of all simulations: interpreters of their own would take longer to start than most of them live. */
final class SimScripts {
  static final CommandError NOT_YET = new CommandError("TRYAGAIN not every store knows scripts");
  private static final Scripts SHARED = shared();

  private SimScripts() {}

  private static Scripts shared() {
    List<CommandSpec> lines = Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE, DataCommands.TABLE)
        .flatMap(List::stream).toList();
    Scripts scripts = new Scripts(() -> true, () -> true, () -> 0);
    scripts.serve(new FrontEnd(RespConfig.defaults(), new CommandTable(lines), Map.of(), new Databases()));
    return scripts;
  }

  /** The functions of one store, which knows libraries of its own. */
  static Scripts functions() {
    return SHARED.ofNeighbour();
  }

  /** Code of the commands on functions that need none of the data. */
  static Map<String, SessionCommand> code(Scripts functions) {
    Map<String, SessionCommand> code = new HashMap<>(functions.sessionCommands());
    code.keySet().removeIf(name -> !isOnFunctions(name));
    return code;
  }

  private static boolean isOnFunctions(String name) { return name.startsWith("FCALL") || name.startsWith("FUNCTION"); }

  /** For one store. */
  static List<CommandSpec> commands(ClusterVersion version, Scripts functions, Mutation mutation) {
    CommandSpec.BeforeSend departure = new CommandSpec.BeforeSend() {
      @Override
      public CommandError obstacle() { return version.supports(Feature.SCRIPTS) ? null : NOT_YET; }

      @Override
      public Args forAnotherNode(Args args) { return SHARED.forAnotherNode(args); }
    };
    Stream<CommandSpec> scripts = SHARED.commands().stream().filter(command -> command.name().equals("EVAL"))
        .map(command -> command.departing(departure)).map(mutation::command);
    Stream<CommandSpec> onFunctions = functions.commands().stream().filter(command -> isOnFunctions(command.name()))
        .map(mutation::command);
    return Stream.concat(scripts, onFunctions).toList();
  }
}
