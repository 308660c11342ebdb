package io.vertikv.placement.version;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes this store ready for a version, and learns which one is in force, as the placement leader says. On the groups' loop. */
public final class StoreVersion implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(StoreVersion.class);
  private static final long ANSWER_NANOS = 5_000_000_000L;
  /** Every store has reached this point, so a request for it only asks how far the store is. */
  private static final VersionPoint START = new VersionPoint(Feature.OLDEST, Feature.OLDEST);

  /** Both return when it is on disk. They block, and throw {@link UncheckedIOException} when they may be tried again. */
  public interface Disk {
    /** From now on no program opens the data that does not understand this version. */
    void refuseOlder(int version);

    /** The next start knows that the cluster has this version. */
    void remember(int version);
  }

  private final ClusterVersion cluster;
  private final Disk disk;
  private final Executor workers;
  private final Loop loop;
  private final Transport transport;
  private final StoreRequests requests;
  private Supplier<Optional<ClusterState>> ledRecord = Optional::empty;
  private volatile int ready;
  private boolean writing;

  /** @param ready what was told to {@link Disk#refuseOlder} last */
  public StoreVersion(ClusterVersion cluster, int ready, Disk disk, Executor workers, Loop loop, Transport transport) {
    this.cluster = cluster;
    this.ready = ready;
    this.disk = disk;
    this.workers = workers;
    this.loop = loop;
    this.transport = transport;
    requests = StoreRequests.within(ANSWER_NANOS, loop, transport);
  }

  /** Before the start. The record is empty while the placement group is not led here. */
  public void answerAsLeaderFrom(Supplier<Optional<ClusterState>> record) {
    ledRecord = record;
  }

  ClusterVersion cluster() { return cluster; }

  /** False: the cluster cannot have this feature yet, because the version rises only when all stores are ready. Any thread. */
  public boolean isReadyFor(Feature feature) {
    return ready >= feature.since();
  }

  /** Any thread. */
  int ready() { return ready; }

  /**
   * There is a new connection with the store. On data from below the floor, this store has waited for a peer to write anything with:
   * from here on release 1.0.0 must not open the folder, since it would pass those writes on to older programs. A store that began at
   * the floor asks whether the cluster that it has joined is there too.
   */
  public void connected(long store) {
    if (cluster.known() < Feature.FLOOR) reach(new VersionPoint(ClusterVersion.ABOVE_FLOOR, Feature.OLDEST), _ -> {});
    if (cluster.known() != Feature.FLOOR) return;
    ask(store, START, point -> { if (point.ready() < Feature.FLOOR) cluster.notePeerBelowFloor(); });
  }

  /** @param done hears that store's {@link #asLeader}, if it answers */
  void askLeader(long store, Consumer<VersionPoint> done) {
    ask(store, VersionPoint.NONE, done);
  }

  /** {@link VersionPoint#NONE} unless the placement group is led here. A leader that has just joined has not saved the record's version. */
  VersionPoint asLeader() {
    return ledRecord.get().map(record -> record.versions().cluster())
        .map(version -> new VersionPoint(Math.max(ready, version), version)).orElse(VersionPoint.NONE);
  }

  private void ask(long store, VersionPoint wanted, Consumer<VersionPoint> done) {
    requests.ask(store, wanted.request(), VersionPoint::ofAnswer).start(done,
        failure -> LOG.debug("store {}: {}", store, failure));
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    Consumer<VersionPoint> reply = point -> {
      answer.accept(point.answer());
      transport.flush();
    };
    try {
      VersionPoint wanted = VersionPoint.ofRequest(payload);
      if (wanted.equals(VersionPoint.NONE)) reply.accept(asLeader());
      else reach(wanted, reply);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a version request that cannot be decoded: {}", fromStore, malformed.getMessage());
    }
  }

  /** @param done hears how far this store is, now or when that is on disk */
  void reach(VersionPoint wanted, Consumer<VersionPoint> done) {
    // A leader that runs a newer program may not know yet that this one has been started again.
    boolean understood = Math.max(wanted.ready(), wanted.cluster()) <= cluster.node().newest();
    if (writing || !understood || point().reaches(wanted)) {
      done.accept(point());
      return;
    }
    writing = true;
    workers.execute(() -> {
      boolean written = write(wanted);
      loop.execute(() -> {
        writing = false;
        if (written) reached(wanted);
        done.accept(point());
      });
    });
  }

  private VersionPoint point() { return new VersionPoint(ready, cluster.known()); }

  private boolean write(VersionPoint wanted) {
    try {
      int least = Math.max(wanted.ready(), wanted.cluster());
      if (least > ready) disk.refuseOlder(least);
      if (wanted.cluster() > cluster.known()) disk.remember(wanted.cluster());
      return true;
    } catch (UncheckedIOException failed) {
      LOG.warn("the cluster version cannot be saved and will be requested again: {}", failed.getMessage());
      return false;
    }
  }

  private void reached(VersionPoint wanted) {
    ready = Math.max(ready, Math.max(wanted.ready(), wanted.cluster()));
    if (wanted.cluster() <= cluster.known()) return;
    cluster.raise(wanted.cluster());
    LOG.info("the cluster has version {}: older programs are refused", wanted.cluster());
  }
}
