package io.vertikv.store.snapshot;

import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Crc;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.loop.Loop.Cancellable;
import io.vertikv.store.rpc.NoAnswer;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.snapshot.SnapshotManifest.DataFile;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One snapshot from export to the receiver's last word. On the loop it is a state machine with one thing outstanding at any
 * time: a worker's job, a timer, or a request.
 *
 * <pre>
 *   export slice by slice ──► manifest ──► OFFER ──► CHUNK … ──► FINISH ──► sent
 *                                            ▲          │           │
 *                                            └──────────┴───────────┘   lost, unknown or busy: after a pause, ask
 *                                                                       again what the other side has
 * </pre>
 *
 * A request that got no answer may have been acted on; since every one may be repeated and the receiver names the byte that it
 * expects, nothing is sent twice for long, and nothing is missed. One chunk is under way at a time: at half a megabyte a
 * round trip of a few milliseconds costs less than the rate limit does.
 *
 * <p>{@link #end} is the only way out, from every state: it waits for the worker to let go, deletes the files, and tells.
 */
final class OutgoingSnapshot implements SnapshotSender.Handle {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingSnapshot.class);
  /** A busy receiver is waited for so many times as long as the export took, which would otherwise have to be repeated. */
  private static final int BUSY_PATIENCE_FACTOR = 10;
  /** A receiver's share may be lower than the sender's. So it also has the time for two snapshots of this size at the lowest rate. */
  private static final long BUSY_NANOS_PER_BYTE = 2 * 1_000_000 / BackgroundShare.BYTES_PER_MILLI_MIN;

  private final SnapshotSender owner;
  private final SnapshotTask task;
  private final Consumer<SendOutcome> done;
  private final OutgoingFiles outgoing;
  private RegionPoint point;
  private SnapshotManifest manifest;
  private Bytes manifestBytes;
  private TransferId transfer;
  private Cancellable timer;
  private boolean started;
  private boolean working;
  private boolean offered;
  private SendOutcome outcome;
  private long startedNanos;
  private long exportNanos;
  private long progressNanos;
  /** The receiver's last position. */
  private SnapshotAnswer.Expect expected;

  OutgoingSnapshot(SnapshotSender owner, SnapshotTask task, Consumer<SendOutcome> done) {
    this.owner = owner;
    this.task = task;
    this.done = done;
    outgoing = new OutgoingFiles(owner.place.engine(), owner.place.store(), owner.config);
  }

  SnapshotTask task() { return task; }

  /** The state that is sent, or that must at least be sent. */
  long index() {
    return point == null ? task.atLeast() : point.last().index();
  }

  boolean holdsStateBefore(long index) { return point != null && point.last().index() < index; }

  void start() {
    started = true;
    startedNanos = now();
    work(() -> outgoing.open(task.source()), this::opened);
  }

  @Override
  public void cancel() {
    boolean abandons = offered && outcome == null;
    end(new SendOutcome.Cancelled());
    if (!abandons) return;
    byte[] abandon = SnapshotWire.encode(new SnapshotRequest.Abandon(transfer));
    // The receiver forgets an abandoned transfer in time, told or not.
    requests().queue(task.toStore(), abandon, StoreRequests.AS_BYTES).start(_ -> {}, _ -> {});
  }

  private void opened(RegionPoint found) {
    point = found;
    if (found.region() != task.region()) {
      failed("the source described region " + found.region());
    } else if (found.last().index() < task.atLeast()) {
      failed("applied up to " + found.last() + " only, needed is " + task.atLeast());
    } else {
      export();
    }
  }

  private void export() {
    later(owner.budget.exportRate.takeNanos(owner.config.sliceBytes(), now()),
        () -> work(outgoing::advance, this::advanced));
  }

  private void advanced(boolean more) {
    if (more) export();
    else work(outgoing::seal, this::sealed);
  }

  private void sealed(SnapshotManifest made) {
    manifest = made;
    manifestBytes = SnapshotManifestCodec.encode(made);
    transfer = new TransferId(made.id(), Crc.of(manifestBytes.array()));
    progressNanos = now();
    exportNanos = progressNanos - startedNanos;
    offer();
  }

  private void offer() {
    offered = true;
    ask(new SnapshotRequest.Offer(transfer, task.raftTerm(), task.fromPeer(), task.toPeer(), manifestBytes));
  }

  private void ask(SnapshotRequest request) {
    requests().queue(task.toStore(), SnapshotWire.encode(request), SnapshotWire::answer).start(answer -> {
      if (outcome == null) answer(answer, request);
    }, failure -> {
      if (outcome != null) return;
      if (failure instanceof NoAnswer.Undecodable(String reason))
        failed("answer of store " + task.toStore() + ": " + reason);
      else again("store " + task.toStore() + ": " + failure);
    });
  }

  private void answer(SnapshotAnswer answer, SnapshotRequest request) {
    switch (answer) {
      case SnapshotAnswer.Expect expect -> expected(expect, request);
      case SnapshotAnswer.Complete() -> end(new SendOutcome.Sent(manifest.id()));
      case SnapshotAnswer.Busy() -> again("store " + task.toStore() + " is busy",
          Math.max(BUSY_PATIENCE_FACTOR * exportNanos, BUSY_NANOS_PER_BYTE * manifest.bytes()));
      case SnapshotAnswer.Unknown() -> again("store " + task.toStore() + " has forgotten the transfer");
      case SnapshotAnswer.Refused refused -> failed("refused: " + refused.reason());
    }
  }

  private void expected(SnapshotAnswer.Expect expect, SnapshotRequest request) {
    boolean sameAgain = request instanceof SnapshotRequest.Chunk chunk && chunk.file() == expect.file()
        && chunk.offset() == expect.offset();
    if (sameAgain) {
      again("a chunk arrived damaged");
      return;
    }
    // The answer to a chunk may have been too late, and then the next offer shows the progress.
    if (!(request instanceof SnapshotRequest.Offer) || expected == null || isBeyond(expect, expected))
      progressNanos = now();
    expected = expect;
    if (expect.file() == manifest.files().size()) {
      ask(new SnapshotRequest.Finish(transfer));
    } else if (isInside(expect)) {
      send(expect.file(), expect.offset());
    } else {
      failed("store " + task.toStore() + " expects byte " + expect.offset() + " of file " + expect.file());
    }
  }

  private static boolean isBeyond(SnapshotAnswer.Expect one, SnapshotAnswer.Expect other) {
    return one.file() > other.file() || one.file() == other.file() && one.offset() > other.offset();
  }

  private boolean isInside(SnapshotAnswer.Expect expect) {
    return expect.file() >= 0 && expect.file() < manifest.files().size() && expect.offset() >= 0
        && expect.offset() < manifest.files().get(expect.file()).length();
  }

  private void send(int number, long offset) {
    DataFile file = manifest.files().get(number);
    long bytes = Math.min(owner.config.chunkBytes(), file.length() - offset);
    later(owner.budget.sendRate.takeNanos(bytes, now()),
        () -> work(() -> chunk(number, file, offset), this::ask));
  }

  private SnapshotRequest.Chunk chunk(int number, DataFile file, long offset) throws IOException {
    byte[] data = outgoing.read(file, offset);
    return new SnapshotRequest.Chunk(transfer, number, offset, Crc.of(data), Bytes.of(data));
  }

  private void again(String reason) { again(reason, 0); }

  private void again(String reason, long patienceNanos) {
    if (now() - progressNanos > Math.max(patienceNanos, TimeUnit.MILLISECONDS.toNanos(owner.config.stallMillis())))
      failed(reason);
    else timer = owner.place.loop().schedule(owner.config.retryMillis(), this::offer);
  }

  private void failed(String reason) { end(new SendOutcome.Failed(reason)); }

  private void end(SendOutcome how) {
    if (outcome != null) return;
    outcome = how;
    if (timer != null) timer.cancel();
    if (!started) owner.leftWaiting(this);
    if (!working) cleanUp();
  }

  /** With nothing outstanding any more but perhaps a request whose answer nobody reads. */
  private void cleanUp() {
    owner.offLoop.run(() -> {
      outgoing.discard();
      return true;
    }, deleted -> tell(), leftover -> {
      LOG.warn("files of a snapshot of region {} are left over: {}", task.region(), leftover.toString());
      tell();
    });
  }

  private void tell() {
    owner.ended(this);
    done.accept(outcome);
  }

  private <T> void work(OffLoop.Job<T> job, Consumer<T> next) {
    working = true;
    owner.offLoop.run(job, result -> {
      working = false;
      if (outcome == null) next.accept(result);
      else cleanUp();
    }, failure -> {
      working = false;
      if (outcome != null) cleanUp();
      else if (failure instanceof EngineFailure damage && damage.kind() == EngineFailure.Kind.CORRUPTION)
        end(new SendOutcome.Damaged(damage));
      else failed(failure.toString());
    });
  }

  private void later(long nanos, Runnable next) {
    if (nanos <= 0) next.run();
    else timer = owner.place.loop().schedule((nanos + 999_999) / 1_000_000, next);
  }

  private long now() { return owner.place.loop().nanoTime(); }

  private StoreRequests requests() {
    return StoreRequests.within(TimeUnit.MILLISECONDS.toNanos(owner.config.requestMillis()), owner.place.loop(),
        owner.place.transport());
  }
}
