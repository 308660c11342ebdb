package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.wire.PortableOperation;
import io.vertikv.txn.route.wire.ReadBatchRequest;
import io.vertikv.txn.route.wire.ReadBatchResponse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends reads of many regions with one request to each store: see {@link RegionGateway#readInBatch}. It opens no channel, searches for no
 * leader and repeats nothing. For one loop.
 */
public final class ReadBatchSender {
  private static final Logger LOG = LoggerFactory.getLogger(ReadBatchSender.class);
  /** A store's own time limit, and half a second for the network. */
  private static final long ANSWER_NANOS = 750_000_000;
  /** The encoded reads of one batch, for all stores together. Further reads are not sent. */
  private static final int BYTES_MAX = 1 << 20;
  private static final ReadBatchResponse NOTHING = new ReadBatchResponse(List.of());

  /** The server of this store, which is asked without the network. */
  public interface OwnStore {
    long store();

    /** Call it on the caller's loop. @param then runs later, on that loop */
    void read(ReadBatchRequest request, Loop caller, Consumer<ReadBatchResponse> then);
  }

  /** @param transport of the loop */
  public record Environment(Loop loop, Transport transport, RouteCache routes, Replicas replicas,
      ClusterVersion version, OwnStore ownStore) {}

  private final Environment environment;

  public ReadBatchSender(Environment environment) { this.environment = environment; }

  void send(List<? extends RegionOperation> reads, Consumer<BitSet> then) {
    if (environment.version().supports(Feature.READ_BATCHES)) new Batch(reads, then).send();
    else then.accept(new BitSet());
  }

  /** Null: the region is not known. */
  private RegionRoute routeOf(RegionOperation read) {
    RegionRoute[] route = new RegionRoute[1];
    read.routingKeys(key -> route[0] = environment.routes().find(key));
    return route[0];
  }

  /** 0: no leader is known. */
  private long leaderOf(RegionRoute route) {
    LocalReplica own = environment.replicas().find(route.region());
    return own == null ? route.leaderStore() : own.leader().leaderStore();
  }

  private final class Batch {
    private final List<? extends RegionOperation> reads;
    private final Consumer<BitSet> then;
    private final BitSet done = new BitSet();
    private int unanswered;

    Batch(List<? extends RegionOperation> reads, Consumer<BitSet> then) {
      this.reads = reads;
      this.then = then;
    }

    void send() {
      Map<Long, StoreCall> calls = new TreeMap<>();
      long bytes = 0;
      for (int i = 0; i < Math.min(reads.size(), ReadBatchRequest.READS_MAX); i++) {
        RegionRoute route = routeOf(reads.get(i));
        long leader = route == null ? 0 : leaderOf(route);
        if (leader == 0 || !(reads.get(i) instanceof PortableOperation portable)) continue;
        ByteWriter out = new ByteWriter();
        portable.writeTo(out);
        byte[] encoded = out.toByteArray();
        bytes += encoded.length;
        if (bytes > BYTES_MAX) break;
        calls.computeIfAbsent(leader, StoreCall::new).add(i, new ReadBatchRequest.Read(route.region(), Bytes.of(encoded)));
      }
      unanswered = calls.size();
      calls.values().forEach(StoreCall::send);
      if (calls.isEmpty()) then.accept(done);
      else environment.transport().flush();
    }

    private final class StoreCall implements Transport.ReplyTarget {
      private final long store;
      private final List<ReadBatchRequest.Read> sent = new ArrayList<>();
      /** For each sent read, its index in the batch. */
      private final List<Integer> indexes = new ArrayList<>();

      StoreCall(long store) { this.store = store; }

      void add(int index, ReadBatchRequest.Read read) {
        indexes.add(index);
        sent.add(read);
      }

      void send() {
        Loop loop = environment.loop();
        ReadBatchRequest request = new ReadBatchRequest(sent);
        if (store == environment.ownStore().store()) environment.ownStore().read(request, loop, this::take);
        else environment.transport().request(store, request.encode(), loop.nanoTime() + ANSWER_NANOS, this);
      }

      @Override
      public void answered(byte[] payload) { take(decode(payload)); }

      @Override
      public void failed(Transport.RequestFailure failure) { take(NOTHING); }

      private ReadBatchResponse decode(byte[] payload) {
        try {
          return ReadBatchResponse.decode(payload, sent.size());
        } catch (MalformedBytes malformed) {
          warn(malformed);
          return NOTHING;
        }
      }

      private void take(ReadBatchResponse response) {
        try {
          for (ReadBatchResponse.Outcome outcome : response.outcomes()) {
            int index = indexes.get(outcome.index());
            reads.get(index).codec().recall(outcome.bytes().array());
            done.set(index);
          }
        } catch (MalformedBytes malformed) {
          warn(malformed);
        }
        if (--unanswered == 0) then.accept(done);
      }

      private void warn(MalformedBytes malformed) {
        LOG.warn("store {} has answered a batch of reads with bytes that cannot be decoded: {}", store,
            malformed.getMessage());
      }
    }
  }
}
