package io.vertikv.redis.type.stream;

import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.Packed;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Direction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The commands for a {@link KeyChange} that leaves a stream. Entries are added first and removed last, since only an entry that is there can become
 * pending. When a consumer was seen or active is not told, as in Redis.
 */
public final class StreamDiff {
  /** Stands for an entry that is gone before the copy hears of it. */
  private static final Slice PLACEHOLDER = Slice.of(Packed.of(new byte[0], new byte[0]).toByteArray());
  private static final StreamId LEAST = new StreamId(0, 1);
  private static final byte[] ACKED = "ACKED".getBytes(StandardCharsets.US_ASCII);
  /** Names a group that the copy has only within a commit. */
  private static final String HOLDER = "vertikv:trim";

  /** What an id takes in a map, beside its value. */
  private static final int ITEM_BYTES = 96;
  /** What the commit does to one tree. Its old blocks are read one at a time: a small commit can delete gigabytes. */
  private final class Touched {
    /** The items that are new or have another value. */
    final NavigableMap<StreamId, Slice> put = new TreeMap<>();
    /** Null: nothing was removed. */
    private final IdTree old;
    private final IdTree tree;
    private final NavigableMap<byte[], byte[]> blocks;

    /** @param old null: the tree is new, and the caller reads its items itself */
    Touched(IdTree old, IdTree tree, long group) {
      this.old = old;
      this.tree = tree;
      blocks = change.rows(after.keys().blocks(group));
      if (old == null) return;
      collectPut(tree.tail());
      for (byte[] block : blocks.values()) if (block != null) collectPut(IdNodes.decode(block));
    }

    private void collectPut(IdBlock block) {
      IdTree.Lookup was = old.lookup();
      for (IdBlock.Reader item = block.reader(); item.next();)
        if (!item.value().equals(was.get(item.id()))) keep(put, item.id(), item.value());
    }

    /** Shows the ids from this one on that the tree has lost. */
    void eachRemoved(StreamId from, Consumer<StreamId> ids) {
      if (old == null) return;
      for (byte[] key : blocks.keySet()) {
        byte[] block = change.was().get(key);
        if (block != null) eachRemoved(IdNodes.decode(block), from, ids);
      }
      eachRemoved(old.tail(), from, ids);
    }

    private void eachRemoved(IdBlock block, StreamId from, Consumer<StreamId> ids) {
      IdTree.Lookup was = old.lookup();
      IdTree.Lookup is = tree.lookup();
      IdBlock.Reader item = block.reader();
      // Blocks that were trimmed long ago are deleted in the background, so the old tree may lack their items too.
      for (boolean more = item.seek(from); more; more = item.next())
        if (is.get(item.id()) == null && was.get(item.id()) != null) ids.accept(item.id());
    }
  }

  /**
   * @param before  null: it is new
   * @param pending empty for a new group, whose entries are read as they are emitted
   */
  private record GroupChange(StreamGroup before, StreamGroup after, Touched pending) {}

  private final KeyChange change;
  private final byte[] name;
  private final RedisStream after;
  /** The numbers of the groups whose position was moved for a trim. */
  private final Set<Long> movedGroups = new HashSet<>();
  /** Null: the copy has none. */
  private RedisStream before;

  private StreamDiff(KeyChange change) {
    this.change = change;
    name = change.key().name();
    after = RedisStream.find(change.is(), change.key());
    before = change.before() == null ? null : RedisStream.find(change.was(), change.key());
  }

  public static void describe(KeyChange change) {
    change.removeUnlessContinued();
    new StreamDiff(change).emit();
    change.emitExpiry();
  }

