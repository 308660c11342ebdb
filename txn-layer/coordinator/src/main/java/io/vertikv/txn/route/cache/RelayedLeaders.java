package io.vertikv.txn.route.cache;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RouteCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks the stores that are reached only through a relay which regions they lead. The local replicas cannot know that, because
 * Raft messages are not relayed. A store answers only for itself, so two stores cannot keep an old leader alive by telling each
 * other of it. Used only on the home loop.
 *
 * <pre>
 * request   kind u8 = LEADERS
 * answer    any number of lists of routes, see RouteCodec
 * </pre>
 */
public final class RelayedLeaders implements RequestDispatcher.RequestHandler {

  private static final long ANSWER_NANOS = 3_000_000_000L;

  private final StoreRequests requests;
  private final Supplier<List<RegionRoute>> ledHere;
  private final Consumer<RouteMap> listener;
  /** The last answer of each relayed store. */
  private final Map<Long, List<RegionRoute>> led = new TreeMap<>();
  private final Set<Long> asking = new HashSet<>();

  /** @param listener gets all regions that are led behind a relay, after each answer */
  public RelayedLeaders(Loop loop, Transport transport, Supplier<List<RegionRoute>> ledHere,
      Consumer<RouteMap> listener) {
    requests = StoreRequests.within(ANSWER_NANOS, loop, transport);
    this.ledHere = ledHere;
    this.listener = listener;
  }

  /** Once a second, and when a store gets a relay. */
  public void refresh(List<Long> relayedStores) {
    if (led.keySet().retainAll(relayedStores)) publish();
    for (long store : relayedStores) {
      led.putIfAbsent(store, List.of());
      if (asking.add(store)) ask(store);
    }
  }

  private void ask(long store) {
    byte[] request = {(byte) RequestKind.LEADERS.code()};
    // The routes before an undecodable part of the answer are used too.
    List<RegionRoute> routes = new ArrayList<>();
    requests.ask(store, request, answer -> decodeInto(routes, answer)).start(all -> heard(store, all),
        _ -> heard(store, routes));
  }

  private void heard(long store, List<RegionRoute> routes) {
    asking.remove(store);
    if (led.replace(store, routes) != null) publish();
  }

  private void publish() { listener.accept(RouteMap.EMPTY.with(led.values().stream().flatMap(List::stream).toList())); }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    List<RegionRoute> routes = ledHere.get();
    ByteWriter out = new ByteWriter();
    for (int from = 0; from < routes.size(); from += RouteCodec.ROUTES_MAX)
      RouteCodec.encode(routes.subList(from, Math.min(routes.size(), from + RouteCodec.ROUTES_MAX)), out);
    answer.accept(out.toByteArray());
  }

  private static List<RegionRoute> decodeInto(List<RegionRoute> routes, byte[] answer) {
    for (ByteReader in = new ByteReader(answer); in.remaining() > 0;) routes.addAll(RouteCodec.decode(in));
    return routes;
  }
}
