package io.vertikv.txn.region.apply;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.lease.KnownLeases;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.batch.RequestGroup;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a region's {@link ChangeLog} as the leases want it. It reads an entry before the applier does. Of the apply thread. */
final class ChangeRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);

  private final ChangeFormat format;
  private final AppliedState state;
  private final UnwrittenRows before;
  private final HistoryWriter history;
  private final KnownLeases known;
  private final long id;
  private volatile InheritedLogs inherited;

  ChangeRecorder(long id, ChangeFormat format, AppliedState state, InheritedLogs inherited, UnwrittenRows before,
      HistoryWriter history, KnownLeases known) {
    this.known = known;
    this.history = history;
    this.id = id;
    this.inherited = inherited;
    this.format = format;
    this.state = state;
    this.before = before;
  }

  /** False: the entry is missing in the log. @param leased the entry's notice */
  boolean record(byte[] entry, LeaseNotice leased, KeyRange region, EngineBatch out) {
    boolean ordered = RetentionLease.Kind.CHANGES.isIn(leased.kinds());
    if (!ordered && !state.leases.keep(RetentionLease.Kind.CHANGES)) return false;
    EntryParts effects = new EntryParts();
    RegionWrite.decode(entry, effects);
    if (!ordered && !state.leases.at(effects.clockMillis).keep(RetentionLease.Kind.CHANGES)) return false;
    try {
      describe(effects, region, out);
    } catch (EngineFailure damage) {
      throw damage;
    } catch (RuntimeException | StackOverflowError defect) {
      // Every replica meets the same defect, so it must end the leases and not the region.
      history.finish();
      return giveUp(defect.toString(), defect);
    }
    return history.finish() || giveUp("the disk is full", null);
  }

  private void describe(EntryParts effects, KeyRange region, EngineBatch out) {
    List<KeyRange> deleted = new ArrayList<>(effects.gaps);
    boolean isTable = !effects.gaps.isEmpty() && effects.parts.size() == 1;
    // The changes of a table are as large as the table. In a memtable they would cost a flush and compactions.
    HistoryWriter.Run run = isTable ? history.beginRun(out) : null;
    for (Part part : effects.parts.values()) {
      if (part.ts <= state.changesFloor) continue;
      deleted.addAll(part.deleted);
      CommittedWrite write = new CommittedWrite(part.ts, effects.clockMillis, region, state.settings,
          part.settings == null ? state.settings : part.settings, part.deleted, part.rows,
          new RowsBeforeEntry(before.without(deleted), part.created));
      format.describe(write, record -> {
        byte[] key = ChangeLog.key(region.start(), part.ts, state.index, part.records++);
        if (isTable) run.put(key, record);
        else history.put(key, record, out);
        state.lastChangeTs = Math.max(state.lastChangeTs, part.ts);
      });
    }
    if (isTable) run.offerAsTable(ChangeLog.ofWrite(region.start(), effects.part.ts, state.index));
  }

  private boolean giveUp(String reason, Throwable defect) {
    List<String> names = known.inForce(state.leases, state.clockMillis).all().stream()
        .filter(lease -> !lease.isUnknown() && lease.kinds().contains(RetentionLease.Kind.CHANGES))
        .map(lease -> KeyUnits.printable(lease.name().array())).toList();
    LOG.error("the changes of entry {} of region {} cannot be recorded: {}. The leases {} lose all changes up to it, "
        + "so their consumers get TOOOLD, and the next backup is a full one", state.index, id, reason, names, defect);
    return false;
  }

  /** Drops the changes up to and with the timestamp. */
  void dropUpTo(long ts, KeyRange region, EngineBatch out) {
    if (ts <= state.changesFloor) return;
    if (state.lastChangeTs > state.changesFloor) {
      for (byte[] start : inherited.starts(region))
        out.deleteRange(Family.HISTORY, ChangeLog.between(start, state.changesFloor, ts));
      inherit(inherited.after(ts), out);
    }
    state.changesFloor = ts;
    if (state.lastChangeTs <= ts) state.lastChangeTs = 0;
  }

  /** Any thread. */
  InheritedLogs inherited() { return inherited; }

  void inherit(InheritedLogs now, EngineBatch out) {
    if (now.equals(inherited)) return;
    inherited = now;
    now.put(id, out);
  }

  /** The logs of both regions are complete from the higher of their floors on. */
  void takeOver(LoadedRegion right, KeyRange own, EngineBatch out) {
    AppliedState other = right.applied();
    KeyRange range = right.record().range();
    dropUpTo(other.changesFloor, own, out);
    if (other.lastChangeTs <= other.changesFloor) return;
    for (byte[] start : right.logs().starts(range))
      out.deleteRange(Family.HISTORY, ChangeLog.between(start, other.changesFloor, state.changesFloor));
    inherit(inherited.with(right.logs(), range.start(), other.lastChangeTs).after(state.changesFloor), out);
    state.lastChangeTs = Math.max(state.lastChangeTs, inherited.greatestTs());
  }

  /** Answers for the rows that an entry creates without a look-up, which would search all levels of the engine. */
  private static final class RowsBeforeEntry implements CommittedWrite.Rows {
    private final CommittedWrite.Rows stored;
    private final List<byte[]> created;
    /** Null until the first read. Most entries are described without one. */
    private Set<Bytes> absent;

    RowsBeforeEntry(CommittedWrite.Rows stored, List<byte[]> created) {
      this.stored = stored;
      this.created = created;
    }

    @Override
    public byte[] get(byte[] key) {
      if (absent == null) absent = created.stream().map(Bytes::of).collect(Collectors.toSet());
      return absent.contains(Bytes.of(key)) ? null : stored.get(key);
    }

    @Override
    public Cursor scan(KeyRange range, Direction direction) { return stored.scan(range, direction); }
  }

  /** What an entry writes at one timestamp. */
  private static final class Part {
    final long ts;
    final List<KeyRange> deleted = new ArrayList<>(0);
    final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    /** The keys of those rows that the region did not have before the entry. */
    final List<byte[]> created = new ArrayList<>(0);
    SharedSettings settings;
    long records;

    Part(long ts) { this.ts = ts; }
  }

  private static final class EntryParts implements RegionWrite.Visitor {
    final Map<Long, Part> parts = new TreeMap<>();
    /** The ranges that the entry declares empty. They are not read, which saves a look-up for each row. */
    final List<KeyRange> gaps = new ArrayList<>(0);
    long clockMillis;
    private long entryTs;
    private Part part;

    @Override
    public void begin(long commitTs, long clock, KeptHistory kept) {
      entryTs = commitTs;
      clockMillis = clock;
      asOf(0);
    }

    @Override
    public void asOf(long commitTs) { part = parts.computeIfAbsent(commitTs == 0 ? entryTs : commitTs, Part::new); }

    @Override
    public void put(Span key, Span value) { part.rows.put(key.toByteArray(), value.toByteArray()); }

    @Override
    public void create(Span key, Span value) {
      part.created.add(key.toByteArray());
      part.rows.put(part.created.getLast(), value.toByteArray());
    }

    @Override
    public void delete(Span key) { part.rows.put(key.toByteArray(), null); }

    @Override
    public void deleteRange(KeyRange range) { part.deleted.add(range); }

    @Override
    public void settle(SharedSettings settings) { part.settings = settings; }

    @Override
    public void fills(KeyRange gap) { gaps.add(gap); }

    @Override
    public void regionVersion(long version) {}

    @Override
    public void requests(List<RequestGroup> done, Span encoded) {}

    @Override
    public void count(int counter, long delta) {}

    @Override
    public void remind(byte[] key, long oldDueMillis, long newDueMillis) {}

    @Override
    public void retain(RetentionLeases leases) {}
  }
}