  private void emit() {
    Touched entries = new Touched(before == null ? null : before.entries(), after.entries(), StreamKeys.ENTRIES);
    NavigableMap<StreamId, Slice> added = entries.put;
    if (before != null && hasGoneBack(added)) {
      emitAnew();
      return;
    }
    List<GroupChange> groups = groups();
    if (before != null && groups.stream().anyMatch(this::hasReusedId)) {
      emitAnew();
      return;
    }
    List<StreamId> gone = new ArrayList<>();
    StreamId lastId = before == null ? StreamId.MIN : before.lastId();
    Consumer<StreamId> needed = id -> {
      if (!id.isAfter(lastId) || added.containsKey(id) || before == null && after.get(id) != null) return;
      keep(added, id, PLACEHOLDER);
      gone.add(id);
    };
    for (GroupChange group : groups) eachPut(group, entry -> needed.accept(entry.id()));
    List<IdempotentAdd> remembered = remembered();
    for (IdempotentAdd add : remembered) needed.accept(add.entry());
    if (before == null && added.isEmpty() && after.size() == 0) added.put(LEAST, PLACEHOLDER);
    if (before == null) emitAllEntries(added);
    else added.forEach(this::emitEntry);
    groups.forEach(this::emitMembers);
    if (producersChanged()) emitLimits();
    for (IdempotentAdd add : remembered)
      if (before == null || added.containsKey(add.entry()) || before.get(add.entry()) != null)
        change.emit("XIDMPRECORD", name, add.producer(), add.idempotentId(), add.entry());
    emitRemovals(entries, gone, groups);
    groups.forEach(this::emitPosition);
  }

  private void emitAnew() {
    change.remove();
    before = null;
    emit();
  }

  /** True if XSETID has taken the last id back. The copy would refuse the same ids again, and a last id before one that it has deleted. */
  private boolean hasGoneBack(NavigableMap<StreamId, Slice> added) {
    return before.lastId().isAfter(after.lastId()) || (!added.isEmpty() && !added.firstKey().isAfter(before.lastId()));
  }

  /**
   * True if a pending entry needs an entry that the copy lacks and cannot add: the commit has taken the last id back, used an old id again,
   * and removed that entry.
   */
  private boolean hasReusedId(GroupChange group) {
    IdTree.Lookup entries = before.entries().lookup();
    boolean[] found = {false};
    eachPut(group, entry -> {
      if (entry.id().isAfter(before.lastId()) || entries.get(entry.id()) != null) return;
      // XNACK needs no entry for an id that is pending.
      found[0] |= !entry.isReleased() || group.before == null
          || group.before.pendingTree().lookup().get(entry.id()) == null;
    });
    return found[0];
  }

  /** Shows the pending entries that are new or have changed. */
  private static void eachPut(GroupChange group, Consumer<PendingEntry> visitor) {
    group.pending.put.forEach((id, stored) -> visitor.accept(PendingEntry.of(id, stored)));
    if (group.before == null) eachPending(group.after, visitor);
  }

  /** A new stream may be larger than memory, so its entries are not collected. */
  private void emitAllEntries(NavigableMap<StreamId, Slice> placeholders) {
    ArrayDeque<StreamId> left = new ArrayDeque<>(placeholders.keySet());
    after.entries().walk(StreamId.MIN, StreamId.MAX, Direction.FORWARD, (id, fields) -> {
      while (!left.isEmpty() && id.isAfter(left.getFirst())) emitEntry(left.removeFirst(), PLACEHOLDER);
      emitEntry(id, fields);
      return true;
    });
    left.forEach(id -> emitEntry(id, PLACEHOLDER));
  }

  private void emitEntry(StreamId id, Slice fields) {
    change.emit("XADD", name, id, StreamEntry.of(id, fields).fields().slices());
  }

  private static void eachPending(StreamGroup group, Consumer<PendingEntry> visitor) {
    group.eachPending(null, StreamId.MIN, StreamId.MAX, entry -> {
      visitor.accept(entry);
      return true;
    });
  }

  private boolean keep(Map<StreamId, Slice> items, StreamId id, Slice value) {
    change.is().execution().keep(ITEM_BYTES);
    items.put(id, value);
    return true;
  }

  private boolean producersChanged() {
    return before == null || !change.rows(KeyRange.prefix(after.keys().producers())).isEmpty();
  }

  /** The new ones. The copy forgets the old ones by the same limits. */
  private List<IdempotentAdd> remembered() {
    if (!producersChanged() || after.producers().group() == 0) return List.of();
    StreamProducers is = after.producers();
    IdTree old = before != null && before.producers().group() == is.group() ? before.producers().tree() : null;
    NavigableMap<StreamId, Slice> put = new Touched(old, is.tree(), is.group()).put;
    if (old == null) is.tree().walk(StreamId.MIN, StreamId.MAX, Direction.FORWARD, (id, value) -> keep(put, id, value));
    return put.entrySet().stream().map(item -> IdempotentAdd.of(item.getKey(), item.getValue())).toList();
  }

