package io.vertikv.tikv.pd;

import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.grpc.Rpc;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The first field of PD's requests and responses. */
record PdHeaders(long cluster) {
  static final int UNKNOWN = 1;
  static final int REGION_NOT_FOUND = 6;
  static final int REGIONS_MISSING = 12;
  static final String SERVICE = "pdpb.PD";
  private static final int HEADER = 1;
  private static final int CLUSTER_ID = 1;
  private static final int ERROR = 2;

  /** A method that refuses the clients of another cluster, which may have had this address before. */
  Rpc rpc(String name, BiConsumer<ProtoMessage, Consumer<CallResult>> body) {
    return Rpc.of(SERVICE, name, (request, done) -> {
      long named = request.message(HEADER).number(CLUSTER_ID);
      if (named != 0 && named != cluster) throw CallEnded.refused("this is cluster " + cluster + ", not " + named);
      body.accept(request, done);
    });
  }

  Rpc atOnce(String name, Function<ProtoMessage, ProtoWriter> body) {
    return rpc(name, (request, done) -> done.accept(CallResult.of(body.apply(request))));
  }

  /** Begins a response. */
  ProtoWriter response() {
    return new ProtoWriter().message(HEADER, new ProtoWriter().number(CLUSTER_ID, cluster));
  }

  ProtoWriter error(int type, String text) {
    return new ProtoWriter().message(HEADER,
        new ProtoWriter().number(CLUSTER_ID, cluster).message(ERROR, new ProtoWriter().number(1, type).text(2, text)));
  }
}
