package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.TransactionRecord.State;
import java.util.List;
import java.util.function.Consumer;

/**
 * What follows a prewrite at one region: it is committed, rolled back, asked for or forgotten. The answer is what the region
 * remembers afterwards, which may be something else than was wished: whoever decides first, decides.
 *
 * <pre>
 * body:    wish u8 | flags u8: 1 for another, 2 asks for the version | commit_ts u64 | record key sized
 * outcome: state u8 (0: nothing is remembered) | ts u64 | primary sized | others count varint, sized* | [version u64, if asked for]
 * </pre>
 *
 * <b>The timestamp of a transaction</b> matters to readers of the past. It is the greatest of those that
 * its prewrites got in their regions, as with TiKV's async commit: what was read or written there before them has a smaller one, all that
 * waits for the transaction will get a greater one, and so does whoever asks for one after its client was told. A primary
 * that keeps history is committed only with it. Every transaction has one, because another of its regions
 * may begin to keep history before it ends there.
 */
public final class Decision extends Action {
  /** The order is on the wire. */
  public enum Intent {
    COMMIT, ROLLBACK,
    /** What is the state? A transaction that is not known here never will be: it is rolled back. From the coordinator, this is a heartbeat too. */
    CHECK,
    /** The primary was committed, and so are all others: nobody will ask any more. */
    FORGET,
    /** A commit before that of the primary, by a coordinator that knows all records to be prepared. The record stays, as the proof of that. */
    APPLY
  }

  private static final int FOR_ANOTHER = 1;
  private static final int ASKS_FOR_VERSION = 2;
  private static final byte[] NONE = new byte[0];
  private static final Version UNKNOWN = () -> 0;

  private final Intent wish;
  private final boolean forAnother;
  private final long commitTs;
  private final byte[] key;
  private boolean asksForVersion;
  private Version version = UNKNOWN;
  private State state;
  private Version ts = UNKNOWN;
  private byte[] primary = NONE;
  private List<byte[]> others = List.of();

  /** By the coordinator. */
  public Decision(Intent wish, byte[] key) { this(wish, false, 0, key); }

  /**
   * @param forAnother somebody else than the coordinator wants it, who may still ask what has become of the primary
   * @param commitTs   of the transaction; 0: none was agreed on
   */
  public Decision(Intent wish, boolean forAnother, long commitTs, byte[] key) {
    this.wish = wish;
    this.forAnother = forAnother;
    this.commitTs = commitTs;
    this.key = key;
  }

  /** Before it is sent; see {@link #versionTs}. */
  public Decision askingForVersion() {
    asksForVersion = true;
    return this;
  }

  /** The version that the transaction's writes have got in this step; 0: not known. */
  public long versionTs() {
    return version.commitTs() == Version.UNDECIDED ? 0 : version.commitTs();
  }

  public byte[] key() { return key; }

  /** Null: nothing is remembered. */
  public State state() { return state; }

  /** While it is prepared: of its prewrite here, see {@link Version}. When it is committed: its commit_ts. 0: none is needed. */
  public long ts() {
    return ts.commitTs();
  }

  /** The record that decides; empty: this one. */
  public byte[] primary() { return primary; }

  /** The other regions' records, when this one decides. */
  public List<byte[]> others() { return others; }

  @Override
  public boolean writes() { return true; }

  /** Without the transaction's timestamp, only a fresh one is certain to be as great as those of all prewrites. */
  @Override
  public TimestampNeed timestampNeed() {
    boolean commits = wish == Intent.COMMIT || wish == Intent.APPLY;
    return commits && commitTs == 0 ? TimestampNeed.FRESH : new TimestampNeed.Above(commitTs);
  }

  @Override
  public void keys(Consumer<byte[]> each) { each.accept(key); }

  @Override
  public void run(Tx tx) {
    Participant region = LeaderDuties.of(tx).participant();
    LeaderDuties.of(tx).actFor(Bytes.of(key));
    TransactionRecord known = TransactionRecord.find(tx, key);
    if (known == null) known = writeJointRecord(tx, region);
    version = UNKNOWN;
    if (wish == Intent.CHECK && !forAnother) region.hear(List.of(), null);
    TransactionRecord now = switch (wish) {
      case COMMIT, APPLY -> known != null && known.state() == State.PREPARED && !lacksTimestamp(tx, known)
          ? commit(tx, region, known)
          : endApplied(tx, region, known);
      case ROLLBACK -> known != null && known.state() == State.PREPARED
          ? rollBack(tx, region, known)
          : rollBackEnded(tx, region, known);
      case CHECK -> known == null ? rollBack(tx, region, null) : known;
      case FORGET -> known != null && known.state() == State.COMMITTED ? forget(tx, region, known) : known;
    };
    state = now == null ? null : now.state();
    primary = now == null ? NONE : now.primary();
    others = now == null ? List.of() : now.others();
    ts = now == null ? UNKNOWN : now.state() == State.PREPARED ? tx.version(key) : now::commitTs;
  }

