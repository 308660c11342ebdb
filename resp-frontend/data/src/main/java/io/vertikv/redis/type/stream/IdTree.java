package io.vertikv.redis.type.stream;

import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.stream.IdNodes.Child;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Direction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Values by id: a stream's entries, or what is pending for a group or a consumer. The newest, up to a block of them, are the <em>tail</em>, which lies in
 * the record of the tree's owner. So adding writes one record, and a small tree has none of its own. Full blocks go into a B+ tree whose nodes count what
 * is below them: any id, rank or cut is found in O(log N).
 *
 * <p>Everything is read by its exact key: a queue leaves tombstones, and a scan would step over them. Blocks that run low are not merged, as in Redis.
 *
 * <pre>
 * in the owner's record:  next number varint | levels varint | the root as a child, unless there are no levels | tail
 * </pre>
 */
final class IdTree {
  private static final int CHILDREN_MAX = 64;
  /** A further level would take more blocks than there are numbers. */
  private static final int LEVELS_MAX = 12;
  /** A longer cut leaves its blocks to the background. */
  private static final int DELETED_AT_ONCE_MAX = 1_000;

  private final IdNodes nodes;
  /** None is given twice: one that was abandoned may yet be deleted. */
  private long nextNumber;
  /** Null: all is in the tail. */
  private Child root;
  private int rootLevel;
  private IdBlock tail = IdBlock.EMPTY;

  /** An empty one. */
  IdTree(IdNodes nodes) { this.nodes = nodes; }

  IdTree(IdNodes nodes, ByteReader in) {
    this.nodes = nodes;
    nextNumber = in.varint();
    int levels = (int) in.varint();
    if (levels > 0) root = Child.readFrom(in);
    rootLevel = Math.max(0, levels - 1);
    tail = IdBlock.readFrom(in);
  }

  ByteWriter writeTo(ByteWriter out) { return tail.writeItemsTo(writeHeadTo(out)); }

  /** All but the items of the tail, which are to follow. This completes all changes. */
  ByteWriter writeHeadTo(ByteWriter out) {
    nodes.flush();
    out.varint(nextNumber).varint(root == null ? 0 : rootLevel + 1);
    if (root != null) root.writeTo(out);
    return tail.writeHeadTo(out);
  }

  IdBlock tail() { return tail; }

  long size() { return sealed() + tail.count(); }

  private long sealed() { return root == null ? 0 : root.count(); }

  private boolean isSealed(StreamId id) { return root != null && !id.isAfter(root.last()); }

  /** Null: it is empty. */
  StreamId firstId() { return size() == 0 ? null : idAt(0); }

  /** Of the item that so many lie before; there must be one. */
  StreamId idAt(long rank) {
    Placed placed = blockAt(rank);
    return placed.block.idAt((int) (rank - placed.before));
  }

  /** Null: it is empty. */
  StreamId lastId() {
    return tail.count() > 0 ? tail.lastId() : root == null ? null : root.last();
  }

  /** Null: there is none. */
  Slice get(StreamId id) { return blockOf(id).block.get(id); }

  Lookup lookup() { return new Lookup(); }

  /** Finds values by rising ids, reading each block once. Only items up to the last id that was asked for may change meanwhile. */
  final class Lookup {
    /** Null: before the first id. */
    private IdBlock.Reader reader;
    private boolean inTail;
    private boolean atItem;

    /** Null: there is none. */
    Slice get(StreamId id) {
      if (atItem && id.isAfter(reader.id())) atItem = reader.seek(id);
      if (!atItem && !inTail) {
        inTail = !isSealed(id);
        reader = blockOf(id).block.reader();
        atItem = reader.seek(id);
      }
      return atItem && reader.id().equals(id) ? reader.value() : null;
    }
  }

  /** How many items lie before the id. */
  long rank(StreamId id) {
    Placed placed = blockOf(id);
    return placed.before + placed.block.rank(id);
  }

  /** The most items, up to so many, that fill the first blocks exactly. */
  long inWholeBlocks(long count) {
    return count >= size() ? size() : before(count);
  }

  // Finding.

  private record Placed(IdBlock block, long before) {}

  /** The block that has the first item from the id on; the tail where there is none. */
  private Placed blockOf(StreamId id) {
    if (!isSealed(id)) return new Placed(tail, sealed());
    Child at = root;
    long before = 0;
    for (int level = rootLevel; level > 0; level--) {
      List<Child> children = nodes.children(level, at);
      int index = indexOf(children, id);
      for (int i = 0; i < index; i++) before += children.get(i).count();
      at = children.get(index);
    }
    return new Placed(nodes.block(at), before);
  }

