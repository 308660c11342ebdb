package io.vertikv.redis.type.zset;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ShortBound;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.OrderedBytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A stretch of a large sorted set's members in the order of their scores, one record. Read in place; a change makes a new
 * array.
 *
 * <pre>
 * version u8 = 1 | (score, IEEE 754 bits u64 | member sized)*
 * </pre>
 *
 * A removal need not rewrite the record: the block's {@link RankNode} can hold a mask of the members that are left. The
 * others are dropped at the next change.
 *
 * <p>Places, which are what is looked for, are explained in {@link RedisKeys}.
 */
final class ScoreBlock implements RankPart {
  /** A block with more members, or with more bytes and at least two members, is halved. */
  static final int MEMBERS_MAX = 16;
  static final int BYTES_MAX = 1024;
  /** A mask has a bit for each member in the record, the lowest for the first. */
  static final int MASK_BITS = 15;
  static final int NO_MASK = 0;

  private static final int VERSION = 1;
  private static final int FIRST = 1;
  private static final int SCORE = 8;
  private static final VarHandle U64 = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] lower;
  private byte[] bytes;
  /** Members in the record, with the hidden ones. */
  private int stored;
  private int mask = NO_MASK;
  private boolean changed;
  /** Null: not yet built. */
  byte[] key;

  private ScoreBlock(byte[] lower, byte[] bytes, int stored) {
    this.lower = lower;
    this.bytes = bytes;
    this.stored = stored;
  }

  static ScoreBlock decode(byte[] lower, byte[] bytes, int mask) {
    if (bytes.length == 0 || bytes[0] != VERSION) {
      throw new MalformedBytes("not a score block of version " + VERSION);
    }
    ScoreBlock block = new ScoreBlock(lower, bytes, 0);
    int at = FIRST;
    while (at < bytes.length) {
      if (at + SCORE >= bytes.length) throw new MalformedBytes("score block of " + bytes.length + " bytes");
      at = block.next(at);
      block.stored++;
    }
    if (at != bytes.length) throw new MalformedBytes("score block of " + bytes.length + " bytes");
    if (mask != NO_MASK && (block.stored > MASK_BITS || mask >>> block.stored != 0))
      throw new MalformedBytes("score block of " + block.stored + " members with the mask " + mask);
    block.mask = mask;
    return block;
  }

  static ScoreBlock empty(byte[] lower) {
    ScoreBlock block = new ScoreBlock(lower, new byte[]{VERSION}, 0);
    block.changed = true;
    return block;
  }

  @Override
  public byte[] lower() { return lower; }

  @Override
  public long total() { return mask == NO_MASK ? stored : Integer.bitCount(mask); }

  int mask() { return mask; }

  private boolean isVisible(int index) { return mask == NO_MASK || (mask >>> index & 1) != 0; }

  byte[] bytes() { return bytes; }

  boolean changed() { return changed; }

  void saved() { changed = false; }

  boolean full() { return stored > MEMBERS_MAX || bytes.length > BYTES_MAX && stored > 1; }

  /** How many members lie before a place. */
  long before(byte[] place) {
    int before = 0;
    for (int at = FIRST; at < bytes.length && compare(at, place) < 0; at = next(at)) before++;
    return mask == NO_MASK ? before : Integer.bitCount(mask & (1 << before) - 1);
  }

  /** A member that is not there. */
  void add(byte[] place, double score) {
    dropHidden();
    int at = FIRST;
    while (at < bytes.length && compare(at, place) < 0) at = next(at);
    int member = place.length - SCORE;
    byte[] next = Arrays.copyOf(bytes, bytes.length + SCORE + ByteWriter.varintBytes(member) + member);
    U64.set(next, at, Double.doubleToRawLongBits(score));
    int to = ByteWriter.putVarint(next, at + SCORE, member);
    System.arraycopy(place, SCORE, next, to, member);
    System.arraycopy(bytes, at, next, to + member, bytes.length - at);
    become(next, stored + 1);
  }

  /**
   * A member that is there. At most half of the members in a record are hidden.
   *
   * @param mayHide false: the record is rewritten in any case
   */
  void remove(byte[] place, boolean mayHide) {
    int index = 0;
    int at = FIRST;
    for (; at < bytes.length && compare(at, place) < 0; at = next(at)) index++;
    if (at == bytes.length || compare(at, place) != 0 || !isVisible(index))
      throw new IllegalStateException("no such member by score");
    if (mayHide && !changed && stored <= MASK_BITS && 2 * (total() - 1) >= stored) {
      mask = (mask == NO_MASK ? (1 << stored) - 1 : mask) & ~(1 << index);
      return;
    }
    int visibleIndex = mask == NO_MASK ? index : Integer.bitCount(mask & (1 << index) - 1);
    cut(visibleIndex, visibleIndex + 1);
  }

  private void dropHidden() {
    if (mask == NO_MASK) return;
    ByteWriter visible = new ByteWriter(bytes.length).u8(VERSION);
    for (int at = FIRST, index = 0; at < bytes.length; index++) {
      int behind = next(at);
      if (isVisible(index)) visible.raw(bytes, at, behind - at);
      at = behind;
    }
    become(visible.finish(), Integer.bitCount(mask));
  }

  /** Removes the members from one index on, up to another. */
  void cut(int from, int to) {
    dropHidden();
    int begin = skip(FIRST, from);
    int end = skip(begin, to - from);
    byte[] rest = Arrays.copyOf(bytes, bytes.length - (end - begin));
    System.arraycopy(bytes, end, rest, begin, bytes.length - end);
    become(rest, stored - (to - from));
  }

  private int skip(int from, int members) {
    int at = from;
    for (int i = 0; i < members; i++) at = next(at);
    return at;
  }

  /** {@link #add}, and {@link #halve} if the block is then full. Null: it was not. */
  ScoreBlock addAndHalve(byte[] place, double score) {
    add(place, score);
    return full() ? halve() : null;
  }

  /** Moves the second half of the members to a new block. After {@link #add}, so none is hidden. */
  ScoreBlock halve() {
    int left = stored / 2;
    int last = skip(FIRST, left - 1);
    int cut = next(last);
    byte[] bound = ShortBound.between(place(last), place(cut));
    ScoreBlock right = empty(bound);
    byte[] second = new byte[FIRST + bytes.length - cut];
    second[0] = VERSION;
    System.arraycopy(bytes, cut, second, FIRST, bytes.length - cut);
    right.become(second, stored - left);
    become(Arrays.copyOf(bytes, cut), left);
    return right;
  }

  /** Takes over the members of the block behind this one. */
  void append(ScoreBlock right) {
    dropHidden();
    right.dropHidden();
    byte[] both = Arrays.copyOf(bytes, bytes.length + right.bytes.length - FIRST);
    System.arraycopy(right.bytes, FIRST, both, bytes.length, right.bytes.length - FIRST);
    become(both, stored + right.stored);
  }

  private void become(byte[] next, int members) {
    bytes = next;
    stored = members;
    mask = NO_MASK;
    changed = true;
  }

  List<ScoredMember> members() {
    List<ScoredMember> members = new ArrayList<>(stored);
    for (int at = FIRST, index = 0; at < bytes.length; at = next(at), index++) {
      if (isVisible(index)) members.add(new ScoredMember(new Slice(bytes, memberAt(at), length(at)), score(at)));
    }
    return members;
  }

  private int compare(int at, byte[] place) {
    int byScore = Long.compareUnsigned(OrderedBytes.orderedDouble(score(at)), (long) U64.get(place, 0));
    if (byScore != 0) return byScore;
    int from = memberAt(at);
    return Arrays.compareUnsigned(bytes, from, from + length(at), place, SCORE, place.length);
  }

  private double score(int at) { return Double.longBitsToDouble((long) U64.get(bytes, at)); }

  private byte[] place(int at) {
    int from = memberAt(at);
    return RedisKeys.place(score(at), Arrays.copyOfRange(bytes, from, from + length(at)));
  }

  private int length(int at) {
    int length = bytes[at + SCORE];
    if (length >= 0) return length;
    length &= 0x7F;
    for (int i = at + SCORE + 1, shift = 7;; i++, shift += 7) {
      length |= (bytes[i] & 0x7F) << shift;
      if (bytes[i] >= 0) return length;
    }
  }

  private int memberAt(int at) {
    int from = at + SCORE;
    while (bytes[from] < 0) from++;
    return from + 1;
  }

  private int next(int at) { return memberAt(at) + length(at); }
}
