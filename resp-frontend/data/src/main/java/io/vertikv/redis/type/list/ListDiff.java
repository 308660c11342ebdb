package io.vertikv.redis.type.list;

import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.Packed;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Removal;
import io.vertikv.redis.type.Removals;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The commands for a {@link KeyChange} that leaves a list. The blocks that were written become splices. One at an end knows its place from the header;
 * only for one in between, the blocks up to it are counted, as the command has done that made it.
 */
public final class ListDiff {
  /**
   * Elements from an index of the old list on, and those that take their place.
   *
   * @param firstBlock the key of its first block; null: it has all of the old list
   */
  private record Splice(long index, byte[] firstBlock, List<Slice> removed, List<Slice> added) {
    long end() { return index + removed.size(); }
  }

  private final KeyChange change;
  private final byte[] name;
  private final Removals removals;
  /** What is hidden of the old blocks, once the copy has got the commit's large removals. */
  private Removals ofOld = Removals.NONE;
  private long size;

  private ListDiff(KeyChange change) {
    this.change = change;
    this.name = change.key().name();
    this.removals = Removals.of(change.after());
  }

  public static void describe(KeyChange change) {
    change.removeUnlessContinued();
    if (change.isStaged()) {
      KeyChange.Pieces pushed = change.inPieces("RPUSH");
      change.eachElement((_, block) -> elements(block).forEach(pushed::add));
      pushed.flush();
    } else {
      ListDiff diff = new ListDiff(change);
      List<Splice> splices = change.hasSameParts() ? diff.ofBlocks() : new ArrayList<>(List.of(diff.ofWhole()));
      // From the tail on, so that the indexes of the others stay. An emitted splice is dropped, with its loaded block.
      while (!splices.isEmpty()) diff.emit(splices.removeLast());
    }
    change.emitExpiry();
  }

  private Splice ofWhole() {
    List<Slice> old = change.before() == null ? List.of() : Packed.of(change.before()).slices();
    size = old.size();
    if (!change.after().encoding().hasParts()) return new Splice(0, null, old, Packed.of(change.after()).slices());
    List<Slice> all = new ArrayList<>();
    change.elements().forEach((key, block) -> all.addAll(elements(removals.visible(change.key(), key, block))));
    return new Splice(0, null, old, all);
  }

  private static List<Slice> elements(byte[] block) {
    return block == null ? new ArrayList<>() : ListBlock.decode(0, block).elements().slices();
  }

  private List<Splice> ofBlocks() {
    size = change.before().size();
    ofOld = Removals.of(change.before());
    change.removals().forEach(this::emitRemoval);
    NavigableMap<byte[], byte[]> blocks = removals.last() == 0 ? change.elements() : visiblyChanged();
    Map<Bytes, Long> indexes = indexes(blocks);
    if (size == 0) change.replaced();
    List<Splice> splices = new ArrayList<>();
    StoredElements removed = null;
    for (Map.Entry<byte[], byte[]> block : blocks.entrySet()) {
      long index = indexes.get(Bytes.of(block.getKey()));
      if (removed == null || splices.getLast().end() != index) {
        removed = new StoredElements(this::old);
        splices.add(new Splice(index, block.getKey(), removed, new ArrayList<>()));
      }
      removed.addBlock(block.getKey());
      splices.getLast().added.addAll(elements(block.getValue()));
    }
    return splices;
  }

  private byte[] old(byte[] key) { return ofOld.visible(change.key(), key, change.was().get(key)); }

  private Cursor old(KeyRange range, Direction direction) {
    return ofOld.visible(change.key(), change.was().scan(range, direction));
  }

  /** Without the blocks that only the sweep has written. */
  private NavigableMap<byte[], byte[]> visiblyChanged() {
    NavigableMap<byte[], byte[]> blocks = new TreeMap<>(Arrays::compareUnsigned);
    change.elements().forEach((key, stored) -> {
      byte[] block = removals.visible(change.key(), key, stored);
      if (!Arrays.equals(block, old(key))) blocks.put(key, block);
    });
    return blocks;
  }

  /** A removal reaches from one end to some block, so on the old list it is one LTRIM or LREM. */
  private void emitRemoval(Removal removal) {
    boolean selects = removal.selector().length > 0;
    long count = 0;
    Slice element = null;
    KeyRange range = RedisKeys.elements(change.key(), change.after().generation(), removal.places());
    try (Cursor blocks = old(range, Direction.FORWARD)) {
      while (blocks.next()) {
        if (!selects) {
          count += count(blocks.value());
          continue;
        }
        for (Slice each : elements(blocks.value())) {
          if (element == null && removal.selects(each)) element = each;
          if (each.equals(element)) count++;
        }
      }
    }
    ofOld = ofOld.and(ValueType.LIST, removal);
    size -= count;
    if (count == 0) return;
    boolean atTail = removal.places().unbounded();
    if (selects) change.emit("LREM", name, atTail ? -count : count, element);
    else change.emit("LTRIM", name, atTail ? 0 : count, atTail ? -count - 1 : -1);
  }

