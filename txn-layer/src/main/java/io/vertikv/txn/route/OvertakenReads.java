package io.vertikv.txn.route;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.Lane;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads that cannot be sent again. Their answer was lost, and a write behind them in their lane, on the same key, was done or may have
 * been: a second answer could show what the first one could not. The same goes for a later read that was answered, with what may be an older value.
 */
final class OvertakenReads {
  /** What may have been written behind the place that the search has come to. */
  private static final class Written {
    final Set<Bytes> keys = new HashSet<>();
    boolean all;
  }

  private final Map<Lane, Written> lanes = new IdentityHashMap<>();

  private OvertakenReads() {}

  /** Nothing of the line is under way. */
  static List<PendingOperation> in(PendingQueue line) {
    OvertakenReads search = new OvertakenReads();
    List<PendingOperation> found = new ArrayList<>(0);
    for (PendingOperation each = line.last(); each != null; each = each.before) {
      if (each.lane() == null) continue;
      if (!each.reads() && each.uncertain) search.mayHaveWritten(each);
      else if (each.reads() && each.hasSetOut() && (each.overtaken || search.isOvertaken(each))) found.add(each);
    }
    return found;
  }

  /** The operation is about to leave the line. It was answered, or is a write that may have been done. */
  static void by(PendingOperation later) {
    if (later.lane() == null) return;
    OvertakenReads search = new OvertakenReads();
    search.mayHaveWritten(later);
    for (PendingOperation each = later.before; each != null; each = each.before) {
      if (each.reads() && each.lane() == later.lane()) each.overtaken |= search.isOvertaken(each);
    }
  }

  private void mayHaveWritten(PendingOperation write) {
    Written written = lanes.computeIfAbsent(write.lane(), lane -> new Written());
    written.all |= isOnAll(write);
    write.keys(key -> written.keys.add(Bytes.of(key)));
  }

  private boolean isOvertaken(PendingOperation read) {
    Written written = lanes.get(read.lane());
    if (written == null) return false;
    boolean[] common = {written.all || isOnAll(read)};
    read.keys(key -> common[0] |= written.keys.contains(Bytes.of(key)));
    return common[0];
  }

  /** It names no key, or may use keys that it does not name. */
  private static boolean isOnAll(PendingOperation pending) {
    boolean[] names = new boolean[1];
    pending.keys(key -> names[0] = true);
    return !names[0] || pending.coversRange() || pending.mayNeedOtherKeys() || pending.operation().mayCloseRegions();
  }
}
