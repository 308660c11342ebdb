package io.vertikv.txn.named;

import io.vertikv.txn.named.NamedLockRequest.Status;
import io.vertikv.txn.named.NamedLockRequest.Verb;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * A table of SQL's locks in the memory of a region's leader. Each region has one for its rows, and the first region has a second one for
 * all other locks of the cluster. A new table grants nothing during a grace period, in which owners reclaim their locks, as in NFS. The
 * client's {@code LockOwner} relies on the times here. Belongs to the region's loop.
 *
 * @param <P> a request that is parked until it is worth running again
 */
public final class NamedLocks<P> {
  static final long LEASE_NANOS = 5_000_000_000L;
  static final long GRACE_NANOS = 1_500_000_000L;
  /** A parked request is answered after this time, so its owner can renew the lease. */
  static final long PARKED_NANOS = 200_000_000L;
  /** Advisory locks leave this much room, because queries may need a lease or a lock on their table. */
  private static final int RESERVED_ENTRIES = 50_000;

  private final class Owner {
    final long session;
    final Set<NamedLock> held = new LinkedHashSet<>();
    long lease;
    long sequence = Long.MIN_VALUE;
    long heardNanos;
    boolean reclaimed;
    /** The parked request is a LEASE. */
    boolean watches;
    NamedLock awaited;
    long waitingSinceNanos;
    P parked;

    Owner(long session) { this.session = session; }
  }

  private final class Grant {
    final Owner owner;
    final int mode;

    Grant(Owner owner, int mode) {
      this.owner = owner;
      this.mode = mode;
    }
  }

  private final Map<Long, Owner> owners = new LinkedHashMap<>();
  private final Map<Long, List<Grant>> grants = new HashMap<>();
  private final Map<Long, List<Owner>> queues = new HashMap<>();
  /** The owners that stand in a queue, by their sessions. */
  private final Map<Long, Owner> waiting = new HashMap<>();
  private final List<P> woken = new ArrayList<>(0);
  private final boolean ofRows;
  private final LockQuota quota;
  private final RowWaits rowWaits;
  private long term;
  private long beganNanos;
  /** No table can have had these locks before, so there is no grace period. */
  private boolean isFirst;
  private boolean hasGranted;
  private Owner lastAsker;

  private NamedLocks(boolean ofRows, LockQuota quota) {
    this.ofRows = ofRows;
    this.quota = quota;
    rowWaits = new RowWaits(quota);
  }

  /** The table for the locks on tables, the advisory locks and the leases on the schema. */
  public static <P> NamedLocks<P> ofCluster() {
    return new NamedLocks<>(false, new LockQuota(RESERVED_ENTRIES));
  }

  /** The table for the rows of one region. @param quota of all regions of the store */
  public static <P> NamedLocks<P> ofRows(LockQuota quota) {
    return new NamedLocks<>(true, quota);
  }

  /** Begins a leader's term. @param hasSplit the region may have its keys from another one, where rows were locked */
  public void begin(long newTerm, boolean hasSplit, long nowNanos) {
    beginAgain(nowNanos);
    term = newTerm;
    isFirst = term <= 1 && !(ofRows && hasSplit);
  }

  /** The region has got keys whose locks it does not know, so all owners must reclaim theirs. */
  public void beginAgain(long nowNanos) {
    clear();
    isFirst = false;
    beganNanos = nowNanos;
  }

  /** Forgets all locks, and wakes the parked requests. */
  public void clear() {
    for (Owner owner : owners.values()) {
      wake(owner);
      quota.add(-1 - owner.held.size());
    }
    owners.clear();
    grants.clear();
    queues.clear();
    waiting.clear();
    rowWaits.clear();
    hasGranted = false;
  }

  /** Null: the caller must {@link #park} the request. */
  public NamedLockRequest.Response ask(NamedLockRequest request, long nowNanos, LongSupplier random) {
    if (request.verb() == Verb.BLOCKED) return response(noteRowWait(request, nowNanos), 0);
    Owner owner = owners.get(request.owner());
    if (request.lease() != 0 && (owner == null || owner.lease != request.lease())) return response(Status.FORGOTTEN, 0);
    if (owner == null) {
      if (!quota.hasRoomFor(1)) return response(Status.FULL, 0);
      owner = new Owner(request.session());
      owner.lease = random.getAsLong() | 1;
      owners.put(request.owner(), owner);
      quota.add(1);
    }
    if (request.sequence() < owner.sequence) return response(Status.AGAIN, owner.lease);
    if (request.sequence() > owner.sequence) hear(owner, request, nowNanos);
    boolean hadLease = request.verb() == Verb.LEASE && request.lease() != 0;
    Status status = run(owner, request, nowNanos);
    if (status != Status.AGAIN) leaveQueue(owner);
    lastAsker = owner;
    boolean watches = hadLease && status == Status.GRANTED;
    if ((status == Status.AGAIN || watches) && owner.parked == null && nowNanos - owner.heardNanos < PARKED_NANOS) {
      owner.watches = watches;
      return null;
    }
    // The holder counts the deadlines of its commits from the time of this answer.
    if (request.verb() == Verb.LEASE) owner.heardNanos = nowNanos;
    return ofRows && owner.awaited != null
        ? new NamedLockRequest.Response(status, owner.lease, term, blockers(owner, owner.awaited, false))
        : response(status, owner.lease);
  }

