package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.Tx;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The commands that a transaction has delegated to one region. The leader runs them in the transaction's {@link Prewrite}, so the coordinator
 * neither reads their units nor computes their rows.
 *
 * <pre>
 * count varint | (unit sized | command sized)*
 * </pre>
 */
final class CommandShare {
  /** Each round loads all rows that a run has missed. Rows may be evicted between the rounds, so the number needs a limit. */
  private static final int LOAD_ROUNDS_MAX = 16;
  private static final Comparator<Held> BY_KEY = (one, other) -> Arrays.compareUnsigned(one.key(), other.key());

  private final KeyUnits units;
  /** By unit, and in their order within each: rising keys are the cheapest to collect. */
  private final List<DelegatedCommand> commands;
  private final List<Held> held;
  private long bytes;
  private int loadRounds;

  /** @param inOrder at least one */
  CommandShare(List<DelegatedCommand> inOrder, KeyUnits units) {
    this.units = units;
    commands = new ArrayList<>(inOrder);
    commands.sort((one, other) -> Arrays.compareUnsigned(one.unit(), other.unit()));
    held = new ArrayList<>(commands.size());
    for (DelegatedCommand each : commands) {
      if (held.isEmpty() || !Arrays.equals(held.getLast().key(), each.unit())) held.add(new Held(each.unit(), true));
      bytes += each.command().length;
    }
  }

  /** The units of the commands, in the order of their keys. */
  List<Held> held() { return held; }

  long bytes() { return bytes; }

  boolean hasAnyOf(List<Held> others) {
    return others.stream().anyMatch(unit -> Collections.binarySearch(held, unit, BY_KEY) >= 0);
  }

  /**
   * Runs the commands, and writes nothing. No other transaction may hold their units.
   *
   * @return null: a command has failed, or cannot run in a step
   * @throws NotInMemory after all commands have run, so that one round loads what they all miss
   */
  Effects run(Tx leader) {
    ShareTx tx = new ShareTx(leader, units);
    NotInMemory missed = null;
    for (DelegatedCommand each : commands) {
      int savepoint = tx.savepoint();
      tx.beginCommand(each.unit());
      try {
        if (units.runDelegated(tx, each.command())) continue;
        // After a miss, a command may fail only because an earlier one has not run.
        if (missed == null) return null;
      } catch (NotInMemory cold) {
        if (!tx.missedRow()) return null;
        missed = cold;
      }
      tx.rollbackTo(savepoint);
    }
    if (missed != null && ++loadRounds <= LOAD_ROUNDS_MAX) throw missed;
    return missed == null && tx.following().isEmpty() ? tx.effects() : null;
  }

  void writeTo(ByteWriter out) {
    ActionCodec.list(commands, out, (each, to) -> to.sized(each.unit()).sized(each.command()));
  }

  static CommandShare readFrom(ByteReader in, KeyUnits units) {
    List<DelegatedCommand> commands = ActionCodec.list(in, from -> new DelegatedCommand(from.sized(), from.sized()));
    if (commands.isEmpty()) throw new MalformedBytes("a share without commands");
    return new CommandShare(commands, units);
  }
}
