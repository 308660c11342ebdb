package io.vertikv.server.feature;

import io.vertikv.resp.admin.ConfigCommands;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.shared.SharedRecord;
import io.vertikv.resp.shared.StoredConfig;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** CONFIG, and the directives that are stored for all nodes. */
public final class ConfigFeature implements NodeFeature {
  private final ConfigCommands commands;
  private FrontEnd frontEnd;
  private FeatureHost host;
  /** Null until {@link #open}. */
  private SharedRecord<StoredConfig> record;
  private final Set<Long> reached = new HashSet<>();

  public ConfigFeature(ConfigCommands commands) { this.commands = commands; }

  @Override
  public Map<String, SessionCommand> sessionCommands() { return commands.handlers(); }

  @Override
  public void attach(FrontEnd front, FeatureHost node) {
    frontEnd = front;
    host = node;
  }

  /** See {@link ConfigCommands#shown}. */
  public Map<String, String> shown() { return commands.shown(frontEnd); }

  /** Call it once, after the node's own settings are applied and before the node starts. The caller starts the record. */
  public SharedRecord<StoredConfig> open() {
    record = commands.open(frontEnd, host.loop(), host.regions(), host.isAlone() ? null : host.transport());
    frontEnd.awaitStoredConfig(record::wasRead);
    return record;
  }

  @Override
  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
    return Map.of(RequestKind.CONFIG, (from, payload, answer) -> record.asked(from, payload, answer));
  }

  @Override
  public void tick() {
    if (record == null) return;
    List<Long> peers = host.others().get();
    // A node that is lost may have stored a value and told nobody.
    if (!reached.stream().allMatch(host.reaches()::test)) record.doubt();
    reached.clear();
    peers.stream().filter(host.reaches()::test).forEach(reached::add);
    record.look(peers);
    renewPassword(() -> {});
  }

  /** See {@link ConfigCommands#renewPassword}. */
  public void renewPassword(Runnable tried) {
    commands.renewPassword(tried);
  }

  @Override
  public void connected(long store) {
    if (record == null) return;
    reached.add(store);
    record.connected(store);
  }
}
