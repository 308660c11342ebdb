package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RedirectedOperationsTest {
  private final RedirectedOperations sentBack = new RedirectedOperations();

  private record Write(Lane lane) implements RegionOperation {
    @Override
    public Mode mode() { return Mode.WRITE; }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(new byte[1]); }

    @Override
    public void run(Tx tx) {}

    @Override
    public void completed() {}

    @Override
    public void failed(RegionFailure failure) {}
  }

  /** Found by the simulator, seed 946483456: DBSIZE was answered before writes that came before it were done at another leader. */
  @Test
  void whatIsBehindOneOfUnknownFateComesAgainWithIt() {
    Write unsure = new Write(new Lane());
    sentBack.refused(unsure, 3, new RegionFailure.Unknown("forgotten"));
    assertTrue(sentBack.has(unsure.lane(), 3));
    assertFalse(sentBack.has(new Lane(), 3), "others do not wait for it");
    assertFalse(sentBack.has(unsure.lane(), 4), "it has come before them");
  }

  /** Seed 1533851179: a leader with uncommitted settings refused a large SUNIONSTORE, and ran the DEL that was queued behind it. */
  @Test
  void noQueuedOperationOvertakesOneThatIsSentAgain() {
    for (RegionFailure refusal : List.of(new RegionFailure.NotLeader(0), new RegionFailure.Unavailable("later"))) {
      Write refused = new Write(new Lane());
      sentBack.refused(refused, 3, refusal);
      assertTrue(sentBack.has(refused.lane(), 3), refusal::toString);
    }
  }

  @Test
  void aLateRefusalOfAnEarlierAttemptChangesNothing() {
    Write refused = new Write(new Lane());
    sentBack.refused(refused, 4, new RegionFailure.NotLeader(0));
    sentBack.refused(new Write(new Lane()), 3, new RegionFailure.NotLeader(0));
    assertTrue(sentBack.has(refused.lane(), 4));
  }

  @Test
  void whoeverIsToldAnOutcomeKeepsNobodyBack() {
    Write full = new Write(new Lane());
    sentBack.refused(full, 3, new RegionFailure.DiskFull("no space left"));
    sentBack.refused(full, 3, null);
    assertFalse(sentBack.has(full.lane(), 3));
  }

  @Test
  void anOperationOfAnEarlierAttemptIsNotKeptBackAndForgetsNothing() {
    Write refused = new Write(new Lane());
    sentBack.refused(refused, 4, new RegionFailure.NotLeader(0));
    assertFalse(sentBack.has(refused.lane(), 3));
    assertTrue(sentBack.has(refused.lane(), 4));
  }
}