  private Status run(Owner owner, NamedLockRequest request, long nowNanos) {
    if (request.verb() == Verb.KEEP) return Status.GRANTED;
    if (request.verb() == Verb.RECLAIM) return reclaim(owner, request.locks());
    if (request.verb() == Verb.LEASE && owner.held.containsAll(request.locks()))
      return request.locks().stream().anyMatch(lock -> queues.containsKey(lock.name()))
          ? Status.WANTED
          : Status.GRANTED;
    return isYoungerThan(GRACE_NANOS, nowNanos) && !request.locks().isEmpty()
        ? Status.AGAIN
        : take(owner, request, nowNanos);
  }

  /** Grants the name in the strongest mode for one moment, to a writer that is no owner. False: the writer would have to wait. */
  public boolean pass(long name, long nowNanos) {
    if (isYoungerThan(GRACE_NANOS, nowNanos) || grants.containsKey(name) || queues.containsKey(name)) return false;
    hasGranted = true;
    return true;
  }

  private boolean isYoungerThan(long nanos, long nowNanos) { return !isFirst && nowNanos - beganNanos < nanos; }

  public void park(P request) { lastAsker.parked = request; }

  private NamedLockRequest.Response response(Status status, long lease) {
    return new NamedLockRequest.Response(status, lease, term, List.of());
  }

  private void hear(Owner owner, NamedLockRequest request, long nowNanos) {
    owner.sequence = request.sequence();
    owner.heardNanos = nowNanos;
    wake(owner);
    if (request.lease() == 0 || request.verb() == Verb.KEEP) keep(owner, new HashSet<>(request.locks()));
  }

  /** After the first new grant, another owner may have held any of the locks in between. */
  private Status reclaim(Owner owner, List<NamedLock> locks) {
    if (owner.reclaimed && owner.held.containsAll(locks)) return Status.GRANTED;
    if (hasGranted || !quota.hasRoomFor(locks.size()) || !areFree(owner, locks)) return Status.LOST;
    for (NamedLock lock : locks) grant(owner, lock);
    owner.reclaimed = true;
    return Status.GRANTED;
  }

  private Status take(Owner owner, NamedLockRequest request, long nowNanos) {
    if (request.verb() != Verb.WAIT && !areFree(owner, request.locks())) return Status.TAKEN;
    for (NamedLock lock : request.locks()) {
      if (owner.held.contains(lock)) continue;
      // A process that has not reached this leader may still use a lease of the one before.
      if (!ofRows && lock.endsSchemaLeases() && isYoungerThan(LEASE_NANOS, nowNanos)) {
        enqueue(owner, lock, nowNanos);
        return Status.AGAIN;
      }
      if (!blockers(owner, lock, true).isEmpty()) {
        enqueue(owner, lock, nowNanos);
        if (!blockers(owner, lock, false).isEmpty())
          return isDeadlocked(owner, nowNanos) ? Status.DEADLOCK : Status.AGAIN;
        // A cycle that only the order of this queue closes is opened by passing the queue.
        if (!waitsForItself(owner.session, this::allBlockers)) return Status.AGAIN;
      }
      if (!quota.hasRoomFor(lock.isAdvisory() ? RESERVED_ENTRIES + 1 : 1)) return Status.FULL;
      grant(owner, lock);
      hasGranted = true;
    }
    return Status.GRANTED;
  }

  private boolean areFree(Owner owner, List<NamedLock> locks) {
    for (NamedLock lock : locks) if (!blockers(owner, lock, true).isEmpty()) return false;
    return true;
  }

  /**
   * The sessions that keep the owner from the lock.
   *
   * @param queued if no holder does, also those ahead in the queue. They do not count for a session that holds the name in any mode. As
   *        in PostgreSQL, a row may be shared with its holders although a writer waits for it
   */
  private List<Long> blockers(Owner owner, NamedLock lock, boolean queued) {
    List<Long> found = new ArrayList<>(0);
    boolean holds = false;
    for (Grant grant : grants.getOrDefault(lock.name(), List.of())) {
      if (grant.owner.session == owner.session) holds = true;
      else if (lock.excludes(grant.mode)) found.add(grant.owner.session);
    }
    if (holds || !queued || (ofRows && !found.isEmpty())) return found;
    for (Owner ahead : queues.getOrDefault(lock.name(), List.of())) {
      if (ahead.session == owner.session) break;
      if (!lock.excludes(ahead.awaited.mode()) || (ofRows && !blockers(ahead, ahead.awaited, false).isEmpty()))
        continue;
      found.add(ahead.session);
      if (ofRows) break;
    }
    return found;
  }

  // ---- deadlocks

