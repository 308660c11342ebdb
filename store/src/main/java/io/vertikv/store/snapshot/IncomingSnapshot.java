package io.vertikv.store.snapshot;

import io.vertikv.store.bytes.Crc;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.snapshot.SnapshotRequest.Abandon;
import io.vertikv.store.snapshot.SnapshotRequest.Chunk;
import io.vertikv.store.snapshot.SnapshotRequest.Finish;
import io.vertikv.store.snapshot.SnapshotRequest.Offer;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One snapshot from its offer until it is in place or forgotten.
 *
 * <pre>
 *   OPENING ──► TAKING ──► READY ──► RESTORING ──► gone
 *       └─────────┴──────────┴───── dropped ──────► gone
 * </pre>
 *
 * At most one job runs on a worker; what is asked meanwhile is told to come again. A drop waits for the job and then deletes the
 * files; from the moment RESTORING begins there is no way back.
 */
final class IncomingSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingSnapshot.class);

  private enum State {
    OPENING, TAKING, READY, RESTORING, GONE
  }

  private final SnapshotReceiver owner;
  private final TransferId transfer;
  private final IncomingFiles incoming;
  private State state = State.OPENING;
  /** Whose latest offer it is. */
  private SnapshotArrival arrival;
  private boolean working;
  private boolean dropped;
  private long heardNanos;
  /** Used by one worker at a time; null until the restoration begins. */
  private RegionRestore restore;
  private boolean oldStateDeleted;
  private boolean lackedRoom;

  IncomingSnapshot(SnapshotReceiver owner, Offer offer, SnapshotArrival arrival) {
    this.owner = owner;
    transfer = offer.transfer();
    this.arrival = arrival;
    incoming = new IncomingFiles(owner.place.store(), arrival.manifest(), offer.manifest(),
        owner.config.freeBytesMin());
  }

  TransferId transfer() { return transfer; }

  SnapshotManifest manifest() { return arrival.manifest(); }

  long raftTerm() { return arrival.raftTerm(); }

  boolean isArriving() { return !dropped && (state == State.OPENING || state == State.TAKING); }

  boolean isReady(SnapshotId snapshot) {
    return state == State.READY && !dropped && transfer.snapshot().equals(snapshot);
  }

  void open(Consumer<SnapshotAnswer> reply) {
    heard();
    watch();
    work(reply, () -> incoming.open(), room -> {
      if (room) {
        state = State.TAKING;
        reply.accept(next());
      } else {
        refuse("no room for " + arrival.manifest().bytes() + " bytes", reply);
      }
    });
  }

  void asked(SnapshotRequest request, Consumer<SnapshotAnswer> reply) {
    heard();
    if (request instanceof Abandon) {
      drop();
      reply.accept(new SnapshotAnswer.Unknown());
      return;
    }
    if (dropped || working && state == State.TAKING) {
      reply.accept(new SnapshotAnswer.Busy());
      return;
    }
    switch (state) {
      case OPENING, GONE -> reply.accept(new SnapshotAnswer.Busy());
      case TAKING -> take(request, reply);
      case READY, RESTORING -> reply.accept(new SnapshotAnswer.Complete());
    }
  }

  /** A later leader offers the same bytes. The replica may have ignored the earlier one's, so it is told again. */
  void offeredBy(SnapshotArrival later) {
    if (later.raftTerm() <= arrival.raftTerm()) return;
    arrival = later;
    if (state == State.READY && !dropped) owner.place.host().arrived(arrival);
  }

  /** @param isNew see {@link RegionRestore#begin} */
  void restore(boolean isNew, Consumer<RestoreOutcome> done) {
    state = State.RESTORING;
    working = true;
    restoreWith(() -> beginRestore(isNew), isNew, done);
  }

  /** No worker is held while the engine's compactions catch up, or the disk is full. If the store stops meanwhile, its next start does the rest. */
  private void restoreWith(OffLoop.Job<Optional<RestoreOutcome>> step, boolean isNew, Consumer<RestoreOutcome> done) {
    owner.offLoop.run(step, outcome -> {
      if (outcome.isEmpty()) {
        owner.place.loop().schedule(owner.config.retryMillis(), () -> {
          if (!owner.isStopped()) restoreWith(() -> advanceRestore(isNew), isNew, done);
        });
        return;
      }
      if (outcome.get() instanceof RestoreOutcome.Restored) owner.finished(transfer);
      leave();
      done.accept(outcome.get());
    }, failure -> {
      leave();
      done.accept(new RestoreOutcome.Halfway(failure.toString()));
    });
  }

  /** Forgets it, at once or when the worker lets go of it. */
  void drop() {
    if (dropped || state == State.RESTORING) return;
    dropped = true;
    if (!working) delete();
  }

  private void take(SnapshotRequest request, Consumer<SnapshotAnswer> reply) {
    switch (request) {
      case Offer again -> reply.accept(next());
      case Chunk chunk -> take(chunk, reply);
      case Finish finish -> {
        if (incoming.isWhole()) seal(reply);
        else reply.accept(next());
      }
      case Abandon abandon -> throw new AssertionError(abandon);
    }
  }

  private void take(Chunk chunk, Consumer<SnapshotAnswer> reply) {
    IncomingFiles.Position position = incoming.position();
    boolean wanted = chunk.file() == position.file() && chunk.offset() == position.offset() && !incoming.isWhole()
        && chunk.data().length() > 0;
    if (!wanted) {
      reply.accept(next());
      return;
    }
    if (chunk.data().length() > incoming.missing()) {
      refuse("a chunk goes beyond the end of file " + chunk.file(), reply);
      return;
    }
    work(reply, () -> append(chunk), good -> {
      if (good) answerWithinRate(chunk.data().length(), reply);
      else refuse("checksum of " + arrival.manifest().files().get(chunk.file()).name(), reply);
    });
  }

  /** A sender has one chunk under way, so a late answer slows it. */
  private void answerWithinRate(int bytes, Consumer<SnapshotAnswer> reply) {
    SnapshotAnswer answer = next();
    long waitMillis = TimeUnit.NANOSECONDS.toMillis(owner.budget.receiveRate.takeNanos(bytes, owner.nowNanos()));
    if (waitMillis == 0) reply.accept(answer);
    else owner.place.loop().schedule(waitMillis, () -> reply.accept(answer));
  }

  /** A damaged chunk is not taken, and the unchanged position asks for it again. */
  private boolean append(Chunk chunk) throws IOException {
    byte[] data = chunk.data().array();
    return Crc.of(data) != chunk.crc() || incoming.append(data);
  }

  private void seal(Consumer<SnapshotAnswer> reply) {
    work(reply, () -> {
      incoming.seal();
      return true;
    }, sealed -> {
      state = State.READY;
      reply.accept(new SnapshotAnswer.Complete());
      owner.place.host().arrived(arrival);
    });
  }

  private Optional<RestoreOutcome> beginRestore(boolean isNew) {
    try {
      restore = RegionRestore.prepare(owner.place.engine(), owner.place.store(), transfer.snapshot());
      Optional<EngineFailure> damage = restore.damageInTheWay();
      if (damage.isPresent()) {
        deleteFiles();
        return damage.map(RestoreOutcome.Damaged::new);
      }
    } catch (IOException | EngineFailure | MalformedBytes e) {
      deleteFiles();
      return Optional.of(new RestoreOutcome.Unchanged(e.toString()));
    }
    return advanceRestore(isNew);
  }

  /** Empty: the restoration has not ended. */
  private Optional<RestoreOutcome> advanceRestore(boolean isNew) {
    try {
      if (!oldStateDeleted) restore.begin(isNew);
      oldStateDeleted = true;
      if (!restore.advance()) return Optional.empty();
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
      if (!lackedRoom) LOG.warn("{} waits for room on the disk: {}", transfer.snapshot(), failure.getMessage());
      lackedRoom = true;
      return Optional.empty();
    }
    deleteFiles();
    return Optional.of(new RestoreOutcome.Restored(restore.manifest()));
  }

  private SnapshotAnswer next() {
    return new SnapshotAnswer.Expect(incoming.position().file(), incoming.position().offset());
  }

  private void refuse(String reason, Consumer<SnapshotAnswer> reply) {
    reply.accept(new SnapshotAnswer.Refused(reason));
    drop();
  }

  private <T> void work(Consumer<SnapshotAnswer> reply, OffLoop.Job<T> job, Consumer<T> done) {
    working = true;
    owner.offLoop.run(job, result -> {
      working = false;
      if (dropped) {
        reply.accept(new SnapshotAnswer.Unknown());
        delete();
      } else {
        done.accept(result);
      }
    }, failure -> {
      working = false;
      dropped = true;
      reply.accept(new SnapshotAnswer.Refused(failure.toString()));
      delete();
    });
  }

  private void delete() {
    working = true;
    owner.offLoop.run(this::deleteFiles, deleted -> leave(), failure -> leave());
  }

  /** What cannot be deleted is swept at the next start. */
  private boolean deleteFiles() {
    try {
      incoming.discard();
      return true;
    } catch (IOException e) {
      LOG.warn("files of {} are left over: {}", transfer.snapshot(), e.toString());
      return false;
    }
  }

  private void leave() {
    state = State.GONE;
    owner.gone(this);
  }

  private void heard() { heardNanos = owner.nowNanos(); }

  /** Nobody may have its place for ever: not a sender that died, not a replica that forgot what arrived. */
  private void watch() {
    owner.place.loop().schedule(owner.config.idleMillis(), () -> {
      if (state == State.GONE) return;
      if (!working && owner.nowNanos() - heardNanos >= owner.idleNanos()) drop();
      watch();
    });
  }
}
