package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which keys the clients of one loop have read, the eldest first. A key is entered before its read sets out: whatever is changed from then on is told. When that
 * comes before the reply, the client may cache what was so before. So who has his reply asks {@link #isValid} whether the key has been entered ever since.
 *
 * <p>A client who is gone stays until his keys are changed, or are the eldest.
 */
final class TrackedKeys {
  /** What a key takes beside its name: here, with one client. */
  static final int OVERHEAD = 176;

  /** When a client has read a key, in the order of what happens here. */
  private static final class Reading {
    /** For so long all that he has read of it has been up to date. */
    long since;
    long last;
  }

  /** Nearly always there is one client. */
  private static final class Readers {
    final Tracker first;
    final Reading reading;
    /** Null: there is only the first. */
    Map<Tracker, Reading> others;
    KeyScope scope = KeyScope.NONE;

    Readers(Tracker first, Reading reading) {
      this.first = first;
      this.reading = reading;
    }

    Reading of(Tracker tracker) {
      return tracker == first ? reading : others == null ? null : others.get(tracker);
    }

    void add(Tracker tracker, Reading reading) {
      if (others == null) others = new LinkedHashMap<>();
      others.put(tracker, reading);
    }

    List<Tracker> all() {
      if (others == null) return List.of(first);
      List<Tracker> all = new ArrayList<>(count());
      all.add(first);
      all.addAll(others.keySet());
      return all;
    }

    int count() { return others == null ? 1 : 1 + others.size(); }
  }

  private final TrackingFigures figures;
  private final Map<Bytes, Readers> keys = new LinkedHashMap<>();
  private final KeysByPlace places = new KeysByPlace();
  private long now;

  /** @param figures of the whole node */
  TrackedKeys(TrackingFigures figures) { this.figures = figures; }

  /** Rises with everything that happens here. */
  long now() {
    return now;
  }

  /** The client is about to read the key. Returns true if the key was not tracked for this client. */
  boolean reads(Tracker tracker, Bytes key, KeyScope scope) {
    return hasRead(tracker, key, scope, ++now);
  }

  /**
   * The client has read the key at or after that moment, and no change of it was heard since. Its own later changes count as later.
   * Returns true if the key was not tracked for this client at that moment.
   */
  boolean hasRead(Tracker tracker, Bytes key, KeyScope scope, long then) {
    Readers readers = keys.get(key);
    Reading reading = readers == null ? null : readers.of(tracker);
    boolean isNew = reading == null || reading.since > then;
    if (reading == null) {
      reading = new Reading();
      readers = enter(tracker, key, reading);
    }
    if (isNew) reading.since = then;
    reading.last = Math.max(reading.last, then);
    widen(key, readers, scope);
    return isNew;
  }

  private void widen(Bytes key, Readers readers, KeyScope scope) {
    KeyScope wider = readers.scope.or(scope);
    if (wider.equals(readers.scope)) return;
    places.remove(key, readers.scope);
    places.add(key, wider);
    figures.bytes(KeysByPlace.bytesOf(wider) - KeysByPlace.bytesOf(readers.scope));
    readers.scope = wider;
  }

  private Readers enter(Tracker tracker, Bytes key, Reading reading) {
    Readers readers = keys.get(key);
    if (readers == null) {
      readers = new Readers(tracker, reading);
      keys.put(key, readers);
      figures.keys(1, OVERHEAD + key.length());
    } else {
      readers.add(tracker, reading);
      figures.bytes(OVERHEAD);
    }
    figures.items(1);
    return readers;
  }

  /** Whether all that he has read since then is what it was. */
  boolean isValid(Tracker tracker, Bytes key, long then) {
    Readers readers = keys.get(key);
    Reading reading = readers == null ? null : readers.of(tracker);
    return reading != null && reading.since <= then;
  }

  void changed(Bytes key, ChangedKeys change) {
    Readers readers = keys.get(key);
    if (readers == null) return;
    now++;
    forget(key, readers);
    tell(readers.first, readers.reading, key, readers.scope, change);
    if (readers.others != null)
      readers.others.forEach((each, reading) -> tell(each, reading, key, readers.scope, change));
  }

  private void tell(Tracker tracker, Reading reading, Bytes key, KeyScope scope, ChangedKeys change) {
    Origin own = change.own(tracker);
    boolean knows = own != null && tracker.knowsOwn();
    long then = own == null ? Tracker.UNKNOWN : tracker.submittedAt(own, key);
    // What one client does is run in his order: what he reads behind his own change is what it has made.
    boolean readSince = reading.last > then;
    if (!knows && reading.since <= then) tracker.stale(List.of(key), own);
    if (!knows && !readSince) return;
    if (!knows && reading.since <= then) reading.since = reading.last;
    widen(key, enter(tracker, key, reading), scope);
  }

  private void forget(Bytes key, Readers readers) {
    keys.remove(key);
    places.remove(key, readers.scope);
    uncount(key, readers);
  }

  private void uncount(Bytes key, Readers readers) {
    figures.keys(-1, -OVERHEAD * readers.count() - key.length() - KeysByPlace.bytesOf(readers.scope));
    figures.items(-readers.count());
  }

  /** Nobody knows anything any more. Returns who was entered, with his keys. */
  Map<Tracker, List<Bytes>> clear() {
    now++;
    Map<Tracker, List<Bytes>> all = new LinkedHashMap<>();
    keys.forEach((key, readers) -> {
      uncount(key, readers);
      for (Tracker each : readers.all()) all.computeIfAbsent(each, first -> new ArrayList<>()).add(key);
    });
    keys.clear();
    places.clear();
    return all;
  }

  /** Stops tracking these keys. Returns the clients that have read any of them, each with its keys. */
  Map<Tracker, List<Bytes>> drop(Collection<Bytes> names) {
    now++;
    Map<Tracker, List<Bytes>> all = new LinkedHashMap<>();
    for (Bytes key : names) {
      Readers readers = keys.get(key);
      if (readers == null) continue;
      forget(key, readers);
      for (Tracker each : readers.all()) all.computeIfAbsent(each, first -> new ArrayList<>()).add(key);
    }
    return all;
  }

  /** As {@link #drop(Collection)}, for the keys that the range may hold. */
  Map<Tracker, List<Bytes>> drop(UncertainRange range) {
    return drop(places.within(range));
  }

  /** While the node has too many, the eldest of this loop leave. */
  void shrink() {
    while (figures.isFull() && !keys.isEmpty()) {
      Iterator<Map.Entry<Bytes, Readers>> eldest = keys.entrySet().iterator();
      Map.Entry<Bytes, Readers> each = eldest.next();
      Readers readers = each.getValue();
      forget(each.getKey(), readers);
      List<Bytes> key = List.of(each.getKey());
      readers.all().forEach(tracker -> tracker.stale(key, null));
    }
  }
}
