package io.vertikv.resp.evict;

import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.evict.RoundAnswer.Candidate;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.region.journal.RegionView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Samples a region's keys for eviction. Keys are stored in hash order, so the next ones after the last sample are a random sample, and cost no
 * seeks. Blocks; one worker at a time.
 */
final class VictimSearch {
  /** For the sample, and again for weighing its large values. */
  private static final int ROWS_MAX = 16_384;
  private static final int KEY_BYTES_MAX = 512 << 10;

  record Victim(byte[] key, Candidate candidate) {}

  /** @param victims by falling rank */
  record Sample(int keys, List<Victim> victims) {
    static final Sample NONE = new Sample(0, List.of());
  }

  private record Ranked(byte[] key, long rank, long headerBytes, List<KeyRange> parts) {}

  private final RegionUsage usage;
  private byte[] position = RedisKeys.first();
  private long keysLeft;
  private int rowsLeft;
  private long keyBytesLeft;

  VictimSearch(RegionUsage usage) { this.usage = usage; }

  /** @param locked keys that are left out */
  Sample sample(RegionView view, RoundRequest round, long keys, Set<Bytes> locked, long wallMillis) {
    keysLeft = keys;
    rowsLeft = ROWS_MAX;
    keyBytesLeft = KEY_BYTES_MAX;
    List<Ranked> found = new ArrayList<>();
    BiConsumer<byte[], Header> consider = (key, header) -> {
      if (!round.limit().policy().mayEvict(header.expires()) || locked.contains(Bytes.of(key))) return;
      long rank = header.expiredAt(wallMillis) ? Long.MAX_VALUE : usage.rank(key, header, round);
      found.add(new Ranked(key, rank, LiveSize.rowBytes(key, header.bytes()), LiveSize.partsOf(key, header)));
      keysLeft--;
      keyBytesLeft -= key.length;
    };
    byte[] start = position;
    if (walk(view, RedisKeys.chosenDatabases().end(), consider)) {
      position = RedisKeys.first();
      walk(view, start, consider);
    }
    found.sort(Comparator.comparingLong(Ranked::rank).reversed());
    return new Sample(found.size(), weighBest(view, found, round.wantedBytes()));
  }

  /** True if it has reached the end and the sample has room left. */
  private boolean walk(RegionView view, byte[] end, BiConsumer<byte[], Header> each) {
    while (wantsMore()) {
      KeyRange rest = view.range().intersect(new KeyRange(position, end));
      if (rest.isEmpty()) return true;
      try (Cursor rows = view.scan(rest)) {
        // The parts of a value are skipped by a new cursor.
        for (boolean atHeader = true; atHeader && wantsMore(); rowsLeft--) {
          if (!rows.next()) return true;
          byte[] key = rows.key();
          position = RedisKeys.behind(key);
          atHeader = RedisKeys.isOfKey(key);
          if (atHeader) each.accept(key, Header.decode(rows.value()));
        }
      }
    }
    return false;
  }

  private boolean wantsMore() { return keysLeft > 0 && rowsLeft > 0 && keyBytesLeft > 0; }

  /** A value that is too large to weigh counts as all that is wanted, so that nothing more is evicted before the next measurement. */
  private List<Victim> weighBest(RegionView view, List<Ranked> ranked, long wantedBytes) {
    List<Victim> victims = new ArrayList<>();
    rowsLeft = ROWS_MAX;
    long sum = 0;
    for (Ranked each : ranked) {
      long bytes = each.headerBytes + LiveSize.weigh(view, each.parts, () -> --rowsLeft > 0);
      if (rowsLeft <= 0) bytes = Math.max(bytes, wantedBytes);
      victims.add(new Victim(each.key, new Candidate(each.rank, bytes)));
      sum += bytes;
      if (sum >= wantedBytes) break;
    }
    return victims;
  }
}
