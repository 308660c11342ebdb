package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.TestOperation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writers that other batches have passed so often that they take their keys over. */
class OverdueWritersTest extends BatchFixture {
  private Claim claim(String key) {
    Claim claim = new Claim(regions.coordinator);
    claim.take(Bytes.utf8(key));
    return claim;
  }

  private void end(Claim claim) {
    claim.release();
    regions.coordinator.scheduler().passed(claim);
  }

  /** Other batches have the two keys in turns, until the waiting writers of both are overdue. Returns the claim of the last, which goes on. */
  private Claim passWriters(String one, String other) {
    Claim running = claim(one);
    for (String next : List.of(other, one, other)) {
      loop.elapse(1);
      end(running);
      running = claim(next);
    }
    loop.elapse(1);
    return running;
  }

  @Test
  void aRegionThatFallsSilentWhileOverdueWritersGatherDelaysOnlyThoseThatNeedIt() {
    TestOperation earlier = incrementAt("c", "d");
    Claim beforeEarlier = passWriters("c", "d");
    TestOperation needs = start(null, tx -> increment(tx, "a") + increment(tx, "b") + increment(tx, "z"), "a", "b",
        "z");
    TestOperation free = incrementAt("a", "b");
    Claim beforeBoth = passWriters("a", "b");
    regions.silence("z");
    regions.coordinator.answers().silent(DividedRegion.CHILD);

    end(beforeBoth);
    loop.elapse(20);
    assertFalse(free.isDone(), "it gathers behind the earlier batch");
    end(beforeEarlier);
    loop.elapse(20);

    assertTrue(earlier.isDone() && free.isDone());
    assertFalse(needs.isDone());
    regions.deliverDelayed();
    assertEquals(5, result(needs));
  }
}
