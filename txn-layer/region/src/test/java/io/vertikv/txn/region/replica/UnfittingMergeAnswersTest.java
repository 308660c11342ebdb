package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.merge.MergeAnswer;
import io.vertikv.txn.region.merge.MergeQuestion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The right region of a merge gets an answer that belongs to another question. */
class UnfittingMergeAnswersTest {
  private static final long LEFT = PeerStores.REGION;
  private static final long RIGHT = 10;

  private PeerStores stores;
  private RegionExecutor right;

  @BeforeEach
  void split(@TempDir Path folder) throws IOException {
    stores = new PeerStores(folder);
    stores.lead(LEFT, 1);
    stores.split(LEFT, RIGHT, "m", Map.of(1L, 11L, 2L, 12L, 3L, 13L));
    stores.lead(RIGHT, 12);
    stores.loop.elapse(200);
    right = stores.leader(RIGHT).executor();
  }

  private void answerWith(MergeQuestion.Wish wish, MergeAnswer answer) {
    stores.scriptedAnswers = request -> RequestKind.of(request) == RequestKind.MERGE
        && MergeQuestion.decode(request).wish() == wish ? answer.encode() : null;
  }

  @Test
  void aVerdictBeforeTheFreezeEndsTheAttemptAndNotTheRegion() {
    for (MergeAnswer verdict : List.of(new MergeAnswer.Merged(stores.leader(LEFT).executor().route()),
        new MergeAnswer.Cancelled())) {
      answerWith(MergeQuestion.Wish.PREPARE, verdict);
      assertNull(right.merges().mergeInto(LEFT));
      stores.loop.until(() -> !right.merges().isMerging());
      stores.run(RIGHT, put("x", "1"));
    }
  }

  @Test
  void aFrozenRegionAsksAgainUntilItGetsAVerdict() {
    RegionHost.Hosted left = stores.leader(LEFT);
    assertNull(right.merges().mergeInto(LEFT));
    for (MergeAnswer answer : List.of(new MergeAnswer.Declined("busy"), new MergeAnswer.Ready(left.region().epoch()))) {
      answerWith(MergeQuestion.Wish.COMMIT, answer);
      stores.loop.elapse(100);
      assertTrue(right.merges().mergeState().isFrozen());
      assertFalse(left.region().range().unbounded());
    }
    stores.scriptedAnswers = _ -> null;
    stores.loop.until(() -> left.region().range().unbounded());
  }
}
