package io.vertikv.resp.tracking;

import io.vertikv.store.loop.Loop;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Takes changes from the regions' loops to one loop. If that loop falls behind, it is told that anything may have changed. */
final class ChangeQueue {
  /** More changes at once are not worth telling one by one. */
  static final int QUEUED_MAX = 1 << 14;

  private final Loop loop;
  private final Consumer<Invalidation> receiver;
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicBoolean overflowed = new AtomicBoolean();

  /** @param receiver is called on the loop */
  ChangeQueue(Loop loop, Consumer<Invalidation> receiver) {
    this.loop = loop;
    this.receiver = receiver;
  }

  /** Any thread. */
  void add(Invalidation change) {
    if (loop.inLoop()) {
      receiver.accept(change);
    } else if (queued.incrementAndGet() <= QUEUED_MAX) {
      loop.execute(() -> {
        queued.decrementAndGet();
        receiver.accept(change);
      });
    } else {
      queued.decrementAndGet();
      if (!overflowed.getAndSet(true)) loop.execute(this::reportOverflow);
    }
  }

  /** A change that is dropped after the reset causes another report. */
  private void reportOverflow() {
    overflowed.set(false);
    receiver.accept(ChangedKeys.PERHAPS);
  }
}
