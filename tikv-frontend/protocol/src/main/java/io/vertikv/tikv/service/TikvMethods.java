package io.vertikv.tikv.service;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.tikv.call.CallOperation;
import io.vertikv.tikv.call.DiskSpace;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.etcd.EtcdMethods;
import io.vertikv.tikv.gc.GarbageSteps;
import io.vertikv.tikv.gc.RangeDeletion;
import io.vertikv.tikv.gc.SafePointMethods;
import io.vertikv.tikv.paged.PagedReads;
import io.vertikv.tikv.percolator.LockScan;
import io.vertikv.tikv.percolator.TxnMethods;
import io.vertikv.tikv.pushdown.CoprocessorMethod;
import io.vertikv.tikv.pushdown.LongPlanGate;
import io.vertikv.tikv.raw.RawMethods;
import io.vertikv.tikv.wait.LockWaits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All methods of a node: those of both APIs, and those that only nodes send. Any thread. */
public final class TikvMethods {
  private final LockWaits waits = new LockWaits();
  private final LongPlanGate longPlans = new LongPlanGate();
  private final List<TikvMethod> transactional;
  private final Map<Integer, TikvMethod> byCode;

  /** @param nanoTime monotonic; workers read it */
  public TikvMethods(LongSupplier nanoTime) {
    transactional = Stream.concat(TxnMethods.TABLE.stream(),
        Stream.of(waits.lockMethod(), RangeDeletion.METHOD, CoprocessorMethod.of(nanoTime, longPlans))).toList();
    byCode = Stream
        .of(RawMethods.TABLE, transactional, LockScan.STEPS, waits.steps(), SafePointMethods.STEPS, GarbageSteps.STEPS,
            EtcdMethods.STEPS, PagedReads.STEPS)
        .flatMap(List::stream).collect(Collectors.toUnmodifiableMap(TikvMethod::code, method -> method));
  }

  /** Those that clients of the API may call. */
  public List<TikvMethod> of(TikvApi api) {
    return api == TikvApi.RAW ? RawMethods.TABLE : transactional;
  }

  public LongPlanGate longPlans() { return longPlans; }

  LockWaits waits() { return waits; }

  /** Reads the calls of other nodes, and leaves all other operations to the given reader. */
  public OperationReader reader(OperationReader others, DiskSpace disk) {
    return new OperationReader() {
      @Override
      public RegionOperation read(ByteReader in) {
        return CallOperation.isNext(in) ? CallOperation.read(in, byCode::get, disk) : others.read(in);
      }

      @Override
      public RegionFailure refusal(RegionOperation read) {
        if (!(read instanceof CallOperation operation)) return others.refusal(read);
        String lacking = operation.roomLacking(disk);
        return lacking == null ? null : new RegionFailure.DiskFull(lacking);
      }
    };
  }
}
