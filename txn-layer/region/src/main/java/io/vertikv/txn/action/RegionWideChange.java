package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import java.util.List;

/**
 * What a transaction does to a region as a whole, before it writes there: FLUSHALL in a block takes all away, SWAPDB changes what regions agree on.
 *
 * <pre>
 * count varint | (start sized | end sized)* | count varint | (counter varint)* | settings
 * </pre>
 *
 * @param ranges   deleted with all that is in them
 * @param counters begin at 0 again
 * @param settings of all regions from here on; number 0: they stay as they are
 */
public record RegionWideChange(List<KeyRange> ranges, List<Integer> counters, SharedSettings settings) {
  public static final RegionWideChange NONE = new RegionWideChange(List.of(), List.of(), SharedSettings.NONE);

  public boolean isNone() { return ranges.isEmpty() && counters.isEmpty() && !settles(); }

  private boolean settles() { return settings.number() != 0; }

  void applyTo(Tx tx) {
    ranges.forEach(tx.region()::deleteRange);
    counters.forEach(tx.region()::resetCounter);
    if (settles()) tx.region().settle(settings);
  }

  void writeTo(ByteWriter out) {
    KeyRange.writeList(ranges, out);
    ActionCodec.list(counters, out, (counter, to) -> to.varint(counter));
    settings.writeTo(out);
  }

  static RegionWideChange readFrom(ByteReader in) {
    List<KeyRange> ranges = KeyRange.readList(in);
    List<Integer> counters = ActionCodec.list(in, from -> (int) from.varint());
    return new RegionWideChange(ranges, counters, SharedSettings.readFrom(in));
  }
}
