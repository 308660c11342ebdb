package io.vertikv.txn.route.remote;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.ReadBatchSender;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.ReplicationOperation;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.ReadBatchRequest;
import io.vertikv.txn.route.wire.ReadBatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a batch of reads at the regions that this store leads: the other half of {@link ReadBatchSender}. One for the store.
 *
 * <p>Each read is an ordinary operation of its region. The answer is bounded in bytes and in time, and leaves out the reads that have
 * failed, are late or do not fit. Their work is wasted, so a batch begins with one read and starts more at a time only as reads complete.
 */
public final class ReadBatchServer implements RequestDispatcher.RequestHandler, ReadBatchSender.OwnStore {
  private static final Logger LOG = LoggerFactory.getLogger(ReadBatchServer.class);
  /** An answer may have these bytes of outcomes, and {@link #BYTES_PER_READ} more for each read of the request. */
  static final int BYTES_PER_BATCH = 16 << 10;
  static final int BYTES_PER_READ = 1 << 10;
  /** The reads of one batch that are under way at a time, which also bounds the work of a loop between two looks at its sockets. */
  static final int WINDOW_MAX = 32;
  /** No read starts later than this after its batch. */
  static final long START_NANOS_MAX = 100_000_000;
  /** The answer waits no longer for reads that are under way. */
  static final long WAIT_MILLIS_MAX = 250;
  /** The reads of all batches that are under way, including those whose batch is answered. */
  static final int UNDER_WAY_MAX = 4096;

  private final long store;
  private final Loop home;
  private final Transport transport;
  private final Replicas replicas;
  /** Unchanged after the start. */
  private final Map<Loop, OperationReader> readers = new HashMap<>();
  private final AtomicInteger allUnderWay = new AtomicInteger();

  /** @param transport of the home loop, on which other stores' requests arrive */
  public ReadBatchServer(long store, Loop home, Transport transport, Replicas replicas) {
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
    Consumer<ReadBatchResponse> send = response -> {
      answer.accept(response.encode());
      transport.flush();
    };
    ReadBatchRequest request;
    try {
      request = ReadBatchRequest.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a batch of reads that cannot be decoded: {}", fromStore, malformed.getMessage());
      send.accept(new ReadBatchResponse(List.of()));
      return;
    }
    new Batch(fromStore, request, home, send).start();
  }

  @Override
  public void read(ReadBatchRequest request, Loop caller, Consumer<ReadBatchResponse> then) {
    new Batch(store, request, caller, then).start();
  }

  /** One request. Its state belongs to the loop that answers it. */
  private final class Batch {
    private final long fromStore;
    private final List<ReadBatchRequest.Read> reads;
    private final Loop loop;
    private final Consumer<ReadBatchResponse> then;
    private final List<ReadBatchResponse.Outcome> outcomes = new ArrayList<>();
    private final long startNanos;
    private Loop.Cancellable timer;
    private long roomBytes;
    private int next;
    private int underWay;
    private boolean advancesSoon;
    private boolean answered;

    Batch(long fromStore, ReadBatchRequest request, Loop loop, Consumer<ReadBatchResponse> then) {
      this.fromStore = fromStore;
      this.loop = loop;
      this.then = then;
      reads = request.reads();
      startNanos = loop.nanoTime();
      roomBytes = BYTES_PER_BATCH + (long) BYTES_PER_READ * reads.size();
    }

    void start() {
      timer = loop.schedule(WAIT_MILLIS_MAX, this::answer);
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
      boolean mayStart = roomBytes >= 0 && loop.nanoTime() - startNanos <= START_NANOS_MAX
          && allUnderWay.get() < UNDER_WAY_MAX;
      int window = FanOut.growingWindow(outcomes.size(), WINDOW_MAX);
      while (mayStart && next < reads.size() && underWay < window) startRead(next++);
      if (underWay == 0) answer();
    }

    private void startRead(int index) {
      LocalReplica replica = replicas.find(reads.get(index).region());
      if (replica == null || !replica.leads()) return;
      underWay++;
      allUnderWay.incrementAndGet();
      replica.loop().execute(() -> submit(index, replica.loop()));
    }

    /** On the region's loop. The replica may have been closed or moved to another loop meanwhile. */
    private void submit(int index, Loop regionLoop) {
      LocalReplica replica = replicas.find(reads.get(index).region());
      RegionOperation read = replica != null && replica.loop().equals(regionLoop) ? decode(index, regionLoop) : null;
      if (read == null) {
        ended(index, null);
        return;
      }
      replica.gateway().submit(new ServedRead(read, index));
      replica.gateway().flush();
    }

    /** Null: the bytes are no read. A write has no request id here, so the sender's second attempt could repeat it. */
    private RegionOperation decode(int index, Loop regionLoop) {
      ByteReader in = new ByteReader(reads.get(index).operation().array());
      try {
        RegionOperation read = ReplicationOperation.isNext(in)
            ? ReplicationOperation.read(in)
            : readers.get(regionLoop).read(in);
        if (read.mode() != RegionOperation.Mode.READ) throw new MalformedBytes(read + " may write");
        return read;
      } catch (MalformedBytes malformed) {
        LOG.warn("store {} sent a read in a batch that cannot be run: {}", fromStore, malformed.getMessage());
        return null;
      }
    }

    /** On the region's loop. @param outcome null: the read has failed */
    private void ended(int index, byte[] outcome) {
      allUnderWay.decrementAndGet();
      loop.execute(() -> {
        underWay--;
        if (answered) return;
        if (outcome != null) roomBytes -= outcome.length;
        if (outcome != null && roomBytes >= 0) outcomes.add(new ReadBatchResponse.Outcome(index, Bytes.of(outcome)));
        advanceSoon();
      });
    }

    private void answer() {
      if (answered) return;
      answered = true;
      timer.cancel();
      then.accept(new ReadBatchResponse(outcomes));
    }

    private final class ServedRead extends RemoteOperation {
      private final int index;

      ServedRead(RegionOperation read, int index) {
        super(read);
        this.index = index;
      }

      @Override
      public Origin origin() { return Origin.ofReceived(fromStore, operation); }

      @Override
      public void completed() { ended(index, outcome()); }

      /** The sender repeats the read through its router, which deals with the failure. */
      @Override
      public void failed(RegionFailure failure) { ended(index, null); }
    }
  }
}
