package io.vertikv.client.lock;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;

/** The locks that one session has in one kind of place. The session makes one request at a time. */
public interface Locks {
  /** A caller that gives up, or is not granted a wait, calls {@link #release}. @param claims in the order in which they are waited for */
  Future<LockOwner.Result> take(List<LockClaim> claims, boolean waits);

  /** Gives up what is being taken, too. Never fails: if the leader is not reached within a short time, the locks are released later. */
  Future<Void> release(Collection<LockClaim> claims);

  /** True if no other session can have got any of the locks that were granted. */
  boolean isCertain();

  /** Asks whether the locks are still held. The result is GRANTED if they are. */
  Future<LockOwner.Result> confirm();

  /** The caller relies on no lock any more, so a loss is no longer reported. */
  void forgetLoss();
}
