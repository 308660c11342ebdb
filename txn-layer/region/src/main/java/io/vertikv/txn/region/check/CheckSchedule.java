package io.vertikv.txn.region.check;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * When regions are checked in the background. Each has a fixed time within the interval, derived from its id, so the
 * checks are spread out and all stores agree on them. From that time on, each store counts the region as due until its
 * replica has been read, so a new leader makes up for the old one. The engine records how far the store has come, so a
 * restart makes up for the time in between. A region that needs no comparison at its time waits for the next interval, and
 * changed regions come before the others. Used only on the home loop.
 *
 * <pre>
 * META k    version u8 = 1 | ms u64: the regions that were led here and due up to this time are checked
 * </pre>
 */
final class CheckSchedule {
  private static final byte[] KEY = {'k'};
  private static final int VERSION = 1;
  /** A new store waits this part of the interval, and so does a region that was not found equal. */
  static final int DELAY_PART = 24;
  /** The due regions are collected so many times in an interval: once a minute if that is a day. */
  private static final int COLLECTIONS = 1_440;
  /** The most due regions of which one call asks whether they are led here. */
  private static final int TRIED_MAX = 1_000;
  /** 2^64 divided by the golden ratio: its multiples spread consecutive ids evenly. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;
  private final CheckRecords records;
  private final LongFunction<ComparedRegions.Need> needs;
  private final long intervalMillis;
  /** By region: since when. */
  private final SortedMap<Long, Long> due = new TreeMap<>();
  /** The due regions that have not changed. They rank as if they were due one interval later. */
  private final Set<Long> unchanged = new HashSet<>();
  /** The regions that were due at the last collection, the longest due first. */
  private final Queue<Long> queue = new ArrayDeque<>();
  private long collectedMillis;
  /** The times up to this one are in {@link #due}; 0: the store has never run the schedule. */
  private long seenMillis;

  /** Blocks. */
  CheckSchedule(CheckRecords records, long intervalMillis, LongFunction<ComparedRegions.Need> needs) {
    this.records = records;
    this.needs = needs;
    this.intervalMillis = intervalMillis;
    byte[] record = records.engine().get(Family.META, KEY, ReadTier.DISK);
    if (record == null) return;
    ByteReader in = new ByteReader(record);
    if (in.u8() != VERSION) throw new MalformedBytes("a schedule of checks of an unknown version");
    seenMillis = in.u64();
    in.expectEnd();
  }

  /** Of the store's regions that it leads, the one that has been due the longest; 0: none is due. */
  long next(long nowMillis, Supplier<Set<Long>> regions, LongPredicate leads) {
    if (Math.abs(nowMillis - collectedMillis) >= intervalMillis / COLLECTIONS) collect(nowMillis, regions.get());
    for (int left = Math.min(queue.size(), TRIED_MAX); left > 0; left--) {
      long region = queue.remove();
      if (due.getOrDefault(region, Long.MAX_VALUE) > nowMillis) continue;
      if (leads.test(region)) return region;
      queue.add(region);
    }
    return 0;
  }

  private void collect(long nowMillis, Set<Long> regions) {
    collectedMillis = nowMillis;
    // The second case is a clock that was ahead.
    if (seenMillis == 0 || seenMillis > nowMillis + intervalMillis) {
      seenMillis = nowMillis + intervalMillis / DELAY_PART;
      due.clear();
      save(seenMillis);
    }
    due.keySet().retainAll(regions);
    // A retry may have been scheduled by a clock that was ahead only between two collections.
    due.replaceAll((_, since) -> Math.min(since, nowMillis + intervalMillis / DELAY_PART));
    unchanged.retainAll(due.keySet());
    for (long region : regions) {
      long offset = Math.unsignedMultiplyHigh(region * SPREAD, intervalMillis);
      long last = nowMillis - Math.floorMod(nowMillis - offset, intervalMillis);
      ComparedRegions.Need need = last > seenMillis ? needs.apply(region) : ComparedRegions.Need.NONE;
      if (need != ComparedRegions.Need.NONE) due.putIfAbsent(region, last);
      if (need == ComparedRegions.Need.AGED) unchanged.add(region);
    }
    seenMillis = Math.max(seenMillis, nowMillis);
    queue.clear();
    due.entrySet().stream().filter(each -> each.getValue() <= nowMillis)
        .sorted(Comparator
            .comparingLong(each -> each.getValue() + (unchanged.contains(each.getKey()) ? intervalMillis : 0)))
        .map(Map.Entry::getKey).forEachOrdered(queue::add);
  }

  /** The store's replica has been read, for a check by any store. Only a check that {@link #next} chose is recorded. */
  void wasRead(long region, boolean chosen) {
    Long since = due.remove(region);
    if (since != null && chosen) save(since);
  }

  void retry(long region, long nowMillis) {
    if (intervalMillis > 0) due.put(region, nowMillis + intervalMillis / DELAY_PART);
  }

  private void save(long millis) {
    records.write(new EngineBatch().put(Family.META, KEY, new ByteWriter().u8(VERSION).u64(millis).toByteArray()));
  }
}
