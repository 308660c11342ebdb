package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Announcement;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.Version;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.RegionWideChange;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.gather.RangeReads;
import io.vertikv.txn.coordinate.gather.ScannedKeyspace;
import io.vertikv.txn.coordinate.step.CommitPhase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What an operation has touched and written, cut by regions: one {@link Prewrite} for each, the first of them the primary.
 * A key is counted in its own region, because a flush resets the counters of each region at another moment.
 */
final class PrewritePlan {
  private final Coordinator home;
  private final GatheredTx tx;
  private final TransactionId locker;
  private final TransactionId id;
  private final Function<GatheredUnit, CommitPhase.Part> holderOf;

  /** @param id of the records */
  PrewritePlan(Coordinator home, GatheredTx tx, TransactionId locker, TransactionId id,
      Function<GatheredUnit, CommitPhase.Part> holderOf) {
    this.home = home;
    this.tx = tx;
    this.locker = locker;
    this.id = id;
    this.holderOf = holderOf;
  }

  /** One region's. */
  private static final class Part {
    final byte[] key;
    final List<GatheredUnit> units;
    /** Of the region, when the operation has gone through it; 0: it has not. */
    final long closedSince;
    final RegionWideChange clearance;
    final List<WatchedRange> ranges = new ArrayList<>(0);
    final List<DelegatedCommand> delegated = new ArrayList<>(0);
    final List<Effects.Write> writes = new ArrayList<>();
    final List<BufferedTx.Reminder> reminders = new ArrayList<>();
    /** The deltas by counter. */
    final Map<Integer, Long> counts = new TreeMap<>();

    Part(byte[] key, List<GatheredUnit> units, long closedSince, RegionWideChange clearance) {
      this.clearance = clearance;
      this.key = key;
      this.units = units;
      this.closedSince = closedSince;
    }

    boolean writes() {
      for (GatheredUnit unit : units) if (unit.written) return true;
      return false;
    }

    List<UnitCondition> conditions() {
      return units.stream().map(unit -> unit.condition).filter(Objects::nonNull).toList();
    }

    void count(int counter, long delta) { counts.merge(counter, delta, Long::sum); }

    List<Effects.Count> changedCounts() {
      List<Effects.Count> changed = new ArrayList<>(counts.size());
      counts.forEach((counter, delta) -> {
        if (delta != 0) changed.add(new Effects.Count(counter, delta));
      });
      return changed;
    }
  }

  List<Prewrite> prewrites() {
    List<Part> parts = cut();
    beginWithWriter(parts);
    Map<Bytes, Part> byUnit = new HashMap<>();
    for (Part part : parts) for (GatheredUnit unit : part.units) byUnit.put(Bytes.of(unit.start), part);
    distribute(byUnit);
    // Only the regions know which units of a blind transaction are new.
    if (!tx.access().isBlind()) distributeCounts(parts.getFirst(), byUnit);
    return prewrites(parts);
  }

  private void distribute(Map<Bytes, Part> byUnit) {
    for (Effects.Write write : Effects.writesOf(tx, home.units())) partOf(write.key(), byUnit).writes.add(write);
    for (BufferedTx.Reminder reminder : tx.reminders()) partOf(reminder.key(), byUnit).reminders.add(reminder);
  }

  private void distributeCounts(Part primary, Map<Bytes, Part> byUnit) {
    long[] withoutKey = tx.counts().clone();
    for (GatheredTx.KeyCount count : tx.keyCounts()) {
      partOf(count.key(), byUnit).count(count.counter(), count.delta());
      withoutKey[count.counter()] -= count.delta();
    }
    for (int i = 0; i < withoutKey.length; i++) if (withoutKey[i] != 0) primary.count(i, withoutKey[i]);
  }

  /** What lies in a region that the operation has gone through goes there in one part, and it has one even when it has nothing. */
  private List<Part> cut() {
    List<Part> parts = new ArrayList<>();
    List<GatheredUnit> elsewhere = new ArrayList<>();
    Map<ScannedKeyspace.Region, List<GatheredUnit>> through = new LinkedHashMap<>();
    for (ScannedKeyspace.Region region : tx.regions()) through.put(region, new ArrayList<>());
    for (GatheredUnit unit : tx.known().toHold()) through.getOrDefault(tx.regionOf(unit), elsewhere).add(unit);
    through.forEach((region, units) -> {
      byte[] place = units.isEmpty() ? home.units().possibleIn(region.range) : units.getFirst().start;
      // Where no unit can be nobody writes.
      if (place != null) parts.add(new Part(record(place), units, region.closedSince, tx.clearanceOf(region.range)));
    });
    // Without a route, a range and the unit at its start come in two groups. As two parts they would share a record, and the region
    // would take the second for a repetition of the first.
    Map<Bytes, Part> byRecord = new LinkedHashMap<>();
    for (List<Read> reads : home.byRegion(reads(elsewhere), Read::place)) {
      Part part = byRecord.computeIfAbsent(Bytes.of(record(reads.getFirst().place())),
          key -> new Part(key.array(), new ArrayList<>(reads.size()), 0, RegionWideChange.NONE));
      for (Read read : reads) {
        if (read.unit() != null) part.units.add(read.unit());
        else if (read.command() != null) part.delegated.add(read.command());
        else part.ranges.add(read.range());
      }
    }
    parts.addAll(byRecord.values());
    return parts;
  }

