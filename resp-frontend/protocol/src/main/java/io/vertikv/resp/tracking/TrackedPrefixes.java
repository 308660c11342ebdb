package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.Origin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** BCAST: clients of one loop that hear of all keys with a prefix, whether they have read them or not. What comes in one turn is told together. */
final class TrackedPrefixes {
  private static final class Listeners {
    final Set<Tracker> all = new LinkedHashSet<>();
    /** Of this turn, with who has changed them last. */
    final Map<Bytes, ChangedKeys> changed = new TreeMap<>();
  }

  private final TrackingFigures figures;
  /** In Redis' order. */
  private final Map<Bytes, Listeners> prefixes = new TreeMap<>();
  /** How many prefixes there are of each length: what is to be looked for. */
  private final Map<Integer, Integer> lengths = new TreeMap<>();
  private final Map<Listeners, Bytes> touched = new HashMap<>();

  TrackedPrefixes(TrackingFigures figures) { this.figures = figures; }

  void add(Bytes prefix, Tracker tracker) {
    Listeners listeners = prefixes.get(prefix);
    if (listeners == null) {
      listeners = new Listeners();
      prefixes.put(prefix, listeners);
      lengths.merge(prefix.length(), 1, Integer::sum);
    }
    if (listeners.all.add(tracker)) figures.prefix(prefix, 1);
  }

  void remove(Bytes prefix, Tracker tracker) {
    Listeners listeners = prefixes.get(prefix);
    if (listeners == null || !listeners.all.remove(tracker)) return;
    figures.prefix(prefix, -1);
    if (!listeners.all.isEmpty()) return;
    prefixes.remove(prefix);
    touched.remove(listeners);
    lengths.merge(prefix.length(), -1, (before, less) -> before + less == 0 ? null : Integer.valueOf(before + less));
  }

  /** True: it is the first of this turn that somebody wants to hear of. */
  boolean changed(Bytes key, ChangedKeys change) {
    boolean first = touched.isEmpty();
    for (int length : lengths.keySet()) {
      if (length > key.length()) break;
      Bytes prefix = length == key.length() ? key : Bytes.of(Arrays.copyOf(key.array(), length));
      Listeners listeners = prefixes.get(prefix);
      if (listeners == null) continue;
      listeners.changed.put(key, change);
      touched.put(listeners, prefix);
    }
    return first && !touched.isEmpty();
  }

  /** The end of the turn. */
  void tell() {
    List<Listeners> now = touched.entrySet().stream().sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey)
        .toList();
    touched.clear();
    for (Listeners each : now) {
      Map<Bytes, ChangedKeys> changed = new TreeMap<>(each.changed);
      each.changed.clear();
      for (Tracker tracker : List.copyOf(each.all)) tell(tracker, changed);
    }
  }

  private static void tell(Tracker tracker, Map<Bytes, ChangedKeys> changed) {
    List<Bytes> keys = new ArrayList<>(changed.size());
    Origin own = null;
    for (Map.Entry<Bytes, ChangedKeys> each : changed.entrySet()) {
      Origin his = each.getValue().own(tracker);
      // Redis attributes a script's writes to the script's own client, so with BCAST, NOLOOP does not cover them.
      if (his != null && tracker.knowsOwn() && !his.hasScript()) continue;
      // An own change is told after its reply. Keys of other operations must not be: a later reply may still carry their old values.
      own = keys.isEmpty() || Objects.equals(own, his) ? his : null;
      keys.add(each.getKey());
    }
    if (!keys.isEmpty()) tracker.stale(keys, own);
  }

  /** Everybody is told that all may have changed: nothing is left to be said of this turn. */
  void clear() {
    touched.keySet().forEach(each -> each.changed.clear());
    touched.clear();
  }
}
