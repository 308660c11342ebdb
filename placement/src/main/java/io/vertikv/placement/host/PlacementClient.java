package io.vertikv.placement.host;

import io.vertikv.placement.operator.Order;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.NoAnswer;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Asks the placement leader, wherever it is: here, or where this store's replica or the last answer says. If neither knows, a request
 * goes to one store after the other until one names the leader, because in a large cluster only a few stores have a replica of the group.
 * A request follows one redirection, and is never repeated once it may have had an effect; to ask again is the caller's.
 */
public final class PlacementClient {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * Where this store is.
   *
   * @param leaderStore as this store's replica of the group knows, 0: it does not
   * @param others whom to ask then: another one each time, 0: nobody
   * @param sighting receives what the answers show
   */
  public record LeaderHints(long self, LongSupplier leaderStore, LongSupplier others, LeaderSighting sighting) {}

  private final Loop loop;
  private final Transport transport;
  private final LeaderHints identity;
  private final PlacementHandler local;
  /** Only one request at a time goes through all stores, and the others try one store each. */
  private boolean searching;

  public PlacementClient(Loop loop, Transport transport, LeaderHints identity, PlacementHandler local) {
    this.loop = loop;
    this.transport = transport;
    this.identity = identity;
    this.local = local;
  }

  /** As this store's replica of the group knows; 0: it does not. */
  public long leaderStore() {
    return identity.leaderStore.getAsLong();
  }

  /** @param done hears once, on the loop, maybe before this returns; never {@link PlacementAnswer.Elsewhere} */
  public void ask(PlacementRequest request, long patienceMillis, Consumer<PlacementAnswer> done) {
    long deadlineNanos = loop.nanoTime() + patienceMillis * NANOS_PER_MILLI;
    if (searching || presumedLeader() != 0) {
      ask(request, deadlineNanos, store(), true, done, done);
      return;
    }
    searching = true;
    search(request, deadlineNanos, store(), new HashSet<>(), answer -> {
      searching = false;
      done.accept(answer);
    });
  }

  private void search(PlacementRequest request, long deadlineNanos, long store, Set<Long> asked,
      Consumer<PlacementAnswer> done) {
    asked.add(store);
    ask(request, deadlineNanos, store, true, done, miss -> {
      long next = store();
      if (asked.contains(next) || loop.nanoTime() - deadlineNanos >= 0) done.accept(miss);
      else search(request, deadlineNanos, next, asked, done);
    });
  }

  /** As this store's replica knows, or else the last answer; 0: neither does. */
  public long presumedLeader() {
    long known = leaderStore();
    return known != 0 ? known : identity.sighting.store();
  }

  private long store() {
    long presumed = presumedLeader();
    if (presumed != 0) return presumed;
    long other = identity.others.getAsLong();
    return other != 0 ? other : identity.self;
  }

  /** @param missed hears in place of {@code done} if the store is out of reach or knows no leader, so that the request has had no effect */
  private void ask(PlacementRequest request, long deadlineNanos, long store, boolean mayRedirect,
      Consumer<PlacementAnswer> done, Consumer<PlacementAnswer> missed) {
    Consumer<PlacementAnswer> heard = answer -> {
      switch (answer) {
        case PlacementAnswer.Elsewhere(long next) when next != 0 && next != store && mayRedirect ->
          ask(request, deadlineNanos, next, false, done, done);
        case PlacementAnswer.Elsewhere _ -> {
          identity.sighting.forget();
          missed.accept(new PlacementAnswer.NotNow("no placement leader is known"));
        }
        case PlacementAnswer.NotNow later -> {
          identity.sighting.forget();
          done.accept(later);
        }
        case PlacementAnswer.OfStore _, PlacementAnswer.OfRegions _, PlacementAnswer.Done _, PlacementAnswer.Text _,
            PlacementAnswer.Refused _, PlacementAnswer.NameWanted _, PlacementAnswer.OnTimeline _,
            PlacementAnswer.OffTimeline _, PlacementAnswer.Routes _, PlacementAnswer.Leases _ -> {
          identity.sighting.see(store);
          done.accept(answer);
        }
      }
    };
    if (store == identity.self) local.answer(request, heard);
    else
      send(store, request, deadlineNanos, heard, failure -> {
        identity.sighting.forget();
        (failure == Transport.RequestFailure.NOT_SENT ? missed : done)
            .accept(new PlacementAnswer.NotNow(
                "store " + store + " was asked for placement and did not answer: " + failure));
      });
  }

  private void send(long store, PlacementRequest request, long deadlineNanos, Consumer<PlacementAnswer> heard,
      Consumer<NoAnswer> failed) {
    StoreRequests.until(deadlineNanos, transport).ask(store, PlacementWire.encode(request), PlacementWire::answer)
        .start(heard, failure -> {
          if (failure instanceof NoAnswer.Undecodable(String reason)) heard.accept(new PlacementAnswer.Refused(reason));
          else failed.accept(failure);
        });
  }

  /** To the stores that lead the regions; what is lost on the way is ordered again. */
  public void order(List<Order> orders, long patienceMillis) {
    Map<Long, List<Order>> byStore = new TreeMap<>();
    orders.forEach(order -> byStore.computeIfAbsent(order.leaderStore(), absent -> new ArrayList<>()).add(order));
    long deadlineNanos = loop.nanoTime() + patienceMillis * NANOS_PER_MILLI;
    byStore.forEach((store, all) -> {
      for (int from = 0; from < all.size(); from += PlacementRequest.BATCH_MAX) {
        PlacementRequest batch = new PlacementRequest.Orders(
            all.subList(from, Math.min(all.size(), from + PlacementRequest.BATCH_MAX)));
        if (store == identity.self) local.answer(batch, answer -> {});
        else send(store, batch, deadlineNanos, answer -> {}, failure -> {});
      }
    });
  }
}
