package io.vertikv.resp.tracking;

import io.vertikv.resp.tracking.TrackingWire.Listen;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.store.rpc.Transport.RequestFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/**
 * The other stores whose clients cache keys, with their prefixes and the invalidations that are on their way to them. What could not be
 * told, or was too much to be told one by one, breaks the line: the next answer to such a store says so, and its clients forget
 * everything. Only for the home loop.
 */
final class ChangeSender {
  /** Who has not asked for so long wants to hear nothing more. */
  private static final long SILENCE_NANOS_MAX = 10_000_000_000L;

  private final Loop home;
  private final Transport transport;
  private final long self;
  private final Map<Long, Listener> listeners = new HashMap<>();
  /** The listeners that have got invalidations in this turn. */
  private Set<Listener> pending = new LinkedHashSet<>();
  /** Null: the listeners have changed, and it is built at its next use. */
  private StoresByPrefix prefixes;
  private long digest = Directories.NONE.digest();
  private long breaks;

  ChangeSender(Loop home, Transport transport, long self) {
    this.home = home;
    this.transport = transport;
    this.self = self;
  }

  boolean isEmpty() { return listeners.isEmpty(); }

  int count() { return listeners.size(); }

  boolean has(long store) { return listeners.containsKey(store); }

  void use(Directories directories) {
    digest = directories.digest();
    prefixes = null;
  }

  /** Now and then. @param members all other stores that understand this */
  void look(Collection<Long> members) {
    long now = home.nanoTime();
    if (listeners.values().removeIf(each -> !members.contains(each.store) || now - each.askedNanos > SILENCE_NANOS_MAX))
      prefixes = null;
  }

  /** The store wants to hear. Returns a number that stays the same as long as it is told everything. */
  long asked(long store, Listen wanted) {
    Listener listener = listeners.get(store);
    if (listener == null || listener.wanted.life() != wanted.life()) {
      listener = new Listener(store, wanted);
      listeners.put(store, listener);
      prefixes = null;
    } else if (wanted.sequence() > listener.wanted.sequence()) {
      // Until now, changes may have gone to directories at which the store no longer subscribes.
      if (wanted.digest() != listener.wanted.digest()) listener.unbroken = ++breaks;
      listener.wanted = wanted;
      prefixes = null;
    }
    listener.askedNanos = home.nanoTime();
    if (listener.crowded) listener.unbroken = ++breaks;
    return listener.unbroken;
  }

  /** The stores that listen to a prefix of one of the keys, in a new set. A store that chooses other directories listens to all keys. */
  SortedSet<Long> withPrefixOf(List<Bytes> names) {
    if (prefixes == null) {
      prefixes = new StoresByPrefix();
      for (Listener each : listeners.values()) {
        for (Bytes prefix : each.wanted.digest() == digest ? each.wanted.prefixes() : Listen.ALL_KEYS)
          prefixes.add(prefix, each.store);
      }
    }
    return prefixes.find(names);
  }

  /** A store that is no listener gets nothing: it invalidates all keys when it becomes one. */
  void send(long store, Invalidation invalidation) {
    Listener listener = listeners.get(store);
    if (listener == null) return;
    listener.add(
        listener.wanted.usesDirectories() || invalidation instanceof ChangedKeys ? invalidation : ChangedKeys.PERHAPS);
    if (pending.isEmpty()) home.execute(this::leave);
    pending.add(listener);
  }

  void sendToAllBut(List<Long> notified, Invalidation invalidation) {
    for (long store : listeners.keySet()) if (!notified.contains(store)) send(store, invalidation);
  }

  /** The end of the turn. */
  private void leave() {
    Set<Listener> all = pending;
    pending = new LinkedHashSet<>();
    all.forEach(Listener::leave);
    transport.flush();
  }

  private final class Listener {
    private final long store;
    private Listen wanted;
    private long askedNanos;
    private long unbroken = ++breaks;
    private List<Invalidation> collected = new ArrayList<>();
    private long collectedBytes;
    private long underWayBytes;
    /** Nothing is told until half of what is under way has arrived. */
    private boolean crowded;

    Listener(long store, Listen wanted) {
      this.store = store;
      this.wanted = wanted;
    }

    void add(Invalidation change) {
      if (crowded) return;
      collected.add(change);
      collectedBytes += change.weight();
      if (underWayBytes + collectedBytes <= Requests.UNDER_WAY_BYTES_MAX) return;
      // Only an answer ends the crowding, so there is none without a request under way.
      crowded = underWayBytes > 0;
      collected = new ArrayList<>();
      collectedBytes = 0;
      unbroken = ++breaks;
    }

    void leave() {
      List<Invalidation> all = collected;
      collected = new ArrayList<>();
      collectedBytes = 0;
      Requests.split(all, Invalidation::weight, this::send);
    }

    private void send(List<Invalidation> some, long bytes) {
      underWayBytes += bytes;
      transport.request(store, TrackingWire.changes(wanted.life(), some, self), home.nanoTime() + Requests.ANSWER_NANOS,
          new ReplyTarget() {
            @Override
            public void answered(byte[] payload) { arrived(bytes); }

            @Override
            public void failed(RequestFailure failure) {
              unbroken = ++breaks;
              arrived(bytes);
            }
          });
    }

    private void arrived(long bytes) {
      underWayBytes -= bytes;
      if (!crowded || underWayBytes > Requests.UNDER_WAY_BYTES_MAX / 2) return;
      crowded = false;
      unbroken = ++breaks;
    }
  }
}