  private void emitLimits() {
    Idempotency is = after.producers().idempotency();
    if (is.hasLimitsOf(before == null ? Idempotency.UNUSED : before.producers().idempotency())) {
      long group = before == null ? 0 : before.producers().group();
      if (group == 0 || group == after.producers().group()) return;
      // The limits were changed and changed back. Only a change makes the copy forget its ids.
      change.emit("XCFGSET", name, "IDMP-MAXSIZE", is.idsMax() == 1 ? 2 : 1);
    }
    change.emit("XCFGSET", name, "IDMP-DURATION", is.durationSeconds(), "IDMP-MAXSIZE", is.idsMax());
  }

  /** Those that have changed and are there; the others are destroyed. */
  private List<GroupChange> groups() {
    KeyRange range = after.keys().groups();
    List<byte[]> names = before == null
        ? after.groups().stream().map(StreamGroup::name).toList()
        : change.rows(range).keySet().stream().map(key -> StreamKeys.name(range, key)).toList();
    List<GroupChange> changed = new ArrayList<>();
    for (byte[] group : names) {
      StreamGroup was = before == null ? null : before.group(group);
      StreamGroup is = after.group(group);
      if (was != null && (is == null || is.number() != was.number())) {
        change.emit("XGROUP", "DESTROY", name, group);
        was = null;
      }
      if (is != null)
        changed.add(new GroupChange(was, is,
            new Touched(was == null ? null : was.pendingTree(), is.pendingTree(), is.number())));
    }
    return changed;
  }

  private void emitMembers(GroupChange group) {
    byte[] of = group.after.name();
    List<byte[]> left = new ArrayList<>();
    if (group.before == null) {
      change.emit("XGROUP", "CREATE", name, of, StreamId.MIN);
      group.after.eachConsumer(consumer -> change.emit("XGROUP", "CREATECONSUMER", name, of, consumer.name()));
    } else {
      KeyRange consumers = after.keys().consumers(group.after.number());
      change.rows(consumers).forEach((key, consumer) -> {
        if (consumer == null) left.add(StreamKeys.name(consumers, key));
        else if (change.was().get(key) == null)
          change.emit("XGROUP", "CREATECONSUMER", name, of, StreamKeys.name(consumers, key));
      });
    }
    List<PendingEntry> released = new ArrayList<>();
    eachPut(group, entry -> {
      if (entry.isReleased()) released.add(entry);
      else emitPending(of, entry);
    });
    released.stream().sorted(PendingEntry.BY_TURN).forEach(entry -> emitPending(of, entry));
    KeyChange.Pieces acknowledged = change.inPieces("XACK", of);
    group.pending.eachRemoved(StreamId.MIN, acknowledged::add);
    acknowledged.flush();
    for (byte[] consumer : left) change.emit("XGROUP", "DELCONSUMER", name, of, consumer);
  }

  private void emitPending(byte[] group, PendingEntry entry) {
    if (entry.isReleased())
      change.emit("XNACK", name, group, "FAIL", "IDS", 1, entry.id(), "RETRYCOUNT", entry.deliveries(), "FORCE");
    else
      change.emit("XCLAIM", name, group, entry.consumer(), 0, entry.id(), "TIME", entry.deliveredMillis(), "RETRYCOUNT",
          entry.deliveries(), "FORCE", "JUSTID");
  }

  /** An XNACK of {@link #describe} for a server that lacks the command; see {@link StreamValue#forOlderServers}. */
  public static WriteCommand asClaim(WriteCommand nack) {
    List<byte[]> words = nack.words();
    return WriteCommand.of(nack.db(), "XCLAIM", words.subList(1, 3), "", 0, words.subList(6, words.size()), "TIME", 0,
        "JUSTID");
  }