  /** A step comes for a joint commit only if it was given up, or one of its regions is in doubt or late. From then on the records end it, as after two phases. */
  private TransactionRecord writeJointRecord(Tx tx, Participant region) {
    byte[] unwritten = region.takeUnwrittenRecord();
    if (unwritten == null) return null;
    TransactionRecord committed = TransactionRecord.decode(unwritten);
    committed.put(tx, key, null);
    return committed;
  }

  /**
   * Of a transaction that is old enough to be forgotten nobody knows how it has ended. A rollback that is remembered may come from somebody who
   * asked when a commit had been forgotten ({@link Intent#CHECK}).
   */
  private TransactionRecord rollBackEnded(Tx tx, Participant region, TransactionRecord known) {
    if (known != null && known.state() == State.COMMITTED) return known;
    if (EndedRecords.areForgotten(tx, key)) return null;
    return known == null ? rollBack(tx, region, null) : known;
  }

  private boolean lacksTimestamp(Tx tx, TransactionRecord prepared) {
    return commitTs == 0 && prepared.isPrimary() && LeaderDuties.of(tx).keepsHistory();
  }

  private TransactionRecord endApplied(Tx tx, Participant region, TransactionRecord known) {
    if (wish == Intent.COMMIT && known != null && known.state() == State.COMMITTED && !known.isPrimary())
      end(tx, region, known, known.commitTs());
    return known;
  }

  /** A record stays only while somebody may ask for it: the primary for its others, and another one for the primary. */
  private TransactionRecord commit(Tx tx, Participant region, TransactionRecord prepared) {
    boolean backdated = commitTs != 0 && LeaderDuties.of(tx).keepsHistory();
    LeaderDuties.of(tx).writeAsOf(backdated ? commitTs : LeaderDuties.LATE);
    if (backdated) region.endEra();
    LeaderDuties.of(tx).commitsRecord(key, prepared.effects().largestValueBytes());
    prepared.effects().applyTo(tx, region);
    LeaderDuties.of(tx).writeAsOf(0);
    if (forAnother) region.reportChanges();
    region.release();
    TransactionRecord committed = prepared.committed(commitTs);
    boolean stays = prepared.isPrimary() ? !prepared.others().isEmpty() : wish == Intent.APPLY;
    if (stays) committed.put(tx, key, prepared);
    else end(tx, region, prepared, commitTs);
    // Asking for the version keeps later writes of the units out of the region's batch.
    if (asksForVersion || stays) {
      Version ofBatch = tx.version(key);
      version = backdated ? () -> commitTs : ofBatch;
    }
    return committed;
  }

  private void end(Tx tx, Participant region, TransactionRecord before, long at) {
    if (forAnother && before.isPrimary()) TransactionRecord.ended(at).put(tx, key, before);
    else before.drop(tx, key);
    region.forget();
  }

  private TransactionRecord rollBack(Tx tx, Participant region, TransactionRecord prepared) {
    TransactionRecord rolledBack = TransactionRecord.rolledBack();
    rolledBack.put(tx, key, prepared);
    region.release();
    region.forget();
    return rolledBack;
  }

  private TransactionRecord forget(Tx tx, Participant region, TransactionRecord committed) {
    end(tx, region, committed, committed.commitTs());
    return null;
  }

  @Override
  public void writeTo(ByteWriter out) {
    out.u8(DECISION).u8(wish.ordinal()).u8((forAnother ? FOR_ANOTHER : 0) | (asksForVersion ? ASKS_FOR_VERSION : 0))
        .u64(commitTs).sized(key);
  }

  static Decision readFrom(ByteReader in) {
    int wish = in.u8();
    int flags = in.u8();
    long commitTs = in.u64();
    byte[] key = in.sized();
    if (wish >= Intent.values().length || key.length < TransactionId.BYTES) {
      throw new MalformedBytes("no decision about a transaction");
    }
    Decision decision = new Decision(Intent.values()[wish], (flags & FOR_ANOTHER) != 0, commitTs, key);
    return (flags & ASKS_FOR_VERSION) == 0 ? decision : decision.askingForVersion();
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    out.u8(state == null ? 0 : (int) state.dueMillis()).u64(ts()).sized(primary);
    ActionCodec.keys(others, out);
    if (asksForVersion) out.u64(versionTs());
  }

  @Override
  public void readOutcome(ByteReader in) {
    int code = in.u8();
    state = code == 0 ? null : State.of(code);
    long known = in.u64();
    ts = () -> known;
    primary = in.sized();
    others = ActionCodec.keys(in);
    long versionTs = asksForVersion ? in.u64() : 0;
    version = () -> versionTs;
  }
}
