package io.vertikv.server.feature;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import java.util.List;
import java.util.stream.Stream;

/** The list of features, for the server and the simulator alike. */
public final class NodeFeatures {

  private NodeFeatures() {}

  /** @param administration the commands that need facts of the process or sockets, such as INFO and MIGRATE. @param jobs needs threads too */
  public static List<NodeFeature> all(NodeFeature administration, UsersFeature users, ConfigFeature config,
      Scripts scripts, NodeFeature jobs, SearchFeature search, VectorGraphsFeature graphs) {
    return List.of(new Data(), administration, users, config, new PubSubFeature(), new KeyspaceEventsFeature(),
        new ScriptsFeature(scripts), new TrackingFeature(), new ClientPauseFeature(), new SqlSignalsFeature(), jobs,
        search, graphs);
  }

  /** Connections, transactions and the data types. */
  private static final class Data implements NodeFeature {
    @Override
    public List<CommandSpec> commands(Databases databases) {
      return Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE, DataCommands.TABLE).flatMap(List::stream)
          .toList();
    }
  }
}
