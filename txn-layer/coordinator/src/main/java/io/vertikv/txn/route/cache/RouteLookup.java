package io.vertikv.txn.route.cache;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RouteCodec;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks other stores, one after the other, for the routes that they know. For one loop.
 *
 * <pre>
 * request   kind u8 = ROUTES | start sized | end sized
 * answer    routes, see RouteCodec; of many as many as it may hold
 * </pre>
 */
public final class RouteLookup implements RouteSource {
  private static final Logger LOG = LoggerFactory.getLogger(RouteLookup.class);
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final StoreRequests requests;
  private final Supplier<List<Long>> stores;
  private int asked;

  /**
   * @param transport of the same loop
   * @param stores    all others that are known at the moment; any thread
   */
  public RouteLookup(Loop loop, Transport transport, Supplier<List<Long>> stores) {
    requests = StoreRequests.within(ANSWER_NANOS, loop, transport);
    this.stores = stores;
  }

  /** Answers what this process knows. */
  public static RequestDispatcher.RequestHandler dispatcher(RouteCache routes, Transport transport) {
    return (fromStore, payload, answer) -> {
      List<RegionRoute> known = List.of();
      try {
        ByteReader in = new ByteReader(payload);
        in.u8();
        known = routes.within(new KeyRange(in.sized(), in.sized()), RouteCodec.ROUTES_MAX);
      } catch (MalformedBytes malformed) {
        LOG.warn("store {} sent a route request of {} bytes that cannot be decoded: {}", fromStore, payload.length,
            malformed.getMessage());
      }
      ByteWriter out = new ByteWriter();
      RouteCodec.encode(known, out);
      answer.accept(out.toByteArray());
      transport.flush();
    };
  }

  @Override
  public void load(KeyRange range, Consumer<List<RegionRoute>> done) {
    List<Long> others = stores.get();
    if (others.isEmpty()) {
      done.accept(List.of());
      return;
    }
    long store = others.get(Math.floorMod(asked++, others.size()));
    byte[] question = new ByteWriter().u8(RequestKind.ROUTES.code()).sized(range.start()).sized(range.end())
        .toByteArray();
    requests.ask(store, question, answer -> RouteCodec.decode(new ByteReader(answer))).start(done, failure -> {
      LOG.debug("store {} does not report the locations of the regions: {}", store, failure);
      done.accept(List.of());
    });
  }
}
