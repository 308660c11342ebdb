package io.vertikv.client.lock;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The named locks of one owner, as a state machine without I/O. Its host sends {@link #next} whenever there {@linkplain #hasWork is work},
 * and every {@link #RENEW_MILLIS} while locks are held. It may send a request several times. Not thread-safe.
 *
 * <p>A confirmed lock has been held without a gap since it was granted. So locks that a new leader has given back count only if the
 * lease cannot have ended before, and no leader in between can have granted anything.
 */
public final class LockOwner {
  public static final int LOCKS_MAX = 32_768;
  public static final long RENEW_MILLIS = 250;
  /** These two are a tenth below the leader's, whose clock may run faster. */
  private static final long LEASE_NANOS = 4_500_000_000L;
  private static final long GRACE_NANOS = 1_350_000_000L;
  /** No leader's term follows this one. */
  private static final long UNKNOWN_TERM = -2;
  private static final int SESSION_BITS = 48;

  /** How a call of {@link #want} ends. LOST may come at any time: the owner then holds nothing. */
  public enum Result {
    GRANTED, TAKEN, DEADLOCK, FULL, LOST,
    /** Of {@link #lease}: the lock is held, and another owner waits for it. */
    WANTED
  }

  private enum Verb { TRY, WAIT, KEEP, RECLAIM, LEASE }

  /** @param arguments of SQL.LOGIN */
  public record Call(long sequence, long sentNanos, List<String> arguments) {}

  private final long id;
  private final Set<LockClaim> held = new LinkedHashSet<>();
  private List<LockClaim> wanted;
  private Verb wish = Verb.TRY;
  /** The leader may have locks of this owner that are not in {@link #held}. */
  private boolean hasSurplus;
  /** What the last request was refused, if that is the only possible surplus; else null. */
  private List<LockClaim> refused;
  private Verb asked;
  private long sequence;
  /** 0: the leader does not know the held locks. */
  private long lease;
  private long term;
  private long confirmedNanos;

  /** @param id see {@link #id} */
  public LockOwner(long id) { this.id = id; }

  /** Names one of a session's owners, which never wait for each other. @param session random @param number below 65,536 */
  public static long id(long session, int number) {
    return ((long) number << SESSION_BITS) | (session & ((1L << SESSION_BITS) - 1));
  }

  public Set<LockClaim> held() { return Collections.unmodifiableSet(held); }

  public boolean hasWork() { return wanted != null || hasSurplus || mustReclaim(); }

  private boolean mustReclaim() { return lease == 0 && !held.isEmpty(); }

  /** The held locks were certainly held at this time. */
  public long confirmedNanos() { return confirmedNanos; }

  /** True if no other owner can have got any of the held locks yet. */
  public boolean isCertain(long nowNanos) {
    return held.isEmpty() || nowNanos - confirmedNanos < GRACE_NANOS;
  }

  /** @param claims in the order in which they are waited for; none: the held locks are confirmed */
  public void want(List<LockClaim> claims, boolean waiting) {
    // A wait that follows a refused try needs no release first: a late copy of the try could only grant what is wanted.
    if (claims.equals(refused)) hasSurplus = false;
    withdraw();
    wanted = claims;
    wish = waiting ? Verb.WAIT : Verb.TRY;
  }

  /** Takes the lock without waiting. If it is held already, the result comes after a while, or as soon as it is WANTED. */
  public void lease(LockClaim claim) {
    want(List.of(claim), false);
    wish = Verb.LEASE;
  }

  /**
   * The region has another range, and may be another region, whose terms say nothing about those of the last one.
   *
   * @param beyond the held locks that lie outside of the new range
   * @param withdraws what is wanted may lie outside too
   */
  void moved(Collection<LockClaim> beyond, boolean withdraws) {
    if (withdraws) withdraw();
    refused = null;
    for (LockClaim claim : beyond) hasSurplus |= held.remove(claim);
    term = UNKNOWN_TERM;
  }

  /** A new owner takes over locks that a split has moved. It reclaims them. */
  void inherit(Collection<LockClaim> claims, LockOwner from) {
    held.addAll(claims);
    confirmedNanos = from.confirmedNanos;
    term = UNKNOWN_TERM;
  }

  /** Gives up what is wanted. */
  public void withdraw() {
    hasSurplus |= wanted != null;
    wanted = null;
    refused = null;
    sequence++;
  }

  public void release(Collection<LockClaim> claims) {
    withdraw();
    for (LockClaim claim : claims) hasSurplus |= held.remove(claim);
  }

  /** Answers to earlier calls no longer count. */
  public Call next(long nowNanos) {
    if (mustReclaim()) asked = Verb.RECLAIM;
    else if (hasSurplus) asked = Verb.KEEP;
    else asked = wanted == null ? Verb.TRY : wish;
    Collection<LockClaim> claims = asked == Verb.RECLAIM || asked == Verb.KEEP
        ? held
        : Objects.requireNonNullElse(wanted, List.of());
    sequence++;
    return new Call(sequence, nowNanos,
        List.of("LOCKS", Long.toString(id), Long.toString(sequence), Long.toString(held.isEmpty() ? 0 : lease),
            asked.name(), claims.stream().map(LockClaim::text).collect(Collectors.joining())));
  }

  public boolean awaits(Call call) { return call != null && call.sequence() == sequence; }

  /** Takes the three items of a reply. Null: there is nothing to report yet. */
  public Result answered(Call call, String status, long newLease, long newTerm, long nowNanos) {
    if (!awaits(call)) return null;
    sequence++;
    lease = newLease;
    if (status.equals("FORGOTTEN")) return null;
    long gapNanosMax = newTerm == term + 1 ? LEASE_NANOS : GRACE_NANOS;
    if (asked == Verb.RECLAIM && !(status.equals("GRANTED") && nowNanos - confirmedNanos < gapNanosMax)) {
      release(List.copyOf(held));
      return Result.LOST;
    }
    term = newTerm;
    confirmedNanos = call.sentNanos();
    hasSurplus = false;
    if (asked == Verb.RECLAIM || asked == Verb.KEEP || wanted == null || status.equals("AGAIN")) return null;
    Result result = Result.valueOf(status);
    if (result == Result.GRANTED || result == Result.WANTED) held.addAll(wanted);
    // A copy of the request may still be granted, and a wait may have got a part.
    else
      hasSurplus = true;
    refused = result == Result.TAKEN ? wanted : null;
    wanted = null;
    return result;
  }
}
