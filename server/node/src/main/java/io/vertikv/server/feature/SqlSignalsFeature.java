package io.vertikv.server.feature;

import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.signal.SqlProcesses;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import java.util.Map;

/** Lets a client of SQL cancel or end a session at any node. */
final class SqlSignalsFeature implements NodeFeature {
  private SqlProcesses processes;

  @Override
  public void attach(FrontEnd frontEnd, FeatureHost host) {
    processes = new SqlProcesses(new SqlProcesses.Ports(host.loop(), host.transport(), host.others(),
        () -> host.version().supports(Feature.SQL_SIGNALS), host.clusterIds()));
    frontEnd.listSqlProcessesIn(processes);
  }

  @Override
  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
    return Map.of(RequestKind.SQL_SIGNALS, processes);
  }
}
