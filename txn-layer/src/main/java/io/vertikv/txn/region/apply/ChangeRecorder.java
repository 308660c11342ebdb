package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.batch.RequestGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a region's {@link ChangeLog} as its leases want it. It reads an entry before the applier does. Of the apply thread. */
final class ChangeRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);

  private final ChangeFormat format;
  private final AppliedState state;
  private final UnwrittenRows before;
  private final long id;
  private volatile InheritedLogs inherited;

  ChangeRecorder(long id, ChangeFormat format, AppliedState state, InheritedLogs inherited, UnwrittenRows before) {
    this.id = id;
    this.inherited = inherited;
    this.format = format;
    this.state = state;
    this.before = before;
  }

  /** False: the entry is missing in the log. */
  boolean record(byte[] entry, KeyRange region, EngineBatch out) {
    if (!state.leases.keep(RetentionLease.Kind.CHANGES)) return false;
    EntryParts effects = new EntryParts();
    RegionWrite.decode(entry, effects);
    if (!state.leases.at(effects.clockMillis).keep(RetentionLease.Kind.CHANGES)) return false;
    before.catchUp(out, region);
    List<KeyRange> deleted = new ArrayList<>(0);
    for (Part part : effects.parts.values()) {
      if (part.ts <= state.changesFloor) continue;
      deleted.addAll(part.deleted);
      byte[] described = describe(new CommittedWrite(part.ts, effects.clockMillis, region, state.settings,
          part.settings == null ? state.settings : part.settings, part.deleted, part.rows, before.without(deleted)));
      if (described == null) return false;
      if (described.length == 0) continue;
      out.put(Family.HISTORY, ChangeLog.key(region.start(), part.ts, state.index), described);
      state.lastChangeTs = Math.max(state.lastChangeTs, part.ts);
    }
    return true;
  }

  /** Null: it has a defect. That would meet every replica, so it must cost the readers their place and not the region its life. */
  private byte[] describe(CommittedWrite write) {
    try {
      return format.describe(write);
    } catch (EngineFailure damage) {
      throw damage;
    } catch (RuntimeException defect) {
      LOG.error("the changes of entry {} cannot be logged: their consumers have to start over", state.index,
          defect);
      return null;
    }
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

  /** What an entry writes at one timestamp. */
  private static final class Part {
    final long ts;
    final List<KeyRange> deleted = new ArrayList<>(0);
    final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    SharedSettings settings;

    Part(long ts) { this.ts = ts; }
  }

  private static final class EntryParts implements RegionWrite.Visitor {
    final Map<Long, Part> parts = new TreeMap<>();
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
    public void delete(Span key) { part.rows.put(key.toByteArray(), null); }

    @Override
    public void deleteRange(KeyRange range) { part.deleted.add(range); }

    @Override
    public void settle(SharedSettings settings) { part.settings = settings; }

    @Override
    public void regionVersion(long version) {}

    @Override
    public void requests(List<RequestGroup> done) {}

    @Override
    public void count(int counter, long delta) {}

    @Override
    public void remind(byte[] key, long oldDueMillis, long newDueMillis) {}

    @Override
    public void retain(RetentionLeases leases) {}
  }
}
