package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.batch.RequestGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The entry of a {@link RegionWrite} that commits prepared transactions, without the large values that their records have replicated already. Each
 * replica copies those values from its own rows, as they are before the entry.
 *
 * <pre>
 * u8 = 0x50 | count varint, (literal sized | key of the row sized | offset varint | length varint)* | last literal
 * </pre>
 *
 * The write is the literals and the copied pieces in that order. An empty key stands for the row of the previous piece.
 */
public final class CopyingEntry {
  /** A smaller value costs less to send again than to look up at each replica. */
  public static final int VALUE_BYTES_MIN = 1 << 10;
  /** A replica holds a record twice more in memory while it copies from it. */
  public static final int RECORD_BYTES_MAX = 16 << 20;
  private static final byte[] SAME_ROW = new byte[0];

  /** A value that is at this position of the write, and at {@code source} in the row with this key. */
  private record Piece(int position, byte[] rowKey, Span source) {}

  private CopyingEntry() {}

  /** Returns the write itself if it has no large value of the records. @param records the rows of prepared transactions, from earlier entries */
  public static Bytes of(Bytes write, List<OverlayCursor.Entry> records) {
    List<Piece> pieces = piecesOf(write.array(), records);
    if (pieces.isEmpty()) return write;
    ByteWriter out = new ByteWriter().u8(RegionLogEntry.COPYING_WRITE).varint(pieces.size());
    int from = 0;
    byte[] previous = null;
    for (Piece piece : pieces) {
      out.varint(piece.position - from).raw(write.array(), from, piece.position - from);
      out.sized(Arrays.equals(piece.rowKey, previous) ? SAME_ROW : piece.rowKey);
      out.varint(piece.source.at()).varint(piece.source.length());
      from = piece.position + piece.source.length();
      previous = piece.rowKey;
    }
    return out.raw(write.array(), from, write.length() - from).toBytes();
  }

  private static List<Piece> piecesOf(byte[] write, List<OverlayCursor.Entry> records) {
    Map<Bytes, Piece> byKey = new HashMap<>();
    for (OverlayCursor.Entry row : records) {
      TransactionRecord.forEachValue(row.value(), (key, value) -> {
        if (value.length() >= VALUE_BYTES_MIN) byKey.put(Bytes.of(key), new Piece(0, row.key(), value));
      });
    }
    PieceSearch search = new PieceSearch(byKey);
    if (!byKey.isEmpty()) RegionWrite.decode(write, search);
    return search.found;
  }

  /** Returns the write. @param rows gives the value of a row before the entry, or null */
  static byte[] expand(byte[] entry, UnaryOperator<byte[]> rows) {
    ByteReader in = new ByteReader(entry, 1, entry.length - 1);
    List<Span> spans = new ArrayList<>();
    Map<Bytes, byte[]> read = new HashMap<>();
    byte[] row = null;
    for (int left = in.count(); left > 0; left--) {
      spans.add(in.sized(new Span()));
      byte[] key = in.sized();
      if (key.length > 0) row = read.computeIfAbsent(Bytes.of(key), _ -> rows.apply(key));
      long offset = in.varint();
      long length = in.varint();
      if (row == null || offset < 0 || length < 0 || length > row.length - offset)
        throw new MalformedBytes("an entry copies a value that this replica's record of the transaction lacks");
      spans.add(new Span().of(row, (int) offset, (int) length));
    }
    spans.add(in.raw(in.remaining(), new Span()));
    return ByteWriter.measured(out -> spans.forEach(span -> out.raw(span.bytes(), span.at(), span.length())));
  }

  /** Finds the values of a write that a record has too. A later operation of the batch may have replaced one. */
  private static final class PieceSearch implements RegionWrite.Visitor {
    final List<Piece> found = new ArrayList<>();
    private final Map<Bytes, Piece> byKey;

    PieceSearch(Map<Bytes, Piece> byKey) { this.byKey = byKey; }

    @Override
    public void put(Span key, Span value) {
      Piece piece = value.length() < VALUE_BYTES_MIN ? null : byKey.get(Bytes.of(key.toByteArray()));
      if (piece != null && areEqual(value, piece.source)) found.add(new Piece(value.at(), piece.rowKey, piece.source));
    }

    private static boolean areEqual(Span one, Span other) {
      return Arrays.equals(one.bytes(), one.at(), one.at() + one.length(), other.bytes(), other.at(),
          other.at() + other.length());
    }

    @Override
    public void regionVersion(long version) {}

    @Override
    public void begin(long commitTs, long clockMillis, KeptHistory kept) {}

    @Override
    public void requests(List<RequestGroup> done, Span encoded) {}

    @Override
    public void count(int counter, long delta) {}

    @Override
    public void asOf(long commitTs) {}

    @Override
    public void delete(Span key) {}

    @Override
    public void remind(byte[] key, long oldDueMillis, long newDueMillis) {}

    @Override
    public void deleteRange(KeyRange range) {}

    @Override
    public void settle(SharedSettings settings) {}

    @Override
    public void retain(RetentionLeases leases) {}
  }
}
