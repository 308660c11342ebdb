package io.vertikv.txn.region.wait;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * How many clients were woken for a key and have not taken from it yet, because their commands run over several regions. No more are woken than the key
 * has elements. Belongs to the region's loop.
 */
public final class Turns {
  /** Then the next clients are woken: the node of a woken one may have died. */
  private static final long TURN_MILLIS_MAX = 1_000;

  private record Queue(Bytes key, Object kind) {}

  private static final class Given {
    long count;
    Loop.Cancellable timer;
  }

  private final Loop loop;
  private final Consumer<byte[]> wakeNext;
  private final Map<Queue, Given> given = new HashMap<>();

  /** @param wakeNext lets those who wait for the key run again */
  public Turns(Loop loop, Consumer<byte[]> wakeNext) {
    this.loop = loop;
    this.wakeNext = wakeNext;
  }

  /** False: so many turns are given out already. */
  public boolean take(byte[] key, Object kind, long elements) {
    Queue queue = new Queue(Bytes.of(key), kind);
    Given turns = given.get(queue);
    if (turns == null) {
      turns = new Given();
      turns.timer = loop.schedule(TURN_MILLIS_MAX, () -> {
        given.remove(queue);
        wakeNext.accept(key);
      });
      given.put(queue, turns);
    } else if (turns.count >= elements) {
      return false;
    }
    turns.count++;
    return true;
  }

  public void pass(byte[] key, Object kind) {
    Queue queue = new Queue(Bytes.of(key), kind);
    Given turns = given.get(queue);
    if (turns == null) return;
    if (--turns.count == 0) given.remove(queue).timer.cancel();
    wakeNext.accept(key);
  }
}