  /** Where each of these blocks begins in the old list, or would. No block outside of both old and new ends has stayed as it was. */
  private Map<Bytes, Long> indexes(NavigableMap<byte[], byte[]> blocks) {
    ByteReader was = change.before().own();
    ByteReader is = change.after().own();
    long oldHead = was.u64();
    long newHead = is.u64();
    long oldTail = was.u64();
    long newTail = is.u64();
    long head = Long.compareUnsigned(oldHead, newHead) > 0 ? oldHead : newHead;
    long tail = Long.compareUnsigned(oldTail, newTail) < 0 ? oldTail : newTail;
    Map<Bytes, Long> indexes = new HashMap<>();
    long index = size;
    for (byte[] key : blocks.tailMap(key(tail), true).descendingKeySet())
      indexes.put(Bytes.of(key), index -= count(old(key)));
    index = 0;
    for (byte[] key : blocks.headMap(key(head), true).keySet()) {
      indexes.put(Bytes.of(key), index);
      index += count(old(key));
    }
    List<byte[]> between = blocks.keySet().stream().filter(key -> !indexes.containsKey(Bytes.of(key))).toList();
    if (between.isEmpty()) return indexes;
    long fromHead = RedisKeys.numberOf(change.key(), between.getLast()) - oldHead;
    long fromTail = oldTail - RedisKeys.numberOf(change.key(), between.getFirst());
    if (Long.compareUnsigned(fromHead, fromTail) <= 0) countFromHead(key(oldHead), between, indexes);
    else countFromTail(key(oldTail + 1), between, indexes);
    return indexes;
  }

  private void countFromHead(byte[] head, List<byte[]> keys, Map<Bytes, Long> indexes) {
    long index = 0;
    try (Cursor old = old(new KeyRange(head, keys.getLast()), Direction.FORWARD)) {
      boolean more = old.next();
      for (byte[] key : keys) {
        for (; more && Arrays.compareUnsigned(old.key(), key) < 0; more = old.next()) index += count(old.value());
        indexes.put(Bytes.of(key), index);
      }
    }
  }

  private void countFromTail(byte[] behindTail, List<byte[]> keys, Map<Bytes, Long> indexes) {
    long index = size;
    try (Cursor old = old(new KeyRange(keys.getFirst(), behindTail), Direction.BACKWARD)) {
      boolean more = old.next();
      for (byte[] key : keys.reversed()) {
        for (; more && Arrays.compareUnsigned(old.key(), key) >= 0; more = old.next()) index -= count(old.value());
        indexes.put(Bytes.of(key), index);
      }
    }
  }

  private byte[] key(long number) { return RedisKeys.numbered(change.key(), change.after().generation(), number); }

  private static int count(byte[] block) { return block == null ? 0 : ListBlock.decode(0, block).count(); }

  private void emit(Splice wide) {
    int common = Math.min(wide.removed.size(), wide.added.size());
    int prefix = same(wide.removed, wide.added, common);
    int suffix = same(wide.removed.reversed(), wide.added.reversed(), common);
    // Of equal elements it is open which have changed: at the head a list changes most cheaply there.
    if (wide.index == 0 && suffix == common) prefix = 0;
    suffix = Math.min(suffix, common - prefix);
    long index = wide.index + prefix;
    int removed = wide.removed.size() - prefix - suffix;
    List<Slice> added = wide.added.subList(prefix, wide.added.size() - suffix);
    if (removed == size) {
      change.remove();
      change.emitAll("RPUSH", added);
    } else if (index + removed == size) {
      if (removed > 0) change.emit("LTRIM", name, 0, -removed - 1);
      change.emitAll("RPUSH", added);
    } else if (index == 0) {
      if (removed > 0) change.emit("LTRIM", name, removed, -1);
      change.emitAll("LPUSH", added.reversed());
    } else if (removed > 0 || added.isEmpty()) {
      replace(index, removed, added);
    } else if (prefix > 0) {
      replace(index - 1, 1, wide.added.subList(prefix - 1, prefix + added.size()));
    } else {
      List<Slice> withNext = new ArrayList<>(added);
      withNext.add(suffix > 0 ? wide.added.get(added.size()) : firstOldFrom(wide.firstBlock));
      replace(index, 1, withNext);
    }
    size += added.size() - removed;
  }

  /** For new blocks between two that the commit has not written. */
  private Slice firstOldFrom(byte[] key) {
    byte[] end = RedisKeys.elements(change.key(), change.after().generation()).end();
    try (Cursor blocks = old(new KeyRange(key, end), Direction.FORWARD)) {
      if (!blocks.next()) throw new IllegalStateException("list " + change.key() + " lacks a block");
      return elements(blocks.value()).getFirst();
    }
  }

  private static int same(List<Slice> one, List<Slice> other, int most) {
    int count = 0;
    while (count < most && one.get(count).equals(other.get(count))) count++;
    return count;
  }

  /** Redis inserts and removes by value only, so the place gets a value that no other has. */
  private void replace(long index, int removed, List<Slice> added) {
    String mark = "\0vertikv:" + change.ts();
    for (int i = 0; i < removed; i++) {
      boolean grows = i == removed - 1 && added.size() > removed;
      change.emit("LSET", name, index + i, i < added.size() && !grows ? added.get(i) : mark);
    }
    if (added.size() > removed) {
      for (Slice element : added.subList(removed - 1, added.size() - 1))
        change.emit("LINSERT", name, "BEFORE", mark, element);
      change.emit("LSET", name, index + added.size() - 1, added.getLast());
    } else if (added.size() < removed) {
      change.emit("LREM", name, removed - added.size(), mark);
    }
  }
}
