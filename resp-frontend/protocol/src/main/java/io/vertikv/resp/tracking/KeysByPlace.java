package io.vertikv.resp.tracking;

import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/** The tracked keys of one loop in the order in which regions store them, so that a change of leader visits only its region's keys. */
final class KeysByPlace {
  /** The memory of a key in one of the sets, with its scope. */
  private static final int ENTRY_BYTES = 80;
  private static final Comparator<Hashed> STORED_ORDER = Comparator.comparingLong(Hashed::place)
      .thenComparing(Hashed::name);

  /** @param place see {@link RedisKeys#placeInDatabase} */
  private record Hashed(long place, Bytes name) {
    static Hashed of(Bytes name) {
      return new Hashed(
          RedisKeys.placeInDatabase(KeyHash.slot(name.array()), KeyHash.position(name.array(), 0, name.length())),
          name);
    }
  }

  private final Map<KeyScope, NavigableSet<Hashed>> databases = new HashMap<>();
  private final NavigableSet<Bytes> ordered = new TreeSet<>();

  /** The memory that a key of this scope takes here. */
  static int bytesOf(KeyScope scope) {
    return (isHashed(scope) ? ENTRY_BYTES : 0) + (isOrdered(scope) ? ENTRY_BYTES : 0);
  }

  private static boolean isHashed(KeyScope scope) { return scope.database() >= 0 || scope.equals(KeyScope.ANY); }

  private static boolean isOrdered(KeyScope scope) {
    return scope.equals(KeyScope.ORDERED) || scope.equals(KeyScope.ANY);
  }

  void add(Bytes name, KeyScope scope) {
    if (isHashed(scope)) databases.computeIfAbsent(scope, _ -> new TreeSet<>(STORED_ORDER)).add(Hashed.of(name));
    if (isOrdered(scope)) ordered.add(name);
  }

  void remove(Bytes name, KeyScope scope) {
    if (isOrdered(scope)) ordered.remove(name);
    if (!isHashed(scope)) return;
    NavigableSet<Hashed> keys = databases.get(scope);
    keys.remove(Hashed.of(name));
    if (keys.isEmpty()) databases.remove(scope);
  }

  void clear() {
    databases.clear();
    ordered.clear();
  }

  /** The keys that the range may hold. */
  Set<Bytes> within(UncertainRange uncertain) {
    Set<Bytes> found = new LinkedHashSet<>();
    KeyRange ofDatabases = uncertain.range().intersect(RedisKeys.chosenDatabases());
    if (!ofDatabases.isEmpty()) {
      int first = RedisKeys.databaseAt(ofDatabases.start());
      databases.forEach((scope, keys) -> {
        if (scope.database() >= 0 && !uncertain.swapped()) {
          collect(keys, scope.database(), ofDatabases, found);
        } else {
          // A range that reaches a third database contains the whole second one.
          collect(keys, first, ofDatabases, found);
          collect(keys, first + 1, ofDatabases, found);
        }
      });
    }
    for (OrderedKeySpace space : KeySpaces.ORDERED) if (space.isTracked()) collect(space, uncertain.range(), found);
    return found;
  }

  /** Includes the keys at the place where the range ends, because a border may lie between two keys of one place. */
  private static void collect(NavigableSet<Hashed> keys, int database, KeyRange range, Set<Bytes> found) {
    KeyRange whole = RedisKeys.database(database);
    KeyRange part = range.intersect(whole);
    if (part.isEmpty()) return;
    long last = whole.contains(part.end()) ? RedisKeys.placeAt(part.end()) : Long.MAX_VALUE;
    for (Hashed key : keys.tailSet(new Hashed(RedisKeys.placeAt(part.start()), Bytes.EMPTY), true)) {
      if (key.place > last) return;
      found.add(key.name);
    }
  }

  private void collect(OrderedKeySpace space, KeyRange range, Set<Bytes> found) {
    KeyRange part = range.intersect(space.units().all());
    if (part.isEmpty() || part.start()[0] != space.units().tag()) return;
    for (Bytes name : ordered.tailSet(Bytes.of(space.units().keyAt(part.start())), true)) {
      if (Bytes.of(space.units().place(name.array())).compareTo(Bytes.of(part.end())) >= 0) return;
      found.add(name);
    }
  }
}
