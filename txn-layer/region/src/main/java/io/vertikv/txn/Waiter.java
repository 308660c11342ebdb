package io.vertikv.txn;

import io.vertikv.store.bytes.Bytes;
import java.util.Comparator;
import java.util.List;

/**
 * An operation's place among those that wait for somebody to write what they want. The operation makes one and hands it to
 * {@link Execution#await} whenever a run of it finds nothing.
 *
 * <p>It ends in one of two ways: a run finds something, or the operation completes with the nothing that its last run has found, because
 * {@link #withdraw} was called or because its keys are not to be waited for here any more. So whoever gets nothing and has not withdrawn it looks again.
 */
public final class Waiter {
  /** Those that have waited longest come first. */
  public static final Comparator<Waiter> ARRIVAL = (a, b) -> {
    long later = a.sinceNanos - b.sinceNanos;
    return later != 0 ? Long.signum(later) : Long.compare(a.number, b.number);
  };

  public final Object kind;
  public final boolean endsWithKey;
  private final long waitedNanos;
  /** What follows belongs to the region's loop. Null until it has come. */
  private Owner home;
  /** As of its last run. */
  public List<Bytes> keys = List.of();
  /** So long after its last run, its keys count as written; {@link Long#MAX_VALUE}: never. */
  public long againMillis = Long.MAX_VALUE;
  private long sinceNanos;
  private boolean sentLocally;
  private long number;
  /** It stands in the lines of its keys. */
  private boolean stands;
  private boolean withdrawn;
  /** It waits for so many copies of all up to an index, and for no key; 0: it does not. */
  public int copies;
  public long index;

  /** Where it stands. */
  public interface Owner {
    /** It was withdrawn. */
    void sendBack(Waiter waiter);
  }

  /**
   * @param kind what it wants to find in them: who finds nothing in a key speaks for all whose kinds are equal
   * @param endsWithKey it is run when a key is deleted, too
   * @param waitedNanos so long it has waited elsewhere: those who have waited longest are served first
   */
  public Waiter(Object kind, boolean endsWithKey, long waitedNanos) {
    this.kind = kind;
    this.endsWithKey = endsWithKey;
    this.waitedNanos = waitedNanos;
  }

  /** One that waits for copies. */
  public Waiter() { this(Waiter.class, false, 0); }

  /** False: it waits for copies. */
  public boolean awaitsKeys() { return kind != Waiter.class; }

  /** How long it had waited when it was made. */
  public long waitedNanos() {
    return waitedNanos;
  }

  /** Called before it is handed to a region of this process. The region's loop may be busy, and that delay must not cost it its place. */
  public void sentLocally(long nowNanos) {
    sinceNanos = nowNanos - waitedNanos;
    sentLocally = true;
  }

  /** It waits no longer: its operation completes, with nothing unless it was served before. On the region's loop. */
  public void withdraw() {
    withdrawn = true;
    if (stands) home.sendBack(this);
  }

  /** It has waited here. */
  public boolean hasCome() { return home != null; }

  public boolean isWithdrawn() { return withdrawn; }

  /** Its owner has taken it out of all lines. */
  public void leaves() { stands = false; }

  /** The owner has put it in line. It keeps the time and the number of its first arrival. */
  public void comes(Owner to, long nowNanos, long arrival) {
    if (home == null) {
      if (!sentLocally) sinceNanos = nowNanos - waitedNanos;
      number = arrival;
    }
    home = to;
    stands = true;
  }
}
