package io.vertikv.resp.session;

import io.vertikv.resp.session.client.ScriptReads;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;

/** What a client who caches has asked for: once its reply has left, he is told what that has made invalid, and what was no longer so when it came. */
public final class TrackedOperation {
  private final SessionTracking tracking;
  private final CachedReads reads;
  private final long before;
  private final long submittedAt;
  private final long changesBefore;
  private final long startedNanos;
  private final boolean writes;
  private final List<ScriptReads> scriptReads = new ArrayList<>(0);
  private boolean left;
  private final List<List<Bytes>> changed = new ArrayList<>(1);

  /**
   * @param before      the moment before its reads were entered
   * @param submittedAt the moment after
   * @param changesBefore the loop's count of changes when it set out
   * @param startedNanos the clock of subscriptions at that moment
   */
  public TrackedOperation(SessionTracking tracking, CachedReads reads, long before, long submittedAt,
      long changesBefore, long startedNanos, boolean writes) {
    this.startedNanos = startedNanos;
    this.changesBefore = changesBefore;
    this.tracking = tracking;
    this.reads = reads;
    this.before = before;
    this.submittedAt = submittedAt;
    this.writes = writes;
  }

  public CachedReads reads() { return reads; }

  long changesBefore() { return changesBefore; }

  long startedNanos() { return startedNanos; }

  /** Of its scripts and scans, once it has completed. */
  public List<ScriptReads> scriptReads() { return scriptReads; }

  public boolean writes() { return writes; }

  /** What was entered until then may have been read before it has changed the key. */
  long changesAt(Bytes key) {
    return reads.after().contains(key) ? before : submittedAt;
  }

  public long submittedAt() { return submittedAt; }

  /** It has changed these; null: all. False: its reply has left, and he can be told at once. */
  public boolean add(List<Bytes> keys) {
    if (!left) changed.add(keys);
    return !left;
  }

  /** Its reply has. */
  public void left() {
    left = true;
    tracking.left(this, changed);
  }
}
