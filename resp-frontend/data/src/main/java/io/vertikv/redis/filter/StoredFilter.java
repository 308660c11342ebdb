package io.vertikv.redis.filter;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.datatype.sparse.EditJournal;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.Supplier;

/**
 * A filter under its key, for one command. The header's size is the filter's in bytes, and its own part is:
 *
 * <pre>
 * version u8 = 1 | edits varint | restored pieces varint | shape
 * </pre>
 */
final class StoredFilter<S extends FilterShape> {
  private static final int VERSION = 1;

  private final Tx tx;
  private final KeyEntry entry;
  private final ValueType tag;
  private final long generation;
  private final S shape;
  private final SparseBytes bytes;
  private long edits;
  private long pieces;

  private StoredFilter(Tx tx, KeyEntry entry, ValueType tag, long generation, S shape) {
    this.tx = tx;
    this.entry = entry;
    this.tag = tag;
    this.generation = generation;
    this.shape = shape;
    bytes = new SparseBytes(tx, entry.key(), generation, !entry.exists());
    tx.execution().spend(shape.layers() - 1);
  }

  /** For an absent key, which exists once this is saved. */
  static <S extends FilterShape> StoredFilter<S> create(Tx tx, KeyEntry entry, FilterType<S> type, S shape) {
    return new StoredFilter<>(tx, entry, type.tag(), tx.newGeneration(), shape);
  }

  /** Null if the key is absent or of another type. */
  static <S extends FilterShape> StoredFilter<S> find(Tx tx, KeyEntry entry, FilterType<S> type) {
    if (!entry.exists() || entry.header().type() != type.tag()) return null;
    ByteReader in = entry.header().own();
    if (in.u8() != VERSION) throw new MalformedBytes("a filter of an unknown version");
    long edits = in.varint();
    long pieces = in.varint();
    StoredFilter<S> filter = new StoredFilter<>(tx, entry, type.tag(), entry.header().generation(), type.shape(in));
    in.expectEnd();
    filter.edits = edits;
    filter.pieces = pieces;
    return filter;
  }

  S shape() { return shape; }

  SparseBytes bytes() { return bytes; }

  /** How often it was saved. */
  long edits() { return edits; }

  /** How many pieces of a backup or payload it was restored from. */
  long pieces() { return pieces; }

  void countPiece() { pieces++; }

  /** Stores the changes that a client's command has made. */
  void save(Args args) {
    save(() -> List.of(WriteCommand.of(WriteCommand.NO_DATABASE, args.bytes(0), FilterArgs.rest(args, 2))));
  }

  /** @param commands make the same changes to a copy; without their key */
  void save(Supplier<List<WriteCommand>> commands) {
    bytes.flush();
    EditJournal.record(tx, entry.key(), generation, edits++, shape.sizeBytes(), commands);
    ByteWriter own = new ByteWriter().u8(VERSION).varint(edits).varint(pieces);
    shape.writeTo(own);
    entry.write(
        Header.ofParts(tag, Encoding.SEGMENTS, entry.expireAtMillis(), generation, shape.sizeBytes(), Slice.of(own)));
  }
}
