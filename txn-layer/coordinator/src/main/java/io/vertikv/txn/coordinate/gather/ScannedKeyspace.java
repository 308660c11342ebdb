package io.vertikv.txn.coordinate.gather;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.action.RegionScan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What a transaction has seen of the key space as a whole: first keys of units, page by page, and what regions have counted. Each page says where
 * it ends, and each region what it is, so that splits meanwhile neither hide a unit nor show it twice. What is missing is {@link #missing}, and the
 * operation continues or runs again once {@code ScanPhase} has brought it.
 */
public final class ScannedKeyspace {
  private static final int ANY_COUNTER = 0;
  private static final int READ_AHEAD_MAX = 256;

  /** A region that the transaction has closed: as long as that lasts, all that was seen of it is still so. */
  public static final class Region {
    public final KeyRange range;
    public final long closedSince;
    private final Map<Integer, Long> counts = new HashMap<>();
    /** By the last run. */
    private boolean touched;
    /** The last run has used its keys or counts, and not only its range. */
    private boolean read;

    private Region(KeyRange range, long closedSince) {
      this.range = range;
      this.closedSince = closedSince;
    }
  }

  /**
   * @param counter or {@link RegionScan#NO_COUNTER}: units are missing
   */
  public record Missing(KeyRange range, int counter) {}

  private record Page(KeyRange range, List<RegionScan.Head> heads, Region region) {
    /** Of the first unit from this key on. */
    int indexOf(byte[] key) {
      int at = Collections.binarySearch(heads, new RegionScan.Head(key, key),
          Comparator.comparing(RegionScan.Head::unit, Arrays::compareUnsigned));
      return at >= 0 ? at : -at - 1;
    }
  }

  private final List<Region> regions = new ArrayList<>();
  /** The latest, by their starts. */
  private final NavigableMap<byte[], Region> byStart = new TreeMap<>(Arrays::compareUnsigned);
  private final NavigableMap<byte[], Page> pages = new TreeMap<>(Arrays::compareUnsigned);
  private final Runnable fetch;
  private Missing missing;
  private long bytes;
  /** The unit after those that were last read ahead, and how many those were. */
  private byte[] expected;
  private int readAhead;

  /** @param fetch returns once some of what is {@link #missing} has been brought, or throws */
  ScannedKeyspace(Runnable fetch) {
    this.fetch = fetch;
  }

  /** For another run. */
  public void begin() {
    missing = null;
    for (Region region : regions) {
      region.touched = false;
      region.read = false;
    }
  }

  /** What the last run has missed; null: nothing. */
  public Missing missing() { return missing; }

  /** What the last run rests on. */
  public List<Region> touched() {
    return regions.stream().filter(region -> region.touched).toList();
  }

  /** The region that the last run rests on and that has this key; null: there is none. */
  Region touchedWith(byte[] key) {
    Region region = regionOf(key);
    return region != null && region.touched ? region : null;
  }

  /** Null: it is not closed. */
  public Region regionOf(byte[] key) {
    Map.Entry<byte[], Region> before = byStart.floorEntry(key);
    return before != null && before.getValue().range.contains(key) ? before.getValue() : null;
  }

  /**
   * The region of a closure, if the last run has used only its range; else null. A region that has merged since is another one with
   * the same start, and must not pass for it.
   */
  public Region unread(byte[] key, long closedSince) {
    Region region = regionOf(key);
    return region != null && region.closedSince == closedSince && !region.read ? region : null;
  }

  /** True when nobody need be asked for what is wanted from this key on. */
  public boolean knows(byte[] from, int counter) {
    if (counter == RegionScan.NO_COUNTER) return pageOf(from) != null;
    Region region = regionOf(from);
    return region != null && region.counts.containsKey(counter);
  }

  private Page pageOf(byte[] key) {
    Map.Entry<byte[], Page> before = pages.floorEntry(key);
    return before != null && before.getValue().range.contains(key) ? before.getValue() : null;
  }

  public void learn(RegionScan regionScan) {
    Region region = byStart.get(regionScan.region().start());
    if (region == null || region.closedSince != regionScan.closedSince()) {
      region = new Region(regionScan.region(), regionScan.closedSince());
      regions.add(region);
      byStart.put(region.range.start(), region);
    }
    RegionScan.Query wish = regionScan.wish();
    if (wish.counter() != RegionScan.NO_COUNTER) region.counts.put(wish.counter(), regionScan.count());
    if (!wish.units()) return;
    pages.put(wish.range().start(), new Page(regionScan.page(), regionScan.heads(), region));
    for (RegionScan.Head head : regionScan.heads()) bytes += head.unit().length + head.outline().length;
  }

  public long bytes() { return bytes; }

  private void miss(byte[] from, byte[] until, int counter) {
    missing = new Missing(new KeyRange(from, until), counter);
    fetch.run();
    missing = null;
  }

  /** The scanned units to read together with this one: more and more while the operation reads them in their order. */
  List<byte[]> readAhead(byte[] unit) {
    Page page = pageOf(unit);
    if (page == null) return List.of();
    readAhead = Arrays.equals(unit, expected) || Arrays.equals(page.range.start(), expected)
        ? Math.min(READ_AHEAD_MAX, 2 * readAhead + 1)
        : 0;
    int from = page.indexOf(Arrays.copyOf(unit, unit.length + 1));
    int until = Math.min(page.heads.size(), from + readAhead);
    expected = until < page.heads.size() ? page.heads.get(until).unit() : page.range.end();
    return page.heads.subList(from, until).stream().map(RegionScan.Head::unit).toList();
  }

  /** The transaction rests on every region there is. */
  public void all() {
    touchAll(ANY_COUNTER, false);
  }

  /** Over all regions. */
  public long count(int counter) {
    return touchAll(counter, true);
  }

  private long touchAll(int counter, boolean reads) {
    long sum = 0;
    byte[] from = KeyRange.ALL.start();
    while (true) {
      while (!knows(from, counter)) miss(from, KeyRange.ALL.end(), counter);
      Region region = regionOf(from);
      region.touched = true;
      region.read |= reads;
      sum += region.counts.get(counter);
      if (region.range.unbounded()) return sum;
      from = region.range.end();
    }
  }

  /** First keys of units, with the outlines of their values. */
  public Cursor scan(KeyRange range) {
    return new Walk(range);
  }

  private final class Walk implements Cursor {
    private final KeyRange range;
    /** Where the next page begins. */
    private byte[] from;
    private Page page;
    private int at;

    Walk(KeyRange range) {
      this.range = range;
      this.from = range.start();
    }

    @Override
    public boolean next() {
      at++;
      while (page == null || at >= page.heads.size()) {
        boolean over = page != null && page.range.unbounded() || !range.contains(from);
        if (over) return false;
        turn();
      }
      return range.contains(key());
    }

    private void turn() {
      while (pageOf(from) == null) miss(from, range.end(), RegionScan.NO_COUNTER);
      page = pageOf(from);
      page.region.touched = true;
      page.region.read = true;
      at = page.indexOf(from);
      from = page.range.end();
    }

    @Override
    public byte[] key() { return page.heads.get(at).unit(); }

    @Override
    public byte[] value() { return page.heads.get(at).outline(); }

    @Override
    public void close() {}
  }
}
