package io.vertikv.redis.filter;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.rdb.ModuleInput;
import java.util.function.Consumer;

/** Cuts the layers of a filter in Redis' RDB form into {@link FilterPiece}s, and holds one piece at a time. */
final class FilterCutter {
  private final FilterShape shape;
  private final Consumer<byte[]> pieces;
  private FilterPiece.Builder piece;

  FilterCutter(FilterShape shape, Consumer<byte[]> pieces) {
    this.shape = shape;
    this.pieces = pieces;
  }

  void readLayer(int layer, ModuleInput in) {
    FilterShape.require(in.beginString() == shape.length(layer));
    for (long offset = shape.start(layer); offset < shape.end(layer);) {
      if (offset % FilterPiece.BYTES == 0) piece = new FilterPiece.Builder(shape, offset / FilterPiece.BYTES);
      int count = (int) Math.min(SparseBytes.ROW_BYTES - offset % SparseBytes.ROW_BYTES, shape.end(layer) - offset);
      piece.add(offset, in.read(count));
      offset += count;
      if (offset % FilterPiece.BYTES == 0 || offset == shape.sizeBytes()) pieces.accept(piece.build());
    }
  }
}
