package io.vertikv.sql.store;

import io.vertikv.client.lock.LockChannel;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.client.lock.LockOwner;
import io.vertikv.client.lock.Locks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The weak locks on tables that one session has taken under the {@link SchemaLease}, without a request, as PostgreSQL's fast path does.
 * When the lease is wanted, they are transferred to the first region. A lost lock of a query is not reported, because no result rests
 * on it. Guarded by the lease's monitor.
 */
final class LocalTableLocks implements Locks {
  private final SchemaLease lease;
  private final SessionLink link;
  /** The session's own thread may be waiting for another lock during a transfer, so the transferred locks have their own owner. */
  private final LockChannel channel;
  private final Set<LockClaim> local = new LinkedHashSet<>();
  private final Set<LockClaim> transferred = new LinkedHashSet<>();
  /** Null unless a request for the transferred locks is under way. */
  private Promise<Void> asking;
  private int requests;
  /** Whether the lease has covered the locks until the present request was answered. */
  private BooleanSupplier wereCovered = () -> true;
  private boolean lost;

  /** @param session see {@link LockOwner#id} */
  LocalTableLocks(SchemaLease lease, SessionLink link, long session) {
    this.lease = lease;
    this.link = link;
    channel = new LockChannel(link, new LockOwner(LockOwner.id(session, 1)), lease, _ -> {});
  }

  SessionLink link() { return link; }

  /** The result comes at once, and is TAKEN if the process has no lease. */
  @Override
  public Future<LockOwner.Result> take(List<LockClaim> claims, boolean waits) {
    synchronized (lease) {
      if (!lease.admits(this)) return Future.succeededFuture(LockOwner.Result.TAKEN);
      local.addAll(claims);
      return Future.succeededFuture(LockOwner.Result.GRANTED);
    }
  }

  @Override
  public Future<Void> release(Collection<LockClaim> claims) {
    synchronized (lease) {
      for (LockClaim claim : claims) local.remove(claim);
      if (transferred.isEmpty() || !transferred.removeAll(Set.copyOf(claims))) return Future.succeededFuture();
      Future<Void> released = channel.release(claims);
      if (transferred.isEmpty()) channel.forgetLoss();
      // The release has withdrawn the request for the other locks.
      if (asking != null) ask();
      return released;
    }
  }

  boolean hasLocal() { return !local.isEmpty(); }

  /** Moves the local locks to the first region. The future never fails. @param covered whether the lease is still held for certain */
  Future<Void> transfer(BooleanSupplier covered) {
    transferred.addAll(local);
    local.clear();
    wereCovered = covered;
    return ask();
  }

  private Future<Void> ask() {
    if (asking == null) asking = Promise.promise();
    Promise<Void> asked = asking;
    int request = ++requests;
    channel.take(List.copyOf(transferred), false).onComplete(outcome -> {
      if (request != requests) return;
      if (outcome.result() != LockOwner.Result.GRANTED || !wereCovered.getAsBoolean()) loseTransferred();
      wereCovered = () -> true;
      asking = null;
      asked.complete();
    });
    return asked.future();
  }

  private void loseTransferred() {
    lost |= protectWrites(transferred);
    channel.release(List.copyOf(transferred));
    channel.forgetLoss();
    transferred.clear();
  }

  void loseLocal() {
    lost |= protectWrites(local);
    local.clear();
  }

  private static boolean protectWrites(Set<LockClaim> claims) {
    for (LockClaim claim : claims) if (claim.mode() != LockClaim.Mode.ACCESS_SHARE) return true;
    return false;
  }

  @Override
  public boolean isCertain() {
    synchronized (lease) {
      return !lost && localAreCertain() && transferredAreCertain();
    }
  }

  private boolean localAreCertain() { return !protectWrites(local) || lease.isUsable(); }

  private boolean transferredAreCertain() {
    return !protectWrites(transferred) || (asking == null && channel.isCertain());
  }

  @Override
  public Future<LockOwner.Result> confirm() {
    synchronized (lease) {
      if (lost) return Future.succeededFuture(LockOwner.Result.LOST);
      if (!localAreCertain()) return lease.nextAnswer().compose(_ -> confirm());
      if (transferredAreCertain()) return Future.succeededFuture(LockOwner.Result.GRANTED);
      return (asking == null ? ask() : asking.future()).compose(_ -> confirm());
    }
  }

  @Override
  public void forgetLoss() {
    synchronized (lease) {
      lost = false;
    }
  }

  /** After all locks have been released. It never fails. */
  Future<Void> close() {
    synchronized (lease) {
      channel.close();
      requests++;
      if (asking != null) asking.complete();
      asking = null;
      return lease.leave(this);
    }
  }
}
