package io.vertikv.redis.sketch;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.sketch.MurmurHash;
import java.util.List;
import java.util.stream.IntStream;

/** Cells in {@code depth} lines of {@code width}, at the start of a sketch's array. An item has one cell in each line, as in Redis. */
public record Grid(int width, int depth, int cellBytes) {
  /** @throws CommandError if the cells exceed {@link SketchImage#BYTES_MAX} */
  public static Grid of(long width, long depth, int cellBytes) {
    SketchImage.require(width > 0 && depth > 0);
    if (width > SketchImage.BYTES_MAX / cellBytes / depth) throw SketchImage.TOO_LARGE;
    return new Grid((int) width, (int) depth, cellBytes);
  }

  public int bytes() { return width * depth * cellBytes; }

  /** The offset of the item's cell. Hashing counts as work on the array. */
  public long cell(SparseBytes array, Slice item, int line) {
    array.spend(1L + item.length() / Long.BYTES);
    long column = MurmurHash.of32(item.array(), item.offset(), item.length(), line) % width;
    return ((long) line * width + column) * cellBytes;
  }

  /** The positions of a command's items, one every step after the key. Their rows are announced as the iteration reaches them. */
  public Iterable<Integer> items(SparseBytes array, Args args, int step) {
    List<Integer> positions = IntStream.iterate(2, at -> at < args.count(), at -> at + step).boxed().toList();
    return array.prefetching(positions, depth,
        at -> IntStream.range(0, depth).mapToLong(line -> cell(array, args.slice(at), line)));
  }
}