  private static int indexOf(List<Child> children, StreamId id) {
    int index = 0;
    while (index < children.size() - 1 && id.isAfter(children.get(index).last())) index++;
    return index;
  }

  private Placed blockAt(long rank) {
    if (rank >= sealed()) return new Placed(tail, sealed());
    Leaf leaf = leafAt(rank);
    return new Placed(nodes.block(leaf.child), leaf.before);
  }

  private long before(long rank) { return rank >= sealed() ? sealed() : leafAt(rank).before; }

  private record Leaf(Child child, long before) {}

  private Leaf leafAt(long rank) {
    Child at = root;
    long before = 0;
    for (int level = rootLevel; level > 0; level--) {
      Iterator<Child> children = nodes.eachChild(level, at);
      for (at = children.next(); before + at.count() <= rank; at = children.next()) before += at.count();
    }
    return new Leaf(at, before);
  }

  // Walking.

  /** Shows the items between two ids, both included, until the visitor says false. It may change the tree. */
  void walk(StreamId from, StreamId to, Direction direction, BiPredicate<StreamId, Slice> visitor) {
    if (from.isAfter(to)) return;
    if (direction == Direction.FORWARD) forward(from, to, visitor);
    else backward(from, to, visitor);
  }

  private void forward(StreamId from, StreamId to, BiPredicate<StreamId, Slice> visitor) {
    for (StreamId next = from; next != null;) {
      boolean last = !isSealed(next);
      IdBlock.Reader reader = blockOf(next).block.reader();
      for (boolean more = reader.seek(next); more; more = reader.next()) {
        StreamId id = reader.id();
        if (id.isAfter(to) || !visitor.test(id, reader.value())) return;
        next = id.next();
      }
      if (last) return;
    }
  }

  private void backward(StreamId from, StreamId to, BiPredicate<StreamId, Slice> visitor) {
    record Item(StreamId id, Slice value) {}
    for (long left = to.next() == null ? size() : rank(to.next()); left > 0;) {
      Placed placed = blockAt(left - 1);
      List<Item> items = new ArrayList<>();
      IdBlock.Reader reader = placed.block.reader();
      while (placed.before + items.size() < left && reader.next()) items.add(new Item(reader.id(), reader.value()));
      for (Item item : items.reversed()) if (from.isAfter(item.id) || !visitor.test(item.id, item.value)) return;
      left = placed.before;
    }
  }

  // Changing.

  /** Adds an item behind all others. */
  void append(StreamId id, byte[] value) {
    nodes.countChange();
    if (tail.count() >= IdBlock.ITEMS_MAX || tail.sizeBytes() + value.length >= IdBlock.BYTES_MAX) seal();
    tail = tail.appended(id, value);
    // The owner's record is written with every change.
    if (tail.sizeBytes() >= IdBlock.BYTES_MAX) seal();
  }

  /** Adds an item anywhere, or replaces one. */
  void put(StreamId id, byte[] value) {
    nodes.countChange();
    if (isSealed(id)) {
      change(id, leaf -> store(leaf.number(), nodes.block(leaf).with(id, value)));
    } else {
      tail = tail.with(id, value);
      if (isOverfull(tail)) seal();
    }
  }

  /** Its value; null: there was none. */
  Slice remove(StreamId id) {
    Slice value = get(id);
    if (value == null) return null;
    nodes.countChange();
    if (isSealed(id)) change(id, leaf -> storeRest(leaf.number(), nodes.block(leaf).without(id)));
    else tail = tail.without(id);
    return value;
  }

  private static boolean isOverfull(IdBlock block) {
    return block.count() > IdBlock.ITEMS_MAX || block.sizeBytes() > IdBlock.BYTES_MAX;
  }

  private void seal() {
    if (tail.count() == 0) return;
    Child sealed = nodes.put(nextNumber++, tail);
    tail = IdBlock.EMPTY;
    List<Child> top = root == null ? List.of(sealed) : atEnd(rootLevel, root, sealed);
    root = top.size() == 1 ? top.getFirst() : nodes.put(++rootLevel, nextNumber++, top);
  }

  /** Adds a block after all others; returns what takes the place of the child. Full nodes stay full. */
  private List<Child> atEnd(int level, Child child, Child block) {
    if (level == 0) return List.of(child, block);
    IdNodes.Edge edge = nodes.edge(level, child);
    List<Child> end = atEnd(level - 1, edge.last, block);
    if (end.size() == 1 || edge.children < CHILDREN_MAX) return List.of(nodes.putEnd(level, child, edge, end));
    return List.of(nodes.putEnd(level, child, edge, end.subList(0, 1)),
        nodes.put(level, nextNumber++, end.subList(1, 2)));
  }

