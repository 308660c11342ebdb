package io.vertikv.proof.sim.mutation;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.merge.MergeAnswer;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeHost;
import io.vertikv.txn.region.merge.MergeQuestion;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A way to the other region of a merge that does something wrong; see {@link Mutation}. */
record MergeSabotage(MergeHost host, Fault fault) implements MergeHost {
  enum Fault {
    /** The merge is asked for when its cancellation should be. */
    ALWAYS_COMMITS,
    /** No answer counts as a cancellation. */
    THAWS_UNASKED,
    /** The entry is applied whatever the right replica is doing. */
    RIGHT_LEFT_OPEN,
    /** The right region claims to be on the founders' stores, where most regions are. */
    CLAIMS_FOUNDERS
  }

  @Override
  public void ask(MergeQuestion asked, int attempt, Consumer<MergeAnswer> answer) {
    boolean frozen = asked.wish() == MergeQuestion.Wish.COMMIT || asked.wish() == MergeQuestion.Wish.CANCEL;
    MergeQuestion.Wish wish = frozen && fault == Fault.ALWAYS_COMMITS ? MergeQuestion.Wish.COMMIT : asked.wish();
    SortedSet<Long> stores = fault == Fault.CLAIMS_FOUNDERS ? new TreeSet<>(List.of(1L, 2L, 3L)) : asked.stores();
    MergeQuestion question = new MergeQuestion(wish, asked.right(), asked.rightVersion(), asked.start(), stores,
        asked.merge(), asked.locks());
    host.ask(question, attempt, said -> {
      boolean thaws = frozen && fault == Fault.THAWS_UNASKED && said instanceof MergeAnswer.Unknown;
      answer.accept(thaws ? new MergeAnswer.Cancelled() : said);
    });
  }

  @Override
  public void closeRight(MergeEntry.TakeOver entry, Consumer<Runnable> closed) {
    if (fault == Fault.RIGHT_LEFT_OPEN) closed.accept(() -> {});
    else host.closeRight(entry, closed);
  }

  @Override
  public Optional<KeyRange> rangeOf(long region) { return host.rangeOf(region); }
}
