package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import java.util.List;

/** Keys whose changes may not reach this node, for lack of a subscription. BCAST clients need no subscriptions, and are not told. */
record DroppedKeys(List<Bytes> names) implements Invalidation {
  @Override
  public long weight() { return ChangedKeys.weightOf(names); }
}
