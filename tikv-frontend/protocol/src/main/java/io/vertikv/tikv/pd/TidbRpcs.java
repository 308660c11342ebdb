package io.vertikv.tikv.pd;

import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.PushSource;
import io.vertikv.tikv.grpc.Rpc;
import io.vertikv.tikv.grpc.TikvRpcs;
import io.vertikv.tikv.resolved.ResolvedTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The small methods that only TiDB calls. For the sender's loop. */
record TidbRpcs(PdHeaders headers, ResolvedTimestamp resolved) {
  private static final String META_STORAGE = "meta_storagepb.MetaStorage";
  private static final String CONTROLLER_KEY = "resource_group/controller";

  List<Rpc> rpcs() {
    List<Rpc> all = new ArrayList<>(ResourceGroups.rpcs());
    all.add(Rpc.atOnce(META_STORAGE, "Get", request -> meta(request.text(2))));
    all.add(Rpc.pushing(META_STORAGE, "Watch", _ -> new NoEvents()));
    // TiDB collects no garbage unless it can list them.
    all.add(Rpc.atOnce("keyspacepb.Keyspace", "GetAllKeyspaces", request -> {
      headers.requireCluster(request);
      return headers.response();
    }));
    all.add(Rpc.of(TikvRpcs.SERVICE, "GetStoreSafeTS",
        (_, done) -> resolved.poll(ts -> done.accept(CallResult.of(new ProtoWriter().number(1, ts))))));
    // An ingest call does not show that setup.sql is missing, because IMPORT INTO and Lightning also ingest.
    for (String name : List.of("MultiIngest", "Ingest", "Write"))
      all.add(Rpc.atOnce("import_sstpb.ImportSST", name, _ -> {
        throw CallEnded
            .unsupported("imports of SST files (" + name + "). Use LOAD DATA or INSERT in place of IMPORT INTO");
      }));
    return all;
  }

  /**
   * Nothing can be written there. The Go client looks for PD's microservices, and would retry a refusal for seconds. TiDB looks for
   * the settings of resource control, and gets its defaults.
   */
  private ProtoWriter meta(String key) {
    int pairs = 2;
    int count = 4;
    int value = 5;
    if (!key.equals(CONTROLLER_KEY)) return headers.response();
    return headers.response().message(pairs, new ProtoWriter().text(1, key).text(value, "{}")).number(count, 1);
  }

  /** A watch of keys that never change. */
  private static final class NoEvents implements PushSource {
    @Override
    public void received(ProtoMessage request) {}

    @Override
    public void take(int room, Consumer<CallResult> done) { done.accept(CallResult.of(new ProtoWriter())); }

    @Override
    public void close() {}
  }
}
