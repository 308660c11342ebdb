package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.Participant.Reach;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.WriteSize;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * What a region remembers of a transaction over several regions, under a key of its own among the keys of a unit that the
 * transaction touches there. The key ends with the transaction's id. One of these records, the <em>primary</em>, decides for all (Percolator,
 * 2.2); it names the others, and they name it.
 *
 * <pre>
 *                 ┌─ commit ───► COMMITTED (the primary until all others are; an applied one until the primary is) ─► none
 * none ─ prewrite ─► PREPARED ─┴─ rollback ─► ROLLED_BACK ─┐
 *   └──── rollback, or asked for in vain ─────────────────► ROLLED_BACK ─ after a while ─► none
 * </pre>
 *
 * When somebody else than its coordinator has ended it, a committed primary too is remembered for a while, without its others: the coordinator
 * may be alive, and would take silence for a rollback.
 *
 * Records of each state are found by the region's reminders ({@link io.vertikv.txn.RegionAccess#due}): the state's code is their due time; what is only remembered
 * has that of a rollback.
 *
 * <pre>
 * version u8 = 3, 4 when the transaction clears the region, 5 when it has read ranges, 6 when it has run operations of other nodes | state u8 | primary sized | others count varint, sized* | held count varint, (key sized | alone u8)* | all u8 | effects
 *     | clearance | ranges count varint, (start sized | end sized)* | requests count varint, (stream u64 | sequence varint | outcome sized)* | commit_ts u64
 * primary: empty in the primary itself. held, all and effects: only while PREPARED; all not in versions 1 and 2.
 * clearance ({@link RegionWideChange}): only in version 4. ranges: only in version 5. requests: only in version 6.
 * commit_ts: only when COMMITTED, and not in version 1
 * </pre>
 *
 * @param primary the record that decides; empty: this one
 * @param others  the records of the other regions; only in the primary
 * @param all     the transaction has gone through the whole region, and nobody else may write there; only while PREPARED
 * @param ranges  that the transaction has read, and in which no other client may write; only while PREPARED
 * @param commitTs from which on readers of the past see its writes; 0: nobody has agreed on one, since no history is kept
 */
