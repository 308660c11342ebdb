package io.vertikv.txn.region.execute;

import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.once.RequestMemory;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests that had nothing to write, until the next batch tells of them. It has to: DEL x of a key that is not there is harmless, but done again behind
 * the SET x that followed it, it would undo that. As long as nobody writes it may be done again. Belongs to the region's loop.
 */
final class NoOpRequests {
  /** So many are worth a log entry of their own. */
  private static final int COUNT_MAX = 1 << 10;
  /** The outcomes join an entry after its size was checked, so they must fit into what is kept for its head. */
  private static final int WAITING_BYTES_MAX = 32 << 10;

  /** @param outcome null: it was answered, and nobody remembers how */
  private record Idle(RequestId request, byte[] outcome) {}

  private final List<Idle> all = new ArrayList<>();
  private int outcomeBytes;
  private boolean refusals;

  /** A long outcome is of a reading; to read again is better than not to know. */
  void add(RequestId request, byte[] outcome) {
    if (outcome.length > RegionConfig.OUTCOME_BYTES_MAX) return;
    all.add(new Idle(request, outcome));
    outcomeBytes += outcome.length;
  }

  /** One that is not to be done any more. */
  void add(RequestId answered) {
    all.add(new Idle(answered, null));
    refusals = true;
  }

  /** Of such a one it is not true that it would come to the same again: all are told before one of them is looked for. */
  boolean hasAnswered() {
    return refusals;
  }

  boolean isFull() { return all.size() >= COUNT_MAX || outcomeBytes >= WAITING_BYTES_MAX; }

  /** The open batch tells of them. */
  void tell(RequestMemory requests, BatchQueue batches) {
    if (all.isEmpty()) return;
    for (Idle idle : all) {
      requests.pending(idle.request, idle.outcome, batches.open());
      if (idle.outcome != null) batches.remembers(idle.outcome);
    }
    drop();
  }

  /** With the reign. */
  void drop() {
    all.clear();
    outcomeBytes = 0;
    refusals = false;
  }
}