  /** A cycle within this table is certain. One through a reported wait counts only after a while, because the report may be outdated. */
  private boolean isDeadlocked(Owner owner, long nowNanos) {
    return waitsForItself(owner.session, session -> blockersHere(session, false))
        || (!rowWaits.isEmpty() && nowNanos - owner.waitingSinceNanos >= PARKED_NANOS
            && isYoungestInCycle(owner.session, owner.waitingSinceNanos));
  }

  private Status noteRowWait(NamedLockRequest request, long nowNanos) {
    if (!rowWaits.report(request, nowNanos)) return Status.FULL;
    RowWaits.Wait wait = rowWaits.of(request.session());
    if (wait == null || !isYoungestInCycle(request.session(), wait.sinceNanos())) return Status.AGAIN;
    rowWaits.end(request.session());
    return Status.DEADLOCK;
  }

  /** Each member of a cycle asks again and again, and only the one that has closed it is to fail. */
  private boolean isYoungestInCycle(long asker, long sinceNanos) {
    return waitsForItself(asker, session -> {
      Owner queued = waiting.get(session);
      if (queued != null) return queued.waitingSinceNanos - sinceNanos <= 0 ? blockersHere(session, false) : List.of();
      RowWaits.Wait wait = rowWaits.of(session);
      return wait != null && wait.sinceNanos() - sinceNanos <= 0 ? wait.blockers() : List.of();
    });
  }

  private List<Long> blockersHere(long session, boolean queued) {
    Owner owner = waiting.get(session);
    return owner == null ? List.of() : blockers(owner, owner.awaited, queued);
  }

  private List<Long> allBlockers(long session) {
    RowWaits.Wait wait = waiting.containsKey(session) ? null : rowWaits.of(session);
    return wait == null ? blockersHere(session, true) : wait.blockers();
  }

  private static boolean waitsForItself(long session, LongFunction<List<Long>> blockers) {
    Set<Long> reached = new HashSet<>();
    Deque<Long> open = new ArrayDeque<>(List.of(session));
    for (Long next; (next = open.poll()) != null;)
      for (Long blocker : blockers.apply(next)) if (reached.add(blocker)) open.add(blocker);
    return reached.contains(session);
  }

  // ---- grants and queues

  private void grant(Owner owner, NamedLock lock) {
    if (!owner.held.add(lock)) return;
    grants.computeIfAbsent(lock.name(), _ -> new ArrayList<>(1)).add(new Grant(owner, lock.mode()));
    quota.add(1);
  }

  private void keep(Owner owner, Set<NamedLock> kept) {
    for (NamedLock lock : List.copyOf(owner.held)) {
      if (kept.contains(lock)) continue;
      owner.held.remove(lock);
      quota.add(-1);
      List<Grant> ofName = grants.get(lock.name());
      ofName.removeIf(grant -> grant.owner == owner && grant.mode == lock.mode());
      if (ofName.isEmpty()) grants.remove(lock.name());
      wakeQueue(lock.name());
    }
  }

  private void enqueue(Owner owner, NamedLock lock, long nowNanos) {
    if (lock.equals(owner.awaited)) return;
    leaveQueue(owner);
    owner.awaited = lock;
    owner.waitingSinceNanos = nowNanos;
    waiting.put(owner.session, owner);
    queues.computeIfAbsent(lock.name(), _ -> new ArrayList<>()).add(owner);
    for (Grant grant : grants.getOrDefault(lock.name(), List.of())) if (grant.owner.watches) wake(grant.owner);
  }

  private void leaveQueue(Owner owner) {
    if (owner.awaited == null) return;
    long name = owner.awaited.name();
    owner.awaited = null;
    waiting.remove(owner.session, owner);
    queues.get(name).remove(owner);
    queues.remove(name, List.of());
    wakeQueue(name);
  }

  private void wakeQueue(long name) {
    for (Owner waiter : queues.getOrDefault(name, List.of()))
      if (blockers(waiter, waiter.awaited, true).isEmpty()) wake(waiter);
  }

  private void wake(Owner owner) {
    if (owner.parked != null) woken.add(owner.parked);
    owner.parked = null;
  }

  /** Ends leases and parked requests whose time is over. */
  public void tick(long nowNanos) {
    rowWaits.tick(nowNanos);
    for (Iterator<Owner> all = owners.values().iterator(); all.hasNext();) {
      Owner owner = all.next();
      if (nowNanos - owner.heardNanos >= PARKED_NANOS) wake(owner);
      if (nowNanos - owner.heardNanos < LEASE_NANOS) continue;
      leaveQueue(owner);
      keep(owner, Set.of());
      all.remove();
      quota.add(-1);
    }
  }

  /** Hands over the parked requests that are to run again. */
  public void drainTo(List<P> ready) {
    if (woken.isEmpty()) return;
    ready.addAll(woken);
    woken.clear();
  }

  public boolean isEmpty() { return owners.isEmpty() && woken.isEmpty() && rowWaits.isEmpty(); }
}
