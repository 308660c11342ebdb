package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.RegionAccess;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadRange;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import io.vertikv.txn.split.KeyUnits;
import java.util.List;
import java.util.function.Consumer;

/**
 * One step of a transaction over several regions as an operation: it goes where its keys are, unordered ({@link LeaderChannel}), and stands in no lane: nothing else
 * of its client's is under way.
 *
 * <pre>
 * mark u8 = 0xA7, which no other operation begins with | version u8 = 4 | action
 * version u8 = 5 | number of the {@link SharedSettings} by which it was made varint | action; when that is not 0
 * </pre>
 */
public final class ActionOperation implements PortableOperation {
  private static final int MARK = 0xA7;
  private static final int VERSION = 4;
  private static final int SETTLED = 5;

  private final Action action;
  private final long settings;
  private final KeyUnits units;
  private final Consumer<RegionFailure> end;

  /**
   * @param settings the number of those by which it was made
   * @param end      told once; null: the action has its outcome
   */
  public ActionOperation(Action action, long settings, KeyUnits units, Consumer<RegionFailure> end) {
    this.action = action;
    this.settings = settings;
    this.units = units;
    this.end = end;
  }

  /** A step that was made by the first settings, or by none. No region has earlier ones, so the step needs no units. */
  public ActionOperation(Action action, Consumer<RegionFailure> end) {
    this(action, 0, null, end);
  }

  public static boolean isNext(ByteReader in) { return in.remaining() > 0 && in.peek() == MARK; }

  /** One that came from another store and is completed there. */
  public static ActionOperation read(ByteReader in, KeyUnits units) {
    in.u8();
    int version = in.u8();
    if (version != VERSION && version != SETTLED)
      throw new MalformedBytes("a transaction's step of version " + version);
    long settings = version == SETTLED ? in.varint() : 0;
    Action action = Action.read(in, units);
    in.expectEnd();
    return new ActionOperation(action, settings, units, failure -> {
      throw new IllegalStateException("a step that came from another node has no end here");
    });
  }

  public Action action() { return action; }

  @Override
  public Mode mode() { return action.writes() ? Mode.WRITE : Mode.READ; }

  @Override
  public void keys(Consumer<byte[]> each) {
    // A range read names none: at a timestamp it has to wait for all prepared transactions, not for one key.
    if (!(action instanceof ReadRange || action instanceof NamedLockStep)) action.keys(each);
  }

  @Override
  public void watchedKeys(Consumer<byte[]> each) {
    if (action instanceof ReadUnits reading) reading.watched().forEach(each);
  }

  @Override
  public boolean is(OperationTrait trait) {
    return (trait == OperationTrait.NEEDS_NO_VALUES && action instanceof Prewrite)
        || (trait == OperationTrait.TRIES_LOCKS && isLock(Lock.Intent.TRY))
        // A release passes too, or a later try would find the units of its own coordinator busy.
        || (trait == OperationTrait.PASSES_WAITING_BATCH
            && (action instanceof ReadUnits || isLock(Lock.Intent.TRY) || isLock(Lock.Intent.FREE)));
  }

  private boolean isLock(Lock.Intent intent) { return action instanceof Lock lock && lock.intent() == intent; }

  @Override
  public void routingKeys(Consumer<byte[]> each) { action.keys(each); }

  @Override
  public void run(Tx tx) {
    // A prewrite waits for nobody, not even for who is about to change them.
    if (action instanceof Prewrite) LeaderDuties.of(tx).participant();
    if (action.restsOnSettings()) checkSettings(tx.region());
    // Not every step reads its keys, and one that came by an old route would act on the locks of another region.
    action.keys(key -> Tx.requireInRegion(tx, key));
    action.run(tx);
  }

  /** A region that is left out never catches up, so a refusal would be repeated for ever. The settings place none of its keys. */
  private void checkSettings(RegionAccess region) {
    SharedSettings there = region.settings();
    boolean leftOut = there.number() < settings && !action.writes() && units.isLeftOutOfSettings(region.range());
    if (!leftOut) there.expect(settings);
  }

  @Override
  public void writeTo(ByteWriter out) {
    out.u8(MARK);
    if (settings == 0) out.u8(VERSION);
    else out.u8(SETTLED).varint(settings);
    action.writeTo(out);
  }

  @Override
  public byte[] outcome() {
    ByteWriter out = new ByteWriter();
    action.writeOutcome(out);
    return out.toByteArray();
  }

  @Override
  public void recall(byte[] outcome) {
    ByteReader in = new ByteReader(outcome);
    action.readOutcome(in);
    in.expectEnd();
  }

  @Override
  public long asOf() { return action.asOf(); }

  @Override
  public List<byte[]> unitsToPrepare() {
    return action instanceof Prewrite prewrite ? prewrite.unitsToPrepare() : null;
  }

  @Override
  public TimestampNeed timestampNeed() { return action.timestampNeed(); }

  @Override
  public void completed() { end.accept(null); }

  @Override
  public void failed(RegionFailure failure) { end.accept(failure); }

  @Override
  public String toString() { return action.getClass().getSimpleName(); }
}
