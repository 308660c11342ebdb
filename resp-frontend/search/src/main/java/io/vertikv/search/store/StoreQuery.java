package io.vertikv.search.store;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.index.SearchView;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineSnapshot;
import java.util.List;

/** A query that waits for an index. Exactly one of {@link #read} and {@link #refused} is called. */
public interface StoreQuery {
  /** The ranges whose documents it needs, in order. */
  List<KeyRange> ranges();

  /** On the home loop's clock: until when it waits for a build. */
  long deadlineNanos();

  /** True: after the deadline it reads what has been built. */
  boolean acceptsPart();

  /**
   * On a query's thread. The view agrees with the snapshot, which was taken after the query was handed to the index.
   *
   * @param built the share of the ranges that the view has
   */
  void read(SearchView view, EngineSnapshot snapshot, long nowMillis, double built);

  /** On any thread. @param reason null: the index is gone or is being opened again, so the query may be repeated */
  void refused(CommandError reason);
}
