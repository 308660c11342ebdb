package io.vertikv.server.feature;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Databases;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.search.aggregate.CursorCommands;
import io.vertikv.search.cluster.SearchNode;
import io.vertikv.search.command.SearchCommands;
import io.vertikv.search.store.SearchPorts;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Indexes of hashes and JSON documents, and the commands FT.*. */
public final class SearchFeature implements NodeFeature {
  private final SearchPorts ports;
  private SearchNode node;
  private CursorCommands cursors;
  private Access access;
  private Loop home;

  public SearchFeature(SearchPorts ports) { this.ports = ports; }

  /** Available once the feature is attached. */
  public SearchNode node() { return node; }

  @Override
  public List<CommandSpec> commands(Databases databases) { return SearchCommands.tableOf(() -> node, () -> access); }

  @Override
  public List<CommandSpec> refine(List<CommandSpec> table) {
    return table.stream().map(line -> SearchCommands.needingRoom(line, () -> node)).toList();
  }

  @Override
  public Map<String, SessionCommand> sessionCommands() {
    return SearchCommands.code(() -> node, () -> cursors);
  }

  @Override
  public void attach(FrontEnd frontEnd, FeatureHost host) {
    home = host.loop();
    access = frontEnd.access();
    node = new SearchNode(new SearchNode.Environment(host.identity().store(), host.store(), ports, home,
        host.transports(), host.regions(), () -> host.peers(Feature.SEARCH), host.version()), frontEnd.writeDelays(),
        SearchCommands::read);
    cursors = new CursorCommands(node.queries(), host.store().memory(),
        new SplittableRandom(Long.reverse(host.identity().store()) ^ home.nanoTime()));
  }

  @Override
  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() { return node.handlers(); }

  @Override
  public void tick() {
    node.everySecond();
    cursors.removeIdle(home.nanoTime());
  }

  @Override
  public void connected(long store) { node.connected(store); }

  @Override
  public boolean isReadyToLead(long store) { return !node.isAheadOf(store); }

  /** Any thread. See {@link SearchNode#stop}. */
  public void stop(Runnable then) {
    home.execute(() -> node.stop(then));
  }
}
