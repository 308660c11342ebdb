package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A set of keys in at most {@value #BYTES_MAX} bytes: all keys that begin with one of its prefixes. The prefixes have one width,
 * and a shorter key counts as padded with zeros. When they do not fit, all get shorter. So the set gains keys that were never
 * added, and loses none. Immutable.
 *
 * <pre>
 * width u8 | prefixes sized
 * </pre>
 *
 * @param width  0: the set has all keys
 * @param packed the prefixes in ascending order
 */
public record KeyPrefixes(int width, Bytes packed) {
  static final int BYTES_MAX = 4096;
  private static final int WIDTH_MAX = 64;
  public static final KeyPrefixes ALL = new KeyPrefixes(0, Bytes.EMPTY);
  public static final KeyPrefixes NONE = new KeyPrefixes(WIDTH_MAX, Bytes.EMPTY);

  boolean contains(Span key) { return width == 0 || search(key) >= 0; }

  public KeyPrefixes with(Span key) {
    if (contains(key)) return this;
    byte[] old = packed.array();
    int at = ~search(key) * width;
    byte[] more = new byte[old.length + width];
    System.arraycopy(old, 0, more, 0, at);
    System.arraycopy(key.bytes(), key.at(), more, at, Math.min(width, key.length()));
    System.arraycopy(old, at, more, at + width, old.length - at);
    KeyPrefixes grown = new KeyPrefixes(width, Bytes.of(more));
    while (grown.packed.length() > BYTES_MAX) grown = grown.shortened();
    return grown;
  }

  /** The position of the key's prefix, or the complement of the position at which it belongs. */
  private int search(Span key) {
    int low = 0;
    int high = packed.length() / width;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = compare(middle * width, key);
      if (order == 0) return middle;
      if (order < 0) low = middle + 1;
      else high = middle;
    }
    return ~low;
  }

  private int compare(int at, Span key) {
    byte[] all = packed.array();
    for (int i = 0; i < width; i++) {
      int order = Byte.compareUnsigned(all[at + i], i < key.length() ? key.bytes()[key.at() + i] : 0);
      if (order != 0) return order;
    }
    return 0;
  }

  /** Where the prefix that begins at this offset ends, without its trailing zeros. */
  private int withoutPadding(int at) {
    int end = at + width;
    while (end > at && packed.array()[end - 1] == 0) end--;
    return end;
  }

  private KeyPrefixes shortened() {
    byte[] all = packed.array();
    int less = width - 1;
    ByteWriter out = new ByteWriter(all.length);
    for (int at = 0; at < all.length; at += width)
      if (at == 0 || !Arrays.equals(all, at - width, at - 1, all, at, at + less)) out.raw(all, at, less);
    return new KeyPrefixes(less, Bytes.of(out.toByteArray()));
  }

  /** The set's part of the range, in ascending order. Neighbouring prefixes share a range. */
  public List<KeyRange> within(KeyRange range) {
    if (width == 0) return List.of(range);
    byte[] all = packed.array();
    List<KeyRange> parts = new ArrayList<>();
    for (int at = 0; at < all.length; at += width) {
      byte[] start = Arrays.copyOfRange(all, at, withoutPadding(at));
      if (!parts.isEmpty() && Arrays.equals(parts.getLast().end(), start)) start = parts.removeLast().start();
      parts.add(new KeyRange(start, KeyRange.successorOfPrefix(Arrays.copyOfRange(all, at, at + width))));
    }
    return parts.stream().map(range::intersect).filter(part -> !part.isEmpty()).toList();
  }

  void writeTo(ByteWriter out) { out.u8(width).sized(packed.array()); }

  /** @throws MalformedBytes if the next bytes are no such set */
  static KeyPrefixes read(ByteReader in) {
    int width = in.u8();
    byte[] all = in.sized();
    if (width > WIDTH_MAX || all.length > BYTES_MAX || (width == 0 ? all.length : all.length % width) != 0)
      throw new MalformedBytes(all.length + " bytes of prefixes of width " + width);
    return new KeyPrefixes(width, Bytes.of(all));
  }
}
