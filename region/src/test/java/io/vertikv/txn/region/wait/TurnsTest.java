package io.vertikv.txn.region.wait;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TurnsTest {
  private static final byte[] KEY = {'q'};

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final List<byte[]> woken = new ArrayList<>();
  private final Turns turns = new Turns(loop, woken::add);

  @Test
  void noMoreAreGivenOutThanThereAreElementsUntilOneIsPassed() {
    assertTrue(turns.take(KEY, "list", 2));
    assertTrue(turns.take(KEY, "list", 2));
    assertFalse(turns.take(KEY, "list", 2));
    assertTrue(turns.take(KEY, "another group", 1));
    assertEquals(0, woken.size());

    turns.pass(KEY, "list");

    assertEquals(1, woken.size());
    assertTrue(turns.take(KEY, "list", 2));
  }

  @Test
  void oneThatIsNeverPassedEndsAfterASecond() {
    assertTrue(turns.take(KEY, "list", 1));
    loop.elapse(900);
    assertFalse(turns.take(KEY, "list", 1));

    loop.elapse(200);

    assertEquals(1, woken.size());
    assertTrue(turns.take(KEY, "list", 1));
  }
}
