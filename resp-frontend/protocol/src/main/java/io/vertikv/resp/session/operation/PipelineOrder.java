package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.session.PendingReply;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A {@link StreamedReply} takes its snapshot after the later commands of its pipeline were submitted. The client must not be able to tell, so none of them
 * may write in the key's slot, and those that read there must run again afterwards. Other slots may lie in other regions, between which there is no order.
 */
final class PipelineOrder {
  private PipelineOrder() {}

  /** The reads that must run again; empty: the order cannot be kept. */
  static Optional<List<DataOperation>> readsToRepeat(DataOperation streamed) {
    if (streamed.session.isPaused()) return Optional.empty();
    Set<Integer> slot = slotsOf(streamed);
    List<DataOperation> reads = new ArrayList<>();
    for (PendingReply each = streamed.next; each != null; each = each.next) {
      // A message, or a command that was answered at once, such as PING.
      if (each.route == null) continue;
      if (!(each instanceof DataReply later) || later.mode() == Mode.EXCLUSIVE
          || later.is(OperationTrait.MAY_NEED_OTHER_KEYS))
        return Optional.empty();
      if (streamed.route.is(Trait.SEES_LINKED_WRITES) && later.route.is(Trait.WRITES_LINKED_KEYS))
        return Optional.empty();
      Set<Integer> slots = slotsOf(later);
      if (!slots.containsAll(slot)) continue;
      if (slots.size() > 1 || !(later instanceof DataOperation read) || !read.isPlainRead()) return Optional.empty();
      reads.add(read);
    }
    return Optional.of(reads);
  }

  private static Set<Integer> slotsOf(DataReply operation) {
    Set<Integer> slots = new HashSet<>();
    operation.keys(key -> {
      if (RedisKeys.isOfKey(key)) slots.add(RedisKeys.slotOf(key));
    });
    return slots;
  }
}
