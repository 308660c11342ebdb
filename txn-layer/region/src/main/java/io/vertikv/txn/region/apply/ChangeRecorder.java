package io.vertikv.txn.region.apply;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.Postponement;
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
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a region's {@link ChangeLog} as the leases want it. It reads an entry before the applier does. Of the apply thread.
 *
 * <p>A small entry can have changes of any size: a longer retention shows all old samples of a series again. Only the description finds that
 * out, so it runs with a {@link DescriptionBudget}. If that is not enough, the entry is postponed, and another thread describes it from the
 * start. The records are the same either way.
 */
final class ChangeRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);
  /** An ordinary description reads the old form of each row and emits the new one, so the budget grows with the entry. */
  private static final int DESCRIBED_PER_ENTRY_BYTE = 8;

  /** What has become of an entry's changes. */
  enum Outcome { LOGGED, MISSING, POSTPONED }

  @FunctionalInterface
  private interface RecordSink {
    void put(long ts, byte[] key, byte[] record);
  }

  private final ChangeFormat format;
  private final AppliedState state;
  private final UnwrittenRows before;
  private final HistoryWriter history;
  private final KnownLeases known;
  private final long id;
  private final Engine engine;
  private final long describedBytesMax;
  private volatile InheritedLogs inherited;
  /** Null: no entry is postponed. */
  private LongDescription postponed;

  ChangeRecorder(long id, ChangeFormat format, AppliedState state, InheritedLogs inherited, Engine engine,
      UnwrittenRows before, HistoryWriter history, KnownLeases known, long describedBytesMax) {
    this.engine = engine;
    this.describedBytesMax = describedBytesMax;
    this.known = known;
    this.history = history;
    this.id = id;
    this.inherited = inherited;
    this.format = format;
    this.state = state;
    this.before = before;
  }

  /** @param leased the entry's notice */
  Outcome record(byte[] entry, LeaseNotice leased, KeyRange region, EngineBatch out, boolean mayPostpone) {
    if (postponed != null) return takePrepared();
    boolean ordered = RetentionLease.Kind.CHANGES.isIn(leased.kinds());
    if (!ordered && !state.leases.keep(RetentionLease.Kind.CHANGES)) return Outcome.MISSING;
    EntryParts effects = EntryParts.of(entry);
    if (!ordered && !state.leases.at(effects.clockMillis).keep(RetentionLease.Kind.CHANGES)) return Outcome.MISSING;
    DescriptionBudget budget = DescriptionBudget
        .of(mayPostpone ? describedBytesMax + (long) DESCRIBED_PER_ENTRY_BYTE * entry.length : Long.MAX_VALUE);
    int sizeBytes = out.sizeBytes();
    int count = out.count();
    long lastChangeTs = state.lastChangeTs;
    Throwable failure = failureOf(() -> describeInto(out, effects, region, budget));
    if (!budget.isExhausted()) return outcome(failure, failure instanceof EngineFailure || history.finish());
    history.finish();
    if (out.count() > count) out.cutBack(sizeBytes, count);
    // The state is stored as that of the entry before, and must be the same on replicas that have stopped elsewhere.
    state.lastChangeTs = lastChangeTs;
    postponed = new LongDescription(entry, region, state.index);
    return Outcome.POSTPONED;
  }

  /** The work that must run before the entry that was {@link Outcome#POSTPONED} is recorded again. */
  Postponement.Preparation preparation() {
    return postponed;
  }

  private Outcome takePrepared() {
    LongDescription prepared = postponed;
    postponed = null;
    if (prepared.index != state.index || !prepared.hasEnded)
      throw new IllegalStateException(
          "entry " + state.index + " is applied before " + prepared.index + " is described");
    state.lastChangeTs = Math.max(state.lastChangeTs, prepared.lastChangeTs);
    return outcome(prepared.failure, prepared.isWritten);
  }

  /** Null: the description has returned. */
  private static Throwable failureOf(Runnable description) {
    try {
      description.run();
      return null;
    } catch (RuntimeException | StackOverflowError failure) {
      return failure;
    }
  }

  private Outcome outcome(Throwable failure, boolean isWritten) {
    if (failure instanceof EngineFailure damage) throw damage;
    // Every replica meets the same defect, so it must end the leases and not the region.
    if (failure != null) return giveUp(failure.toString(), failure);
    return isWritten ? Outcome.LOGGED : giveUp("the disk is full", null);
  }

  private void describeInto(EngineBatch out, EntryParts effects, KeyRange region, DescriptionBudget budget) {
    boolean isTable = !effects.gaps.isEmpty() && effects.parts.size() == 1;
    // The changes of a table are as large as the table. In a memtable they would cost a flush and compactions.
    HistoryWriter.Run run = isTable ? history.beginRun(out) : null;
    describe(effects, region, state.index, before, budget, (ts, key, record) -> {
      if (isTable) run.put(key, record);
      else history.put(key, record, out);
      state.lastChangeTs = Math.max(state.lastChangeTs, ts);
    });
    if (isTable && !budget.isExhausted())
      run.offerAsTable(ChangeLog.ofWrite(region.start(), effects.part.ts, state.index));
  }

  private void describe(EntryParts effects, KeyRange region, long index, UnwrittenRows rows, DescriptionBudget budget,
      RecordSink sink) {
    List<KeyRange> deleted = new ArrayList<>(effects.gaps);
    for (Part part : effects.parts.values()) {
      if (part.ts <= state.changesFloor) continue;
      deleted.addAll(part.deleted);
      CommittedWrite write = new CommittedWrite(part.ts, effects.clockMillis, region, state.settings,
          part.settings == null ? state.settings : part.settings, part.deleted, part.rows,
          new RowsBeforeEntry(budget.counting(rows.without(deleted)), part.created));
      format.describe(write, record -> {
        budget.spend(record.length);
        sink.put(part.ts, ChangeLog.key(region.start(), part.ts, index, part.records++), record);
      });
    }
  }

  private Outcome giveUp(String reason, Throwable defect) {
    List<String> names = known.inForce(state.leases, state.clockMillis).all().stream()
        .filter(lease -> !lease.isUnknown() && lease.kinds().contains(RetentionLease.Kind.CHANGES))
        .map(lease -> KeyUnits.printable(lease.name().array())).toList();
    LOG.error("the changes of entry {} of region {} cannot be recorded: {}. The leases {} lose all changes up to it, "
        + "so their consumers get TOOOLD, and the next backup is a full one", state.index, id, reason, names, defect);
    return Outcome.MISSING;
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

  /**
   * Describes a postponed entry from the engine's rows, straight into the engine. The region's state does not change meanwhile. A failure is
   * kept for the apply thread, which treats it like one of its own.
   */
  private final class LongDescription implements Postponement.Preparation {
    private final byte[] entry;
    private final KeyRange region;
    private final long index;
    private long lastChangeTs;
    private Throwable failure;
    private boolean isWritten;
    private boolean hasEnded;

    LongDescription(byte[] entry, KeyRange region, long index) {
      this.entry = entry;
      this.region = region;
      this.index = index;
    }

    @Override
    public void run(BooleanSupplier isClosing) {
      DescriptionBudget budget = DescriptionBudget.until(isClosing);
      failure = failureOf(() -> write(budget));
      hasEnded = !budget.isExhausted();
    }

    private void write(DescriptionBudget budget) {
      HistoryWriter writer = new HistoryWriter(engine);
      EntryParts effects = EntryParts.of(entry);
      // A run that was stopped here may have left more records, if its program or its limits were different.
      for (long ts : effects.parts.keySet()) writer.clearDirectly(ChangeLog.ofWrite(region.start(), ts, index));
      describe(effects, region, index, new UnwrittenRows(engine), budget, (ts, key, record) -> {
        writer.putDirectly(key, record);
        lastChangeTs = Math.max(lastChangeTs, ts);
      });
      isWritten = writer.finish();
    }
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

    static EntryParts of(byte[] entry) {
      EntryParts effects = new EntryParts();
      RegionWrite.decode(entry, effects);
      return effects;
    }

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
