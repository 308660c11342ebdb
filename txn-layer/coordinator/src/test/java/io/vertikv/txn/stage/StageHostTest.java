package io.vertikv.txn.stage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StageHostTest {
  private static final TransactionId LOCKER = new TransactionId(1, 2);

  /** What the stage is told at once, if its step meets this refusal. */
  private static List<RegionFailure> toldOf(RegionFailure refusal) {
    List<RegionFailure> told = new ArrayList<>();
    StageHost host = new StageHost(new VirtualRegionLoop(), null, null, LOCKER, (_, then) -> then.accept(refusal),
        1 << 10);
    host.ask(new ReadUnits(LOCKER, List.of(ReadUnits.Wanted.first(new byte[]{1}))), told::add);
    return told;
  }

  @Test
  void aStepWaitsForABusyLeaderButNotForAReplyThatIsTooLong() {
    assertEquals(List.of(),
        toldOf(new RegionFailure.Busy("the leader of the data has too many operations of other stores")));
    RegionFailure tooLong = RegionFailure.Busy.replyTooLong(70 << 20);
    assertEquals(List.of(tooLong), toldOf(tooLong));
  }

  @Test
  void aStepOutlastsAFailover() {
    for (RegionFailure failure : List.of(new RegionFailure.NotLeader(0), new RegionFailure.Unavailable("no leader"),
        new RegionFailure.Unknown("the connection was lost")))
      assertEquals(List.of(), toldOf(failure));
  }
}
