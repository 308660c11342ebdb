package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.Version;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The first phase at one region: whatever the transaction has read there must be as it was, and nobody may stand in the way;
 * then its units are held and its writes kept, durably; what it had locked here has done its work. As a rule it does not wait for others that hold a
 * unit: two who wait for each other at two regions would do so for ever. A conflict is remembered as a rollback, so that no late copy of
 * this prewrite can revive the transaction.
 *
 * <p>A <em>blind</em> prewrite has units that the coordinator has not read. Each must be absent or {@linkplain KeyUnits#isPlain plain}, and the region
 * adds the absent ones to the counts of its record.
 *
 * <p>A prewrite with a {@link CommandShare} also has units that were not read. The region runs the share's commands, and adds their units and writes to
 * its record.
 *
 * <p>It does wait for its <em>predecessors</em>: transactions of its coordinator that are prepared in all their regions, and so wait for nobody.
 * For a unit that was not read it also waits for an <em>older</em> prepared transaction, whose write cannot invalidate it, or may be what its condition expects. Such waits form no cycle.
 *
 * <pre>
 * body:    locker, 16 bytes | closed since u64, 0: it was not | record key sized | record ({@link TransactionRecord}) | (per held unit: there u8 | commit_ts u64)*
 * of an open transaction, before the body: [count varint | condition*] | [deadline u64] | at once u8 | snapshot u64 | count varint | watched range*
 * with a share, before the body: the share
 * with predecessors or requests, before the kind: kind u8 | count varint | record key sized* | requests, as in the record
 * of a batch with a deadline, before all that: kind u8 | deadline u64
 * with deadlines of connections, first of all: kind u8 | count varint | deadline u64*
 * there:   0 absent, 1 present; only in a blind prewrite, or with conditions: 2 not read; 3 as written by the predecessor whose index stands for commit_ts;
 *          4 absent and watched, with its absent version for commit_ts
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
    /**
     * A blind prewrite has found a unit that is not plain, the region cannot run a share, or its clock is far ahead; the transaction is rolled back here.
     */
    MUST_READ,
    /** A unit of an open transaction has changed, or its deadline has passed, so another attempt is of no use; it is rolled back here. */
    CHANGED,
    /** The deadline of a batch has passed; it is rolled back here. */
    LATE
  }

  /**
   * What an open transaction adds.
   *
   * @param atOnce     this is its only region: it commits here, and leaves no record
   * @param snapshotTs at which its units were read; 0: they were read as of now
   * @param ranges     that it has read here
   * @param deadlineMillis the region refuses the prewrite from this time on; 0: never
   * @param conditions on units of the record; they need {@link Feature#COMMIT_CONDITIONS}
   */
  public record Open(boolean atOnce, long snapshotTs, List<WatchedRange> ranges, long deadlineMillis,
      List<UnitCondition> conditions) {}

  /** How a held unit was when the transaction read it. @param commitTs 0: it was never there, as far as is known */
  public record Expected(Kind kind, long commitTs) {
    /** The order is on the wire. */
    public enum Kind {
      ABSENT, PRESENT, NOT_READ, WRITTEN_BY_PREDECESSOR, STAYED_ABSENT
    }

    public static final Expected NOT_READ = new Expected(Kind.NOT_READ, 0);

    public Expected(boolean there, long commitTs) { this(there ? Kind.PRESENT : Kind.ABSENT, commitTs); }

    /** @param predecessor its index */
    public static Expected writtenBy(int predecessor) {
      return new Expected(Kind.WRITTEN_BY_PREDECESSOR, predecessor);
    }

    /** Needs {@link Feature#ABSENT_VERSIONS}. @param absentVersion see {@link io.vertikv.txn.Execution#absentVersions} */
    public static Expected stayedAbsent(long absentVersion) {
      return new Expected(Kind.STAYED_ABSENT, absentVersion);
    }

    boolean read() { return kind != Kind.NOT_READ; }

    boolean there() { return kind == Kind.PRESENT || kind == Kind.WRITTEN_BY_PREDECESSOR; }
  }

  private static final int WITH_TS = 0x80;
  /** A holder that is older by more has probably lost its coordinator, and takes seconds to end. */
  private static final long HOLDER_AGE_MILLIS_MAX = 250;
  /** The age limit for a share. The holder is usually the previous transaction of the same client, which may have had thousands of regions. */
  private static final long SHARE_HOLDER_AGE_MILLIS_MAX = 5_000;
  private static final Version NO_TS = () -> 0;

  private final TransactionId locker;
  private long closedSince;
  private final byte[] key;
  private TransactionRecord record;
  private final List<Expected> expected;
  /** Null: all units were read. */
  private KeyUnits blind;
  /** Null: it is of a single operation, or of a cluster that does not know this yet. */
  private Open open;
  /** Null: the coordinator has run all commands. */
  private CommandShare share;
  private List<byte[]> predecessors = List.of();
  /** Of a batch; 0: it has none. */
  private long deadlineMillis;
  private List<Long> writeDeadlines = List.of();
  private Verdict verdict;
  /** The {@link #completed} record, after {@link #checkOnly}. */
  private TransactionRecord checked;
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

  /** One of an open transaction; it has closed no region, and has read all units on which it has no condition. */
  public static Prewrite of(Open open, TransactionId locker, byte[] key, TransactionRecord record,
      List<Expected> expected) {
    Prewrite prewrite = new Prewrite(locker, key, record, expected);
    prewrite.open = open;
    return prewrite;
  }

  /** Before it is sent. @param records of its predecessors in this region */
  public Prewrite after(List<byte[]> records) {
    predecessors = records;
    return this;
  }

  /**
   * Before it is sent. Needs {@link Feature#BATCH_DEADLINES}, and a prewrite that is not open.
   *
   * @param millis the region refuses the prewrite from this time on; 0: never
   */
  public Prewrite until(long millis) {
    deadlineMillis = millis;
    return this;
  }

  /** Before it is sent. @param deadlines see {@link io.vertikv.txn.Execution#orderBefore} */
  public Prewrite before(List<Long> deadlines) {
    writeDeadlines = deadlines;
    return this;
  }

  /** Before it is sent. @param requests of operations of other nodes, which this region is to remember with the commit */
  public Prewrite answering(List<Participant.Request> requests) {
    record = record.answering(requests);
    return this;
  }

  /**
   * Before it is sent. Needs {@link Feature#PARALLEL_REPLAY}, and a prewrite that is neither blind nor open, and has no predecessors.
   *
   * @param commands at least one, in their order
   */
  public Prewrite running(List<DelegatedCommand> commands, KeyUnits units) {
    share = new CommandShare(commands, units);
    return this;
  }

  /** Before it is sent: the region was closed anew. Only if the transaction has read nothing there. */
  public void closedAgain(long since) {
    closedSince = since;
  }

  /** The closure that the part needs; 0: none. */
  public long closedSince() {
    return closedSince;
  }

  /** The units of the commands that the region is to run. They are not among {@link #held}. */
  public List<Held> delegated() {
    return share == null ? List.of() : share.held();
  }

  public byte[] key() { return key; }

  public List<Held> held() { return record.held(); }

  /** Null if it commits at once, or its commit may write more than its units. */
  public List<byte[]> unitsToPrepare() {
    if (commitsAtOnce() || closedSince != 0 || record.clears()) return null;
    return Effects.joined(delegated(), held()).stream().map(Held::key).toList();
  }

  public List<UnitCondition> conditions() { return open == null ? List.of() : open.conditions(); }

  /** If so, {@link Verdict#PREPARED} means committed, and no verdict leaves anything to roll back. */
  public boolean commitsAtOnce() {
    return open != null && open.atOnce();
  }

  /** Of the values that it writes. */
  public long valueBytes() {
    return record.effects().valueBytes() + (share == null ? 0 : share.bytes());
  }

  public Verdict verdict() { return verdict; }

  /** The timestamp at which it was prepared; 0: not known, as in an outcome that was remembered before its batch had one. */
  public long ts() {
    return preparedAt.commitTs() == Version.UNDECIDED ? 0 : preparedAt.commitTs();
  }

  @Override
  public boolean restsOnSettings() { return true; }

  @Override
  public boolean writes() { return true; }

  /** The COMMIT of an open transaction arrives after the transaction's reads. */
  @Override
  public TimestampNeed timestampNeed() {
    return open == null ? new TimestampNeed.AfterRead(locker) : TimestampNeed.FRESH;
  }

  @Override
  public void keys(Consumer<byte[]> each) {
    each.accept(key);
    predecessors.forEach(each);
    for (Held unit : record.held()) each.accept(unit.key());
    if (share == null) return;
    // A region that has both ends has all units, and the share's run finds the rows that must be loaded.
    each.accept(share.held().getFirst().key());
    each.accept(share.held().getLast().key());
  }

  @Override
  public void run(Tx tx) {
    TransactionId id = TransactionRecord.idOf(key);
    Participant region = actIn(tx);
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
      verdict = blind == null && share == null ? Verdict.CONFLICT : Verdict.MUST_READ;
    } else if (!region.admits()) {
      verdict = Verdict.CLOSED;
    } else {
      predecessors.forEach(region::awaitRelease);
      awaitHoldersOfUnread(region);
      awaitHoldersOfShare(region);
      Verdict found = check(tx, region);
      if (found == Verdict.PREPARED) prepare(tx, region);
      else refuse(tx, region, found);
    }
  }

  private void awaitHoldersOfUnread(Participant region) {
    if (blind == null && conditions().isEmpty()) return;
    TransactionId id = TransactionRecord.idOf(key);
    for (int i = 0; i < expected.size(); i++)
      if (!expected.get(i).read()) region.awaitOlder(record.held().get(i).key(), id, HOLDER_AGE_MILLIS_MAX);
  }

  private void awaitHoldersOfShare(Participant region) {
    if (share == null) return;
    TransactionId id = TransactionRecord.idOf(key);
    for (Held unit : share.held()) region.awaitOlder(unit.key(), id, SHARE_HOLDER_AGE_MILLIS_MAX);
  }

  private Participant actIn(Tx tx) {
    Participant region = LeaderDuties.of(tx).participant();
    LeaderDuties.of(tx).actFor(locker.name());
    if (!commitsAtOnce() && tx.supports(Feature.CHANGES_FROM_COORDINATORS)) region.leaveChangesToCoordinator();
    return region;
  }

  /** False if it needs a record, because it has closed the region. */
  public boolean mayCommitJointly() {
    return closedSince == 0 && !record.clears();
  }

  /** The record that it would have stored. Only after {@link #checkOnly} has found it {@link Verdict#PREPARED}. */
  public TransactionRecord checked() {
    return checked;
  }

  /** About what its writes take in an entry. Those of a share count only after {@link #checkOnly}. */
  public long writtenBytes() {
    return (checked == null ? record : checked).effects().bytes();
  }

  /** As {@link #writtenBytes}, with the keys that a record has besides its writes. */
  public long recordBytes() {
    TransactionRecord whole = checked == null ? record : checked;
    long bytes = writtenBytes() + key.length + whole.primary().length;
    for (Held unit : whole.held()) bytes += unit.key().length;
    for (byte[] other : whole.others()) bytes += other.length;
    return bytes;
  }

  public boolean changesRegion() { return share != null || !record.effects().isNone(); }

  /**
   * Finds the {@link #verdict}, and writes and holds nothing. Nothing else may run in the region until {@link #commitChecked}.
   *
   * @param settings the number of those by which it was made
   */
  public void checkOnly(Tx tx, long settings) {
    Participant region = actIn(tx);
    tx.region().settings().expect(settings);
    predecessors.forEach(region::awaitRelease);
    awaitHoldersOfShare(region);
    verdict = region.admits() ? check(tx, region) : Verdict.CLOSED;
    if (verdict != Verdict.PREPARED) return;
    checked = completed(tx);
    if (checked == null) verdict = Verdict.MUST_READ;
  }

  public void commitChecked(Tx tx) {
    Participant region = actIn(tx);
    checked.effects().applyTo(tx, region);
    region.commitAtOnce(checked.held());
  }

  private Verdict check(Tx tx, Participant region) {
    if (open != null && mayBeLate(tx, region)) return Verdict.CHANGED;
    if (deadlineMillis != 0 && tx.nowMillis() >= deadlineMillis) return Verdict.LATE;
    if (!writeDeadlines.isEmpty() && !writeDeadlines.stream().allMatch(region::isBefore))
      return open == null ? Verdict.LATE : Verdict.CHANGED;
    if (!isClosed(region) || !region.isFree(record.held()) || !region.isFree(delegated())) return Verdict.CONFLICT;
    if (!areNew(tx, record.effects().requests())) return Verdict.CONFLICT;
    if (!isAsExpected(tx)) return open == null ? Verdict.CONFLICT : Verdict.CHANGED;
    if (!conditions().stream().allMatch(condition -> condition.holds(tx, region))) return Verdict.CHANGED;
    return open == null || open.ranges().stream().allMatch(region::isUnchanged) ? Verdict.PREPARED : Verdict.CONFLICT;
  }

  private boolean mayBeLate(Tx tx, Participant region) {
    long deadline = open.deadlineMillis();
    if (deadline == 0) return false;
    return MonotonicClocks.isReading(deadline) ? !region.isBefore(deadline) : tx.nowMillis() >= deadline;
  }

  /** Like any write in one region, it runs only once because of its request id. */
  private void commit(Tx tx, Participant region) {
    awaitHoldersOfUnread(region);
    verdict = region.admits() ? check(tx, region) : Verdict.CLOSED;
    if (verdict != Verdict.PREPARED) return;
    record.effects().applyTo(tx, region);
    region.commitAtOnce(record.held());
  }

  private void prepare(Tx tx, Participant region) {
    TransactionRecord complete = completed(tx);
    if (complete == null) {
      refuse(tx, region, Verdict.MUST_READ);
      return;
    }
    LeaderDuties.of(tx).requireFit(complete.sizeOfCommit(key), complete.effects().clearance().ranges());
    verdict = Verdict.PREPARED;
    List<KeyRange> ranges = open == null ? List.of() : open.ranges().stream().map(WatchedRange::range).toList();
    complete.restingOn(ranges).put(tx, key, null);
    preparedAt = tx.version(key);
    region.hold(key, complete.held(), record.reach());
    if (!ranges.isEmpty()) region.holdRanges(key, ranges);
  }

  private void refuse(Tx tx, Participant region, Verdict why) {
    verdict = why;
    TransactionRecord.rolledBack().put(tx, key, null);
    region.unlock();
  }

  /** The record with what only the region knows; null: the coordinator must read the units. */
  private TransactionRecord completed(Tx tx) {
    if (share == null) return blind == null ? record : withCreatedUnitsCounted(tx);
    Effects ofShare = share.hasAnyOf(record.held()) ? null : share.run(tx);
    if (ofShare == null) return null;
    return TransactionRecord.prepared(record.primary(), record.others(), Effects.joined(record.held(), share.held()),
        record.effects().and(ofShare));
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

  /** One that was sent again has been answered as not run, and a network may deliver one twice. */
  private static boolean areNew(Tx tx, List<Participant.Request> requests) {
    if (requests.isEmpty()) return true;
    Set<List<Long>> names = new HashSet<>();
    return requests.stream()
        .allMatch(each -> LeaderDuties.of(tx).isNew(each) && names.add(List.of(each.stream(), each.sequence())));
  }

  private boolean isClosed(Participant region) { return closedSince == 0 || region.isClosedSince(closedSince); }

  private boolean isAsExpected(Tx tx) {
    VersionCheck check = new VersionCheck(tx, predecessors, open == null ? 0 : open.snapshotTs());
    for (int i = 0; i < expected.size(); i++)
      if (!check.isAsExpected(record.held().get(i).key(), expected.get(i))) return false;
    return true;
  }

  @Override
  public void writeTo(ByteWriter out) {
    if (!writeDeadlines.isEmpty())
      ActionCodec.list(writeDeadlines, out.u8(PREWRITE_IN_TIME), (deadline, to) -> to.u64(deadline));
    if (deadlineMillis != 0) out.u8(PREWRITE_UNTIL).u64(deadlineMillis);
    if (!predecessors.isEmpty() || !record.effects().requests().isEmpty()) {
      ActionCodec.keys(predecessors, out.u8(PREWRITE_AFTER));
      ActionCodec.requests(record.effects().requests(), out);
    }
    if (share != null) share.writeTo(out.u8(PREWRITE_SHARE));
    else if (open == null) out.u8(blind != null ? PREWRITE_BLIND : record.clears() ? PREWRITE_CLEARING : PREWRITE);
    else writeOpen(out);
    out.raw(locker.toByteArray()).u64(closedSince).sized(key);
    record.writeTo(out);
    for (Expected unit : expected) out.u8(unit.kind().ordinal()).u64(unit.commitTs());
  }

  private void writeOpen(ByteWriter out) {
    if (!open.conditions().isEmpty()) {
      ActionCodec.list(open.conditions(), out.u8(PREWRITE_IF), UnitCondition::writeTo);
      out.u64(open.deadlineMillis());
    } else if (open.deadlineMillis() == 0) out.u8(PREWRITE_OPEN);
    else out.u8(PREWRITE_BEFORE).u64(open.deadlineMillis());
    ActionCodec.watched(open.ranges(), out.u8(open.atOnce() ? 1 : 0).u64(open.snapshotTs()));
  }

  static Prewrite readFrom(ByteReader in, boolean clears) { return readFrom(in, clears, null, 0); }

  static Prewrite readBlindFrom(ByteReader in, KeyUnits units) { return readFrom(in, false, units, 0); }

  static Prewrite readAfterFrom(ByteReader in, KeyUnits units) {
    List<byte[]> predecessors = ActionCodec.keys(in);
    List<Participant.Request> requests = ActionCodec.requests(in);
    int kind = in.u8();
    if (kind != PREWRITE && kind != PREWRITE_BLIND) throw new MalformedBytes("predecessors of a step of kind " + kind);
    return readFrom(in, false, kind == PREWRITE_BLIND ? units : null, predecessors.size()).after(predecessors)
        .answering(requests);
  }

  static Prewrite readWithShareFrom(ByteReader in, KeyUnits units) {
    CommandShare share = CommandShare.readFrom(in, units);
    Prewrite prewrite = readFrom(in, false);
    prewrite.share = share;
    return prewrite;
  }

  static Prewrite readUntilFrom(ByteReader in, KeyUnits units) {
    long deadlineMillis = in.u64();
    int kind = in.u8();
    Prewrite prewrite = switch (kind) {
      case PREWRITE, PREWRITE_CLEARING -> readFrom(in, kind == PREWRITE_CLEARING);
      case PREWRITE_BLIND -> readBlindFrom(in, units);
      case PREWRITE_AFTER -> readAfterFrom(in, units);
      case PREWRITE_SHARE -> readWithShareFrom(in, units);
      default -> throw new MalformedBytes("a deadline for a step of kind " + kind);
    };
    return prewrite.until(deadlineMillis);
  }

  static Prewrite readInTimeFrom(ByteReader in, KeyUnits units) {
    List<Long> deadlines = ActionCodec.list(in, ByteReader::u64);
    if (deadlines.isEmpty() || in.remaining() == 0 || in.peek() == PREWRITE_IN_TIME
        || !(Action.read(in, units) instanceof Prewrite prewrite))
      throw new MalformedBytes("deadlines without a prewrite");
    return prewrite.before(deadlines);
  }

  static Prewrite readOpenFrom(ByteReader in, List<UnitCondition> conditions, long deadlineMillis) {
    Open open = new Open(in.u8() != 0, in.u64(), ActionCodec.watched(in), deadlineMillis, conditions);
    Prewrite prewrite = readFrom(in, false, null, !conditions.isEmpty(), 0);
    prewrite.open = open;
    return prewrite;
  }

  private static Prewrite readFrom(ByteReader in, boolean clears, KeyUnits blind, int predecessors) {
    return readFrom(in, clears, blind, blind != null, predecessors);
  }

  private static Prewrite readFrom(ByteReader in, boolean clears, KeyUnits blind, boolean hasUnread, int predecessors) {
    TransactionId locker = TransactionId.read(in);
    long closedSince = in.u64();
    byte[] key = in.sized();
    TransactionRecord record = TransactionRecord.readFrom(in, clears);
    if (record.state() != State.PREPARED || key.length < TransactionId.BYTES) {
      throw new MalformedBytes("a prewrite that prepares nothing");
    }
    List<Expected> expected = new ArrayList<>(record.held().size());
    for (int i = 0; i < record.held().size(); i++) expected.add(readExpected(in, hasUnread, predecessors));
    return blind == null
        ? new Prewrite(locker, closedSince, key, record, expected)
        : blind(locker, key, record, expected, blind);
  }

  private static Expected readExpected(ByteReader in, boolean hasUnread, int predecessors) {
    int code = in.u8();
    long commitTs = in.u64();
    if (hasUnread && code == Expected.Kind.NOT_READ.ordinal()) return Expected.NOT_READ;
    if (code == Expected.Kind.STAYED_ABSENT.ordinal()) return Expected.stayedAbsent(commitTs);
    if (code != Expected.Kind.WRITTEN_BY_PREDECESSOR.ordinal()) return new Expected(code != 0, commitTs);
    if (commitTs < 0 || commitTs >= predecessors) throw new MalformedBytes("a prewrite has no predecessor " + commitTs);
    return Expected.writtenBy((int) commitTs);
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
