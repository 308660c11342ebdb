package io.vertikv.tikv.pd;

import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.grpc.Rpc;
import io.vertikv.tikv.proto.ProtoWriter;
import java.util.List;

/** The part of etcd's API that TiKV's clients use at PD's address: its members, and one key that holds the safe point. */
record EtcdService(PdCluster cluster, RegionSender sender) {
  private static final String VERSION = "3.5.0";
  /** There is no history. */
  private static final int REVISION = 1;

  List<Rpc> rpcs() {
    return List.of(Rpc.atOnce("etcdserverpb.KV", "Range", _ -> response()),
        Rpc.atOnce("etcdserverpb.Cluster", "MemberList", _ -> members()), Rpc.atOnce("etcdserverpb.Maintenance", "Status",
            _ -> response().text(2, VERSION).number(4, cluster.view().leader().id())));
  }

  private ProtoWriter response() {
    PdCluster.View view = cluster.view();
    return new ProtoWriter().message(1, new ProtoWriter().number(1, view.cluster()).number(2, view.self()).number(3, REVISION));
  }

  private ProtoWriter members() {
    ProtoWriter response = response();
    for (PdCluster.StoreView store : cluster.view().members())
      response.message(2, new ProtoWriter().number(1, store.id()).text(2, store.name()).text(3, store.url()).text(4, store.url()));
    return response;
  }
}
