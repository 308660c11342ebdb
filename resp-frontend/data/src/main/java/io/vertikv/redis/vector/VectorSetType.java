package io.vertikv.redis.vector;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.datatype.RowSample;
import io.vertikv.redis.datatype.graph.GraphedType;
import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.ShortBound;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.vector.VectorRows.Location;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Vector sets. */
public final class VectorSetType implements ModuleType, GraphedType {
  private static final int ROWS_PER_ELEMENT = 3;
  /** By how much of its largest component a vector may differ from its copy, through rounding alone. */
  private static final float FLOAT_TOLERANCE = 1e-4f;

  @Override
  public ValueType tag() {
    return VectorHeader.TAG;
  }

  @Override
  public String name() {
    return "vectorset";
  }

  @Override
  public String moduleName() {
    return name();
  }

  @Override
  public Feature feature() {
    return Feature.VECTOR_SETS;
  }

  @Override
  public List<CommandSpec> commands() {
    return commands(VectorGraphs.NONE);
  }

  @Override
  public List<CommandSpec> commands(VectorGraphs graphs) {
    return VectorSetCommands.table(graphs);
  }

  @Override
  public long rows(Header header) {
    return ROWS_PER_ELEMENT * header.size();
  }

  /** The first rows are names, which say nothing of the size of the others. */
  @Override
  public long rowBytes(Tx tx, Key key, Header header, long samples) {
    VectorRows rows = new VectorRows(key, header.generation());
    return 2 * RowSample.bytes(tx, rows.names(), samples, header.size())
        + RowSample.bytes(tx, rows.vectorsAfter(0), samples, header.size());
  }

  @Override
  public void describe(KeyChange change) {
    VectorChanges.describe(change);
  }

  /** A position is a byte that keeps it from being empty, and the start of the next name. */
  @Override
  public Piece readPiece(Tx tx, Key key, Header header, byte[] position) {
    VectorSet set = VectorSet.find(tx, key);
    VectorRows rows = set.rows();
    Slice first = position.length == 0 ? Slice.EMPTY : VectorRows.decodeName(position);
    VectorPiece.Builder piece = new VectorPiece.Builder(set.shape());
    try (Cursor names = tx.scan(new KeyRange(rows.ofName(first), rows.names().end()), Direction.FORWARD)) {
      for (Slice last = first; names.next();) {
        VectorElement element = set.at(Location.decode(names.value()));
        if (!piece.add(element))
          return new Piece(piece.build(),
              ShortBound.between(VectorRows.encodeName(last), VectorRows.encodeName(element.name())));
        last = element.name();
      }
    }
    return new Piece(piece.build(), null);
  }

  @Override
  public RdbValue read(Tx tx, Key key, Header header, LongConsumer weigh) {
    VectorShape shape = VectorHeader.of(header).shape();
    long matrixBytes = (long) shape.dimensions() * shape.inputDimensions() * Float.BYTES;
    weigh.accept(matrixBytes + header.size() * SketchGraph.ELEMENT_BYTES_MAX);
    tx.execution().spend(matrixBytes / VectorArgument.DIMENSIONS_PER_ROW + header.size() * SketchGraph.ELEMENT_ROWS);
    return ModuleType.super.read(tx, key, header, weigh);
  }

  @Override
  public void writePiece(Tx tx, Key key, long index, byte[] bytes) {
    VectorPiece piece = VectorPiece.decode(bytes);
    VectorSet set = VectorSet.open(tx, key, piece.shape());
    if (index > set.header().restoredParts() || !set.shape().equals(piece.shape())) throw GAP;
    if (index < set.header().restoredParts()) return;
    tx.execution().spend(bytes.length / VectorArgument.DIMENSIONS_PER_ROW);
    for (VectorElement element : piece.elements()) set.put(element.name(), element.vector(), element.attributes());
    set.countRestoredPart();
    set.save();
  }

  @Override
  public int rdbVersion() {
    return VectorRdb.VERSION;
  }

  @Override
  public void cut(int rdbVersion, ModuleInput in, Consumer<byte[]> parts) {
    if (rdbVersion != VectorRdb.VERSION) throw BadPayload.unsupported("a vector set in encoding " + rdbVersion);
    VectorRdb.cut(in, parts);
  }

  @Override
  public Joiner joiner() {
    return new VectorRdb();
  }

  /** Redis saves elements in the order of their insertion, and each server rounds the vector of a VADD by itself. */
  @Override
  public boolean areEqual(RdbValue.OfModule one, RdbValue.OfModule other) {
    List<VectorPiece> left = pieces(one);
    List<VectorPiece> right = pieces(other);
    VectorShape shape = left.getFirst().shape();
    if (!shape.equals(right.getFirst().shape())) return false;
    Map<Slice, VectorElement> unmatched = new HashMap<>();
    for (VectorPiece piece : left) piece.elements().forEach(element -> unmatched.put(element.name(), element));
    for (VectorPiece piece : right) {
      for (VectorElement element : piece.elements()) {
        VectorElement match = unmatched.remove(element.name());
        if (match == null || !match.attributes().equals(element.attributes())) return false;
        if (!areClose(shape, match.vector(), element.vector())) return false;
      }
    }
    return unmatched.isEmpty();
  }

  private List<VectorPiece> pieces(RdbValue.OfModule value) {
    List<VectorPiece> pieces = new ArrayList<>();
    ModuleInput.cut(value, this, part -> pieces.add(VectorPiece.decode(part)));
    return pieces;
  }

  /** Another rounding may move a byte by one step. */
  private static boolean areClose(VectorShape shape, Embedding one, Embedding other) {
    float[] left = shape.decode(one);
    float[] right = shape.decode(other);
    float largest = 0;
    for (float component : left) largest = Math.max(largest, Math.abs(component));
    float tolerance = FLOAT_TOLERANCE + (shape.quantization() == Quantization.Q8 ? 1f / Quantization.STEPS : 0);
    for (int i = 0; i < left.length; i++) if (Math.abs(left[i] - right[i]) > largest * tolerance) return false;
    return true;
  }

  @Override
  public GraphedValue outline(Key key, Header header) {
    return VectorHeader.of(header).outline(key, header.generation(), header.size());
  }

  @Override
  public KeyRange vectorsAfter(GraphedValue value, long id) {
    return new VectorRows(value.key(), value.generation()).vectorsAfter(id);
  }

  @Override
  public long idOf(byte[] rowKey) {
    return VectorRows.idOf(rowKey);
  }

  @Override
  public float[] direction(Header header, byte[] row) {
    VectorShape shape = VectorHeader.of(header).shape();
    return shape.direction(VectorRows.decode(row, shape).vector());
  }
}
