package io.vertikv.txn.route.quiet;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.Replicas;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a {@link QuietReadRequest} to one store. It searches for no leader and repeats nothing. For one loop. */
public final class QuietReadSender {
  private static final Logger LOG = LoggerFactory.getLogger(QuietReadSender.class);

  private final long ownStore;
  private final Loop loop;
  private final Transport transport;
  private final Replicas replicas;
  private final QuietReadServer ownServer;

  /** @param ownServer of this loop, as is the transport */
  public QuietReadSender(long ownStore, Loop loop, Transport transport, Replicas replicas, QuietReadServer ownServer) {
    this.ownStore = ownStore;
    this.loop = loop;
    this.transport = transport;
    this.replicas = replicas;
    this.ownServer = ownServer;
  }

  /** The store that probably leads the region; 0: none is known. */
  public long leaderOf(RegionRoute route) {
    return replicas.leaderStore(route);
  }

  /** @param then runs once, in a later task; its response has no parts if the store has not answered within the time */
  public void send(long store, QuietReadRequest request, long waitNanos, Consumer<QuietReadResponse> then) {
    if (store == ownStore) {
      loop.execute(() -> then.accept(ownServer.read(request)));
      return;
    }
    transport.request(store, request.encode(), loop.nanoTime() + waitNanos, new Transport.ReplyTarget() {
      @Override
      public void answered(byte[] payload) { then.accept(decode(store, payload, request)); }

      @Override
      public void failed(Transport.RequestFailure failure) { then.accept(QuietReadResponse.NOTHING); }
    });
    transport.flush();
  }

  private static QuietReadResponse decode(long store, byte[] payload, QuietReadRequest request) {
    try {
      return QuietReadResponse.decode(payload, request);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} has answered a read of quiet regions with bytes that cannot be decoded: {}", store,
          malformed.getMessage());
      return QuietReadResponse.NOTHING;
    }
  }
}
