package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.job.WorkDivision.Piece;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Divides the files of several sets. A key is a set's id followed by the number of a file as u64, so a worker needs no list of the sets.
 * Each piece has files of one set, and reaches to the start of the next piece.
 */
final class SetFileRanges implements WorkDivision {
  /** So that even a small backup is shared. The cuts must not depend on the stores, because a later coordinator repeats them. */
  private static final int PIECES_PER_SET_MIN = 16;
  private static final long BYTES_MAX = 64 << 20;

  /** @param to Integer.MAX_VALUE: up to the set's last file */
  record FileSpan(String set, int from, int to) {}

  private final List<Piece> pieces = new ArrayList<>();

  /** @param sets by their ids; each has a file */
  SetFileRanges(SortedMap<String, MomentFiles> sets) {
    sets.forEach((id, files) -> {
      int filesMax = Math.ceilDiv(files.count(), PIECES_PER_SET_MIN);
      long bytes = 0;
      for (int from = 0, next = 1; next <= files.count(); next++) {
        bytes += files.bytes(next - 1);
        if (next < files.count() && next - from < filesMax && bytes < BYTES_MAX) continue;
        byte[] end = next < files.count() ? key(id, next) : startAfter(id, sets);
        pieces.add(new Piece(new KeyRange(key(id, from), end), Math.max(1, bytes)));
        from = next;
        bytes = 0;
      }
    });
  }

  private static byte[] startAfter(String id, SortedMap<String, MomentFiles> sets) {
    SortedMap<String, MomentFiles> later = sets.tailMap(id + '\0');
    return later.isEmpty() ? KeyRange.ALL.end() : key(later.firstKey(), 0);
  }

  private static byte[] key(String set, int file) {
    return new ByteWriter().raw(set.getBytes(StandardCharsets.US_ASCII)).u64(file).toByteArray();
  }

  /** The files that a piece names. */
  static FileSpan filesOf(KeyRange piece) {
    String set = setOf(piece.start());
    boolean endsInSet = !piece.unbounded() && setOf(piece.end()).equals(set);
    return new FileSpan(set, fileOf(piece.start()), endsInSet ? fileOf(piece.end()) : Integer.MAX_VALUE);
  }

  private static String setOf(byte[] key) {
    return new String(key, 0, key.length - Long.BYTES, StandardCharsets.US_ASCII);
  }

  private static int fileOf(byte[] key) { return (int) new ByteReader(key, key.length - Long.BYTES, Long.BYTES).u64(); }

  @Override
  public KeyRange whole() { return new KeyRange(pieces.getFirst().range().start(), KeyRange.ALL.end()); }

  @Override
  public List<Piece> cut(KeyRange range, int stores) {
    return pieces.stream().filter(piece -> range.contains(piece.range())).toList();
  }
}
