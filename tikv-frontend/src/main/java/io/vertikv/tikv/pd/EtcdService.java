package io.vertikv.tikv.pd;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.gc.SafePointMethods;
import io.vertikv.tikv.grpc.Rpc;
import io.vertikv.tikv.grpc.TikvRpcs;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** The part of etcd's API that TiKV's clients use at PD's address: its members, and one key that holds the safe point. */
record EtcdService(TikvApi api, PdCluster cluster, RegionSender sender) {
  private static final String VERSION = "3.5.0";
  /** There is no history. */
  private static final int REVISION = 1;
  private static final byte[] SAFE_POINT = "/tidb/store/gcworker/saved_safe_point".getBytes(StandardCharsets.US_ASCII);
  /** As the end of a range. */
  private static final byte[] NO_END = {0};
  /** Of a request of Range: the revision to read at, and the four filters. */
  private static final List<Integer> REVISION_FIELDS = List.of(4, 10, 11, 12, 13);
  private static final List<Integer> PUT_OPTIONS = List.of(3, 4, 5, 6);
  private static final int KEY_VALUES = 2;
  private static final int COUNT = 4;

  List<Rpc> rpcs() {
    return List.of(Rpc.of("etcdserverpb.KV", "Range", this::range), Rpc.of("etcdserverpb.KV", "Put", this::put),
        Rpc.atOnce("etcdserverpb.Cluster", "MemberList", _ -> members()),
        Rpc.atOnce("etcdserverpb.Maintenance", "Status",
            _ -> response().text(2, VERSION).number(4, cluster.view().leader().id())));
  }

  private void range(ProtoMessage request, Consumer<CallResult> done) {
    if (REVISION_FIELDS.stream().anyMatch(request::flag)) throw CallEnded.unsupported("etcd's revisions");
    boolean keysOnly = request.flag(8);
    boolean countOnly = request.flag(9);
    if (!coversSafePoint(request.bytes(1), request.bytes(2))) {
      done.accept(CallResult.of(response()));
      return;
    }
    SafePointMethods.call(sender, "GetGCState", new ProtoWriter().toMessage(), CallResult.then(done, state -> {
      long txnSafePoint = state.message(2).number(3);
      ProtoWriter pair = new ProtoWriter().bytes(1, SAFE_POINT).number(2, REVISION).number(3, REVISION).number(4,
          REVISION);
      if (!keysOnly) pair.text(5, Long.toUnsignedString(txnSafePoint));
      done.accept(CallResult.of((countOnly ? response() : response().message(KEY_VALUES, pair)).number(COUNT, 1)));
    }));
  }

  /** The older form of AdvanceTxnSafePoint. So the value never falls, and does not pass a barrier. */
  private void put(ProtoMessage request, Consumer<CallResult> done) {
    if (!Arrays.equals(request.bytes(1), SAFE_POINT))
      throw CallEnded.unsupported("etcd's Put of other keys than the safe point");
    if (PUT_OPTIONS.stream().anyMatch(request::flag))
      throw CallEnded.unsupported("etcd's Put with lease, prev_kv, ignore_value or ignore_lease");
    if (api == TikvApi.RAW) throw new CallEnded(TikvRpcs.wrongPort("the safe point", TikvApi.TXN));
    int target = 3;
    SafePointMethods.call(sender, "AdvanceTxnSafePoint",
        new ProtoWriter().number(target, decimal(request.text(2))).toMessage(),
        CallResult.then(done, _ -> done.accept(CallResult.of(response()))));
  }

  private static long decimal(String safePoint) {
    try {
      return Long.parseUnsignedLong(safePoint);
    } catch (NumberFormatException _) {
      throw CallEnded.refused("the safe point is not a decimal number");
    }
  }

  private static boolean coversSafePoint(byte[] key, byte[] end) {
    if (end.length == 0) return Arrays.equals(key, SAFE_POINT);
    return new KeyRange(key, Arrays.equals(end, NO_END) ? KeyRange.ALL.end() : end).contains(SAFE_POINT);
  }

  private ProtoWriter response() {
    PdCluster.View view = cluster.view();
    return new ProtoWriter().message(1,
        new ProtoWriter().number(1, view.cluster()).number(2, view.self()).number(3, REVISION));
  }

  private ProtoWriter members() {
    ProtoWriter response = response();
    for (PdCluster.StoreView store : cluster.view().members())
      response.message(2,
          new ProtoWriter().number(1, store.id()).text(2, store.name()).text(3, store.url()).text(4, store.url()));
    return response;
  }
}