  private void change(StreamId id, Function<Child, List<Child>> replacement) {
    plant(below(rootLevel, root, id, replacement));
  }

  /** Puts other blocks in the place of the id's; returns what takes the place of the child. */
  private List<Child> below(int level, Child child, StreamId id, Function<Child, List<Child>> replacement) {
    if (level == 0) return replacement.apply(child);
    List<Child> children = nodes.children(level, child);
    int index = indexOf(children, id);
    children.addAll(index, below(level - 1, children.remove(index), id, replacement));
    if (children.isEmpty()) {
      nodes.delete(level, child.number());
      return List.of();
    }
    if (children.size() <= CHILDREN_MAX) return List.of(nodes.put(level, child.number(), children));
    // What grows at its end leaves full nodes behind.
    int cut = index == CHILDREN_MAX - 1 ? CHILDREN_MAX : CHILDREN_MAX / 2;
    return List.of(nodes.put(level, child.number(), children.subList(0, cut)),
        nodes.put(level, nextNumber++, children.subList(cut, children.size())));
  }

  /** Never halved, though it may still be a few bytes too long: a new number in the middle would mislead {@link #removeFirst}. */
  private List<Child> storeRest(long number, IdBlock block) {
    if (block.count() > 0) return List.of(nodes.put(number, block));
    nodes.delete(0, number);
    return List.of();
  }

  private List<Child> store(long number, IdBlock block) {
    if (block.count() == 1 || !isOverfull(block)) return List.of(nodes.put(number, block));
    int half = block.count() / 2;
    return List.of(nodes.put(number, block.part(0, half)), nodes.put(nextNumber++, block.part(half, block.count())));
  }

  /** These take the place of the root. */
  private void plant(List<Child> top) {
    if (top.size() > 1) {
      root = nodes.put(++rootLevel, nextNumber++, top);
      return;
    }
    root = top.isEmpty() ? null : top.getFirst();
    if (root == null) rootLevel = 0;
    for (List<Child> children; rootLevel > 0 && (children = nodes.children(rootLevel, root)).size() == 1;) {
      nodes.delete(rootLevel--, root.number());
      root = children.getFirst();
    }
  }

  // Cutting.

  /**
   * Removes the first items, in the same time however many they are. Only for a tree that grows at its end alone: there the numbers of a level rise with
   * the ids, so what is cut off is one range of keys a level.
   */
  void removeFirst(long count) {
    long ofSealed = Math.min(count, sealed());
    if (count > ofSealed) tail = tail.part((int) (count - ofSealed), tail.count());
    if (ofSealed == 0) return;
    boolean atOnce = ofSealed <= DELETED_AT_ONCE_MAX;
    long[] before = atOnce ? null : firstNumbers(root);
    Child left = cut(rootLevel, root, ofSealed, atOnce);
    if (!atOnce) {
      long[] after = firstNumbers(left);
      for (int level = 0; level <= rootLevel; level++) nodes.abandon(level, before[level], after[level]);
    }
    plant(left == null ? List.of() : List.of(left));
  }

  /** Gives the background all that {@link #removeFirst} may have left to it, also on the levels that the tree has lost. */
  void abandonRemoved() {
    long[] first = firstNumbers(root);
    for (int level = 0; level < LEVELS_MAX; level++)
      nodes.abandon(level, 0, level <= rootLevel ? first[level] : nextNumber);
  }

  /** By level. @param top null: nothing is left */
  private long[] firstNumbers(Child top) {
    long[] numbers = new long[rootLevel + 1];
    Arrays.fill(numbers, nextNumber);
    Child at = top;
    for (int level = rootLevel; at != null; level--) {
      numbers[level] = at.number();
      at = level == 0 ? null : nodes.eachChild(level, at).next();
    }
    return numbers;
  }

  /** What is left of the child without its first items; null: nothing. */
  private Child cut(int level, Child child, long count, boolean deletes) {
    if (count >= child.count()) {
      if (deletes) delete(level, child);
      return null;
    }
    if (level == 0) return nodes.put(child.number(), nodes.block(child).part((int) count, (int) child.count()));
    List<Child> kept = new ArrayList<>();
    long left = count;
    for (Child below : nodes.children(level, child)) {
      Child rest = left <= 0 ? below : cut(level - 1, below, left, deletes);
      if (rest != null) kept.add(rest);
      left -= below.count();
    }
    return nodes.put(level, child.number(), kept);
  }

  private void delete(int level, Child child) {
    if (level > 0) for (Child below : nodes.children(level, child)) delete(level - 1, below);
    nodes.delete(level, child.number());
  }
}
