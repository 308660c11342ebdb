package io.vertikv.txn.coordinate;

import io.vertikv.txn.Version;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Decision.Intent;
import io.vertikv.txn.action.TransactionRecord.State;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Ends transactions, whoever began them. The primary record decides: it is committed or rolled back first, and the others follow what it
 * says, even when that is not what was wished. So any number of these may work on one transaction at the same time.
 *
 * <p>What cannot be reached is left as it is: {@link TransactionCleaner} comes back to it.
 */
final class TransactionResolver {
  private final StepBatcher steps;
  private final boolean forOthers;

  /** @param forOthers it ends transactions that others have begun, who may be alive and ask how they have ended */
  TransactionResolver(StepBatcher steps, boolean forOthers) {
    this.steps = steps;
    this.forOthers = forOthers;
  }

  /** Only when all records are prepared. */
  void commit(byte[] primary, List<byte[]> others) {
    decide(decision(Intent.COMMIT, 0, primary), others, state -> {});
  }

  /** @param then what the primary says, or null when it cannot be asked; the others may yet have to follow */
  void rollBack(byte[] primary, List<byte[]> others, Consumer<State> then) {
    decide(decision(Intent.ROLLBACK, 0, primary), others, then);
  }

  private void decide(Decision decision, List<byte[]> others, Consumer<State> then) {
    ask(decision, decided -> {
      State state = decided == null ? null : decided.state();
      if (state == State.COMMITTED) followCommit(decided, others);
      // It keeps history, and wants to be told the transaction's timestamp.
      if (state == State.PREPARED) askAll(decided);
      if (state == State.ROLLED_BACK) for (byte[] other : others) ask(Intent.ROLLBACK, other, rolledBack -> {});
      then.accept(state);
    });
  }

  /** @param primary committed */
  private void followCommit(Decision primary, List<byte[]> others) {
    int[] open = {others.size()};
    for (byte[] other : others) {
      ask(decision(Intent.COMMIT, primary.ts(), other), committed -> {
        if (committed != null && --open[0] == 0) ask(Intent.FORGET, primary.key(), forgotten -> {});
      });
    }
  }

  /** For a record whose coordinator is silent. */
  void settle(byte[] record) {
    ask(Intent.CHECK, record, found -> {
      if (found == null || found.state() == State.ROLLED_BACK) return;
      if (found.primary().length == 0) settlePrimary(found, record);
      else
        ask(Intent.CHECK, found.primary(), primary -> {
          if (primary != null) settlePrimary(primary, record);
        });
    });
  }

  /** @param record that is to follow, whether the primary names it or not */
  private void settlePrimary(Decision primary, byte[] record) {
    switch (primary.state()) {
      case COMMITTED -> followCommit(primary, primary.others());
      case ROLLED_BACK -> ask(Intent.ROLLBACK, record, rolledBack -> {});
      case PREPARED -> askAll(primary);
    }
  }

  /** All prepared: it is committed, and its client may know. One that is not never will be. */
  private void askAll(Decision primary) {
    List<byte[]> others = primary.others();
    List<Decision> prepared = new ArrayList<>(List.of(primary));
    if (others.isEmpty()) commit(prepared);
    int[] open = {others.size()};
    for (byte[] other : others) {
      ask(Intent.CHECK, other, found -> {
        if (found == null) return;
        if (found.state() == State.PREPARED) prepared.add(found);
        if (--open[0] > 0) return;
        if (prepared.size() > others.size()) commit(prepared);
        else rollBack(primary.key(), others, state -> {});
      });
    }
  }

  /** @param all the primary first */
  private void commit(List<Decision> all) {
    long commitTs = all.stream().mapToLong(Decision::ts).max().orElseThrow();
    Decision primary = all.getFirst();
    decide(decision(Intent.COMMIT, commitTs, primary.key()), primary.others(), state -> {});
  }

  private Decision decision(Intent wish, long commitTs, byte[] record) {
    return new Decision(wish, forOthers, commitTs, record);
  }

  private void ask(Intent wish, byte[] record, Consumer<Decision> then) { ask(decision(wish, 0, record), then); }

  /** @param then null: it cannot be reached, or does not know what it has done, or when */
  private void ask(Decision decision, Consumer<Decision> then) {
    steps.ask(decision, failure -> then.accept(
        failure == null && decision.ts() != Version.UNDECIDED ? decision : null));
  }
}
