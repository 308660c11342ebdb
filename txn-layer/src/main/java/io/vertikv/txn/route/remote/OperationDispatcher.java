package io.vertikv.txn.route.remote;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.RoutedGateway;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.OperationRequest;
import io.vertikv.txn.route.wire.OperationResponse;
import io.vertikv.txn.split.KeyUnits;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Brings the operations of other stores' front ends to the regions that they ask for: each region of this store has one
 * {@link OperationServer}, on the region's loop, whichever loop the requests come in at. One for the store; one
 * {@link #handler} for each loop.
 */
public final class OperationDispatcher {
  private static final byte[] NOT_HERE = OperationResponse.failed(new RegionFailure.NotLeader(0));

  private final Replicas replicas;
  private final Function<Loop, OperationReader> readers;
  private final KeyUnits units;
  private final RouteConfig.Limits limits;
  /** By region; each used on its region's loop only. */
  private final Map<Long, OperationServer> servers = new ConcurrentHashMap<>();

  /** @param readers by the loop on which what they read will run */
  public OperationDispatcher(Replicas replicas, Function<Loop, OperationReader> readers, KeyUnits units,
      RouteConfig.Limits limits) {
    this.replicas = replicas;
    this.readers = readers;
    this.units = units;
    this.limits = limits;
  }

  /** @param transport of the same loop, through which the requests come */
  public RequestDispatcher.RequestHandler handler(Loop loop, Transport transport) {
    return new LoopHandler(loop, transport);
  }

  /** This store's replica of the region is no more; on the region's loop, when {@link Replicas} does not find it any longer. */
  public void forget(long region) {
    servers.remove(region);
  }

  private void disconnected(long store) {
    for (long region : servers.keySet()) {
      RoutedGateway.Replica replica = replicas.find(region);
      if (replica == null) continue;
      replica.loop().execute(() -> {
        OperationServer server = servers.get(region);
        if (server != null) server.disconnected(store);
      });
    }
  }

  /** Of how many regions other stores have asked for something here, as long as they are here. */
  public int serves() {
    return servers.size();
  }

  /** On the region's loop: the replica may have left since it was found. */
  private void ask(RoutedGateway.Replica replica, long fromStore, byte[] payload, Consumer<byte[]> answer) {
    if (replicas.find(replica.region()) == replica) server(replica).asked(fromStore, payload, answer);
    else answer.accept(NOT_HERE);
  }

  private OperationServer server(RoutedGateway.Replica replica) {
    return servers.compute(replica.region(), (region, known) -> known != null && known.serves(replica)
        ? known
        : new OperationServer(replica, readers.apply(replica.loop()), units, limits, () -> {}));
  }

  private final class LoopHandler implements RequestDispatcher.RequestHandler {
    private final Loop loop;
    private final Transport transport;
    private boolean flushes;

    LoopHandler(Loop loop, Transport transport) {
      this.loop = loop;
      this.transport = transport;
    }

    @Override
    public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
      RoutedGateway.Replica replica = replicas.find(regionOf(payload));
      if (replica == null) {
        answer.accept(NOT_HERE);
        flush();
      } else if (replica.loop().equals(loop)) {
        ask(replica, fromStore, payload, told -> {
          answer.accept(told);
          flush();
        });
      } else {
        replica.loop().execute(() -> ask(replica, fromStore, payload, told -> loop.execute(() -> {
          answer.accept(told);
          flush();
        })));
      }
    }

    @Override
    public void disconnected(long store) { OperationDispatcher.this.disconnected(store); }

    /** Once for all that is answered in this turn. */
    private void flush() {
      if (flushes) return;
      flushes = true;
      loop.execute(() -> {
        flushes = false;
        transport.flush();
      });
    }
  }

  /** A region that nobody has: the reason is told by whoever reads all of it. */
  private static long regionOf(byte[] payload) {
    try {
      return OperationRequest.regionOf(payload);
    } catch (MalformedBytes tooShort) {
      return 0;
    }
  }
}