  private void emitRemovals(Touched entries, List<StreamId> placeholders, List<GroupChange> groups) {
    NavigableMap<StreamId, Slice> added = entries.put;
    StreamId least = before != null && before.size() > 0 ? before.firstId() : added.isEmpty() ? null : added.firstKey();
    if (least != null && after.size() == 0) change.emit("XTRIM", name, "MAXLEN", 0);
    else if (least != null && after.firstId().isAfter(least)) change.emit("XTRIM", name, "MINID", after.firstId());
    KeyChange.Pieces gone = change.inPieces("XDEL");
    if (!after.maxDeletedId().equals(StreamId.MIN)) {
      eachGap(entries, placeholders, gone::add);
    } else if (lastGap(entries, placeholders) instanceof StreamId last) {
      emitAcknowledgedTrim(last, groups);
      eachGap(entries, placeholders, gone::add);
    }
    gone.flush();
    // A deleted placeholder beyond the last id would make the copy refuse that id. MAXDELETEDID 0-0 changes nothing.
    if (after.size() > 0 && placeholders.stream().anyMatch(id -> id.isAfter(after.lastId())))
      change.emit("XSETID", name, added.lastKey(), "MAXDELETEDID",
          after.maxDeletedId().equals(StreamId.MIN) ? LEAST : after.maxDeletedId());
    boolean follows = before != null && gone.count() == 0 && after.maxDeletedId().equals(before.maxDeletedId())
        && after.entriesAdded() == before.entriesAdded() + added.size()
        && after.lastId().equals(added.isEmpty() ? before.lastId() : added.lastKey());
    if (!follows)
      change.emit("XSETID", name, after.lastId(), "ENTRIESADDED", after.entriesAdded(), "MAXDELETEDID",
          after.maxDeletedId());
  }

  /** Shows the ids behind the first entry that the copy has and must lose. */
  private void eachGap(Touched entries, List<StreamId> placeholders, Consumer<StreamId> ids) {
    if (after.size() == 0) return;
    entries.eachRemoved(after.firstId(), ids);
    for (StreamId id : placeholders) if (!after.firstId().isAfter(id)) ids.accept(id);
  }

  /** Null: there is none. It takes a walk of its own, because the gaps may be too many to keep. */
  private StreamId lastGap(Touched entries, List<StreamId> placeholders) {
    StreamId[] last = {null};
    eachGap(entries, placeholders, id -> {
      if (last[0] == null || id.isAfter(last[0])) last[0] = id;
    });
    return last[0];
  }

  /**
   * Only ACKED removes inner entries without remembering their ids, and XSETID cannot take the greatest deleted id back to 0-0. The XDEL that follows
   * finds nothing, unless the copy lacks ACKED.
   *
   * @param groups those that the commit has not changed had read up to {@code last} when the source trimmed
   */
  private void emitAcknowledgedTrim(StreamId last, List<GroupChange> groups) {
    for (GroupChange group : groups) {
      if (group.before != null && !last.isAfter(group.before.lastId())) continue;
      change.emit("XGROUP", "SETID", name, group.after.name(), last);
      movedGroups.add(group.after.number());
    }
    // The same commit may have acknowledged entries after the trim. They stay, so a group holds them meanwhile.
    String holder = HOLDER;
    while (after.group(holder.getBytes(StandardCharsets.US_ASCII)) != null) holder += "+";
    boolean isHeld = emitHolder(holder, last);
    change.emit("XTRIM", name, "MINID", Objects.requireNonNullElse(last.next(), last), ACKED);
    if (isHeld) change.emit("XGROUP", "DESTROY", name, holder);
  }

  /** False: all entries up to the id are pending, and no group was made. */
  private boolean emitHolder(String holder, StreamId last) {
    boolean[] exists = {false};
    new StreamTrim(after, after.groups()).eachNotPending(last, id -> {
      if (!exists[0]) change.emit("XGROUP", "CREATE", name, holder, last);
      exists[0] = true;
      change.emit("XCLAIM", name, holder, holder, 0, id, "FORCE", "JUSTID");
      return true;
    });
    return exists[0];
  }

  /** True for an XTRIM of {@link #describe} that needs Redis 8.2. Without it, a copy gets the same entries but another greatest deleted id. */
  public static boolean isAcknowledgedTrim(WriteCommand command) {
    return command.name().equals("XTRIM") && Arrays.equals(command.words().getLast(), ACKED);
  }

  private void emitPosition(GroupChange group) {
    StreamGroup is = group.after;
    if (group.before != null && !movedGroups.contains(is.number()) && group.before.lastId().equals(is.lastId())
        && group.before.entriesRead() == is.entriesRead())
      return;
    change.emit("XGROUP", "SETID", name, is.name(), is.lastId(), "ENTRIESREAD", is.entriesRead());
  }
}
