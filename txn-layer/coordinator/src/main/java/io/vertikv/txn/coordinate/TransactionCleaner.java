package io.vertikv.txn.coordinate;

import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.EndedRecords;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Ends transactions over several regions whose coordinator is silent, and forgets what nobody can ask for any more: for the
 * regions that are led here. On one loop.
 */
public final class TransactionCleaner {
  /** A coordinator needs milliseconds; a region without a leader may hold it up for a second or two. */
  public static final long SILENCE_NANOS_MAX = 3_000_000_000L;

  private static final int RECORDS_PER_LOOK = 256;

  private final Coordinator coordinator;
  /** The wall time less the monotonic time, at the last look. */
  private long offsetMillis;
  private long lastStepMillis;

  public TransactionCleaner(Coordinator coordinator) {
    this.coordinator = coordinator;
    lastStepMillis = monotonicMillis();
    offsetMillis = coordinator.loop().wallMillis() - lastStepMillis;
  }

  /** The transactions of these records are silent. */
  public void settle(List<byte[]> records) {
    coordinator.counters().silent.add(records.size());
    records.forEach(coordinator.settlementForOthers()::settle);
  }

  /** About once a second for each region that is led here and remembers ended transactions. @param gateway to the region, where it is led */
  public void clean(RegionGateway gateway) {
    gateway.submit(
        new CleanupOperation(RegionOperation.Mode.READ, tx -> EndedRecords.find(tx, RECORDS_PER_LOOK), found -> {
          if (isClockSteady() && !found.old().isEmpty()) forget(gateway, found);
        }));
    gateway.flush();
  }

  /** A step forward makes young records look old. If they were forgotten and the time fell back, a late prewrite would be accepted. */
  private boolean isClockSteady() {
    long nowMillis = monotonicMillis();
    long before = offsetMillis;
    offsetMillis = coordinator.loop().wallMillis() - nowMillis;
    if (Math.abs(offsetMillis - before) > ExpiryTime.FALL_MILLIS_MIN) lastStepMillis = nowMillis;
    return nowMillis - lastStepMillis >= EndedRecords.KEPT_MILLIS;
  }

  private long monotonicMillis() { return TimeUnit.NANOSECONDS.toMillis(coordinator.loop().nanoTime()); }

  private static void forget(RegionGateway gateway, EndedRecords found) {
    gateway.submit(new CleanupOperation(RegionOperation.Mode.WRITE, tx -> {
      found.forget(tx);
      return found;
    }, done -> {}));
    gateway.flush();
  }

  /** What fails is found again. */
  private static final class CleanupOperation implements RegionOperation {
    private final Mode mode;
    private final Function<Tx, EndedRecords> work;
    private final Consumer<EndedRecords> then;
    private EndedRecords found;

    CleanupOperation(Mode mode, Function<Tx, EndedRecords> work, Consumer<EndedRecords> then) {
      this.mode = mode;
      this.work = work;
      this.then = then;
    }

    @Override
    public Mode mode() { return mode; }

    @Override
    public void keys(Consumer<byte[]> each) {}

    @Override
    public void run(Tx tx) { found = work.apply(tx); }

    @Override
    public boolean is(OperationTrait trait) { return trait == OperationTrait.NEEDS_NO_PROOF; }

    @Override
    public void completed() { then.accept(found); }

    @Override
    public void failed(RegionFailure failure) {}
  }
}
