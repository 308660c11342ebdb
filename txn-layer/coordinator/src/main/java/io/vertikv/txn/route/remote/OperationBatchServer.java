package io.vertikv.txn.route.remote;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.OperationBatchSender;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.ReplicationOperation;
import io.vertikv.txn.route.wire.OperationBatchRequest;
import io.vertikv.txn.route.wire.OperationBatchRequest.Item;
import io.vertikv.txn.route.wire.OperationBatchRequest.Pace;
import io.vertikv.txn.route.wire.OperationBatchResponse;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a batch of operations at the regions that this store leads: the other half of {@link OperationBatchSender}. One for the store.
 *
 * <p>Each operation is an ordinary one of its region. The answer is bounded in bytes and in time, and leaves out the operations that have
 * failed, are late or do not fit. It names those among them that are writes and may take effect.
 */
public final class OperationBatchServer implements RequestDispatcher.RequestHandler, OperationBatchSender.OwnStore {
  private static final Logger LOG = LoggerFactory.getLogger(OperationBatchServer.class);
  /** An answer may have these bytes of outcomes, and {@link #BYTES_PER_ITEM} more for each item of the request. */
  static final int BYTES_PER_BATCH = 16 << 10;
  static final int BYTES_PER_ITEM = 1 << 10;
  /** The operations of all batches that are under way, including those whose batch is answered. */
  static final int UNDER_WAY_MAX = 4096;

  private final long store;
  private final Loop home;
  private final Transport transport;
  private final Replicas replicas;
  /** Unchanged after the start. */
  private final Map<Loop, OperationReader> readers = new HashMap<>();
  private final AtomicInteger allUnderWay = new AtomicInteger();
  /** The batches of other stores that have no answer. On the home loop. */
  private final Set<Batch> unanswered = new LinkedHashSet<>();

  /** @param transport of the home loop, on which other stores' requests arrive */
  public OperationBatchServer(long store, Loop home, Transport transport, Replicas replicas) {
    this.store = store;
    this.home = home;
    this.transport = transport;
    this.replicas = replicas;
  }

  /** Sets the reader for the regions of a loop. Before the start. */
  public void readWith(Loop loop, OperationReader reader) {
    readers.put(loop, reader);
  }

