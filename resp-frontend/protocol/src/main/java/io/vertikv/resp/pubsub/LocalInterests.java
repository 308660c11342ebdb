package io.vertikv.resp.pubsub;

import io.vertikv.store.loop.Latch;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * What this store wants to hear of, for how many subscribers, and how far the others know it. Each is told one thing after the other: all there is when a
 * connection is new or something got lost, then changes. When it has become too much to keep for the others, they are told to send
 * everything.
 *
 * <p>Wishes change on any thread; all else happens on the home loop.
 */
final class LocalInterests {
  /** Of memory that our interests take at another store. */
  static final long WEIGHT_MAX = 16 << 20;
  /** More changes at once are not worth telling one by one. */
  private static final int CHANGES_MAX = 10_000;
  /** Of the stores that know all, so many are asked each second, in turn. */
  static final int CHECKS_MAX = 4;
  private static final long ANSWER_NANOS = 1_000_000_000L;

  private final Loop home;
  private final Transport transport;
  private final StoreRequests requests;
  private final long life;
  private final LongConsumer unreachable;
  private final Map<ChannelInterest, Integer> subscribers = new ConcurrentHashMap<>();
  private final AtomicLong weight = new AtomicLong();
  private final Set<ChannelInterest> changed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean tells = new AtomicBoolean();

  private final AtomicInteger unconfirmed = new AtomicInteger();
  private final Map<Long, Listener> listeners = new HashMap<>();
  private boolean everything;
  /** The position among the stores of the one that was last checked in turn. */
  private int lastChecked;

  /** @param unreachable is told on the home loop of each store that has failed to answer */
  LocalInterests(Loop home, Transport transport, long life, LongConsumer unreachable) {
    this.unreachable = unreachable;
    this.home = home;
    this.transport = transport;
    this.requests = StoreRequests.within(ANSWER_NANOS, home, transport);
    this.life = life;
  }

  /** Calls for the same name must not overlap. */
  void set(ChannelInterest interest, int count) {
    Integer before = count == 0 ? subscribers.remove(interest) : subscribers.put(interest, count);
    if (before == null) weight.addAndGet(interest.weight());
    if (count == 0) weight.addAndGet(-interest.weight());
    changed.add(interest);
    if (tells.compareAndSet(false, true)) home.execute(this::tell);
  }

  /** Runs the task on the loop once every reachable store knows all that was set before this call. */
  void whenKnown(Loop loop, Runnable then) {
    unconfirmed.incrementAndGet();
    whenKnownAt(_ -> true, loop, () -> {
      unconfirmed.decrementAndGet();
      then.run();
    });
  }

  /** Whether a call of {@link #whenKnown} still waits. Any thread. */
  boolean hasUnconfirmed() {
    return unconfirmed.get() > 0;
  }

  /** As {@link #whenKnown}, for some of the stores. */
  void whenKnownAt(LongPredicate stores, Loop loop, Runnable then) {
    home.execute(() -> {
      collect();
      Latch latch = new Latch(loop, then);
      for (Listener each : listeners.values()) if (stores.test(each.store)) each.holdUp(latch);
      tellNews();
      latch.heard();
    });
  }

  /**
   * From now on these are the others. A store that may not know all is told, and a few of the others are asked whether they still do, and
   * still answer.
   */
  void tellAll(Collection<Long> stores) {
    listeners.keySet().retainAll(stores);
    for (long store : stores) listeners.computeIfAbsent(store, Listener::new);
    collect();
    List<Listener> all = List.copyOf(listeners.values());
    for (int i = 0; i < Math.min(CHECKS_MAX, all.size()); i++) {
      lastChecked = (lastChecked + 1) % all.size();
      all.get(lastChecked).checkDue = true;
    }
    for (Listener each : all) {
      if (each.checkDue) each.tellAnyway();
      else each.tell();
    }
    transport.flush();
  }

  /** The next {@link #tellAll} asks the store, also out of its turn. Any thread. */
  void check(long store) {
    home.execute(() -> {
      Listener listener = listeners.get(store);
      if (listener != null) listener.checkDue = true;
    });
  }

  /** There is a new connection with the store, which may have begun anew. */
  void connected(long store) {
    Listener listener = listeners.get(store);
    if (listener == null) return;
    listener.knows = false;
    listener.tell();
    transport.flush();
  }

  private void tell() {
    collect();
    tellNews();
  }

  private void tellNews() {
    for (Listener each : listeners.values()) if (!each.lost) each.tell();
    transport.flush();
  }

  private void collect() {
    tells.set(false);
    boolean tooMuch = weight.get() > (everything ? WEIGHT_MAX / 2 : WEIGHT_MAX);
    if (tooMuch != everything) listeners.values().forEach(each -> each.knows = false);
    everything = tooMuch;
    List<ChannelInterest> news = new ArrayList<>();
    for (ChannelInterest each : changed) if (changed.remove(each)) news.add(each);
    for (Listener each : listeners.values()) if (each.knows && !everything) each.news.addAll(news);
  }

  /** Another store. */
  private final class Listener {
    private final long store;
    private final Set<ChannelInterest> news = new LinkedHashSet<>();
    private List<Latch> waiting = new ArrayList<>();
    private List<Latch> asked = new ArrayList<>();
    private long number;
    private boolean underWay;
    /** It was told all, and nothing got lost since. */
    private boolean knows;
    /** It did not answer: nobody waits for it. */
    private boolean lost;
    /** The store is to be asked even if there is nothing to tell. */
    private boolean checkDue;

    Listener(long store) { this.store = store; }

    /** Until this one knows all, unless it does already, or does not answer anyway. */
    void holdUp(Latch latch) {
      boolean toTell = !knows || !news.isEmpty();
      if (lost || !toTell && !underWay) return;
      latch.expect();
      (toTell ? waiting : asked).add(latch);
    }

    void tell() {
      if (!knows || !news.isEmpty()) tellAnyway();
    }

    void tellAnyway() {
      if (underWay) return;
      if (news.size() > CHANGES_MAX) knows = false;
      int form = everything ? PubSubWire.EVERYTHING : knows ? PubSubWire.CHANGES : PubSubWire.ALL;
      Collection<ChannelInterest> names = switch (form) {
        case PubSubWire.EVERYTHING -> List.of();
        case PubSubWire.ALL -> List.copyOf(subscribers.keySet());
        default -> news;
      };
      byte[] payload = PubSubWire.interests(life, ++number, form, names,
          name -> subscribers.getOrDefault(name, 0));
      news.clear();
      underWay = true;
      checkDue = false;
      knows = true;
      asked = waiting;
      waiting = new ArrayList<>();
      requests.queue(store, payload, PubSubWire::taken).start(this::answered, _ -> failed());
    }

    private void answered(boolean taken) {
      underWay = false;
      lost = false;
      if (taken) {
        heard();
      } else {
        knows = false;
        waiting.addAll(asked);
        asked = new ArrayList<>();
      }
      tell();
      transport.flush();
    }

    private void failed() {
      underWay = false;
      knows = false;
      lost = true;
      unreachable.accept(store);
      asked.addAll(waiting);
      waiting = new ArrayList<>();
      heard();
    }

    private void heard() {
      List<Latch> all = asked;
      asked = new ArrayList<>();
      all.forEach(Latch::heard);
    }
  }
}
