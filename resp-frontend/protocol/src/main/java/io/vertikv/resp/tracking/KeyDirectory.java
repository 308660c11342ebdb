package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Knows which stores have read the keys that {@link Directories} assigns to this store, and forwards each change of a key to those stores.
 * As in Redis, a subscription ends with its first invalidation. When the memory is used up, the oldest keys are invalidated. On the home
 * loop.
 */
final class KeyDirectory {
  /** The memory of a key beside its name and its readers. */
  private static final int ENTRY_BYTES = 112;
  private static final long[] NO_READERS = {};

  /** The way to the clients of a store, which may be this store. */
  interface Forwarder {
    void forward(long store, Invalidation invalidation);
  }

  /** The key at this index of a subscription may have changed so long before the subscription arrived. */
  record EarlierChange(int index, long ageNanos) {}

  private final Loop home;
  private final TrackingFigures figures;
  private final Forwarder forwarder;
  /** The ids of the stores that have read a key, with the key of the oldest subscription first. */
  private final SequencedMap<Bytes, long[]> readers = new LinkedHashMap<>();
  /** Null until the first report. */
  private RecentReports recent;
  private long bytes;

  KeyDirectory(Loop home, TrackingFigures figures, Forwarder forwarder) {
    this.home = home;
    this.figures = figures;
    this.forwarder = forwarder;
  }

  /** Returns the changes that the store may have missed before this call. */
  List<EarlierChange> subscribe(long store, List<Bytes> names) {
    List<EarlierChange> earlier = new ArrayList<>();
    long nowNanos = home.nanoTime();
    for (int i = 0; i < names.size(); i++) {
      Bytes name = names.get(i);
      put(name, with(take(name), store));
      OptionalLong missed = recent == null ? OptionalLong.empty() : recent.lastMissedNanos(name, store);
      if (missed.isPresent()) earlier.add(new EarlierChange(i, nowNanos - missed.getAsLong()));
    }
    shrink();
    return earlier;
  }

  private static long[] with(long[] stores, long store) {
    for (long each : stores) if (each == store) return stores;
    long[] more = Arrays.copyOf(stores, stores.length + 1);
    more[stores.length] = store;
    return more;
  }

  /** A store that the reporter has notified keeps its subscription: the writer's own client may go on caching the key, as with NOLOOP. */
  void changed(ReportedChange report) {
    if (recent == null) recent = new RecentReports();
    long nowNanos = home.nanoTime();
    Map<Long, List<Bytes>> byStore = new TreeMap<>();
    for (Bytes name : report.change().names()) {
      recent.add(name, report.notified(), nowNanos);
      long[] stores = take(name);
      if (stores.length == 0) continue;
      for (long store : stores)
        if (!report.notified().contains(store)) byStore.computeIfAbsent(store, _ -> new ArrayList<>()).add(name);
      put(name, LongStream.of(stores).filter(report.notified()::contains).toArray());
    }
    byStore.forEach((store, names) -> forwarder.forward(store, new ChangedKeys(report.change().origin(), names)));
  }

  /** Frees all memory. Only while no store has clients that track keys. */
  void clear() {
    readers.clear();
    count(-bytes);
    recent = null;
  }

  private void shrink() {
    Map<Long, List<Bytes>> byStore = new TreeMap<>();
    while (bytes > figures.directoryBytesMax()) {
      Bytes oldest = readers.firstEntry().getKey();
      for (long store : take(oldest)) byStore.computeIfAbsent(store, _ -> new ArrayList<>()).add(oldest);
    }
    byStore.forEach((store, names) -> forwarder.forward(store, new DroppedKeys(names)));
  }

  private long[] take(Bytes name) {
    long[] stores = readers.remove(name);
    if (stores == null) return NO_READERS;
    count(-weightOf(name, stores));
    return stores;
  }

  private void put(Bytes name, long[] stores) {
    if (stores.length == 0) return;
    readers.put(name, stores);
    count(weightOf(name, stores));
  }

  private static long weightOf(Bytes name, long[] stores) {
    return ENTRY_BYTES + name.length() + (long) Long.BYTES * stores.length;
  }

  private void count(long change) {
    bytes += change;
    figures.bytes(change);
  }
}
