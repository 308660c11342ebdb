package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.List;

/** Gathers the misses of all regions in one turn of a loop, so that they wake a thread of {@link ColdReads} once. Belongs to that loop. */
public final class ColdReader {
  private final ColdReads pool;
  private final Loop loop;
  private final List<ColdRequest> gathered = new ArrayList<>();

  public ColdReader(ColdReads pool, Loop loop) {
    this.pool = pool;
    this.loop = loop;
  }

  void read(ColdRequest request) {
    if (gathered.isEmpty()) loop.execute(this::submit);
    gathered.add(request);
  }

  /** See {@link ColdReads#WAITING_KEYS_MAX}. */
  boolean isCrowded() { return pool.isCrowded(); }

  private void submit() {
    List<ColdRequest> requests = List.copyOf(gathered);
    gathered.clear();
    pool.submit(requests);
  }
}
