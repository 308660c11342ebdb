package io.vertikv.redis.type.zset;

import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ShortBound;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.zset.RankNode.Child;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * A large sorted set's members in the order of their scores, with ranks: a counted B+ tree, whose leaves are
 * {@link ScoreBlock}s of up to {@value ScoreBlock#MEMBERS_MAX} members and whose {@link RankNode}s know how many members
 * each child holds. It does what Redis' skip list with spans does: a rank is the sum of the counts on the left of the way
 * down, and the member of a rank is found by the same way.
 *
 * <p><b>Why not a key for each member, in order of score</b> (as every other Redis on a sorted store has it, and as it was
 * here): under versions a key that moves leaves a deleted one behind. A leader board or a queue moves all the time, so a scan
 * comes upon more deleted keys than living ones, and that is worst where scans begin, at the ends. Here nothing is ever
 * scanned. All records are read by their exact keys, which memory answers; a block that changes a hundred times is one
 * record with one newest version.
 *
 * <p><b>What a write costs</b>: the member's block, of a few hundred bytes, and one count on each level. Counts are few and the
 * same for many members, so a region's batch, which keeps only the newest value of a key, carries each of their records once
 * for all of its commands. Bounds are records of their own and change with every eighth new member. Most removals write no
 * block, but turn its count into a mask of the members that are left.
 *
 * <p><b>Shape.</b> A part's lower bound is in its key and never changes; the first child begins where its node does. What
 * becomes too large is halved at the shortest string that tells its two sides apart. Small neighbouring blocks become one,
 * as do empty neighbours on any level: the left one stays. So a queue leaves at most every other part empty, and an
 * emptied set is removed with its header.
 *
 * <p>The object is one command's view: parts are read when needed and changed by {@link #save}.
 */
public final class RankTree {
  private static final int BLOCK_MIN = 4;
  /** The objects of a part that was read. */
  private static final int PART_BYTES = 64;
  private static final byte[] LOWEST = new byte[0];

  private final Tx tx;
  private final Key key;
  private final long generation;
  private RankNode root;

  private RankTree(Tx tx, Key key, long generation) {
    this.tx = tx;
    this.key = key;
    this.generation = generation;
  }

  /** The tree that is stored, of this height. */
  static RankTree of(Tx tx, Key key, long generation, int height) {
    RankTree tree = new RankTree(tx, key, generation);
    if (tx.execution().attached(key.header()) instanceof RankOutline outline && outline.generation == generation)
      tree.root = RankNode.of(height, outline);
    else tree.root = tree.read(height, LOWEST);
    return tree;
  }

  /** A tree without members, under a generation that nothing was ever written to. */
  static RankTree fresh(Tx tx, Key key, long generation) {
    RankTree tree = new RankTree(tx, key, generation);
    tree.root = RankNode.of(1, List.of(new Child(LOWEST, 0, ScoreBlock.empty(LOWEST))));
    return tree;
  }

  int height() { return root.level(); }

  long total() { return root.total(); }

  /** Adds a member that is not there. */
  void add(byte[] place, double score) { grow(add(root, place, score)); }

  /** Gives a member that is there another place. The counts above both places stay as they are. */
  void move(byte[] from, byte[] to, double score) {
    grow(move(root, from, to, score));
  }

  private void grow(RankNode right) {
    if (right != null) root = RankNode.of(root.level() + 1, List.of(Child.of(root), Child.of(right)));
  }

  /** The new node on its right, when the node was halved, or null. */
  private RankNode add(RankNode node, byte[] place, double score) {
    int at = node.child(place);
    return counted(node, at, 1, switch (load(node, at)) {
      case ScoreBlock block -> block.addAndHalve(place, score);
      case RankNode below -> add(below, place, score);
    });
  }

  private RankNode move(RankNode node, byte[] from, byte[] to, double score) {
    int at = node.child(from);
    if (at != node.child(to)) {
      remove(node, from);
      return add(node, to, score);
    }
    return counted(node, at, 0, switch (load(node, at)) {
      case ScoreBlock block -> {
        block.remove(from, false);
        yield block.addAndHalve(to, score);
      }
      case RankNode below -> move(below, from, to, score);
    });
  }

  /** @param right what was cut off the child; null: nothing */
  private RankNode counted(RankNode node, int child, int change, RankPart right) {
    node.add(child, change, tx.execution());
    if (right != null) node.cut(child, right);
    return node.full() ? node.halve() : null;
  }

  /** Removes a member that is there. */
  void remove(byte[] place) { remove(root, place); }

  private void remove(RankNode node, byte[] place) {
    int at = node.child(place);
    switch (load(node, at)) {
      case ScoreBlock block -> block.remove(place, true);
      case RankNode below -> remove(below, place);
    }
    node.add(at, -1, tx.execution());
    if (joins(node, at - 1)) join(node, at);
    else if (joins(node, at)) join(node, at + 1);
  }

  /** Whether a child and the one behind it are to be one. */
  private boolean joins(RankNode node, int left) {
    if (left < 0 || left + 1 >= node.children()) return false;
    long first = node.count(left);
    long second = node.count(left + 1);
    if (first + second == 0) return true;
    return node.level() == 1 && Math.min(first, second) < BLOCK_MIN && first + second <= ScoreBlock.MEMBERS_MAX / 2
        && load(node, left) instanceof ScoreBlock a && load(node, left + 1) instanceof ScoreBlock b
        && a.bytes().length + b.bytes().length <= ScoreBlock.BYTES_MAX / 2;
  }

  private void join(RankNode node, int child) {
    RankPart gone = load(node, child);
    if (gone instanceof ScoreBlock right && load(node, child - 1) instanceof ScoreBlock left) left.append(right);
    discard(gone);
    node.join(child);
  }

  private void discard(RankPart part) {
    switch (part) {
      case ScoreBlock block -> tx.delete(key(block));
      case RankNode node -> {
        tx.delete(key(node.level(), false, node.lower()));
        tx.delete(countsKey(node));
        for (int i = 0; i < node.children(); i++) discard(load(node, i));
      }
    }
  }

  /**
   * Removes the members from one rank on, up to another. Parts that lose all their members are detached without being
   * read, and their records stay: see {@link #detached}.
   *
   * @return a range of places that had these members and no others
   */
  KeyRange cut(long from, long to) {
    KeyRange places = new KeyRange(from == 0 ? LOWEST : boundBefore(from), to == total() ? LOWEST : boundBefore(to));
    cut(root, from, to);
    return places;
  }

  private byte[] boundBefore(long rank) { return ShortBound.between(placeAt(rank - 1), placeAt(rank)); }

  private byte[] placeAt(long rank) {
    ScoredMember found = at(rank);
    return RedisKeys.place(found.score(), found.member().toByteArray());
  }

  private void cut(RankNode node, long from, long to) {
    List<Child> kept = new ArrayList<>();
    long first = 0;
    for (int i = 0; i < node.children(); first += node.count(i++)) {
      long begin = Math.max(from - first, 0);
      long end = Math.min(to - first, node.count(i));
      // The first child begins where its node does, so it stays even when it is empty.
      if (i > 0 && first >= from && first + node.count(i) <= to) continue;
      if (begin >= end) {
        kept.add(node.describe(i));
        continue;
      }
      switch (load(node, i)) {
        case ScoreBlock block -> block.cut((int) begin, (int) end);
        case RankNode below -> cut(below, begin, end);
      }
      kept.add(new Child(node.lower(i), node.count(i) - (end - begin), node.loaded(i)));
    }
    node.become(kept);
  }

  /** Tells which score blocks and rank nodes of a large sorted set are no longer part of its tree. */
  public static Predicate<byte[]> detached(Tx tx, Key key, Header header) {
    RankTree tree = of(tx, key, header.generation(), header.own().u8());
    KeyRange blocks = RedisKeys.scores(key, header.generation());
    return row -> {
      byte[] name = RedisKeys.withinPart(key, row);
      if (blocks.contains(row)) return !tree.has(0, name);
      // Level 0 is the sweep's own record.
      return name[0] != 0 && !tree.has(name[0], Arrays.copyOfRange(name, 2, name.length));
    };
  }

  /** Whether a part with this lower bound is reached from the root. Blocks have level 0. */
  private boolean has(int level, byte[] lower) {
    if (level >= root.level()) return level == root.level() && lower.length == 0;
    RankNode node = root;
    while (node.level() > level + 1) node = (RankNode) load(node, node.child(lower));
    return Arrays.equals(node.lower(node.child(lower)), lower);
  }

  /** How many members lie before a place, which is at least a score. */
  long before(byte[] place) {
    RankNode node = root;
    long before = 0;
    while (true) {
      int at = node.child(place);
      before += node.before(at);
      switch (load(node, at)) {
        case ScoreBlock block -> {
          return before + block.before(place);
        }
        case RankNode below -> node = below;
      }
    }
  }

  /** The members from one rank on, up to another, going up or down; no changes meanwhile. */
  ZsetWalk walk(long from, long to, Direction direction) {
    return new Walk(from, to, direction, true);
  }

  /** The same without keeping the blocks that it reads. */
  ZsetWalk pass(long from, long to, Direction direction) {
    return new Walk(from, to, direction, false);
  }

  /** The member of a rank that is within the set. */
  ScoredMember at(long rank) {
    Walk walk = new Walk(rank, rank + 1, Direction.FORWARD, true);
    walk.next();
    return walk.member;
  }

  private final class Walk implements ZsetWalk {
    private final boolean keepsBlocks;
    private final int step;
    private final long end;
    private long rank;
    /** The block that holds the member, and its first rank. */
    private List<ScoredMember> block = List.of();
    private long first;
    private ScoredMember member;

    Walk(long from, long to, Direction direction, boolean keepsBlocks) {
      this.keepsBlocks = keepsBlocks;
      boolean forward = direction == Direction.FORWARD;
      step = forward ? 1 : -1;
      rank = forward ? from - 1 : to;
      end = forward ? to : from - 1;
    }

    @Override
    public boolean next() {
      if ((end - rank) * step <= 1) return false;
      rank += step;
      if (rank < first || rank >= first + block.size()) find();
      member = block.get((int) (rank - first));
      return true;
    }

    private void find() {
      RankNode node = root;
      long before = 0;
      while (true) {
        int at = 0;
        for (; at < node.children() && rank - before >= node.count(at); at++) before += node.count(at);
        if (at == node.children())
          throw new IllegalStateException("sorted set " + key + " has no member of rank " + rank);
        boolean passes = !keepsBlocks && node.level() == 1 && node.loaded(at) == null;
        switch (passes
            ? ScoreBlock.decode(node.lower(at), stored(block(node.lower(at))), node.mask(at))
            : load(node, at)) {
          case ScoreBlock found -> {
            block = found.members();
            first = before;
            return;
          }
          case RankNode below -> node = below;
        }
      }
    }

    @Override
    public Slice member() { return member.member(); }

    @Override
    public double score() { return member.score(); }
  }

  private RankPart load(RankNode parent, int child) {
    RankPart part = parent.loaded(child);
    if (part != null) return part;
    int level = parent.level() - 1;
    RankOutline outline = level == 0 ? null : RankOutline.ofChild(parent, child);
    if (outline != null) part = RankNode.of(level, outline);
    else part = level > 0 ? read(level, parent.lower(child)) : readBlock(parent.lower(child), parent.mask(child));
    parent.load(child, part);
    return part;
  }

  private RankNode read(int level, byte[] lower) {
    byte[] countsKey = key(level, true, lower);
    RankNode node = RankNode.decode(level, lower, record(key(level, false, lower)), record(countsKey));
    node.countsKey = countsKey;
    return node;
  }

  private ScoreBlock readBlock(byte[] lower, int mask) {
    byte[] at = block(lower);
    ScoreBlock block = ScoreBlock.decode(lower, record(at), mask);
    block.key = at;
    return block;
  }

  private byte[] stored(byte[] at) {
    byte[] record = tx.get(at);
    if (record == null) throw new IllegalStateException("sorted set " + key + " lacks a part of its order");
    return record;
  }

  private byte[] record(byte[] at) {
    byte[] record = stored(at);
    tx.execution().keep(PART_BYTES + at.length + record.length);
    return record;
  }

  private byte[] key(ScoreBlock block) { return block.key != null ? block.key : block(block.lower()); }

  private byte[] countsKey(RankNode node) {
    if (node.countsKey == null) node.countsKey = key(node.level(), true, node.lower());
    return node.countsKey;
  }

  private byte[] block(byte[] lower) { return RedisKeys.scoreBlock(key, generation, lower); }

  private byte[] key(int level, boolean counts, byte[] lower) {
    return RedisKeys.rankNode(key, generation, level, counts, lower);
  }

  /** Writes what has changed. */
  void save() { save(root); }

  private void save(RankPart part) {
    switch (part) {
      case ScoreBlock block -> {
        if (block.changed()) tx.put(key(block), block.bytes());
        block.saved();
      }
      case RankNode node -> {
        if (node.boundsChanged()) tx.put(key(node.level(), false, node.lower()), node.bounds());
        if (node.countsChanged()) tx.put(countsKey(node), node.counts());
        node.saved();
        for (int i = 0; i < node.loadedCount(); i++) save(node.loadedAt(i));
      }
    }
  }

  /** After {@link #save} and the write of the header. */
  void attachOutline() {
    RankOutline outline = RankOutline.of(root);
    tx.execution().attach(key.header(), outline, outline.heapBytes());
  }

  /** How many blocks a set of this size has, roughly. */
  public static long blocks(long members) {
    return 1 + members / (ScoreBlock.MEMBERS_MAX * 2 / 3);
  }

  /** How many records its nodes are, roughly. */
  public static long nodes(long members) {
    return 2 * (1 + blocks(members) / (RankNode.CHILDREN_MAX * 2 / 3));
  }
}
