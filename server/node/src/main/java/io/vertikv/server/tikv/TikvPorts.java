package io.vertikv.server.tikv;

import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.server.config.TikvConfig;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.metrics.TikvReadings;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Service;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.grpc.PortBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What both ports of a node share. While they are off, nothing runs. */
public final class TikvPorts {
  /** More than health checks and monitoring send. */
  private static final int BUSY_COMMANDS_PER_SECOND = 100;

  private final NodeContext context;
  private final TikvConfig config;
  private final TikvReadings readings;

  public TikvPorts(NodeContext context) {
    this.context = context;
    config = context.config().tikv();
    readings = new TikvReadings(new PortBudget(config.memoryBytes(), config.connectionsMax()));
  }

  /** One for each port that is on. May block. */
  public List<Service> services(NodeCore core, FrontEnd redis) {
    core.routing().longPlans().limit(Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
        () -> redis.commandsPerSecond() >= BUSY_COMMANDS_PER_SECOND);
    List<Service> all = new ArrayList<>();
    if (config.port() != 0) all.add(new TikvService(TikvApi.TXN, context, core, redis, readings));
    if (config.rawPort() != 0) all.add(new TikvService(TikvApi.RAW, context, core, redis, readings));
    return all;
  }

  public TikvReadings readings() { return readings; }

  /** Any thread. */
  public List<MemoryAccount> withAccount(List<MemoryAccount> others) {
    if (config.openPorts().isEmpty()) return others;
    return Stream
        .concat(others.stream(), Stream.of(new MemoryAccount("tikv", readings.budget().bytes(), config.memoryBytes())))
        .toList();
  }
}
