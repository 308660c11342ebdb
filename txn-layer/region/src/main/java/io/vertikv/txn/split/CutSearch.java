package io.vertikv.txn.split;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds where to cut a region so that its pieces weigh about the same: goes through its newest versions once and keeps a bounded
 * number of places, evenly apart in weight, with what lies before them. When there are too many it drops every other one.
 * Of a large unit it reads only the beginning, and takes the engine's estimate for the rest.
 * Blocks, for as long as reading a region takes: workers only.
 */
public final class CutSearch {
  /** What pieces shall have the same of. */
  public enum Weight {
    BYTES, UNITS
  }

  /** So many places suffice for ten pieces that differ by a percent. */
  static final int PLACES_MAX = 4096;
  /** Of their keys, which may be long: then there are fewer keys in a region, and fewer places suffice. */
  private static final long PLACES_BYTES_MAX = 8 << 20;
  private static final int PLACES_MIN = 4;
  /** All cuts of a split go into one log entry. */
  private static final long CUTS_BYTES_MAX = 12 << 20;
  /** The rest of a unit is skipped after so many bytes, because estimates of less are too rough. */
  static final long UNIT_BYTES_READ = 1 << 20;
  /** A border that is so near, in the weight of one piece, is better than the exact place. */
  private static final double NEAR = 0.1;

  private record Place(byte[] key, long before, boolean border) {}

  private final KeyUnits units;
  private final Weight weight;
  private List<Place> places = new ArrayList<>();
  private long placesBytes;
  private long stride = 1;
  private long total;

  CutSearch(KeyUnits units, Weight weight) {
    this.units = units;
    this.weight = weight;
  }

  /** In ascending order, all of them behind the start of the range; fewer than wanted where there are not so many units. */
  public static List<byte[]> find(Engine engine, KeyRange range, KeyUnits units, Weight weight, int pieces) {
    return new CutSearch(units, weight).run(engine, range, pieces);
  }

  List<byte[]> run(Engine engine, KeyRange range, int pieces) {
    walk(engine, range);
    return choose(range, pieces);
  }

  long placesBytes() { return placesBytes; }

  private void walk(Engine engine, KeyRange range) {
    byte[] unit = null;
    long unitBytes = 0;
    try (EngineCursor cursor = engine.cursor(Family.WRITE, range, ReadTier.DISK)) {
      for (boolean found = cursor.next(); found;) {
        byte[] key = cursor.key();
        byte[] start = units.startOf(key);
        if (unit == null || !Arrays.equals(unit, start)) {
          if (unit != null) add(unit, start);
          unit = start;
          unitBytes = 0;
          if (weight == Weight.UNITS) total++;
        }
        if (unitBytes >= UNIT_BYTES_READ) {
          byte[] end = units.endOf(unit);
          long restBytes = engine.approximateBytes(Family.WRITE, range.intersect(new KeyRange(key, end)));
          unitBytes = 0;
          // An estimate of 0 means that little is left, or that the engine does not estimate.
          if (restBytes > 0) {
            if (weight == Weight.BYTES) total += restBytes;
            found = range.contains(end) && cursor.seek(end);
            continue;
          }
        }
        long rowBytes = key.length + cursor.value().length;
        unitBytes += rowBytes;
        if (weight == Weight.BYTES) total += rowBytes;
        found = cursor.next();
      }
    }
  }

  private void add(byte[] before, byte[] start) {
    byte[] border = units.borderBetween(before, start);
    Place place = new Place(border == null ? start : border, total, border != null);
    Place last = places.isEmpty() ? null : places.getLast();
    if (last == null || place.before - last.before >= stride) {
      places.add(place);
      placesBytes += place.key.length;
    } else if (place.border && !last.border) {
      places.set(places.size() - 1, place);
      placesBytes += place.key.length - last.key.length;
    }
    while (places.size() > PLACES_MAX || placesBytes > PLACES_BYTES_MAX && places.size() > PLACES_MIN) thin();
  }

  private void thin() {
    List<Place> kept = new ArrayList<>();
    for (int i = 0; i + 1 < places.size(); i += 2) {
      boolean second = places.get(i + 1).border && !places.get(i).border;
      kept.add(places.get(second ? i + 1 : i));
    }
    places = kept;
    placesBytes = places.stream().mapToLong(place -> place.key.length).sum();
    // From here on as far apart as those that are left.
    stride = Math.max(2 * stride, total / places.size());
  }

  private List<byte[]> choose(KeyRange range, int pieces) {
    List<byte[]> cuts = new ArrayList<>();
    byte[] least = range.start();
    long near = Math.max(1, Math.round(total * NEAR / pieces));
    long lastBefore = -near;
    long cutsBytes = 0;
    for (int i = 1; i < pieces; i++) {
      Place best = nearest(total * i / pieces, near, least);
      // Several targets may lie in one large unit, and must not each cut off a small unit behind it.
      if (best == null || best.before - lastBefore < near) continue;
      if (!cuts.isEmpty() && cutsBytes + best.key.length > CUTS_BYTES_MAX) continue;
      cuts.add(best.key);
      cutsBytes += best.key.length;
      lastBefore = best.before;
      least = best.key;
    }
    return cuts;
  }

  /** Behind the key; the nearest border where one is near, else the nearest place. */
  private Place nearest(long target, long near, byte[] behind) {
    Place best = null;
    Place border = null;
    for (Place place : places) {
      if (Arrays.compareUnsigned(place.key, behind) <= 0) continue;
      if (best == null || distance(place, target) < distance(best, target)) best = place;
      boolean nearer = border == null || distance(place, target) < distance(border, target);
      if (place.border && distance(place, target) <= near && nearer) border = place;
    }
    return border == null ? best : border;
  }

  private static long distance(Place place, long target) { return Math.abs(place.before - target); }
}
