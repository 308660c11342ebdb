package io.vertikv.server.feature;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Databases;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;
import java.util.Map;

/**
 * One feature of the front end: its commands, its requests between nodes and its periodic work. The methods up to {@link #handlers} are called
 * once, in this order, before the node starts. The others run on the home loop.
 */
public interface NodeFeature {

  /** Its rows of the command table. */
  default List<CommandSpec> commands(Databases databases) { return List.of(); }

  /** Returns the rows of all features, with other handlers where it changes how a command runs. */
  default List<CommandSpec> refine(List<CommandSpec> table) {
    return table;
  }

  /** The handlers of its session commands, by name. */
  default Map<String, SessionCommand> sessionCommands() {
    return Map.of();
  }

  /** Returns the ports of the front end, with those that it implements. */
  default FrontPorts addPorts(FrontPorts ports) {
    return ports;
  }

  /** Connects it to the front end that was built from the commands of all features. May block. */
  default void attach(FrontEnd frontEnd, FeatureHost host) {}

  /** The requests of other nodes that it answers. */
  default Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
    return Map.of();
  }

  /** Called once a second, and whenever the set of peers may have changed. */
  default void tick() {}

  /** There is a new connection to the store, which may have restarted and lost its soft state. */
  default void connected(long store) {}

  /** Any thread. False: placement's transfers of a leadership to the other store are refused, because clients would have to wait there. */
  default boolean isReadyToLead(long store) {
    return true;
  }
}
