package io.vertikv.txn.stage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class StageHostTest {
  private static final TransactionId LOCKER = new TransactionId(1, 2);
  private static final Outcome SECOND_SENDING_SUCCEEDS = new Outcome(2, Collections.singletonList(null));

  /** @param told null for a success */
  private record Outcome(int sendings, List<RegionFailure> told) {}

  /** Of a step that meets this refusal once, and succeeds if it is sent again. */
  private static Outcome outcomeAfter(RegionFailure refusal) {
    VirtualRegionLoop loop = new VirtualRegionLoop();
    List<RegionFailure> told = new ArrayList<>();
    int[] sendings = {0};
    StageHost host = new StageHost(loop, null, null, LOCKER,
        (_, then) -> then.accept(sendings[0]++ == 0 ? refusal : null), 1 << 10);
    host.ask(new ReadUnits(LOCKER, List.of(ReadUnits.Wanted.first(new byte[]{1}))), told::add);
    loop.elapse(1_000);
    return new Outcome(sendings[0], told);
  }

  @Test
  void aStepWaitsForABusyLeaderButNotForAReplyThatIsTooLong() {
    assertEquals(SECOND_SENDING_SUCCEEDS,
        outcomeAfter(new RegionFailure.Busy("the leader of the data has too many operations of other stores")));
    RegionFailure tooLong = RegionFailure.Busy.replyTooLong(70 << 20);
    assertEquals(new Outcome(1, List.of(tooLong)), outcomeAfter(tooLong));
  }

  @Test
  void aStepIsSentAgainAfterAChangeOfLeader() {
    for (RegionFailure failure : List.of(new RegionFailure.NotLeader(0), new RegionFailure.Unavailable("no leader"),
        new RegionFailure.Unknown("the connection was lost")))
      assertEquals(SECOND_SENDING_SUCCEEDS, outcomeAfter(failure));
  }
}
