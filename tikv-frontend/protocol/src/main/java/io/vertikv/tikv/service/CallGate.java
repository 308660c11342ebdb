package io.vertikv.tikv.service;

import io.vertikv.store.admission.AdmissionGate;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.admission.AdmissionQueue;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.tikv.percolator.TxnMethods;
import java.util.Set;

/**
 * The admission of one loop's calls, in TiKV's and etcd's methods. Reads and writes have a queue each. What ends locks or keeps them alive never
 * waits, nor do timestamps, PD's methods, watches and the renewals of leases. For that loop.
 */
public final class CallGate {
  /** What a call counts as beside its request, like a command of Redis. */
  private static final int CALL_BYTES = 256;
  private static final String PREWRITE = "KvPrewrite";
  private static final Set<String> READS = Set.of("KvGet", "KvBatchGet", "KvScan", "Coprocessor", "MvccGetByKey",
      "RawGet", "RawBatchGet", "RawScan", "RawBatchScan", "RawGetKeyTTL", "RawChecksum", "Range");
  private static final Set<String> WRITES = Set.of(PREWRITE, "KvPessimisticLock", "KvDeleteRange", "RawPut",
      "RawBatchPut", "RawDelete", "RawBatchDelete", "RawDeleteRange", "RawCompareAndSwap", "Put", "DeleteRange", "Txn",
      "Compact", "LeaseGrant");

  private final AdmissionGate reads;
  private final AdmissionGate writes;
  private final boolean enabled;

  public CallGate(Loop loop, AdmissionPolicy policy) {
    reads = new AdmissionGate(loop, policy);
    writes = new AdmissionGate(loop, policy);
    enabled = policy.isEnabled();
  }

  public static int weightOf(byte[] request) { return AdmissionQueue.weightOf((long) request.length + CALL_BYTES); }

  /** One connection's places in the queues. */
  public final class Lines {
    private final AdmissionGate.Line ofReads;
    private final AdmissionGate.Line ofWrites;

    /** @param subject of the client's certificate; null: it has none */
    public Lines(String subject) {
      String user = subject == null ? "(anonymous)" : subject;
      ofReads = reads.new Line(user);
      ofWrites = writes.new Line(user);
    }

    /** Where this call waits; null: it never does. */
    public AdmissionGate.Line of(String method, byte[] request) {
      if (!enabled) return null;
      if (READS.contains(method)) return ofReads;
      return WRITES.contains(method) && !(method.equals(PREWRITE) && holdsLocks(request)) ? ofWrites : null;
    }
  }

  /** A damaged request is refused when its turn has come. */
  private static boolean holdsLocks(byte[] prewrite) {
    try {
      return TxnMethods.isPessimistic(ProtoMessage.of(prewrite));
    } catch (MalformedBytes _) {
      return false;
    }
  }
}
