package io.vertikv.txn.region.merge;

import io.vertikv.store.bytes.KeyRange;
import java.util.Optional;
import java.util.function.Consumer;

/** The port through which a replica reaches other regions for a merge. All calls are made, and answered, on the replica's loop. */
public interface MergeHost {
  /** Of a store whose regions do not merge. */
  MergeHost NONE = new MergeHost() {
    @Override
    public void ask(MergeQuestion question, int attempt, Consumer<MergeAnswer> answer) {
      throw new IllegalStateException("region " + question.right() + " has no way to reach its neighbour");
    }

    @Override
    public void closeRight(MergeEntry.TakeOver entry, Consumer<Runnable> closed) {
      throw new IllegalStateException("there is no way to close region " + entry.right());
    }

    @Override
    public Optional<KeyRange> rangeOf(long region) { return Optional.empty(); }
  };

  /**
   * Asks this store, the left region's leader, and one other store, until one of them knows the answer.
   *
   * @param attempt counts up, and selects the other store
   * @param answer  called once, not within this call
   */
  void ask(MergeQuestion question, int attempt, Consumer<MergeAnswer> answer);

  /**
   * Makes this store's replica of the right region apply its freeze, and closes it. If it cannot, the calling replica is broken.
   *
   * @param closed receives a task that must be run once the entry is applied, or never will be
   */
  void closeRight(MergeEntry.TakeOver entry, Consumer<Runnable> closed);

  /** The range of this store's replica of a region; empty if the store has none. */
  Optional<KeyRange> rangeOf(long region);
}
