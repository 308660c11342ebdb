package io.vertikv.txn.coordinate.joint;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.region.VirtualRegionLoop;
import org.junit.jupiter.api.Test;

class JointDeclinesTest {
  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final JointDeclines declines = new JointDeclines(loop);

  private void decline(int times) {
    for (int i = 0; i < times; i++) declines.declined();
  }

  @Test
  void theFourthDeclineInARowBeginsAPauseOfHalfASecond() {
    decline(3);
    assertFalse(declines.isPaused());
    decline(1);
    loop.elapse(499);
    assertTrue(declines.isPaused());
    loop.elapse(1);
    assertFalse(declines.isPaused());
  }

  @Test
  void oneDeclineAfterAPauseBeginsTheNextOne() {
    decline(4);
    loop.elapse(500);
    decline(1);
    assertTrue(declines.isPaused());
  }

  @Test
  void aCommitEndsThePauseAndTheRow() {
    decline(4);
    declines.committed();
    assertFalse(declines.isPaused());
    decline(3);
    assertFalse(declines.isPaused());
  }
}
