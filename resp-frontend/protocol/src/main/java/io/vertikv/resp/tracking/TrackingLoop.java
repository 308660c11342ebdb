package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The clients of one event loop that cache what they read. Only for its loop, but for {@link #tell}. */
public final class TrackingLoop {

  /** In one message. */
  private static final int KEYS_TOGETHER = 1000;

  private final Tracking node;
  private final Loop loop;
  private final TrackedKeys keys;
  private final TrackedPrefixes prefixes;
  private final RecentChanges recent = new RecentChanges();
  private final Set<Tracker> trackers = new LinkedHashSet<>();
  /** There is anybody to tell. */
  private volatile boolean listens;
  private final ChangeQueue changes;
  /** The reads of this turn that need a subscription. */
  private List<KeySubscriber.Read> unsubscribed = new ArrayList<>();

  public TrackingLoop(Tracking node, Loop loop) {
    this.node = node;
    this.loop = loop;
    keys = new TrackedKeys(node.figures());
    prefixes = new TrackedPrefixes(node.figures());
    changes = new ChangeQueue(loop, this::hear);
    node.add(this);
  }

  /** Like {@link #announce}, for a client that begins to track keys; {@link #leave} must follow once. */
  public void join(Collection<Bytes> wanted, Runnable then) {
    listens = true;
    node.join();
    announce(wanted, then);
  }

  /** Runs the task on this loop once all stores report changes to this node, also those of keys with the wanted prefixes. */
  public void announce(Collection<Bytes> wanted, Runnable then) {
    node.announce(loop, wanted, then);
  }

  /** He has joined. @param told prefixes of which he hears everything; more may come later */
  public void add(Tracker tracker, Collection<Bytes> told) {
    trackers.add(tracker);
    for (Bytes each : told) prefixes.add(each, tracker);
  }

  /** He is told nothing any more. */
  public void remove(Tracker tracker, Collection<Bytes> told) {
    for (Bytes each : told) prefixes.remove(each, tracker);
    trackers.remove(tracker);
  }

  /** Once for each {@link #join}. */
  public void leave() { node.leave(); }

  /** Rises with everything that clients enter. */
  public long now() {
    return keys.now();
  }

  /** His read is about to set out. Returns a moment for {@link #isValid}. */
  public long reads(Tracker tracker, Collection<Bytes> some, KeyScope scope) {
    long startedNanos = nanoTime();
    for (Bytes each : some) {
      if (keys.reads(tracker, each, indexed(scope))) subscribe(each, startedNanos);
      // One command may name more keys than the table holds.
      keys.shrink();
    }
    return keys.now();
  }

  /** Whether he was told of nothing since then that makes invalid what he has read. */
  public boolean isValid(Tracker tracker, Bytes key, long then) {
    return keys.isValid(tracker, key, then);
  }

  /**
   * Enters a key after its read.
   *
   * @param then         what {@link #reads} returned when the read set out
   * @param startedNanos what {@link #nanoTime} returned then
   */
  public void hasRead(Tracker tracker, Bytes key, KeyScope scope, long then, long startedNanos) {
    if (keys.hasRead(tracker, key, indexed(scope), then)) subscribe(key, startedNanos);
    keys.shrink();
  }

  /** The clock of subscriptions; 0 on a single node, which has none. */
  public long nanoTime() {
    return node.cluster() == null ? 0 : node.cluster().nanoTime();
  }

  private KeyScope indexed(KeyScope scope) {
    if (node.cluster() == null) return KeyScope.NONE;
    return scope.equals(KeyScope.NONE) ? KeyScope.ANY : scope;
  }

  private void subscribe(Bytes key, long startedNanos) {
    if (node.cluster() == null || !node.cluster().hasDirectories()) return;
    if (unsubscribed.isEmpty()) loop.execute(this::sendSubscriptions);
    unsubscribed.add(new KeySubscriber.Read(key, startedNanos));
  }

  private void sendSubscriptions() {
    List<KeySubscriber.Read> reads = unsubscribed;
    unsubscribed = new ArrayList<>();
    node.cluster().subscriber().subscribe(reads, this::tell);
  }

  /** Any thread. */
  void shrinkLater() { loop.execute(keys::shrink); }

  /** A moment for {@link #mayHaveChanged}. */
  public long changes() { return recent.now(); }

  /** For a key that was not entered before it was read: whether this loop may have heard of a change since then. */
  public boolean mayHaveChanged(Bytes key, long since) {
    return recent.mayHaveChanged(key, since);
  }

  /** Any thread. */
  void tell(Invalidation change) {
    if (listens) changes.add(change);
  }

  private void hear(Invalidation invalidation) {
    switch (invalidation) {
      case ChangedKeys change -> changed(change);
      case DroppedKeys(List<Bytes> names) -> invalidate(keys.drop(names));
      case UncertainRange range -> doubt(range);
    }
  }

  private void changed(ChangedKeys change) {
    if (change == ChangedKeys.PERHAPS || change.isAll()) recent.allChanged();
    if (change == ChangedKeys.PERHAPS) {
      doubt();
    } else if (change.isAll()) {
      keys.clear();
      prefixes.clear();
      for (Tracker each : List.copyOf(trackers)) each.stale(null, change.own(each));
    } else {
      for (Bytes each : change.names()) {
        recent.changed(each);
        keys.changed(each, change);
        if (prefixes.changed(each, change)) loop.execute(prefixes::tell);
      }
    }
  }

  private void doubt() {
    Map<Tracker, List<Bytes>> read = keys.clear();
    boolean hasPrefixClients = invalidatePrefixes();
    if (hasPrefixClients || !read.isEmpty()) node.figures().doubted();
    invalidate(read);
  }

  /** The node does not know which keys a BCAST client has cached, so such a client must drop them all. */
  private void doubt(UncertainRange uncertain) {
    recent.allChanged();
    if (Tracking.announcesKeysOf(uncertain.range()) && invalidatePrefixes()) node.figures().doubted();
    invalidate(keys.drop(uncertain));
  }

  /** Returns false if this loop has no BCAST clients. */
  private boolean invalidatePrefixes() {
    prefixes.clear();
    List<Tracker> all = trackers.stream().filter(Tracker::hearsPrefixes).toList();
    all.forEach(each -> each.stale(null, null));
    return !all.isEmpty();
  }

  /** Keys are always named, because not all clients understand that null stands for all keys. */
  private static void invalidate(Map<Tracker, List<Bytes>> read) {
    read.forEach((tracker, each) -> {
      for (int from = 0; from < each.size(); from += KEYS_TOGETHER)
        tracker.stale(each.subList(from, Math.min(from + KEYS_TOGETHER, each.size())), null);
    });
  }
}
