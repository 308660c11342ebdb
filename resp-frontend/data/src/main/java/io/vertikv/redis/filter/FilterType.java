package io.vertikv.redis.filter;

import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.datatype.sparse.EditJournal;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** How both kinds of filter are copied: as pieces, in Redis' forms, and as commands of the change feed. Stateless, for any thread. */
abstract sealed class FilterType<S extends FilterShape> implements ModuleType permits BloomType, CuckooType {
  private static final int RDB_VERSION = 4;

  private final String loadCommand;

  FilterType(String loadCommand) { this.loadCommand = loadCommand; }

  /** Reads what {@link FilterShape#writeTo} wrote. */
  abstract S shape(ByteReader in);

  /** The first chunk of SCANDUMP. */
  abstract byte[] dumpHeader(S shape);

  /** Throws MalformedBytes if it is damaged, and CommandError if such a filter is not supported. */
  abstract S fromDumpHeader(ByteBuffer in);

  /** Throws as {@link #fromDumpHeader} does. */
  abstract void readRdb(ModuleInput in, Consumer<byte[]> pieces);

  /** Writes what precedes the bytes of a layer in the RDB form. */
  abstract void writeBeforeLayer(S shape, int layer, ModuleOutput out);

  void writeAfterLayer(S shape, int layer, ModuleOutput out) {}

  /** Null if the key is absent or of another type. */
  final StoredFilter<S> find(Tx tx, Key key) {
    return StoredFilter.find(tx, KeyEntry.of(tx, key), this);
  }

  @Override
  public String moduleName() { return "bf"; }

  @Override
  public long rows(Header header) { return Math.ceilDiv(header.size(), SparseBytes.ROW_BYTES); }

  @Override
  public void describe(KeyChange change) {
    change.removeUnlessContinued();
    StoredFilter<S> filter = find(change.is(), change.key());
    long known = change.hasSameParts() ? find(change.was(), change.key()).edits() : 0;
    if (!EditJournal.replay(change, known, filter.edits())) {
      // An edit of a small filter has no journal if its leader learned of the first lease only between the edit and its entry.
      if (change.hasSameParts()) change.remove();
      describeCopy(change, filter);
    }
    change.emitExpiry();
  }

  @Override
  public void afterStagedCopy(Tx tx, KeyEntry source, KeyEntry target) { EditJournal.carryOver(tx, source, target); }

  /** For a filter that has come from another key, or lacks its journal. */
  private void describeCopy(KeyChange change, StoredFilter<S> filter) {
    for (long number = 0; number < FilterPiece.count(filter.shape()); number++) {
      for (WriteCommand each : loadCommands(FilterPiece.decode(piece(filter, number), this)))
        EditJournal.emit(change, each);
    }
  }

  private List<WriteCommand> loadCommands(FilterPiece<S> piece) {
    List<WriteCommand> commands = new ArrayList<>();
    if (piece.number() == 0) commands.add(loadCommand(0, dumpHeader(piece.shape())));
    for (FilterPiece.Chunk chunk : piece.chunks()) commands.add(loadCommand(chunk.end(), chunk.bytes()));
    return commands;
  }

  private WriteCommand loadCommand(long end, byte[] data) {
    return WriteCommand.of(WriteCommand.NO_DATABASE, loadCommand, FilterCommands.AFTER_HEADER + end, data);
  }

  /** Redis' form has the zeros too, which the pieces leave out. */
  @Override
  public RdbValue read(Tx tx, Key key, Header header, LongConsumer weigh) {
    weigh.accept(header.size());
    tx.execution().spend(rows(header));
    return ModuleType.super.read(tx, key, header, _ -> {});
  }

  /** A position is the number of a piece. */
  @Override
  public Piece readPiece(Tx tx, Key key, Header header, byte[] position) {
    StoredFilter<S> filter = find(tx, key);
    long number = position.length == 0 ? 0 : FilterPiece.readNumber(new ByteReader(position), filter.shape());
    boolean last = number + 1 == FilterPiece.count(filter.shape());
    return new Piece(piece(filter, number), last ? null : new ByteWriter().varint(number + 1).finish());
  }

  private byte[] piece(StoredFilter<S> filter, long number) {
    FilterPiece.Builder piece = new FilterPiece.Builder(filter.shape(), number);
    filter.bytes().scan(number * FilterPiece.BYTES, (number + 1) * FilterPiece.BYTES, piece::add);
    return piece.build();
  }

  @Override
  public void writePiece(Tx tx, Key key, long index, byte[] bytes) {
    FilterPiece<S> piece = FilterPiece.decode(bytes, this);
    StoredFilter<S> filter = index == 0
        ? StoredFilter.create(tx, KeyEntry.of(tx, key), this, piece.shape())
        : find(tx, key);
    if (piece.number() != index || index > filter.pieces()) throw GAP;
    if (index < filter.pieces()) return;
    if (!Arrays.equals(dumpHeader(filter.shape()), dumpHeader(piece.shape()))) throw GAP;
    for (FilterPiece.Chunk chunk : piece.chunks()) filter.bytes().write(chunk.offset(), Slice.of(chunk.bytes()));
    filter.countPiece();
    filter.save(() -> loadCommands(piece));
  }

  @Override
  public int rdbVersion() { return RDB_VERSION; }

  @Override
  public void cut(int rdbVersion, ModuleInput in, Consumer<byte[]> parts) {
    if (rdbVersion != RDB_VERSION) throw BadPayload.unsupported("a filter in encoding " + rdbVersion);
    try {
      readRdb(in, parts);
    } catch (MalformedBytes damage) {
      throw BadPayload.content(damage.getMessage());
    } catch (CommandError refusal) {
      throw BadPayload.unsupported("this filter (" + refusal.reason() + ")");
    }
  }

  @Override
  public ModuleForm.Joiner joiner() { return new FilterJoiner<>(this); }
}
