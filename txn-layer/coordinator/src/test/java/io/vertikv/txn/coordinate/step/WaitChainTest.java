package io.vertikv.txn.coordinate.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.TransactionHeartbeat;
import io.vertikv.txn.region.SingleKeys;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaitChainTest {
  @Test
  void aChainIsCutAtWhatAHeartbeatHoldsAndIsNoDeadlock() {
    TransactionId owner = new TransactionId(100, 1);
    WaitChain chain = new WaitChain(owner, new SingleKeys());
    chain.begin();
    List<Participant.Wait> others = IntStream.range(0, TransactionHeartbeat.WAITS_MAX)
        .mapToObj(i -> new Participant.Wait(new TransactionId(i, 1), "k" + i, 1)).toList();
    assertFalse(chain.closes(new Participant.Obstacle(new byte[]{'a'}, others)));
    assertEquals(owner, chain.tell().getFirst().transaction());
    assertEquals(others.subList(0, others.size() - 1), chain.tell().subList(1, chain.tell().size()));
  }
}
