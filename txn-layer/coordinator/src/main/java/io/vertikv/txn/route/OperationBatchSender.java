package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.wire.OperationBatchRequest;
import io.vertikv.txn.route.wire.OperationBatchRequest.Item;
import io.vertikv.txn.route.wire.OperationBatchRequest.Pace;
import io.vertikv.txn.route.wire.OperationBatchResponse;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends operations for many regions with one request to each store: see {@link RegionGateway#runInBatch}. For one loop.
 *
 * <p>The sender opens no channel and searches for no leader. Each write carries a request id. If the store's answer is lost or calls the
 * write uncertain, the router sends it again under that id, so the region runs it or recalls its outcome.
 */
public final class OperationBatchSender {
  private static final Logger LOG = LoggerFactory.getLogger(OperationBatchSender.class);
  /** Is added to a store's own time limit. */
  private static final long NETWORK_MILLIS = 500;
  /** The encoded operations of one batch, for all stores together. Further operations are not sent. */
  private static final int BYTES_MAX = 1 << 20;

  /** The server of this store, which is asked without the network. */
  public interface OwnStore {
    long store();

    /** Call it on the caller's loop. @param then runs later, on that loop */
    void run(OperationBatchRequest request, Loop caller, Consumer<OperationBatchResponse> then);
  }

  /** @param transport of the loop */
  public record Environment(Loop loop, Transport transport, RouteCache routes, Replicas replicas,
      ClusterVersion version, OwnStore ownStore) {}

  private final Environment environment;

  public OperationBatchSender(Environment environment) { this.environment = environment; }

  void send(List<? extends RegionOperation> operations, RegionRouter router, Consumer<BitSet> then,
      Consumer<RegionFailure> failed) {
    if (environment.version().supports(Feature.OPERATION_BATCHES)) new Batch(operations, router, then, failed).send();
    else then.accept(new BitSet());
  }

  /** Null: the region is not known. */
  private RegionRoute routeOf(RegionOperation operation) {
    RegionRoute[] route = new RegionRoute[1];
    operation.routingKeys(key -> route[0] = environment.routes().find(key));
    return route[0];
  }

  private static Pace paceOf(RegionOperation operation) {
    if (operation.mode() != RegionOperation.Mode.READ) return Pace.WRITES;
    return operation.is(OperationTrait.MAY_RUN_LONG) ? Pace.LONG_READS : Pace.SHORT_READS;
  }

  private final class Batch {
    private final List<? extends RegionOperation> operations;
    private final RegionRouter router;
    private final Consumer<BitSet> then;
    private final Consumer<RegionFailure> failed;
    private final BitSet done = new BitSet();
    /** The calls to stores and the repeated writes that have not ended. */
    private int underWay;
    /** Null: no repeated write has failed. */
    private RegionFailure failure;

    Batch(List<? extends RegionOperation> operations, RegionRouter router, Consumer<BitSet> then,
        Consumer<RegionFailure> failed) {
      this.operations = operations;
      this.router = router;
      this.then = then;
      this.failed = failed;
    }

    void send() {
      Map<Long, StoreCall> calls = new TreeMap<>();
      long bytes = 0;
      for (int i = 0; i < Math.min(operations.size(), OperationBatchRequest.ITEMS_MAX); i++) {
        RegionRoute route = routeOf(operations.get(i));
        long leader = route == null ? 0 : environment.replicas().leaderStore(route);
        if (leader == 0 || !(operations.get(i) instanceof PortableOperation portable)) continue;
        boolean writes = portable.mode() != RegionOperation.Mode.READ;
        RequestId request = writes ? router.nextBatchRequestId() : null;
        if (writes && request == null) continue;
        ByteWriter out = new ByteWriter();
        portable.writeTo(out);
        byte[] encoded = out.toByteArray();
        bytes += encoded.length;
        if (bytes > BYTES_MAX) break;
        calls.computeIfAbsent(leader, store -> new StoreCall(store, paceOf(portable)))
            .add(i, new Item(route.region(), request, Bytes.of(encoded)));
      }
      underWay = calls.size();
      calls.values().forEach(StoreCall::send);
      if (calls.isEmpty()) then.accept(done);
      else environment.transport().flush();
    }

    private void ended() {
      if (--underWay > 0) return;
      if (failure == null) then.accept(done);
      else failed.accept(failure);
    }

    private final class StoreCall implements Transport.ReplyTarget {
      private final long store;
      private final Pace pace;
      private final List<Item> sent = new ArrayList<>();
      /** For each sent item, its index in the batch. */
      private final List<Integer> indexes = new ArrayList<>();

      StoreCall(long store, Pace pace) {
        this.store = store;
        this.pace = pace;
      }

      void add(int index, Item item) {
        indexes.add(index);
        sent.add(item);
      }

      void send() {
        Loop loop = environment.loop();
        OperationBatchRequest request = new OperationBatchRequest(pace, sent);
        long deadlineNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pace.waitMillisMax() + NETWORK_MILLIS);
        if (store == environment.ownStore().store()) environment.ownStore().run(request, loop, this::take);
        else environment.transport().request(store, request.encode(), deadlineNanos, this);
      }

      @Override
      public void answered(byte[] payload) {
        OperationBatchResponse response;
        try {
          response = OperationBatchResponse.decode(payload, sent.size());
        } catch (MalformedBytes malformed) {
          garbled(malformed);
          return;
        }
        take(response);
      }

      @Override
      public void failed(Transport.RequestFailure why) {
        if (why == Transport.RequestFailure.NOT_SENT) ended();
        else lost();
      }

      private void take(OperationBatchResponse response) {
        try {
          for (OperationBatchResponse.Outcome outcome : response.outcomes()) {
            int index = indexes.get(outcome.index());
            operations.get(index).codec().recall(outcome.bytes().array());
            done.set(index);
          }
        } catch (MalformedBytes malformed) {
          garbled(malformed);
          return;
        }
        response.uncertain().forEach(this::repeatIfWrite);
        end();
      }

      private void garbled(MalformedBytes malformed) {
        LOG.warn("store {} has answered a batch of operations with bytes that cannot be decoded: {}", store,
            malformed.getMessage());
        lost();
      }

      private void lost() {
        for (int item = 0; item < sent.size(); item++) repeatIfWrite(item);
        end();
      }

      private void repeatIfWrite(int item) {
        RequestId request = sent.get(item).request();
        int index = indexes.get(item);
        if (request == null || done.get(index)) return;
        underWay++;
        router.submitAgain(new RepeatedWrite(index), request);
      }

      private void end() {
        if (pace == Pace.WRITES) router.flush();
        ended();
      }
    }

    /** Takes a write through the router, and reports its end to the batch. */
    private final class RepeatedWrite extends ForwardingOperation implements PortableOperation {
      private final int index;

      RepeatedWrite(int index) {
        super(operations.get(index));
        this.index = index;
      }

      @Override
      public void writeTo(ByteWriter out) { ((PortableOperation) operation).writeTo(out); }

      @Override
      public byte[] outcome() { return operation.codec().outcome(); }

      @Override
      public void recall(byte[] outcome) { operation.codec().recall(outcome); }

      @Override
      public void completed() {
        done.set(index);
        ended();
      }

      @Override
      public void failed(RegionFailure why) {
        failure = why;
        ended();
      }
    }
  }
}
