package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The first phase at one region: whatever the transaction has read there must be as it was, and nobody may stand in the way;
 * then its units are held and its writes kept, durably; what it had locked here has done its work. It never waits for others that hold a
 * unit: two who wait for each other at two regions would do so for ever. A conflict is remembered as a rollback, so that no late copy of
 * this prewrite can revive the transaction.
 *
 * <p>A <em>blind</em> prewrite has units that the coordinator has not read. Each must be absent or {@linkplain KeyUnits#isPlain plain}, and the region
 * adds the absent ones to the counts of its record.
 *
 * <pre>
 * body:    locker, 16 bytes | closed since u64, 0: it was not | record key sized | record ({@link TransactionRecord}) | (per held unit: there u8 | commit_ts u64)*
 * of an open transaction, before the body: at once u8 | snapshot u64 | count varint | watched range*
 * there:   0 absent, 1 present; only in a blind prewrite: 2 not read
 * outcome: verdict u8 | [timestamp u64, if the verdict has the bit 0x80]
 * </pre>
 */
public final class Prewrite extends Action {
  /** The order is on the wire. */
  public enum Verdict {
    /** Everything that a commit needs is durable. */
    PREPARED,
    /** Something has changed, or is held by another transaction; the transaction is rolled back here. */
    CONFLICT,
    /** Nothing was done: the region takes part in nothing new for a moment. */
    CLOSED,
    /** A blind prewrite has found a unit that is not plain, or a clock far ahead; the transaction is rolled back here. */
    MUST_READ,
    /** A unit of an open transaction has changed, so another attempt is of no use; the transaction is rolled back here. */
    CHANGED
  }

  /**
   * What an open transaction adds.
   *
   * @param atOnce     this is its only region: it commits here, and leaves no record
   * @param snapshotTs at which its units were read; 0: they were read as of now
   * @param ranges     that it has read here
   */
  public record Open(boolean atOnce, long snapshotTs, List<WatchedRange> ranges) {}

  /** How a held unit was when the transaction read it. @param commitTs 0: it was never there, as far as is known */
  public record Expected(boolean there, long commitTs, boolean read) {
    public static final Expected NOT_READ = new Expected(false, 0, false);

    public Expected(boolean there, long commitTs) { this(there, commitTs, true); }
  }

  private static final int NOT_READ = 2;
  private static final int WITH_TS = 0x80;
  private static final Version NO_TS = () -> 0;

  private final TransactionId locker;
  private final long closedSince;
  private final byte[] key;
  private final TransactionRecord record;
  private final List<Expected> expected;
  /** Null: all units were read. */
  private KeyUnits blind;
  /** Null: it is of a single operation, or of a cluster that does not know this yet. */
  private Open open;
  private Verdict verdict;
  private Version preparedAt = NO_TS;

  /**
   * @param locker   the name under which the transaction has locked, if it has: it began then, and commits now
   * @param key      of the record
   * @param record   PREPARED
   * @param expected for each unit that it holds
   */
  public Prewrite(TransactionId locker, byte[] key, TransactionRecord record, List<Expected> expected) {
    this(locker, 0, key, record, expected);
  }

  /** @param closedSince when the transaction has gone through the region, and the record rests on all of it; 0: it has not */
  public Prewrite(TransactionId locker, long closedSince, byte[] key, TransactionRecord record,
      List<Expected> expected) {
    this.locker = locker;
    this.closedSince = closedSince;
    this.key = key;
    this.record = record;
    this.expected = expected;
  }

  /** One with units that are {@link Expected#NOT_READ}; it clears no range. */
  public static Prewrite blind(TransactionId locker, byte[] key, TransactionRecord record, List<Expected> expected,
      KeyUnits units) {
    Prewrite prewrite = new Prewrite(locker, key, record, expected);
    prewrite.blind = units;
    return prewrite;
  }

  /** One of an open transaction; it has closed no region, and has read all its units. */
  public static Prewrite of(Open open, TransactionId locker, byte[] key, TransactionRecord record,
      List<Expected> expected) {
    Prewrite prewrite = new Prewrite(locker, key, record, expected);
    prewrite.open = open;
    return prewrite;
  }

  public byte[] key() { return key; }

  /** If so, {@link Verdict#PREPARED} means committed, and no verdict leaves anything to roll back. */
  public boolean commitsAtOnce() {
    return open != null && open.atOnce();
  }

  /** Of the values that it writes. */
  public long valueBytes() { return record.effects().valueBytes(); }

  public Verdict verdict() { return verdict; }

  /** The timestamp at which it was prepared; 0: not known, as in an outcome that was remembered before its batch had one. */
  public long ts() {
    return preparedAt.commitTs() == Version.UNDECIDED ? 0 : preparedAt.commitTs();
  }

  @Override
  public boolean restsOnSettings() { return true; }

  @Override
  public boolean writes() { return true; }

  @Override
  public void keys(Consumer<byte[]> each) {
    each.accept(key);
    for (Held unit : record.held()) each.accept(unit.key());
  }

  @Override
  public void run(Tx tx) {
    TransactionId id = TransactionRecord.idOf(key);
    Participant region = LeaderDuties.of(tx).participant();
    LeaderDuties.of(tx).actFor(locker.name());
    preparedAt = NO_TS;
    if (commitsAtOnce()) {
      commit(tx, region);
      return;
    }
    TransactionRecord known = TransactionRecord.find(tx, key);
    if (known != null) {
      verdict = known.state() == State.ROLLED_BACK ? Verdict.CONFLICT : Verdict.PREPARED;
    } else if (tx.nowMillis() - id.millis() > TransactionRecord.PREWRITE_MILLIS_MAX) {
      // Only a read tells the coordinator of the region's clock.
      verdict = blind == null ? Verdict.CONFLICT : Verdict.MUST_READ;
    } else if (!region.admits()) {
      verdict = Verdict.CLOSED;
    } else {
      Verdict checked = check(tx, region);
      if (checked == Verdict.PREPARED) prepare(tx, region);
      else refuse(tx, region, checked);
    }
  }

  private Verdict check(Tx tx, Participant region) {
    if (!isClosed(region) || !region.isFree(record.held())) return Verdict.CONFLICT;
    if (!isAsExpected(tx)) return open == null ? Verdict.CONFLICT : Verdict.CHANGED;
    return open == null || open.ranges().stream().allMatch(region::isUnchanged) ? Verdict.PREPARED : Verdict.CONFLICT;
  }

  /** Like any write in one region, it runs only once because of its request id. */
  private void commit(Tx tx, Participant region) {
    verdict = region.admits() ? check(tx, region) : Verdict.CLOSED;
    if (verdict != Verdict.PREPARED) return;
    record.effects().applyTo(tx, region);
    region.commitAtOnce(record.held());
  }

  private void prepare(Tx tx, Participant region) {
    TransactionRecord complete = blind == null ? record : withCreatedUnitsCounted(tx);
    if (complete == null) {
      refuse(tx, region, Verdict.MUST_READ);
      return;
    }
    verdict = Verdict.PREPARED;
    List<KeyRange> ranges = open == null ? List.of() : open.ranges().stream().map(WatchedRange::range).toList();
    complete.restingOn(ranges).put(tx, key, null);
    if (tx.supports(Feature.HISTORY_ON_DEMAND)) preparedAt = tx.version(key);
    region.hold(key, record.held(), record.reach());
    if (!ranges.isEmpty()) region.holdRanges(key, ranges);
  }

  private void refuse(Tx tx, Participant region, Verdict why) {
    verdict = why;
    TransactionRecord.rolledBack().put(tx, key, null);
    region.unlock();
  }

  /** Null: a unit that was not read is not plain. */
  private TransactionRecord withCreatedUnitsCounted(Tx tx) {
    List<Effects.Count> counts = new ArrayList<>(record.effects().counts());
    for (int i = 0; i < expected.size(); i++) {
      if (expected.get(i).read()) continue;
      byte[] unit = record.held().get(i).key();
      byte[] value = tx.get(unit);
      if (value == null) counts.add(new Effects.Count(blind.counterOf(unit), 1));
      else if (!blind.isPlain(unit, value)) return null;
    }
    return TransactionRecord.prepared(record.primary(), record.others(), record.held(),
        record.effects().counting(counts));
  }

  private boolean isClosed(Participant region) { return closedSince == 0 || region.isClosedSince(closedSince); }

  private boolean isAsExpected(Tx tx) {
    for (int i = 0; i < expected.size(); i++) {
      byte[] unit = record.held().get(i).key();
      Expected then = expected.get(i);
      if (!then.read()) continue;
      // The values of all units together may not fit into memory.
      long evictedTs = LeaderDuties.of(tx).evictedVersion(unit);
      boolean there = evictedTs != 0 || tx.get(unit) != null;
      if (there != then.there()) return false;
      if (there && (evictedTs != 0 ? evictedTs : tx.version(unit).commitTs()) != then.commitTs()) return false;
      // An absent unit has no version. If it came and went since the snapshot, another transaction has written it first.
      if (!there && open != null && open.snapshotTs() != 0
          && LeaderDuties.of(tx).mayHaveDeleted(unit, open.snapshotTs()))
        return false;
    }
    return true;
  }

  @Override
  public void writeTo(ByteWriter out) {
    if (open == null) out.u8(blind != null ? PREWRITE_BLIND : record.clears() ? PREWRITE_CLEARING : PREWRITE);
    else ActionCodec.watched(open.ranges(), out.u8(PREWRITE_OPEN).u8(open.atOnce() ? 1 : 0).u64(open.snapshotTs()));
    out.raw(locker.toByteArray()).u64(closedSince).sized(key);
    record.writeTo(out);
    for (Expected unit : expected) out.u8(!unit.read() ? NOT_READ : unit.there() ? 1 : 0).u64(unit.commitTs());
  }

  static Prewrite readFrom(ByteReader in, boolean clears) { return readFrom(in, clears, null); }

  static Prewrite readBlindFrom(ByteReader in, KeyUnits units) { return readFrom(in, false, units); }

  static Prewrite readOpenFrom(ByteReader in) {
    Open open = new Open(in.u8() != 0, in.u64(), ActionCodec.watched(in));
    Prewrite prewrite = readFrom(in, false);
    prewrite.open = open;
    return prewrite;
  }

  private static Prewrite readFrom(ByteReader in, boolean clears, KeyUnits blind) {
    TransactionId locker = TransactionId.read(in);
    long closedSince = in.u64();
    byte[] key = in.sized();
    TransactionRecord record = TransactionRecord.readFrom(in, clears);
    if (record.state() != State.PREPARED || key.length < TransactionId.BYTES) {
      throw new MalformedBytes("a prewrite that prepares nothing");
    }
    List<Expected> expected = new ArrayList<>(record.held().size());
    for (int i = 0; i < record.held().size(); i++) {
      int there = in.u8();
      long commitTs = in.u64();
      expected.add(blind != null && there == NOT_READ ? Expected.NOT_READ : new Expected(there != 0, commitTs));
    }
    return blind == null
        ? new Prewrite(locker, closedSince, key, record, expected)
        : blind(locker, key, record, expected, blind);
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    long ts = ts();
    if (ts == 0) out.u8(verdict.ordinal());
    else out.u8(verdict.ordinal() | WITH_TS).u64(ts);
  }

  @Override
  public void readOutcome(ByteReader in) {
    int first = in.u8();
    long ts = (first & WITH_TS) == 0 ? 0 : in.u64();
    preparedAt = () -> ts;
    int code = first & ~WITH_TS;
    if (code >= Verdict.values().length) throw new MalformedBytes("an unknown verdict " + code);
    verdict = Verdict.values()[code];
  }
}
