package io.vertikv.proof.chaos.oracle;

import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.link.Exchange;
import io.vertikv.store.rpc.net.StoreNetwork;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;

/** Stores of this process that hold nothing and only ask for timestamps, each with a wire and an event loop of its own. */
final class OracleClients implements AutoCloseable {
  /** Far above those that placement gives out. */
  private static final long FIRST_STORE = 1_000_000;

  private record Seat(Context context, StoreNetwork network, OracleClient asker) {}

  private final Vertx vertx = Vertx.vertx();
  private final List<Seat> seats = new ArrayList<>();

  private OracleClients() {}

  /** Blocks until all are there; connections follow. */
  static OracleClients open(int count, Oracles oracles, IssuedTimestamps handed) throws IOException {
    OracleClients askers = new OracleClients();
    for (int i = 0; i < count; i++)
      askers.add(new StoreIdentity(oracles.cluster(), FIRST_STORE + i, 1), oracles, handed);
    return askers;
  }

  private void add(StoreIdentity self, Oracles oracles, IssuedTimestamps handed) throws IOException {
    Context context = ((VertxInternal) vertx).createEventLoopContext();
    Exchange exchange = new Exchange(self, RpcConfig.defaults(), LoopPlacement.FIRST, 1);
    StoreNetwork.Listen listen = new StoreNetwork.Listen(new StoreAddress("127.0.0.1", freePort()), Optional.empty(),
        false);
    StoreNetwork network = StoreNetwork
        .create(vertx, List.of(context), exchange, listen, new SplittableRandom(self.store())).await();
    network.start(List.of(Mailbox.NONE)).await();
    network.connectTo(oracles.addresses());
    seats.add(new Seat(context, network,
        new OracleClient(VertxLoop.of(context), network.transport(0), oracles.stores(), handed)));
  }

  private static int freePort() throws IOException {
    try (ServerSocket any = new ServerSocket(0)) {
      return any.getLocalPort();
    }
  }

  void want(int count) { seats.forEach(identity -> identity.asker.want(count)); }

  OracleClient first() { return seats.getFirst().asker; }

  /** Of the requests since {@link #want} was last called. */
  Histogram latencies() {
    Histogram all = null;
    for (Seat identity : seats) {
      CompletableFuture<Histogram> copy = new CompletableFuture<>();
      identity.context.runOnContext(now -> copy.complete(identity.asker.latencies().copy()));
      if (all == null) all = copy.join();
      else all.add(copy.join());
    }
    return all;
  }

  @Override
  public void close() {
    for (Seat identity : seats) identity.network.stop().await();
    vertx.close().await();
  }
}
