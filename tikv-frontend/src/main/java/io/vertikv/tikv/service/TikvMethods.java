package io.vertikv.tikv.service;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.tikv.call.CallOperation;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.raw.RawMethods;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** All methods of a node: those of both APIs, and those that only nodes send. Any thread. */
public final class TikvMethods {
  private final Map<Integer, TikvMethod> byCode = new HashMap<>();
  private final List<TikvMethod> transactional = List.of();

  public TikvMethods() {
    for (TikvApi api : TikvApi.values()) for (TikvMethod method : of(api)) byCode.put(method.code(), method);
  }

  /** Those that clients of the API may call. */
  public List<TikvMethod> of(TikvApi api) { return api == TikvApi.RAW ? RawMethods.TABLE : transactional; }

  /**
   * Reads the calls of other nodes, and leaves all other operations to the given reader.
   *
   * @param roomLacking why no data may be added; null: it may
   */
  public OperationReader reader(OperationReader others, Supplier<String> roomLacking) {
    return new OperationReader() {
      @Override
      public RegionOperation read(ByteReader in) {
        return CallOperation.isNext(in) ? CallOperation.read(in, byCode::get) : others.read(in);
      }

      @Override
      public RegionFailure refusal(RegionOperation read) {
        if (!(read instanceof CallOperation operation)) return others.refusal(read);
        String lacking = operation.call().addsData() ? roomLacking.get() : null;
        return lacking == null ? null : new RegionFailure.DiskFull(lacking);
      }
    };
  }
}
