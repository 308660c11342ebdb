package io.vertikv.resp.admin.copy;

import io.vertikv.resp.replication.ReplicationMarker;
import io.vertikv.resp.session.Session;
import io.vertikv.store.loop.Loop;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the offset that INFO and ROLE report. The feeds poll for commits, so their present offset may lack some; this waits until they have caught up.
 * On the session's loop.
 */
public final class MasterOffset {
  /** After that, the offset is one that a lagging replica does not have. */
  private static final long WAIT_MILLIS_MAX = 1_000;

  private final Consumer<Optional<ReplicationMarker.Progress>> then;
  private final ReplicationMarker marker;
  private final Loop.Cancellable timer;
  private boolean done;

  private MasterOffset(Session session, Consumer<Optional<ReplicationMarker.Progress>> then) {
    this.then = then;
    marker = session.frontEnd().replication().mark(false, () -> session.loop().execute(this::check));
    timer = session.loop().schedule(WAIT_MILLIS_MAX, this::finish);
  }

  /** For a session command that answers later. @param then gets an empty value, at once, if no replica is fed */
  public static void find(Session session, Consumer<Optional<ReplicationMarker.Progress>> then) {
    if (session.frontEnd().replication().feedsReplicas()) session.whenAnswered(() -> findNow(session, then));
    else then.accept(Optional.empty());
  }

  /** As {@link #find}, for a caller that knows that the session's earlier commands are answered. */
  public static void findNow(Session session, Consumer<Optional<ReplicationMarker.Progress>> then) {
    if (session.frontEnd().replication().feedsReplicas()) new MasterOffset(session, then).check();
    else then.accept(Optional.empty());
  }

  private void check() { if (marker.isSent()) finish(); }

  private void finish() {
    if (done) return;
    done = true;
    timer.cancel();
    marker.close();
    then.accept(marker.progress());
  }
}
