package io.vertikv.redis.type.stream;

import io.vertikv.txn.Direction;
import java.util.List;
import java.util.function.Predicate;

/** Trimming that looks at the groups' pending entries. Its work follows what it removes, not what stays. */
public final class StreamTrim {
  /** After so many pending entries in a row, searching for the end of the run is cheaper than reading on. */
  private static final int RUN_READ_MAX = 512;

  private final RedisStream stream;
  private final IdTree entries;
  private final List<StreamGroup> groups;

  public StreamTrim(RedisStream stream, List<StreamGroup> groups) {
    this.stream = stream;
    this.entries = stream.entries();
    this.groups = groups;
  }

  /** DELREF: removes the first entries, at least one, and acknowledges them in all groups. */
  public void removeWithReferences(long count) {
    StreamId last = entries.idAt(count - 1);
    for (StreamGroup group : groups) {
      IdTree.Lookup entry = entries.lookup();
      group.pendingTree().walk(stream.firstId(), last, Direction.FORWARD,
          (id, _) -> entry.get(id) == null || group.acknowledge(id));
    }
    stream.removeFirst(count);
  }

  /**
   * ACKED: removes up to so many of the oldest entries that all groups have read and acknowledged.
   *
   * @param last no later entry is removed
   */
  public void removeAcknowledged(long count, StreamId last) {
    StreamId to = last;
    for (StreamGroup group : groups) if (to.isAfter(group.lastId())) to = group.lastId();
    long kept = stream.size() - count;
    long leading = Math.min(count, to.next() == null ? stream.size() : stream.rank(to.next()));
    for (StreamGroup group : groups) {
      IdTree pending = group.pendingTree();
      long dangling = pending.rank(stream.firstId());
      if (dangling < pending.size()) leading = Math.min(leading, stream.rank(pending.idAt(dangling)));
    }
    stream.removeFirst(leading);
    if (stream.size() > kept) eachNotPending(to, id -> stream.remove(id) && stream.size() > kept);
  }

  /** Shows the entries up to the id that are pending in no group, until the visitor says false. It may remove what it is shown. */
  void eachNotPending(StreamId to, Predicate<StreamId> visitor) {
    for (StreamId from = StreamId.MIN; from != null;) from = visitBetween(from, to, visitor);
  }

  /** Stops in a long run of pending entries and returns the id behind it; null: there is nothing more to do. */
  private StreamId visitBetween(StreamId from, StreamId to, Predicate<StreamId> visitor) {
    List<IdTree.Lookup> pending = groups.stream().map(group -> group.pendingTree().lookup()).toList();
    StreamId[] next = {null};
    int[] run = {0};
    entries.walk(from, to, Direction.FORWARD, (id, _) -> {
      int holder = 0;
      while (holder < pending.size() && pending.get(holder).get(id) == null) holder++;
      if (holder == pending.size()) {
        run[0] = 0;
        return visitor.test(id);
      }
      if (++run[0] < RUN_READ_MAX || stream.maxDeletedId().isAfter(id)) return true;
      next[0] = endOfRun(groups.get(holder).pendingTree(), id).next();
      return false;
    });
    return next[0];
  }

  /**
   * The last of the entries from this one on that are all pending. Behind the last id that XDEL has removed, each pending id has its entry; so if both trees
   * have the same id k steps on, they have the same ids on the way.
   */
  private StreamId endOfRun(IdTree pending, StreamId first) {
    long entryRank = entries.rank(first);
    long pendingRank = pending.rank(first);
    long same = 0;
    long different = Math.min(entries.size() - entryRank, pending.size() - pendingRank);
    // Most often the run goes on to the end, so that is tried first.
    for (long steps = different - 1; steps > same; steps = (same + different) / 2) {
      if (entries.idAt(entryRank + steps).equals(pending.idAt(pendingRank + steps))) same = steps;
      else different = steps;
    }
    return entries.idAt(entryRank + same);
  }
}
