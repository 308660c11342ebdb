package io.vertikv.resp.pubsub;

import io.vertikv.resp.pubsub.PubSubWire.Change;
import io.vertikv.resp.type.Glob;
import io.vertikv.store.bytes.Bytes;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/** What other stores want to hear of. They tell it on the home loop; any loop asks for whom a publication is. */
final class RemoteInterests {
  /** @param pattern null for a channel */
  private record Wanted(Glob pattern, long[] stores) {
    Wanted with(long store) {
      long[] more = Arrays.copyOf(stores, stores.length + 1);
      more[stores.length] = store;
      return new Wanted(pattern, more);
    }

    Wanted without(long store) { return new Wanted(pattern, Arrays.stream(stores).filter(s -> s != store).toArray()); }
  }

  /** What one store has said. */
  private static final class Known {
    long life;
    long number;
    final Set<ChannelInterest> interests = new HashSet<>();
  }

  private final Map<Bytes, Wanted> channels = new ConcurrentHashMap<>();
  private final Map<Bytes, Wanted> shards = new ConcurrentHashMap<>();
  private final Map<Bytes, Wanted> patterns = new ConcurrentHashMap<>();
  private volatile long[] everything = {};
  private final Map<Long, Known> stores = new HashMap<>();

  private Map<Bytes, Wanted> of(ChannelKind kind) {
    return switch (kind) {
      case CHANNEL -> channels;
      case PATTERN -> patterns;
      case SHARD -> shards;
    };
  }

  /** Names the stores that want to hear it, perhaps one of them several times. */
  void each(Publication publication, LongConsumer store) {
    for (long each : everything) store.accept(each);
    Wanted wanted = of(publication.kind()).get(publication.channel());
    if (wanted != null) for (long each : wanted.stores) store.accept(each);
    if (publication.kind() != ChannelKind.CHANNEL || patterns.isEmpty()) return;
    for (Wanted each : patterns.values())
      if (each.pattern.matches(publication.channel().array())) for (long it : each.stores) store.accept(it);
  }

  /** False: something is missing before it, and all has to be told. */
  boolean take(long store, PubSubWire.Interests told) {
    Known known = stores.get(store);
    if (known != null && (told.life() < known.life || told.life() == known.life && told.number() <= known.number))
      return true; // of a connection that has ended since
    boolean follows = known != null && told.life() == known.life && told.number() == known.number + 1;
    if (told.form() == PubSubWire.CHANGES && !follows) return false;
    if (told.form() != PubSubWire.CHANGES) {
      forget(store);
      known = new Known();
      stores.put(store, known);
    }
    known.life = told.life();
    known.number = told.number();
    if (told.form() == PubSubWire.EVERYTHING) everything = new Wanted(null, everything).with(store).stores;
    for (Change each : told.changes()) change(store, known, each);
    return true;
  }

  private void change(long store, Known known, Change change) {
    ChannelInterest interest = change.interest();
    if (change.wanted() && known.interests.add(interest)) {
      Glob pattern = interest.kind() == ChannelKind.PATTERN ? Glob.of(interest.name().array()) : null;
      of(interest.kind()).merge(interest.name(), new Wanted(pattern, new long[]{store}), (old, now) -> old.with(store));
    } else if (!change.wanted() && known.interests.remove(interest)) {
      drop(store, interest);
    }
  }

  private void drop(long store, ChannelInterest interest) {
    of(interest.kind()).computeIfPresent(interest.name(),
        (name, old) -> old.stores.length == 1 ? null : old.without(store));
  }

  private void forget(long store) {
    Known known = stores.remove(store);
    if (known != null) known.interests.forEach(interest -> drop(store, interest));
    everything = new Wanted(null, everything).without(store).stores;
  }

  /** All others are no longer in the cluster. */
  void retain(Collection<Long> members) {
    for (long store : List.copyOf(stores.keySet())) if (!members.contains(store)) forget(store);
  }
}
