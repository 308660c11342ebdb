package io.vertikv.store.rpc.link;

import io.vertikv.store.version.NodeVersion;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The newest life of each store that this process has met; shared by its loops. An older one is never believed again. */
final class Incarnations {
  /** A store runs one program for as long as it lives. */
  private record Incarnation(long incarnation, NodeVersion version) {}

  private final ConcurrentHashMap<Long, Incarnation> newest = new ConcurrentHashMap<>();

  /** False when a newer life of the store is known. */
  boolean meet(long store, long incarnation, NodeVersion version) {
    Incarnation met = new Incarnation(incarnation, version);
    return newest.merge(store, met, (known, now) -> now.incarnation < known.incarnation ? known : now).equals(met);
  }

  long newest(long store) {
    Incarnation life = newest.get(store);
    return life == null ? 0 : life.incarnation;
  }

  /** Empty: it was never met. */
  Optional<NodeVersion> version(long store) {
    return Optional.ofNullable(newest.get(store)).map(Incarnation::version);
  }
}
