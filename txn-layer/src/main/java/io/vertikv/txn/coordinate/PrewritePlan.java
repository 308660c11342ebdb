package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.RegionWideChange;
import io.vertikv.txn.action.TransactionRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What an operation has touched and written, cut by regions: one {@link Prewrite} for each, the first of them the primary. What is counted is
 * counted there: of counters only the sum over all regions means anything. A plan may also be for several transactions that share no unit and have closed
 * no region ({@link PrewriteGroups}).
 */
final class PrewritePlan {
  private final Coordinator home;
  private final List<GatheredTx> all;
  /** The first, and the only one if it has closed regions. */
  private final GatheredTx tx;
  private final TransactionId locker;
  private final TransactionId id;

  /** @param id of the records */
  PrewritePlan(Coordinator home, List<GatheredTx> all, TransactionId locker, TransactionId id) {
    this.home = home;
    this.all = all;
    this.tx = all.getFirst();
    this.locker = locker;
    this.id = id;
  }

  /** One region's. */
  private static final class Part {
    final byte[] key;
    final List<GatheredTx.Unit> units;
    /** Of the region, when the operation has gone through it; 0: it has not. */
    final long closedSince;
    final RegionWideChange clearance;
    final List<WatchedRange> ranges = new ArrayList<>(0);
    final List<Effects.Write> writes = new ArrayList<>();
    final List<Effects.Reminder> reminders = new ArrayList<>();

    Part(byte[] key, List<GatheredTx.Unit> units, long closedSince, RegionWideChange clearance) {
      this.clearance = clearance;
      this.key = key;
      this.units = units;
      this.closedSince = closedSince;
    }

    boolean writes() {
      for (GatheredTx.Unit unit : units) if (unit.written) return true;
      return false;
    }
  }

  List<Prewrite> prewrites() {
    List<Part> parts = cut();
    beginWithWriter(parts);
    Map<Bytes, Part> byUnit = new HashMap<>();
    for (Part part : parts) for (GatheredTx.Unit unit : part.units) byUnit.put(Bytes.of(unit.start), part);
    for (GatheredTx each : all) distribute(each, byUnit);
    return prewrites(parts);
  }

  private void distribute(GatheredTx from, Map<Bytes, Part> byUnit) {
    for (OverlayCursor.Entry entry : from.written()) {
      partOf(entry.key(), byUnit).writes.add(new Effects.Write(entry.key(), entry.value()));
    }
    for (BufferedTx.Reminder reminder : from.reminders()) {
      partOf(reminder.key(), byUnit).reminders
          .add(new Effects.Reminder(reminder.key(), reminder.oldDueMillis(), reminder.newDueMillis()));
    }
  }

  /** What lies in a region that the operation has gone through goes there in one part, and it has one even when it has nothing. */
  private List<Part> cut() {
    List<Part> parts = new ArrayList<>();
    List<GatheredTx.Unit> elsewhere = new ArrayList<>();
    Map<ScannedKeyspace.Region, List<GatheredTx.Unit>> through = new LinkedHashMap<>();
    for (ScannedKeyspace.Region region : tx.regions()) through.put(region, new ArrayList<>());
    for (GatheredTx each : all) {
      for (GatheredTx.Unit unit : each.touched()) through.getOrDefault(each.regionOf(unit), elsewhere).add(unit);
    }
    through.forEach((region, units) -> {
      // What is agreed on may rest on a key beside which no transaction can be remembered.
      byte[] place = units.isEmpty() || tx.settled() != null
          ? home.units().possibleIn(region.range)
          : units.getFirst().start;
      // Where no unit can be nobody writes.
      if (place != null) parts.add(new Part(record(place), units, region.closedSince, tx.clearanceOf(region.range)));
    });
    for (List<Read> reads : home.byRegion(reads(elsewhere), Read::place)) {
      Part part = new Part(record(reads.getFirst().place()), new ArrayList<>(reads.size()), 0, RegionWideChange.NONE);
      for (Read read : reads) {
        if (read.unit() != null) part.units.add(read.unit());
        else part.ranges.add(read.range());
      }
      parts.add(part);
    }
    return parts;
  }

  /** A unit or a range. @param place the first key of a unit beside which a record can lie */
  private record Read(byte[] place, GatheredTx.Unit unit, WatchedRange range) {}

  /** A range whose region has been split since needs no cutting: its prewrite fails, and it is read again in parts. */
  private List<Read> reads(List<GatheredTx.Unit> units) {
    List<Read> reads = new ArrayList<>(units.size());
    for (GatheredTx.Unit unit : units) reads.add(new Read(unit.start, unit, null));
    if (tx.ranges() == null) return reads;
    for (RangeReads.Span span : tx.ranges().spans()) {
      for (WatchedRange part : span.parts) {
        byte[] place = home.units().possibleIn(part.range());
        if (place != null) reads.add(new Read(place, null, part));
      }
    }
    return reads;
  }

  /**
   * The primary counts for all. Where it changes a key, whoever wants the region's counters waits until it is committed; where it has only read,
   * nobody would, and a client could miss what it was told is done.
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
    long uniqueId = all.stream().mapToLong(GatheredTx::lastUniqueId).max().orElseThrow();
    for (Part part : parts) {
      boolean decides = part.key == primary;
      Effects effects = new Effects(part.writes, part.reminders, decides ? counts() : List.of(), uniqueId,
          part.clearance);
      List<Held> held = new ArrayList<>(part.units.size());
      List<Prewrite.Expected> expected = new ArrayList<>(part.units.size());
      for (GatheredTx.Unit unit : part.units) {
        held.add(new Held(unit.start, unit.written));
        expected.add(unit.assumed ? Prewrite.Expected.NOT_READ : new Prewrite.Expected(unit.there(), unit.commitTs));
      }
      TransactionRecord record = TransactionRecord.prepared(decides ? new byte[0] : primary,
          decides ? others : List.of(), held, effects);
      if (tx.ranges() != null) {
        Prewrite.Open open = new Prewrite.Open(parts.size() == 1, tx.asOf(), part.ranges);
        prewrites.add(Prewrite.of(open, locker, part.key, record, expected));
        continue;
      }
      prewrites.add(expected.contains(Prewrite.Expected.NOT_READ)
          ? Prewrite.blind(locker, part.key, record, expected, home.units())
          : new Prewrite(locker, part.closedSince, part.key,
              part.closedSince == 0 ? record : record.restingOnAll(), expected));
    }
    return prewrites;
  }

  private List<Effects.Count> counts() {
    List<Effects.Count> counts = new ArrayList<>();
    for (GatheredTx each : all) {
      // Only the regions know which units of a blind transaction are new.
      if (each.isBlind()) continue;
      long[] deltas = each.counts();
      for (int i = 0; i < deltas.length; i++) if (deltas[i] != 0) counts.add(new Effects.Count(i, deltas[i]));
    }
    return counts;
  }
}
