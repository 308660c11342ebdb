package io.vertikv.resp.signal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/**
 * Gives out process ids that are unique in the cluster. Each id of the placement group stands for a block of them, so they repeat only
 * after eight million such ids. On the home loop.
 */
final class ProcessIds {
  static final int BLOCK_IDS = 256;
  /** The ids of the first blocks are left to SQL servers, for the sessions that they open at nodes of older releases. */
  private static final int FIRST_BLOCK = 4_096;
  private static final int BLOCKS = Integer.MAX_VALUE / BLOCK_IDS - FIRST_BLOCK;

  private final Consumer<LongConsumer> clusterIds;
  private final Deque<Integer> free = new ArrayDeque<>();
  /** At most one for each connection. */
  private final Deque<IntConsumer> waiting = new ArrayDeque<>();
  private boolean fetching;

  /** @param clusterIds gives a new id of the placement group later, or 0 if that group does not answer */
  ProcessIds(Consumer<LongConsumer> clusterIds) {
    this.clusterIds = clusterIds;
  }

  /** @param taker gets 0 if there is no id */
  void take(IntConsumer taker) {
    waiting.add(taker);
    serve();
  }

  /** The next block is fetched early, so that logins go on while the placement group elects a leader. */
  private void serve() {
    while (!waiting.isEmpty() && !free.isEmpty()) waiting.remove().accept(free.remove());
    if (fetching || free.size() > BLOCK_IDS / 2) return;
    fetching = true;
    clusterIds.accept(this::fetched);
  }

  private void fetched(long clusterId) {
    fetching = false;
    if (clusterId == 0) {
      while (!waiting.isEmpty()) waiting.remove().accept(0);
      return;
    }
    int first = (FIRST_BLOCK + (int) (clusterId % BLOCKS)) * BLOCK_IDS;
    for (int i = 0; i < BLOCK_IDS; i++) free.add(first + i);
    serve();
  }
}
