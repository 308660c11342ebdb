package io.vertikv.transfer.job;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** How the work of a phase is cut into pieces, and which store should do each. For one thread. */
interface WorkDivision {
  long ANY_STORE = 0;

  /** @param weight its share of the phase's work, in any unit; at least 1 */
  record Piece(KeyRange range, long weight) {}

  KeyRange whole();

  /** Pieces that cover the range exactly, in order. @param stores how many share the work */
  List<Piece> cut(KeyRange range, int stores);

  /** The store that can do the range without the network, or {@link #ANY_STORE}. */
  default long home(KeyRange range) {
    return ANY_STORE;
  }

  default int piecesPerUnitMax() { return 1; }

  /** All keys, by regions. The routes may be old or have gaps: that costs a hop, since a scan follows the regions by itself. */
  record ByRegions(RouteCache routes) implements WorkDivision {
    private static final int REGIONS_PER_UNIT_MAX = 64;

    @Override
    public KeyRange whole() { return KeyRange.ALL; }

    @Override
    public List<Piece> cut(KeyRange range, int stores) {
      List<Piece> pieces = new ArrayList<>();
      byte[] from = range.start();
      for (RegionRoute route : routes.within(range, Integer.MAX_VALUE)) {
        byte[] cut = route.range().start();
        if (Arrays.compareUnsigned(cut, from) <= 0) continue;
        pieces.add(new Piece(new KeyRange(from, cut), 1));
        from = cut;
      }
      pieces.add(new Piece(new KeyRange(from, range.end()), 1));
      return pieces;
    }

    @Override
    public long home(KeyRange range) {
      RegionRoute route = routes.find(range.start());
      return route == null ? ANY_STORE : route.leaderStore();
    }

    @Override
    public int piecesPerUnitMax() { return REGIONS_PER_UNIT_MAX; }
  }

  /** The commits between two timestamps, by spans of equal length. */
  record ByTime(long fromTs, long untilTs) implements WorkDivision {
    private static final int SPANS_PER_STORE = 4;
    /** Each span has files of its own, so a short increment is not cut. */
    private static final long SPAN_MIN = Timestamps.of(10_000, 0);

    @Override
    public KeyRange whole() { return JobRanges.of(fromTs, untilTs); }

    @Override
    public List<Piece> cut(KeyRange range, int stores) {
      long span = Math.max(SPAN_MIN, Math.ceilDiv(untilTs - fromTs, (long) SPANS_PER_STORE * stores));
      List<Piece> pieces = new ArrayList<>();
      for (long from = JobRanges.from(range); from < JobRanges.to(range); from += span)
        pieces.add(new Piece(JobRanges.of(from, Math.min(from + span, JobRanges.to(range))), 1));
      return pieces;
    }
  }

  /** The first files of a moment, by their bytes. */
  final class ByFiles implements WorkDivision {
    /** With fewer units, the last ones would decide how evenly the stores share the work. */
    private static final int UNITS_PER_STORE_MIN = 8;
    private static final long BYTES_TARGET = 64 << 20;
    private static final int FILES_MAX = 32;

    private final MomentFiles files;
    private final int count;
    private final long allBytes;

    ByFiles(MomentFiles files, int count) {
      this.files = files;
      this.count = count;
      allBytes = IntStream.range(0, count).mapToLong(files::bytes).sum();
    }

    @Override
    public KeyRange whole() { return JobRanges.of(0, count); }

    /** A cut before a file that may continue a value makes two units read that file, so it is put off where that is possible. */
    @Override
    public List<Piece> cut(KeyRange range, int stores) {
      long bytesMax = allBytes / ((long) UNITS_PER_STORE_MIN * stores);
      int end = (int) JobRanges.to(range);
      List<Piece> pieces = new ArrayList<>();
      long bytes = 0;
      for (int from = (int) JobRanges.from(range), next = from + 1; next <= end; next++) {
        bytes += files.bytes(next - 1);
        boolean isFull = next == end || next - from == FILES_MAX || bytes >= bytesMax;
        if (!isFull && (bytes < BYTES_TARGET || files.mayContinueValue(next))) continue;
        pieces.add(new Piece(JobRanges.of(from, next), Math.max(1, bytes)));
        from = next;
        bytes = 0;
      }
      return pieces;
    }
  }
}
