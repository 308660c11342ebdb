package io.vertikv.server.core;

import io.vertikv.placement.ids.IdClient;
import io.vertikv.placement.ids.IdOutcome;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.loop.Loop;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** Ids for peers that operators add by hand, from wherever ids are given out: one is fetched when it is first asked for. Any thread. */
final class NewPeerIds implements GroupMembers.PeerIds {
  private static final long PATIENCE_NANOS = 5_000_000_000L;

  private final Loop loop;
  private final IdClient ids;
  private final RandomGenerator random;
  /** 0: none is at hand. */
  private final AtomicLong next = new AtomicLong();
  private boolean fetching;

  NewPeerIds(Loop loop, IdClient ids, RandomGenerator random) {
    this.loop = loop;
    this.ids = ids;
    this.random = random;
  }

  @Override
  public long take(long store) {
    long taken = next.getAndSet(0);
    if (taken == 0) loop.execute(this::fetch);
    return taken;
  }

  private void fetch() {
    if (fetching) return;
    fetching = true;
    allocate(id -> {
      fetching = false;
      if (id != 0) next.set(id);
    });
  }

  /** On the loop. @param taker gets 0 if there is no id in time */
  void allocate(LongConsumer taker) {
    ids.allocate(new RequestKey(random.nextLong(), random.nextLong()), loop.nanoTime() + PATIENCE_NANOS,
        outcome -> taker.accept(outcome instanceof IdOutcome.Allocated(long id) ? id : 0));
  }
}
