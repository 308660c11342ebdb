package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.raft.ElectionTurn;
import org.junit.jupiter.api.Test;

class SuccessionTest {
  private static Succession at(long store, long leading, long successor) {
    Succession succession = new Succession(store);
    succession.heard(new Succession.Plan(leading, successor));
    return succession;
  }

  @Test
  void turnsApplyOnlyAfterALeaderOnTheLeadingStore() {
    assertEquals(ElectionTurn.FIRST, at(2, 1, 2).turnAfter(1));
    assertEquals(ElectionTurn.LATER, at(3, 1, 2).turnAfter(1));
    assertEquals(ElectionTurn.ANY, at(2, 1, 2).turnAfter(3));
    assertEquals(ElectionTurn.ANY, at(2, 1, 2).turnAfter(0));
    assertEquals(ElectionTurn.ANY, at(2, 1, 0).turnAfter(1));
    assertEquals(ElectionTurn.ANY, new Succession(2).turnAfter(0));
  }

  @Test
  void theLeadingStoreHandsOverToItsSuccessorAndAllOthersToIt() {
    assertEquals(2, at(1, 1, 2).heir());
    assertEquals(1, at(2, 1, 2).heir());
    assertEquals(0, new Succession(1).heir());
  }
}
