package io.vertikv.tikv.percolator;

import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvMethod;
import java.util.List;

/** The methods of the transactional API, apart from KvPessimisticLock, which waits, and KvDeleteRange. */
public final class TxnMethods {
  private static final TikvMethod.ErrorField ERROR = TikvMethod.ErrorField.KEY_ERROR;

  static final TikvMethod CHECK_STATUS = new TikvMethod("KvCheckTxnStatus", 25, ERROR, StatusCheck::new,
      ClientTimestamps.checking(StatusCheck::latestTs, RegionSender::send));
  /** The Go client does not read this response's error, and would take it for a rollback. */
  static final TikvMethod CHECK_SECONDARIES = new TikvMethod("KvCheckSecondaryLocks", 33, TikvMethod.ErrorField.NONE,
      SecondariesCheck::of);
  static final TikvMethod RESOLVE = new TikvMethod("KvResolveLock", 10, ERROR, LockRelease::resolve,
      ReleaseFlows::resolve);
  static final TikvMethod PESSIMISTIC_ROLLBACK = new TikvMethod("KVPessimisticRollback", 24, ERROR,
      LockRelease::pessimisticRollback, ReleaseFlows::pessimisticRollback);

  public static final List<TikvMethod> TABLE = List.of(CHECK_STATUS, CHECK_SECONDARIES, RESOLVE, PESSIMISTIC_ROLLBACK,
      new TikvMethod("KvGet", 1, ERROR, SnapshotReads::get, ClientTimestamps.checking(SnapshotReads.GET_VERSION)),
      new TikvMethod("KvBatchGet", 7, new TikvMethod.ErrorField(SnapshotReads.BATCH_GET_ERROR, true, true),
          SnapshotReads::batchGet, ClientTimestamps.checking(SnapshotReads.GET_VERSION)).returningMany(),
      new TikvMethod("KvScan", 2, new TikvMethod.ErrorField(SnapshotReads.SCAN_ERROR, true, true), SnapshotReads::scan,
          ClientTimestamps.checking(SnapshotReads.SCAN_VERSION)).returningMany(),
      new TikvMethod("KvPrewrite", 3, ERROR, PrewriteCall::new,
          ClientTimestamps.checking(PrewriteCall::latestTs, RegionSender::send)),
      new TikvMethod("KvCommit", 4, ERROR, LockRelease::commit,
          ClientTimestamps.checking(LockRelease::latestTsOfCommit, ReleaseFlows::commit)),
      new TikvMethod("KvCleanup", 6, ERROR, PrimaryCalls::cleanup, PrimaryCalls::cleanUpAsync),
      new TikvMethod("KvBatchRollback", 8, ERROR, LockRelease::rollback, ReleaseFlows::inParts),
      new TikvMethod("KvScanLock", 9, ERROR, LockScan::ofClient).returningMany(),
      new TikvMethod("KvTxnHeartBeat", 26, ERROR, PrimaryCalls::heartbeat),
      new TikvMethod("MvccGetByKey", TikvMethod.UNBATCHED + 20, TikvMethod.ErrorField.TEXT, VersionListing::of));

  private TxnMethods() {}

  /** True if the transaction of this prewrite has locked its keys before. */
  public static boolean isPessimistic(ProtoMessage prewrite) {
    return prewrite.number(PrewriteCall.FOR_UPDATE_TS) != 0;
  }
}
