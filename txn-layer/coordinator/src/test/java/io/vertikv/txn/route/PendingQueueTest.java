package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingQueueTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOperationThatHasLeftCannotBeRemovedAgain(boolean isInAnotherQueue) {
    PendingQueue queue = new PendingQueue();
    PendingOperation left = new PendingOperation(Note.write("a"), null, 1, 0);
    PendingOperation staying = new PendingOperation(Note.write("b"), null, 2, 0);
    queue.add(left);
    queue.add(staying);
    queue.remove(left);
    if (isInAnotherQueue) new PendingQueue().add(left);

    assertThrows(IllegalArgumentException.class, () -> queue.remove(left));
    assertSame(staying, queue.first());
    assertEquals(1, queue.count());
  }
}
