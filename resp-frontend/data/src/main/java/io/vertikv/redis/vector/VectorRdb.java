package io.vertikv.redis.vector;

import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Reads and writes a vector set in Redis' RDB form. All items are unsigned numbers or strings:
 *
 * <pre>
 * dimensions | elements | M &lt;&lt; 8 + quantization | flags | [input dimensions | matrix] | node*
 * node:  name | [attributes] | direction | count of the numbers that follow | id | version &lt;&lt; 24 + level
 *        | for each level (links | room for links | id* | worst link, from version 1 on) | range &lt;&lt; 32 + norm
 * </pre>
 *
 * Redis' graph is skipped. Redis builds none when it loads a set, so the writer makes a {@link SketchGraph}.
 */
final class VectorRdb implements ModuleForm.Joiner {
  static final int VERSION = 0;
  private static final int PROJECTION = 1;
  private static final int ATTRIBUTES = 2;
  /** Of a node with one level, beside its links. */
  private static final int NODE_NUMBERS = 5;
  private static final int STRING_BYTES_MAX = 64 << 20;

  private final SketchGraph graph = new SketchGraph();
  private boolean hasAttributes;
  private int written;

  static void cut(ModuleInput in, Consumer<byte[]> parts) {
    long dimensions = in.unsigned();
    long elements = in.unsigned();
    long config = in.unsigned();
    long flags = in.unsigned();
    long inputDimensions = (flags & PROJECTION) == 0 ? 0 : in.unsigned();
    if (elements <= 0) throw BadPayload.content("an empty vector set");
    VectorShape shape = shape(dimensions, inputDimensions, config);
    if (shape.projects()) checkMatrix(in, shape);
    VectorPiece.Builder piece = new VectorPiece.Builder(shape);
    for (long i = 0; i < elements; i++) {
      VectorElement element = readNode(in, shape, (flags & ATTRIBUTES) != 0);
      while (!piece.add(element)) {
        parts.accept(piece.build());
        piece = new VectorPiece.Builder(shape);
      }
    }
    parts.accept(piece.build());
  }

  private static VectorShape shape(long dimensions, long inputDimensions, long config) {
    long links = config >> 8 & 0xFFFF;
    try {
      return VectorShape.checked((int) config & 0xFF, dimensions, inputDimensions,
          links == 0 ? VectorShape.DEFAULT_LINKS : links, VectorShape.DEFAULT_BUILD_EFFORT);
    } catch (MalformedBytes bounds) {
      throw BadPayload.unsupported("this vector set (" + bounds.getMessage() + ")");
    }
  }

  private static void checkMatrix(ModuleInput in, VectorShape shape) {
    if (in.beginString() != matrixBytes(shape)) throw BadPayload.content("a projection of another size");
    for (int row = 0; row < shape.dimensions(); row++) {
      if (!Arrays.equals(in.read(shape.inputDimensions() * Float.BYTES), matrixRow(shape, row)))
        throw BadPayload.unsupported("a vector set with a random projection");
    }
  }

  private static long matrixBytes(VectorShape shape) {
    return (long) shape.dimensions() * shape.inputDimensions() * Float.BYTES;
  }

  private static byte[] matrixRow(VectorShape shape, int row) {
    float[] entries = new float[shape.inputDimensions()];
    for (int column = 0; column < entries.length; column++)
      entries[column] = Hadamard.entry(row, column, entries.length);
    return Quantization.blob(entries);
  }

  private static VectorElement readNode(ModuleInput in, VectorShape shape, boolean withAttributes) {
    Slice name = string(in);
    Slice attributes = withAttributes ? string(in) : Slice.EMPTY;
    if (in.beginString() != shape.vectorBytes()) throw BadPayload.content("a vector of other dimensions");
    Slice unit = Slice.of(in.read(shape.vectorBytes()));
    long numbers = in.unsigned();
    if (numbers < NODE_NUMBERS) throw BadPayload.content("a vector without its length");
    for (long i = 1; i < numbers; i++) in.unsigned();
    long scales = in.unsigned();
    Embedding vector = new Embedding(unit, Float.intBitsToFloat((int) scales),
        shape.quantization() == Quantization.Q8 ? Float.intBitsToFloat((int) (scales >> Integer.SIZE)) : 0);
    if (!VectorPiece.isFinite(shape, vector)) throw BadPayload.unsupported("a vector that is not finite");
    return new VectorElement(name, vector, attributes);
  }

  /** Grows as bytes arrive, so that a false length reserves no memory. */
  private static Slice string(ModuleInput in) {
    long length = in.beginString();
    if (length < 0 || length > STRING_BYTES_MAX)
      throw BadPayload.unsupported("an element of more than " + STRING_BYTES_MAX + " bytes");
    ByteWriter bytes = new ByteWriter();
    while (bytes.length() < length) bytes.raw(in.read((int) Math.min(PartBuilder.BYTES_MAX, length - bytes.length())));
    return Slice.of(bytes);
  }

  @Override
  public void measure(byte[] part) {
    VectorPiece piece = VectorPiece.decode(part);
    for (VectorElement element : piece.elements()) {
      hasAttributes |= element.hasAttributes();
      graph.add(piece.shape().direction(element.vector()));
    }
  }

  @Override
  public long heldBytes() {
    return graph.heapBytes();
  }

  @Override
  public void write(byte[] part, ModuleOutput out) {
    VectorPiece piece = VectorPiece.decode(part);
    if (written == 0) writeStart(piece.shape(), out);
    for (VectorElement element : piece.elements()) writeNode(element, piece.shape(), out);
  }

  private void writeStart(VectorShape shape, ModuleOutput out) {
    out.unsigned(shape.dimensions());
    out.unsigned(graph.size());
    out.unsigned((long) shape.links() << 8 | shape.quantization().ordinal());
    out.unsigned((shape.projects() ? PROJECTION : 0) | (hasAttributes ? ATTRIBUTES : 0));
    if (!shape.projects()) return;
    out.unsigned(shape.inputDimensions());
    out.beginString(matrixBytes(shape));
    for (int row = 0; row < shape.dimensions(); row++) out.write(matrixRow(shape, row));
  }

  /** In version 0, for which Redis finds the worst links itself. Ids start at 1. */
  private void writeNode(VectorElement element, VectorShape shape, ModuleOutput out) {
    int[] links = graph.linksOf(written);
    out.string(element.name().toByteArray());
    if (hasAttributes) out.string(element.attributes().toByteArray());
    out.string(element.vector().unit().toByteArray());
    out.unsigned(NODE_NUMBERS + links.length);
    out.unsigned(++written);
    out.unsigned(0);
    out.unsigned(links.length);
    out.unsigned(Math.max(links.length, 2 * shape.links()));
    for (int link : links) out.unsigned(link + 1L);
    out.unsigned((long) Float.floatToRawIntBits(element.vector().range()) << Integer.SIZE
        | Integer.toUnsignedLong(Float.floatToRawIntBits(element.vector().norm())));
  }
}
