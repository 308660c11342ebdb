package io.vertikv.store.raftlog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides what to free. Segments go from the oldest on only, so that records which void older ones (truncations,
 * removals) always outlive them. Live entries in the oldest segment are moved forward, so that a group that wrote long
 * ago pins nothing, but only when there are enough segments and more than half of their bytes is garbage.
 *
 * <p>Entries that are kept for an absent peer may be most of the log, and must not be written again and again. So entries move only
 * if that frees seven times their size, unless the files exceed their limit.
 */
final class LogReclaimer {
  private static final int SPARSE_PART = 8;
  /** Each entry may cost a read of the disk. */
  private static final int STEP_ENTRIES_MAX = 1024;
  static final int STEP_SLOTS_MAX = 1 << 21;
  private static final int STEP_DELETIONS_MAX = 16;

  private final RaftLogConfig config;
  private final SegmentTable segments;
  private final Map<Long, GroupLog> groups;
  /** Segments from this one on are evidence and stay. */
  private long damagedFrom;
  /** The active segment when the last attempt could free nothing: the next one waits for another. */
  private long stalledAt;
  /** The last step spent its budget on searches and found nothing, so the next step searches other groups. */
  private boolean searchGoesOn;
  private volatile long fileBytesMax = Long.MAX_VALUE;

  LogReclaimer(RaftLogConfig config, SegmentTable segments, Map<Long, GroupLog> groups, long damagedFrom) {
    this.config = config;
    this.segments = segments;
    this.groups = groups;
    this.damagedFrom = damagedFrom;
  }

  /** What a group has in the oldest segment: entries (perhaps none), and the records of its hard state and mark. */
  record Move(GroupLog group, long from, long to) {}

  boolean due() {
    if (segments.size() < 2 || segments.oldest().sequence >= damagedFrom) return false;
    return segments.oldest().liveRefs == 0 || segments.active().sequence != stalledAt && wasteful();
  }

  void rewriteAbove(long fileBytes) { fileBytesMax = fileBytes; }

  void stalled() { if (!searchGoesOn) stalledAt = segments.active().sequence; }

  void settleDamage() {
    for (GroupLog group : groups.values()) {
      if (group.index().health() instanceof GroupHealth.Quarantined) {
        throw new IllegalStateException("group " + group.id() + " is quarantined and was not removed");
      }
    }
    damagedFrom = Long.MAX_VALUE;
  }

  void keepFrom(long sequence) { damagedFrom = Math.min(damagedFrom, sequence); }

  /** The oldest segment that stays in this step. */
  long firstNeeded() {
    long limit = Math.min(damagedFrom, segments.oldest().sequence + STEP_DELETIONS_MAX);
    for (Segment segment : segments.all()) {
      if (segment.liveRefs > 0 || segment == segments.active() || segment.sequence >= limit)
        return segment.sequence;
    }
    throw new IllegalStateException("the active segment is always needed");
  }

  /** One step's moves. All writes of the store wait for the step, so its reads and its passes over indexes are bounded too. */
  List<Move> moves() {
    List<Move> moves = new ArrayList<>();
    Segment oldest = segments.oldest();
    searchGoesOn = false;
    if (!wasteful() || oldest.liveRefs == 0) return moves;
    Budget left = new Budget(config.rewriteBytesMax());
    for (GroupLog group : groups.values()) {
      // What is left of a quarantined group is evidence; moved forward, it would look sound.
      if (group.index().health() instanceof GroupHealth.Quarantined) continue;
      collect(group, oldest.sequence, left, moves);
      if (left.isSpent()) {
        searchGoesOn = moves.isEmpty();
        break;
      }
    }
    return moves;
  }

  private boolean wasteful() {
    Segment oldest = segments.oldest();
    long live = segments.liveBytes();
    long files = segments.capacityBytes();
    if (segments.size() <= config.rewriteAboveSegments() || live * 2 >= files || oldest.sequence >= damagedFrom)
      return false;
    return files > fileBytesMax || live * SPARSE_PART < files
        || oldest.liveBytes * SPARSE_PART < oldest.file.capacity();
  }

  private static void collect(GroupLog group, long sequence, Budget left, List<Move> moves) {
    GroupIndex index = group.index();
    boolean searches = !index.hasLeft(sequence);
    long from = index.firstIn(sequence);
    // A search that finds entries is charged with their move, or else a very long log would never move.
    if (searches && from > index.last()) left.slots -= index.slots();
    if (from > index.last() && index.statedIn(sequence)) {
      moves.add(new Move(group, index.first(), index.first()));
      left.bytes -= RecordKind.META_BYTES_MAX;
    }
    while (from <= index.last() && !left.isSpent()) {
      IndexView view = index.view();
      long to = view.endWithin(from, Math.min(index.endIn(sequence, from), from + left.entries), left.bytes);
      moves.add(new Move(group, from, to));
      left.bytes -= view.bytes(from, to);
      left.entries -= to - from;
      left.slots -= index.slots();
      from = index.nextIn(sequence, to);
    }
  }

  /** What one step may still do. */
  private static final class Budget {
    long bytes;
    long entries = STEP_ENTRIES_MAX;
    long slots = STEP_SLOTS_MAX;

    Budget(long bytes) { this.bytes = bytes; }

    boolean isSpent() { return bytes <= 0 || entries <= 0 || slots <= 0; }
  }
}
