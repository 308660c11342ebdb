package io.vertikv.txn.named;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The waits for rows that sessions have reported to the first region, so that it finds deadlocks over several regions. */
final class RowWaits {
  /** A session repeats its report five times a second. */
  private static final long SILENCE_NANOS_MAX = 1_000_000_000L;
  /** A cycle through a further blocker is found when one of these has gone. */
  private static final int BLOCKERS_MAX = 256;

  /** @param blockers empty if the wait has ended; the entry then keeps a late report out */
  record Wait(long sequence, List<Long> blockers, long sinceNanos, long heardNanos) {}

  private final Map<Long, Wait> bySession = new HashMap<>();
  private final LockQuota quota;

  RowWaits(LockQuota quota) { this.quota = quota; }

  /** Null if the session waits for no row. */
  Wait of(long session) {
    Wait wait = bySession.get(session);
    return wait == null || wait.blockers.isEmpty() ? null : wait;
  }

  /** False if there is no room for the report. */
  boolean report(NamedLockRequest request, long nowNanos) {
    Wait before = bySession.get(request.session());
    if (before != null && before.sequence >= request.sequence()) return true;
    List<Long> blockers = request.locks().stream().limit(BLOCKERS_MAX).map(NamedLock::name).toList();
    if (!quota.hasRoomFor(1 + blockers.size() - entries(before))) return false;
    // The first report comes when the request in the row's region has been parked once.
    long since = of(request.session()) == null ? nowNanos - NamedLocks.PARKED_NANOS : before.sinceNanos;
    put(request.session(), new Wait(request.sequence(), blockers, since, nowNanos));
    return true;
  }

  /** The session has been told of a deadlock, so it waits no longer. */
  void end(long session) {
    Wait wait = bySession.get(session);
    put(session, new Wait(wait.sequence, List.of(), wait.sinceNanos, wait.heardNanos));
  }

  private void put(long session, Wait wait) { quota.add(entries(wait) - entries(bySession.put(session, wait))); }

  private static int entries(Wait wait) { return wait == null ? 0 : 1 + wait.blockers.size(); }

  void tick(long nowNanos) {
    bySession.values().removeIf(wait -> {
      boolean isSilent = nowNanos - wait.heardNanos >= SILENCE_NANOS_MAX;
      if (isSilent) quota.add(-entries(wait));
      return isSilent;
    });
  }

  void clear() {
    bySession.values().forEach(wait -> quota.add(-entries(wait)));
    bySession.clear();
  }

  boolean isEmpty() { return bySession.isEmpty(); }
}