public record TransactionRecord(State state, byte[] primary, List<byte[]> others, List<Held> held, boolean all,
    Effects effects, List<KeyRange> ranges, long commitTs) {
  /** The order is on the disk. */
  public enum State {
    /** Locks are held, writes are kept: everything that a commit needs is here. */
    PREPARED(2), COMMITTED(3),
    /** A prewrite that comes late is refused. */
    ROLLED_BACK(4);

    private final int code;

    State(int code) { this.code = code; }

    /** Under which records of this state are found, see {@link io.vertikv.txn.RegionAccess#due}. */
    public long dueMillis() {
      return code;
    }

    /** True for the {@link #dueMillis} of any state. */
    public static boolean hasDueTime(long millis) {
      return millis >= PREPARED.code && millis <= ROLLED_BACK.code;
    }

    static State of(int code) {
      for (State state : values()) if (state.code == code) return state;
      throw new MalformedBytes("a transaction in unknown state " + code);
    }
  }

  /** A prewrite that comes so late is refused, whatever is remembered: its coordinator has given up long before. */
  static final long PREWRITE_MILLIS_MAX = 60_000;
  private static final int WITH_REQUESTS = 6;
  private static final int WITH_RANGES = 5;
  private static final int CLEARING = 4;
  private static final int VERSION = 3;
  private static final int WITHOUT_ALL = 2;
  private static final int WITHOUT_COMMIT_TS = 1;
  private static final byte[] ITSELF = new byte[0];
  /** Of the encoded record of a transaction that has ended in all regions. */
  public static final int ENDED_BYTES_MAX = ended(0).encode().length;

  /** What a prewrite leaves; see the record for the parts. */
  public static TransactionRecord prepared(byte[] primary, List<byte[]> others, List<Held> held, Effects effects) {
    return new TransactionRecord(State.PREPARED, primary, others, held, false, effects, List.of(), 0);
  }

  /** The same of a transaction that has gone through the whole region. */
  public TransactionRecord restingOnAll() {
    return new TransactionRecord(state, primary, others, held, true, effects, ranges, commitTs);
  }

  /** The same of an open transaction that has read ranges. */
  TransactionRecord restingOn(List<KeyRange> read) {
    return new TransactionRecord(state, primary, others, held, all, effects, read, commitTs);
  }

  TransactionRecord answering(List<Participant.Request> requests) {
    return new TransactionRecord(state, primary, others, held, all, effects.answering(requests), ranges, commitTs);
  }

  static TransactionRecord rolledBack() {
    return new TransactionRecord(State.ROLLED_BACK, ITSELF, List.of(), List.of(), false, null, List.of(), 0);
  }

  /** What remains of a prepared record at its commit. */
  public TransactionRecord committed(long at) {
    return new TransactionRecord(State.COMMITTED, primary, others, List.of(), false, null, List.of(), at);
  }

  /** What the commit of a prepared record writes: its effects, and what remains of the record under this key. */
  WriteSize sizeOfCommit(byte[] key) {
    long recordBytes = 2L * key.length + primary.length;
    for (byte[] other : others) recordBytes += Integer.BYTES + other.length;
    return new WriteSize(effects.writes().size() + 1L, effects.reminders().size() + 1L, effects.bytes() + recordBytes);
  }

  /** Of a primary that is committed, and so are all others. */
  static TransactionRecord ended(long at) {
    return new TransactionRecord(State.COMMITTED, ITSELF, List.of(), List.of(), false, null, List.of(), at);
  }

  private long dueMillis() {
    return state == State.COMMITTED && !isAsCommitted() ? State.ROLLED_BACK.dueMillis() : state.dueMillis();
  }

  /** True for a record as its commit has left it, which other records still depend on; false for an {@link #ended} one. */
  boolean isAsCommitted() {
    return state == State.COMMITTED && !(isPrimary() && others.isEmpty());
  }

  public boolean isPrimary() { return primary.length == 0; }

  /** It deletes ranges as a whole. */
  boolean clears() { return effects != null && !effects.clearance().isNone(); }

  /** While PREPARED: what it keeps others from. */
  public Reach reach() {
    return clears() ? Reach.ALL_ALONE : all ? Reach.ALL : Reach.UNITS;
  }

  /** Null: the region remembers nothing under this key. */
  static TransactionRecord find(Tx tx, byte[] key) {
    byte[] record = tx.get(key);
    return record == null ? null : decode(record);
  }

  /** @param before what is there; null: nothing */
  void put(Tx tx, byte[] key, TransactionRecord before) {
    tx.put(key, encode());
    tx.remind(key, before == null ? 0 : before.dueMillis(), dueMillis());
  }

  /** It is no longer remembered. */
  void drop(Tx tx, byte[] key) {
    tx.delete(key);
    tx.remind(key, dueMillis(), 0);
  }

  /** Whose record lies under the key. */
  public static TransactionId idOf(byte[] key) {
    return TransactionId.read(new ByteReader(key, key.length - TransactionId.BYTES, TransactionId.BYTES));
  }

  public byte[] encode() {
    if (effects != null && effects.valueBytes() > ByteWriter.LARGE_BYTES) return ByteWriter.measured(this::encode);
    ByteWriter out = new ByteWriter();
    encode(out);
    return out.toByteArray();
  }

  private void encode(ByteWriter out) {
    boolean answers = effects != null && !effects.requests().isEmpty();
    writeTo(out.u8(clears() ? CLEARING : answers ? WITH_REQUESTS : ranges.isEmpty() ? VERSION : WITH_RANGES));
    if (answers) ActionCodec.requests(effects.requests(), out);
    if (!ranges.isEmpty()) KeyRange.writeList(ranges, out);
  }

  public static TransactionRecord decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int version = in.u8();
    if (version > WITH_REQUESTS || version < WITHOUT_COMMIT_TS) {
      throw new MalformedBytes("a transaction's record of version " + version);
    }
    TransactionRecord record = readFrom(in, version);
    if (version == WITH_RANGES) record = record.restingOn(KeyRange.readList(in));
    if (version == WITH_REQUESTS) record = record.answering(ActionCodec.requests(in));
    in.expectEnd();
    return record;
  }

  /** Passes on each row that an encoded, prepared record will write, with the place of its value in those bytes. */
  public static void forEachValue(byte[] prepared, BiConsumer<byte[], Span> each) {
    ByteReader in = new ByteReader(prepared);
    int version = in.u8();
    if (State.of(in.u8()) != State.PREPARED)
      throw new MalformedBytes("a transaction that is not prepared has no values");
    in.sized();
    ActionCodec.keys(in);
    readHeld(in);
    if (version > WITHOUT_ALL) in.u8();
    Effects.forEachValue(in, each);
  }

  public static void writeHeld(List<Held> held, ByteWriter out) {
    ActionCodec.list(held, out, (unit, to) -> to.sized(unit.key()).u8(unit.alone() ? 1 : 0));
  }

  public static List<Held> readHeld(ByteReader in) {
    return ActionCodec.list(in, from -> new Held(from.sized(), from.u8() != 0));
  }

  void writeTo(ByteWriter out) {
    out.u8(state.code).sized(primary);
    ActionCodec.keys(others, out);
    if (state == State.COMMITTED) out.u64(commitTs);
    if (state != State.PREPARED) return;
    writeHeld(held, out);
    out.u8(all ? 1 : 0);
    effects.writeTo(out);
    if (clears()) effects.clearance().writeTo(out);
  }

  /** @param clears what {@link #clears} said when it was written */
  static TransactionRecord readFrom(ByteReader in, boolean clears) {
    return readFrom(in, clears ? CLEARING : VERSION);
  }

  private static TransactionRecord readFrom(ByteReader in, int version) {
    State state = State.of(in.u8());
    byte[] primary = in.sized();
    List<byte[]> others = ActionCodec.keys(in);
    if (state != State.PREPARED) {
      if (version >= CLEARING) throw new MalformedBytes("a transaction that has ranges in state " + state);
      long commitTs = state == State.COMMITTED && version != WITHOUT_COMMIT_TS ? in.u64() : 0;
      return new TransactionRecord(state, primary, others, List.of(), false, null, List.of(), commitTs);
    }
    List<Held> held = readHeld(in);
    boolean all = version > WITHOUT_ALL && in.u8() != 0;
    Effects effects = Effects.readFrom(in);
    if (version == CLEARING) effects = effects.after(RegionWideChange.readFrom(in));
    return new TransactionRecord(state, primary, others, held, all, effects, List.of(), 0);
  }
}
