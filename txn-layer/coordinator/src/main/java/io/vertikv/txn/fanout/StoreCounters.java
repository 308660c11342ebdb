package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.SharedSettings;
import java.util.List;
import java.util.function.Consumer;

/** Sums of the regions' {@linkplain io.vertikv.txn.RegionAccess#counter counters}, asked of stores. For one loop. */
public interface StoreCounters {
  /** For a front end without stores. */
  StoreCounters NONE = new StoreCounters() {
    @Override
    public void sum(KeyRange range, long settingsNumber, Consumer<Sums> then) {
      then.accept(new Sums(new long[0], SharedSettings.NONE, List.of(range)));
    }

    @Override
    public void estimate(Consumer<Sums> then) { sum(KeyRange.ALL, 0, then); }
  };

  /**
   * @param settings those of the counted regions, if there are any
   * @param gaps     the ranges that were not counted, in order; no two are adjacent
   */
  record Sums(long[] counters, SharedSettings settings, List<KeyRange> gaps) {
    public long counter(int counter) { return counter < counters.length ? counters[counter] : 0; }
  }

  /**
   * Counts each region of the range once or leaves it in a gap. A counted region had these settings, no expired key, and those counters
   * at a moment after this call. It never fails, and ends within a few seconds, perhaps within this call.
   *
   * @param range begins where a region does
   */
  void sum(KeyRange range, long settingsNumber, Consumer<Sums> then);

  /** Sums up all regions as the reachable replicas last knew them, within a second. The result does not say what is missing. */
  void estimate(Consumer<Sums> then);
}
