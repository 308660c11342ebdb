package io.vertikv.transfer.standby;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Looks each second at what the change feed does not carry: the primary's ancestry, users and addresses. That takes several round trips, so it
 * happens on another thread. Only if something has changed, or the look is in doubt, does the worker stop applying and read these facts itself.
 * For the worker's thread.
 */
final class PrimaryLookout implements Closeable {
  record Facts(Ancestry ancestry, Bytes users, String addresses) {}

  /** Compares facts with what the standby has adopted. */
  @FunctionalInterface
  interface Adopted {
    boolean includes(Facts facts) throws IOException;
  }

  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** The standby applies commits for no longer without knowing that they do not come from itself. */
  private static final long LOOK_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private final CopyRuntime runtime;
  private final ClusterLink primary;
  private final Adopted adopted;
  private final Errand<Facts> look;
  private long lookedNanos;
  private boolean workerMustRead = true;

  PrimaryLookout(PeerCluster peer, Adopted adopted) {
    this.adopted = adopted;
    runtime = peer.runtime();
    primary = new ClusterLink(peer, Duration.ZERO);
    look = new Errand<>(runtime, "standby lookout");
  }

  static Bytes usersOf(ClusterLink primary) throws IOException {
    return Bytes.of(ReplyParts.bytes(primary.call("STANDBY", "USERS")));
  }

  /** True until {@link #workerHasRead}. @param interrupted the worker's last step has failed */
  boolean mustWorkerRead(boolean interrupted, boolean tls) throws IOException {
    if (look.hasOutcome()) {
      boolean before = workerMustRead;
      // The value stays true if the look has failed.
      workerMustRead = true;
      workerMustRead = !adopted.includes(look.take()) || before;
    }
    long ageNanos = runtime.nanoTime() - lookedNanos;
    if (workerMustRead || ageNanos < LOOK_NANOS) return workerMustRead;
    if (interrupted || ageNanos >= LOOK_NANOS_MAX) {
      workerMustRead = true;
    } else if (!look.isPending()) {
      lookedNanos = runtime.nanoTime();
      look.start(() -> read(tls));
    }
    return workerMustRead;
  }

  void workerHasRead() {
    workerMustRead = false;
    lookedNanos = runtime.nanoTime();
  }

  private Facts read(boolean tls) throws IOException {
    try {
      return new Facts(Ancestry.through(primary), usersOf(primary), PeerCluster.nodesOf(primary, tls));
    } catch (IOException failure) {
      // This node of the primary may be cut off from the others.
      primary.close();
      throw failure;
    }
  }

  @Override
  public void close() throws IOException {
    try (primary) {
      look.cancel();
    }
  }
}
