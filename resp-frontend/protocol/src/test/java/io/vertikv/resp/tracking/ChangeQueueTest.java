package io.vertikv.resp.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.vertikv.resp.session.BusyLoop;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeQueueTest {
  @Test
  void aLoopThatFallsBehindIsToldOnceThatAnythingMayHaveChanged() {
    BusyLoop loop = new BusyLoop();
    List<Invalidation> told = new ArrayList<>();
    ChangeQueue queue = new ChangeQueue(loop, told::add);
    for (int i = 0; i < 2 * ChangeQueue.QUEUED_MAX; i++) queue.add(new ChangedKeys(null, List.of(Bytes.utf8("k"))));
    loop.runAll();
    assertEquals(ChangeQueue.QUEUED_MAX + 1, told.size());
    assertSame(ChangedKeys.PERHAPS, told.getLast());
  }
}
