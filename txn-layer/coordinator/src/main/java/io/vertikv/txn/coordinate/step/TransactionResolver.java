package io.vertikv.txn.coordinate.step;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Decision.Intent;
import io.vertikv.txn.action.TransactionRecord.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Ends transactions, whoever began them. The primary record decides: it is committed or rolled back first, and the others follow what it
 * says, even when that is not what was wished. So any number of these may work on one transaction at the same time.
 *
 * <p>What cannot be reached is left as it is: {@code TransactionCleaner} comes back to it.
 */
public final class TransactionResolver {
  /** With more records, only the primary's region decides for all. If each region did, the steps would grow with the square of their number. */
  public static final int SHARED_RECORDS_MAX = 16;

  private final StepBatcher steps;
  private final boolean forOthers;
  /** By the key of a primary whose CHECK is under way: the silent records that wait for the answer. */
  private final Map<Bytes, List<byte[]>> waiting = new HashMap<>();
  /** The primaries of wide transactions whose other records are being asked or ended. */
  private final Set<Bytes> ending = new HashSet<>();

  /** @param forOthers it ends transactions that others have begun, who may be alive and ask how they have ended */
  public TransactionResolver(StepBatcher steps, boolean forOthers) {
    this.steps = steps;
    this.forOthers = forOthers;
  }

  /**
   * Commits a transaction that is prepared everywhere, when a prewrite has not told its timestamp.
   *
   * @param released runs once, when all are committed or cannot be reached
   */
  public void findTsAndCommit(byte[] primary, Runnable released) {
    ask(Intent.CHECK, primary, found -> {
      if (found == null || found.state() == State.ROLLED_BACK) released.run();
      else if (found.state() == State.PREPARED) askAll(found, released);
      else followCommit(found, found.others(), released);
    });
  }

  /** @param then what the primary says, or null when it cannot be asked; the others may yet have to follow */
  public void rollBack(byte[] primary, List<byte[]> others, Consumer<State> then) {
    decide(decision(Intent.ROLLBACK, 0, primary), others, then, () -> {});
  }

  /** In any order. Only when another record of the transaction is known never to be prepared. */
  public void rollBackEach(List<byte[]> records, Runnable then) {
    askEach(Intent.ROLLBACK, 0, records, answers -> then.run());
  }

  private void decide(Decision decision, List<byte[]> others, Consumer<State> then, Runnable released) {
    ask(decision, decided -> {
      State state = decided == null ? null : decided.state();
      switch (state) {
        case COMMITTED -> followCommit(decided, others, released);
        // It keeps history, and wants to be told the transaction's timestamp.
        case PREPARED -> askAll(decided, released);
        case ROLLED_BACK -> rollBackEach(others, released);
        case null -> released.run();
      }
      then.accept(state);
    });
  }

  /** @param primary committed */
  private void followCommit(Decision primary, List<byte[]> others, Runnable released) {
    askEach(Intent.COMMIT, primary.ts(), others, committed -> {
      if (!others.isEmpty() && committed.size() == others.size())
        steps.postpone(decision(Intent.FORGET, 0, primary.key()), _ -> {});
      released.run();
    });
  }

  /** For a record whose coordinator is silent. */
  public void settle(byte[] record) {
    ask(Intent.CHECK, record, found -> {
      if (found == null || found.state() == State.ROLLED_BACK) return;
      if (found.primary().length == 0) endAll(found);
      else askPrimary(Bytes.of(found.primary()), record);
    });
  }

  /** The answer lists all records of the transaction, so the records on this loop share one. */
  private void askPrimary(Bytes key, byte[] record) {
    List<byte[]> records = waiting.computeIfAbsent(key, _ -> new ArrayList<>());
    records.add(record);
    if (records.size() > 1) return;
    ask(Intent.CHECK, key.array(), primary -> {
      waiting.remove(key);
      if (primary != null) follow(primary, records);
    });
  }

  /** A primary that is rolled back names no records. One that is prepared is silent too, so its own region will decide. */
  private void follow(Decision primary, List<byte[]> records) {
    if (primary.state() == State.ROLLED_BACK) rollBackEach(records, () -> {});
    else if (!isWide(primary)) endAll(primary);
    else if (primary.state() == State.COMMITTED) askEach(Intent.COMMIT, primary.ts(), records, _ -> {});
  }

  /** True if only the primary's region decides about a transaction with so many records. */
  public static boolean isWide(int records) {
    return records > SHARED_RECORDS_MAX;
  }

  private static boolean isWide(Decision primary) { return isWide(primary.others().size() + 1); }

  /** A wide transaction may take longer than the silence after which its primary is reported again. @param primary prepared or committed */
  private void endAll(Decision primary) {
    Bytes key = Bytes.of(primary.key());
    if (isWide(primary) && !ending.add(key)) return;
    if (primary.state() == State.COMMITTED) followCommit(primary, primary.others(), () -> ending.remove(key));
    else askAll(primary, () -> ending.remove(key));
  }

  /** All prepared: it is committed, and its client may know. One that is not never will be. */
  private void askAll(Decision primary, Runnable released) {
    List<byte[]> others = primary.others();
    askEach(Intent.CHECK, 0, others, found -> {
      if (found.size() < others.size()) {
        released.run();
        return;
      }
      // One that is committed already has the transaction's timestamp, which is the greatest.
      boolean prepared = found.stream().noneMatch(other -> other.state() == State.ROLLED_BACK);
      long commitTs = found.stream().mapToLong(Decision::ts).reduce(primary.ts(), Math::max);
      decide(prepared ? decision(Intent.COMMIT, commitTs, primary.key()) : decision(Intent.ROLLBACK, 0, primary.key()),
          others, state -> {}, released);
    });
  }

  /** @param then gets the answers of those that could be reached */
  private void askEach(Intent wish, long commitTs, List<byte[]> records, Consumer<List<Decision>> then) {
    List<Decision> answers = new ArrayList<>(records.size());
    int[] open = {records.size()};
    if (records.isEmpty()) then.accept(answers);
    StepWindow.send(records, StepWindow.STEPS_MAX, (record, ended) -> ask(decision(wish, commitTs, record), answer -> {
      if (answer != null) answers.add(answer);
      ended.run();
      if (--open[0] == 0) then.accept(answers);
    }));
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
