package io.vertikv.resp.pubsub;

import io.vertikv.redis.type.Glob;
import io.vertikv.resp.pubsub.PubSubWire.Change;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The subscriptions of the other stores. They are changed on the home loop, and read on any. The subscribers of a store that does
 * not answer are not counted, since they may have reconnected to another; messages are still sent there.
 */
final class RemoteInterests {
  /** What one store's interest takes here beside its name: two map entries and six small objects. */
  private static final int INTEREST_BYTES = 300;

  /** What one store has said. */
  private static final class Known {
    final long store;
    final Set<ChannelInterest> interests = new HashSet<>();
    long life;
    long number;
    volatile boolean reachable;

    Known(long store) { this.store = store; }
  }

  private record AtStore(Known known, int subscribers) {}

  /** Immutable. @param pattern null for a channel */
  private record Wanted(Glob pattern, List<AtStore> stores) {
    /** Null: no store is left. */
    Wanted with(Known known, int subscribers) {
      List<AtStore> changed = new ArrayList<>(stores);
      changed.removeIf(each -> each.known == known);
      if (subscribers > 0) changed.add(new AtStore(known, subscribers));
      return changed.isEmpty() ? null : new Wanted(pattern, List.copyOf(changed));
    }

    long subscribers() {
      long sum = 0;
      for (AtStore each : stores) if (each.known.reachable) sum += each.subscribers;
      return sum;
    }

    long visit(LongConsumer store) {
      for (AtStore each : stores) store.accept(each.known.store);
      return subscribers();
    }
  }

  private final Map<Bytes, Wanted> channels = new ConcurrentHashMap<>();
  private final Map<Bytes, Wanted> shards = new ConcurrentHashMap<>();
  private final Map<Bytes, Wanted> patterns = new ConcurrentHashMap<>();
  /** Stores with too many subscriptions to list them. */
  private volatile long[] everything = {};
  private final Map<Long, Known> stores = new HashMap<>();
  private final AtomicLong bytes = new AtomicLong();

  /** What they take in memory. */
  long bytes() { return bytes.get(); }

  /** True if no other store wants any message. */
  boolean isEmpty() {
    return bytes.get() == 0 && everything.length == 0;
  }

  private Map<Bytes, Wanted> of(ChannelKind kind) {
    return switch (kind) {
      case CHANNEL -> channels;
      case PATTERN -> patterns;
      case SHARD -> shards;
    };
  }

  /** Names the stores that want a message on this channel, some perhaps several times. Returns the number of their subscriptions. */
  long each(ChannelKind kind, Bytes channel, LongConsumer store) {
    for (long each : everything) store.accept(each);
    Wanted wanted = of(kind).get(channel);
    long receivers = wanted == null ? 0 : wanted.visit(store);
    if (kind != ChannelKind.CHANNEL || patterns.isEmpty()) return receivers;
    for (Wanted each : patterns.values()) if (each.pattern.matches(channel.array())) receivers += each.visit(store);
    return receivers;
  }

  /** True if {@link #each} would name a store. */
  boolean wants(ChannelKind kind, Bytes channel) {
    if (everything.length > 0 || of(kind).containsKey(channel)) return true;
    return kind == ChannelKind.CHANNEL
        && patterns.values().stream().anyMatch(each -> each.pattern.matches(channel.array()));
  }

  long subscribersOf(ChannelKind kind, Bytes name) {
    Wanted wanted = of(kind).get(name);
    return wanted == null ? 0 : wanted.subscribers();
  }

  /** Visits the names that have subscribers. */
  void names(ChannelKind kind, Consumer<Bytes> each) {
    of(kind).forEach((name, wanted) -> {
      if (wanted.subscribers() > 0) each.accept(name);
    });
  }

  /** False: something is missing before it, and all has to be told. */
  boolean take(long store, PubSubWire.Interests told) {
    Known known = stores.get(store);
    if (known != null && (told.life() < known.life || told.life() == known.life && told.number() <= known.number))
      return true; // of a connection that has ended since
    boolean follows = known != null && told.life() == known.life && told.number() == known.number + 1;
    if (told.form() == PubSubWire.CHANGES && !follows) return false;
    known = stores.computeIfAbsent(store, Known::new);
    known.life = told.life();
    known.number = told.number();
    if (told.form() == PubSubWire.CHANGES) for (Change each : told.changes()) change(known, each);
    else replace(known, told.changes(), told.form() == PubSubWire.EVERYTHING);
    known.reachable = true;
    return true;
  }

  /** Adds before it removes: other loops publish meanwhile, and must find every subscription that stays. */
  private void replace(Known known, List<Change> all, boolean wantsEverything) {
    Set<ChannelInterest> ended = new HashSet<>(known.interests);
    if (wantsEverything) wantsEverything(known.store, true);
    for (Change each : all) {
      change(known, each);
      ended.remove(each.interest());
    }
    for (ChannelInterest each : ended) change(known, new Change(each, 0));
    if (!wantsEverything) wantsEverything(known.store, false);
  }

  private void wantsEverything(long store, boolean wants) {
    LongStream others = LongStream.of(everything).filter(each -> each != store);
    everything = (wants ? LongStream.concat(others, LongStream.of(store)) : others).toArray();
  }

  private void change(Known known, Change change) {
    ChannelInterest interest = change.interest();
    long weight = INTEREST_BYTES + interest.name().length();
    if (change.subscribers() > 0) bytes.addAndGet(known.interests.add(interest) ? weight : 0);
    else if (known.interests.remove(interest)) bytes.addAndGet(-weight);
    else return;
    of(interest.kind()).compute(interest.name(),
        (name, old) -> (old == null ? unwanted(interest) : old).with(known, change.subscribers()));
  }

  private static Wanted unwanted(ChannelInterest interest) {
    return new Wanted(interest.kind() == ChannelKind.PATTERN ? Glob.of(interest.name().array()) : null, List.of());
  }

  /** The store's subscribers are not counted until its next report. A running store reports soon after it is reached again. */
  void unreachable(long store) {
    Known known = stores.get(store);
    if (known != null) known.reachable = false;
  }

  /** All others are no longer in the cluster. */
  void retain(Collection<Long> members) {
    for (long store : List.copyOf(stores.keySet()))
      if (!members.contains(store)) replace(stores.remove(store), List.of(), false);
  }
}