  @Override
  public long store() { return store; }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    Consumer<OperationBatchResponse> send = response -> {
      answer.accept(response.encode());
      transport.flush();
    };
    OperationBatchRequest request;
    try {
      request = OperationBatchRequest.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a batch of operations that cannot be decoded: {}", fromStore, malformed.getMessage());
      send.accept(OperationBatchResponse.NOTHING_DONE);
      return;
    }
    Batch batch = new Batch(fromStore, request, home, send);
    unanswered.add(batch);
    batch.start();
  }

  /** The sender repeats all writes of a lost batch, and a region remembers a request id only for a while. So no further one may start. */
  @Override
  public void disconnected(long from) {
    for (Batch batch : unanswered) batch.isAbandoned |= batch.fromStore == from;
  }

  @Override
  public void run(OperationBatchRequest request, Loop caller, Consumer<OperationBatchResponse> then) {
    new Batch(store, request, caller, then).start();
  }

  /** One request. Its state belongs to the loop that answers it. */
  private final class Batch {
    private final long fromStore;
    private final Pace pace;
    private final List<Item> items;
    private final Loop loop;
    private final Consumer<OperationBatchResponse> then;
    private final List<OperationBatchResponse.Outcome> outcomes = new ArrayList<>();
    /** The writes that were started, and have neither an outcome in the answer nor a refusal. */
    private final BitSet uncertain = new BitSet();
    private final long lastStartNanos;
    private Loop.Cancellable timer;
    private long roomBytes;
    private int next;
    private int underWay;
    private boolean advancesSoon;
    private boolean isAbandoned;
    private boolean answered;

    Batch(long fromStore, OperationBatchRequest request, Loop loop, Consumer<OperationBatchResponse> then) {
      this.fromStore = fromStore;
      this.loop = loop;
      this.then = then;
      pace = request.pace();
      items = request.items();
      lastStartNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pace.startMillisMax());
      roomBytes = BYTES_PER_BATCH + (long) BYTES_PER_ITEM * items.size();
    }

    void start() {
      timer = loop.schedule(pace.waitMillisMax(), this::answer);
      advanceSoon();
    }

    private void advanceSoon() {
      if (advancesSoon) return;
      advancesSoon = true;
      loop.executeAfterIo(this::advance);
    }

    private void advance() {
      advancesSoon = false;
      if (answered) return;
      boolean mayStart = !isAbandoned && roomBytes >= 0 && loop.nanoTime() - lastStartNanos <= 0
          && allUnderWay.get() < UNDER_WAY_MAX;
      while (mayStart && next < items.size() && underWay < pace.window(outcomes.size())) startItem(next++);
      if (underWay == 0) answer();
    }

    private void startItem(int index) {
      LocalReplica replica = replicas.find(items.get(index).region());
      if (replica == null || !replica.leads()) return;
      underWay++;
      allUnderWay.incrementAndGet();
      if (items.get(index).request() != null) uncertain.set(index);
      replica.loop().execute(() -> submit(index, replica.loop()));
    }

    /** On the region's loop. The replica may have been closed or moved to another loop meanwhile. */
    private void submit(int index, Loop regionLoop) {
      Item item = items.get(index);
      LocalReplica replica = replicas.find(item.region());
      RegionOperation operation = replica != null && replica.loop().equals(regionLoop)
          ? admit(item, readers.get(regionLoop))
          : null;
      if (operation == null) {
        refused(index);
        return;
      }
      replica.gateway().submit(new ServedItem(operation, index));
      replica.gateway().flush();
    }

    /** Returns null if the item must not run. A write without a request id could take effect twice. */
    private RegionOperation admit(Item item, OperationReader reader) {
      ByteReader in = new ByteReader(item.operation().array());
      try {
        if (ReplicationOperation.isNext(in)) return ReplicationOperation.read(in);
        RegionOperation operation = reader.read(in);
        if (operation.mode() != RegionOperation.Mode.READ && item.request() == null)
          throw new MalformedBytes(operation + " may write, and has no request id");
        return reader.refusal(operation) == null ? operation : null;
      } catch (MalformedBytes malformed) {
        LOG.warn("store {} sent an operation in a batch that cannot be run: {}", fromStore, malformed.getMessage());
        return null;
      }
    }

    private void refused(int index) { ended(() -> uncertain.clear(index)); }

    private void keep(int index, byte[] outcome) {
      roomBytes -= outcome.length;
      if (roomBytes < 0) return;
      outcomes.add(new OperationBatchResponse.Outcome(index, Bytes.of(outcome)));
      uncertain.clear(index);
    }

    /** On the region's loop. @param note runs on the batch's loop, unless the batch is answered */
    private void ended(Runnable note) {
      allUnderWay.decrementAndGet();
      loop.execute(() -> {
        underWay--;
        if (answered) return;
        note.run();
        advanceSoon();
      });
    }

    private void answer() {
      answered = true;
      timer.cancel();
      if (fromStore != store) unanswered.remove(this);
      then.accept(new OperationBatchResponse(outcomes, uncertain.stream().boxed().toList()));
    }

    private final class ServedItem extends RemoteOperation {
      private final int index;

      ServedItem(RegionOperation operation, int index) {
        super(operation);
        this.index = index;
      }

      @Override
      public RequestId request() { return items.get(index).request(); }

      @Override
      public Origin origin() { return Origin.ofReceived(fromStore, operation); }

      @Override
      public void completed() {
        byte[] outcome = outcome();
        ended(() -> keep(index, outcome));
      }

      /** The operation goes through the sender's router next, which deals with the failure. */
      @Override
      public void failed(RegionFailure failure) {
        if (failure instanceof RegionFailure.Unknown) ended(() -> {});
        else refused(index);
      }
    }
  }
}
