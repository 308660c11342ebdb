package io.vertikv.redis.replay;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.ReplayedCommands;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Divides the commands of a REPLAY between its coordinator and the leaders of their keys. Commands on different keys commute, so a key goes to its
 * leader unless some command names it together with another key.
 */
final class ReplayDivision {
  private final List<Args> commands;
  /** For each command, the unit whose leader runs it; null: the command runs here. */
  private final byte[][] units;

  private ReplayDivision(List<Args> commands, byte[][] units) {
    this.commands = commands;
    this.units = units;
  }

  static ReplayDivision of(Tx tx, List<Args> commands) {
    // Notifications must leave one node, in the order of the commands.
    boolean mayDivide = tx.region().spansRegions() && !tx.execution().tally().events().wantsAny();
    byte[][] units = mayDivide ? delegableUnits(tx, commands) : null;
    return new ReplayDivision(commands, units == null ? new byte[commands.size()][] : units);
  }

  /** Null: a command may touch keys that it does not name. */
  private static byte[][] delegableUnits(Tx tx, List<Args> commands) {
    byte[][] units = new byte[commands.size()][];
    Set<Bytes> entangled = new HashSet<>();
    List<byte[]> named = new ArrayList<>();
    for (int i = 0; i < units.length; i++) {
      Args command = commands.get(i);
      CommandSpec spec = ReplayedCommands.find(command);
      // Such a command fails without touching a key.
      if (spec == null || !spec.accepts(command.count())) continue;
      named.clear();
      spec.keys().places(command, key -> named.add(KeySpaces.UNITS.startOf(key)));
      if (named.isEmpty() || spec.scope() != Scope.KEYS || !spec.keys().areAll(command)) return null;
      if (named.size() == 1 && tx.execution().mayDelegate(named.getFirst())) units[i] = named.getFirst();
      else for (byte[] unit : named) entangled.add(Bytes.of(unit));
    }
    for (int i = 0; i < units.length && !entangled.isEmpty(); i++)
      if (units[i] != null && entangled.contains(Bytes.of(units[i]))) units[i] = null;
    return units;
  }

  boolean runsHere(int index) { return units[index] == null; }

  /** Hands over the commands that do not run here. */
  void delegate(Tx tx) {
    List<DelegatedCommand> delegated = new ArrayList<>();
    for (int i = 0; i < units.length; i++)
      if (!runsHere(i)) delegated.add(new DelegatedCommand(units[i], ReplayedCommands.encode(commands.get(i))));
    if (!delegated.isEmpty()) tx.execution().delegate(delegated);
  }
}
