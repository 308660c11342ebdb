package io.vertikv.store.rpc.relay;

import io.vertikv.store.health.PeerProbes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Chooses a relay for each store to which the direct link is down. A few of the stores whose probes say that they reach the target are
 * asked to forward a ping, and the first to bring an answer becomes the relay. So a dead store gets none, even while the probes
 * are out of date. A relay stays while its probes say that it reaches the target. Used only on the home loop, except where a
 * method says otherwise.
 */
public final class RelayRoutes {

  /** Each loop has its own link, and the others may take some seconds longer to reconnect than the home loop. */
  static final int ROUNDS_KEPT = 10;
  /** A link that is only being reopened, as after a pause, is not reported. */
  static final int ROUNDS_UNREPORTED = 3;
  /** One search asks so many stores. If it asked all, the failure of a zone would cost messages by the third power of the stores. */
  static final int RELAYS_ASKED_MAX = 4;
  private static final int PING_MILLIS = 3_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * @param transport the direct links of the home loop
   * @param linked whether the home loop's direct link to a store is open
   * @param others the other stores of the cluster
   * @param probes see {@link PeerProbes#answers}
   * @param found is told of a store that was out of reach and has got a relay
   */
  public record Environment(Loop loop, Transport transport, LongPredicate linked, Supplier<List<Long>> others,
      Supplier<SortedMap<Long, PeerProbes.Answer>> probes, LongConsumer found) {}

  private static final class Route {

    volatile long relay;
    /** Rounds in a row with, and without, the direct link. */
    int roundsUp;
    int roundsDown;

    Route(long relay) { this.relay = relay; }
  }

  private final Environment environment;
  private final SortedMap<Long, Route> routes = new ConcurrentSkipListMap<>();
  /** By target: how many candidates its searches have asked since its link was last open. */
  private final Map<Long, Long> asked = new HashMap<>();

  public RelayRoutes(Environment environment) { this.environment = environment; }

  /** The relay to a store, also for a while after the direct link has returned; 0: none. Any thread. */
  public long relayTo(long store) {
    Route route = routes.isEmpty() ? null : routes.get(store);
    return route == null ? 0 : route.relay;
  }

  /** The stores that are reached only through a relay. */
  public List<Long> relayed() {
    return routes.keySet().stream().filter(store -> !environment.linked().test(store)).toList();
  }

  /** The detail of {@code StoreCondition.LINK_DOWN}; empty: no link has been down for long. */
  public Optional<String> linksDown() {
    String detail = routes.entrySet().stream().filter(each -> each.getValue().roundsDown > ROUNDS_UNREPORTED)
        .map(each -> "store " + each.getKey() + " is reached only through store " + each.getValue().relay)
        .collect(Collectors.joining(", "));
    return detail.isEmpty() ? Optional.empty() : Optional.of(detail);
  }

  public void everySecond() {
    List<Long> others = environment.others().get();
    routes.keySet().retainAll(others);
    asked.keySet().retainAll(others);
    for (long store : others) {
      boolean linked = environment.linked().test(store);
      Route route = routes.get(store);
      if (route != null) age(store, route, linked);
      if (linked) asked.remove(store);
      else search(store);
    }
  }

  private void age(long store, Route route, boolean linked) {
    route.roundsUp = linked ? route.roundsUp + 1 : 0;
    route.roundsDown = linked ? 0 : route.roundsDown + 1;
    PeerProbes.Answer relay = environment.probes().get().get(route.relay);
    if (route.roundsUp > ROUNDS_KEPT || relay == null || !relay.status().reaches(store)) routes.remove(store);
  }

  /** The home loop's link to the store has broken. Call it after the probes were told. */
  public void disconnected(long store) {
    for (long target : List.copyOf(routes.keySet())) {
      if (relayTo(target) != store) continue;
      routes.remove(target);
      if (!environment.linked().test(target)) search(target);
    }
    routes.remove(store);
    search(store);
  }

  /** Does nothing if the present relay is as good as any other. */
  private void search(long store) {
    List<Long> candidates = candidates(store);
    long present = relayTo(store);
    if (candidates.isEmpty() || candidates.contains(present)) return;
    long deadlineNanos = environment.loop().nanoTime() + PING_MILLIS * NANOS_PER_MILLI;
    // After a failure, the next round searches again.
    StoreRequests.until(deadlineNanos, environment.transport()).askAll(nextToAsk(store, candidates),
        RelayWire.forward(store, PING_MILLIS, RelayWire.PING),
        StoreRequests.AS_BYTES,
        (relay, answer) -> pinged(store, present, relay, answer), (_, _) -> {});
  }

  /** The searches for one target go through its candidates in turn. Each target begins at another place, which spreads the relays' load. */
  private List<Long> nextToAsk(long target, List<Long> candidates) {
    if (candidates.size() <= RELAYS_ASKED_MAX) return candidates;
    long first = target + asked.getOrDefault(target, 0L);
    asked.merge(target, (long) RELAYS_ASKED_MAX, Long::sum);
    return LongStream.range(first, first + RELAYS_ASKED_MAX)
        .mapToObj(at -> candidates.get(Math.floorMod(at, candidates.size()))).toList();
  }

  /** The healthy stores that reach the target; if there is none, also stalled and slow ones. */
  private List<Long> candidates(long target) {
    Map<Boolean, List<Long>> byHealth = environment.probes().get().entrySet().stream()
        .filter(each -> each.getValue().status().reaches(target))
        .collect(Collectors.partitioningBy(each -> each.getValue().status().isHealthy(),
            Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    return byHealth.get(!byHealth.get(true).isEmpty());
  }

  private void pinged(long target, long replaced, long relay, byte[] answer) {
    if (!RelayWire.isAnswered(answer) || relayTo(target) != replaced || environment.linked().test(target)) return;
    routes.computeIfAbsent(target, _ -> new Route(relay)).relay = relay;
    if (replaced == 0) environment.found().accept(target);
  }
}
