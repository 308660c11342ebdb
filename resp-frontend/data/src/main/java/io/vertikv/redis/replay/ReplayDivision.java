package io.vertikv.redis.replay;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.ReplayedCommands;
import io.vertikv.redis.type.Header;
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
    List<byte[]> mayBeLinked = new ArrayList<>();
    for (int i = 0; i < units.length; i++) {
      Args command = commands.get(i);
      CommandSpec spec = ReplayedCommands.find(command);
      // Such a command fails without touching a key.
      if (spec == null || !spec.accepts(command.count())) continue;
      named.clear();
      spec.keys().places(command, key -> named.add(KeySpaces.UNITS.startOf(key)));
      if (named.isEmpty() || spec.scope() != Scope.KEYS || !spec.keys().areAll(command)) return null;
      if (spec.is(Trait.WRITES_LINKED_KEYS)) return null;
      if (spec.is(Trait.SEES_LINKED_WRITES)) mayBeLinked.addAll(named);
      if (named.size() == 1 && !spec.is(Trait.SEES_LINKED_WRITES) && tx.execution().mayDelegate(named.getFirst()))
        units[i] = named.getFirst();
      else for (byte[] unit : named) entangled.add(Bytes.of(unit));
    }
    if (isAnyLinked(tx, mayBeLinked)) return null;
    for (int i = 0; i < units.length && !entangled.isEmpty(); i++)
      if (units[i] != null && entangled.contains(Bytes.of(units[i]))) units[i] = null;
    return units;
  }

  /** RENAME also writes the keys that are linked to its own. */
  private static boolean isAnyLinked(Tx tx, List<byte[]> headers) {
    if (!headers.isEmpty()) tx.prefetch(headers);
    return headers.stream().map(tx::get)
        .anyMatch(stored -> stored != null && DataTypes.isLinked(Header.decode(stored)));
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