  /** A unit, a range or a delegated command. @param place the first key of a unit beside which a record can lie */
  private record Read(byte[] place, GatheredUnit unit, WatchedRange range, DelegatedCommand command) {}

  /** A range whose region has been split since needs no cutting: its prewrite fails, and it is read again in parts. */
  private List<Read> reads(List<GatheredUnit> units) {
    List<Read> reads = new ArrayList<>(units.size() + tx.delegated().size());
    for (GatheredUnit unit : units) reads.add(new Read(unit.start, unit, null, null));
    for (DelegatedCommand command : tx.delegated()) reads.add(new Read(command.unit(), null, null, command));
    if (tx.ranges() == null) return reads;
    for (RangeReads.Span span : tx.ranges().spans()) {
      for (WatchedRange part : span.parts) {
        byte[] place = home.units().possibleIn(part.range());
        if (place != null) reads.add(new Read(place, null, part, null));
      }
    }
    return reads;
  }

  /**
   * The primary takes the counts that belong to no key. A read of a region's counters waits for a transaction that changes a key
   * there. It would not wait for one that has only read there, and a client could miss what it was told is done.
   */
  private static void beginWithWriter(List<Part> parts) {
    for (int i = 0; i < parts.size(); i++) {
      if (!parts.get(i).writes()) continue;
      parts.addFirst(parts.remove(i));
      return;
    }
  }

  private byte[] record(byte[] unit) { return home.units().record(unit, id.toByteArray()); }

  private Part partOf(byte[] key, Map<Bytes, Part> byUnit) {
    return byUnit.get(Bytes.of(home.units().startOf(key)));
  }

  private List<Prewrite> prewrites(List<Part> parts) {
    byte[] primary = parts.getFirst().key;
    List<byte[]> others = parts.subList(1, parts.size()).stream().map(part -> part.key).toList();
    List<Prewrite> prewrites = new ArrayList<>(parts.size());
    long uniqueId = tx.clock().lastUniqueId();
    for (Part part : parts) {
      boolean decides = part.key == primary;
      Effects effects = new Effects(part.writes, part.reminders, part.changedCounts(), uniqueId, part.clearance);
      List<Held> held = new ArrayList<>(part.units.size());
      List<Prewrite.Expected> expected = new ArrayList<>(part.units.size());
      List<byte[]> predecessors = new ArrayList<>(0);
      for (GatheredUnit unit : part.units) {
        held.add(new Held(unit.start, unit.written));
        expected.add(expected(unit, predecessors));
      }
      TransactionRecord record = TransactionRecord.prepared(decides ? new byte[0] : primary,
          decides ? others : List.of(), held, effects);
      if (tx.ranges() != null) {
        // A commit at once would free the units before the announcements are delivered, and its region does not know the client.
        boolean atOnce = parts.size() == 1 && Announcement.lastOf(tx.following()) == null && tx.origin() == null;
        Prewrite.Open open = new Prewrite.Open(atOnce, tx.clock().asOf(), part.ranges, tx.clock().deadlineMillis(),
            part.conditions());
        prewrites.add(Prewrite.of(open, locker, part.key, record, expected).before(tx.writeDeadlines()));
        continue;
      }
      Prewrite prewrite = expected.contains(Prewrite.Expected.NOT_READ)
          ? Prewrite.blind(locker, part.key, record, expected, home.units())
          : new Prewrite(locker, part.closedSince, part.key,
              part.closedSince == 0 ? record : record.restingOnAll(), expected);
      if (!part.delegated.isEmpty()) prewrite.running(part.delegated, home.units());
      prewrites.add(prewrite.after(predecessors).until(tx.clock().deadlineMillis()).before(tx.writeDeadlines()));
    }
    return prewrites;
  }

  /** Adds the records that the region must have applied before it checks this unit. */
  private Prewrite.Expected expected(GatheredUnit unit, List<byte[]> predecessors) {
    CommitPhase.Part holder = holderOf.apply(unit);
    if (holder != null) indexIn(predecessors, holder);
    if (unit.assumed || (unit.condition != null && unit.reading == 0)) return Prewrite.Expected.NOT_READ;
    if (unit.mustStayAbsent) return Prewrite.Expected.stayedAbsent(unit.absentVersion);
    if (unit.commitTs() != Version.UNDECIDED) return new Prewrite.Expected(unit.there(), unit.commitTs());
    return Prewrite.Expected.writtenBy(indexIn(predecessors, unit.writer()));
  }

  private static int indexIn(List<byte[]> records, CommitPhase.Part part) {
    for (int i = 0; i < records.size(); i++) if (Arrays.equals(records.get(i), part.record)) return i;
    records.add(part.record);
    return records.size() - 1;
  }
}
