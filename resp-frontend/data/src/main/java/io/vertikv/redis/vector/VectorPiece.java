package io.vertikv.redis.vector;

import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a vector set in a backup or on its way to another node. A set gives its elements in the order of their names.
 *
 * <pre>
 * version u8 = 1 | {@link VectorShape} | {@link VectorElement}+
 * </pre>
 */
record VectorPiece(VectorShape shape, List<VectorElement> elements) {
  private static final int VERSION = 1;
  /** Few, because an event loop may have to link them in a {@link SketchGraph}. */
  private static final int ELEMENTS_MAX = 128;
  /** Of a direction. It exceeds 1 where the squares of a tiny vector were rounded. */
  private static final float COMPONENT_MAX = 2;
  /** The root of the largest float. */
  private static final float NORM_MAX = 0x1p64f;

  static VectorPiece decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "a part of a vector set");
    VectorShape shape = VectorShape.readFrom(in);
    List<VectorElement> elements = new ArrayList<>();
    do {
      if (elements.size() == ELEMENTS_MAX) throw new MalformedBytes("a part of a vector set with too many elements");
      elements.add(VectorElement.readFrom(in, shape));
      if (!isFinite(shape, elements.getLast().vector())) throw new MalformedBytes("a vector that is not finite");
    } while (in.remaining() > 0);
    return new VectorPiece(shape, elements);
  }

  /** Whether it has a direction and a length that VADD would accept. */
  static boolean isFinite(VectorShape shape, Embedding vector) {
    for (float component : shape.direction(vector)) if (!(Math.abs(component) <= COMPONENT_MAX)) return false;
    return Math.abs(vector.range()) <= COMPONENT_MAX && Math.abs(vector.norm()) <= NORM_MAX;
  }

  static final class Builder {
    private final ByteWriter out = new ByteWriter();
    private int count;

    Builder(VectorShape shape) {
      shape.writeTo(out.u8(VERSION));
    }

    /** False: the part is full. An empty one takes any element. */
    boolean add(VectorElement element) {
      if (count == ELEMENTS_MAX || count > 0 && out.length() + element.sizeBytes() > PartBuilder.BYTES_MAX)
        return false;
      element.writeTo(out);
      count++;
      return true;
    }

    byte[] build() {
      return out.toByteArray();
    }
  }
}
