package io.vertikv.transfer.copy;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.resp.cluster.ClusterClients;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.Loop.Cancellable;
import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Front ends without a store. */
public final class BareFrontEnds {
  /** Runs each task at once, on the calling thread. Its clocks stand at 0, and it has no timers. */
  public static final Loop DIRECT_LOOP = new DirectLoop(0, 0, true);

  private record DirectLoop(long nanoTime, long wallMillis, boolean inLoop) implements Loop {
    @Override
    public void execute(Runnable task) { task.run(); }

    @Override
    public Cancellable schedule(long delayMillis, Runnable task) { throw new AssertionError(task); }
  }

  private BareFrontEnds() {}

  /** For code that opens no session, and only asks what the node knows. */
  public static FrontLoop idle(Predicate<Feature> supported, RedisReplication replication) {
    RouteCache routes = new RouteCache();
    FrontEnd frontEnd = FrontEnds.create(RespConfig.defaults(),
        new CommandTable(Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE).flatMap(List::stream).toList()),
        Map.of(), new Databases(),
        FrontPorts.of(supported, DiskRoom.ENOUGH, () -> routes).withServer(replication, ClusterClients.NONE,
            List::of));
    return new FrontLoop(frontEnd, DIRECT_LOOP, null, RegionFacts.one());
  }

  /** The node's sessions pass the commands of following to the server. */
  public static FrontLoop forwardingTo(CannedServer server, Vertx vertx, RespConfig config) {
    List<String> names = List.of("PING", "REPLAY", "STANDBY", "RETENTION", "BEGIN", "ROLLBACK", "CONFIG",
        LoadLimits.ALLOW);
    SessionCommand passing = (_, args) -> {
      try (RespLink link = server.open()) {
        link.send(List.of(IntStream.range(0, args.count()).mapToObj(args::bytes).toList()));
        return link.in().reply();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    };
    FrontEnd frontEnd = FrontEnds.withoutData(config,
        new CommandTable(names.stream().map(name -> CommandSpec.session(name, -1).with(Flag.NOSCRIPT)).toList()),
        names.stream().collect(Collectors.toMap(name -> name, _ -> passing)));
    FrontLoop loop = new FrontLoop(frontEnd, VertxLoop.of(vertx.getOrCreateContext()), null, RegionFacts.one());
    loop.loop().execute(loop::start);
    return loop;
  }
}
