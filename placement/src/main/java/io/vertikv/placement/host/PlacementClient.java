package io.vertikv.placement.host;

import io.vertikv.placement.operator.Order;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.ReplyCallbacks;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Asks the placement leader, wherever it is: here, where this store's replica or the last answer says, or, for a store that has
 * no replica of the group, at one store after the other. One try and one redirection; to ask again is the caller's.
 */
public final class PlacementClient {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * Where this store is.
   *
   * @param leaderStore as this store's replica of the group knows, 0: it does not
   * @param others whom to ask then: another one each time, 0: nobody
   */
  public record LeaderHints(long self, LongSupplier leaderStore, LongSupplier others) {}

  private final Loop loop;
  private final Transport transport;
  private final LeaderHints identity;
  private final PlacementHandler local;
  private long lastLeader;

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
    ask(request, loop.nanoTime() + patienceMillis * NANOS_PER_MILLI, store(), true, done);
  }

  /** As this store's replica knows, or else the last answer; 0: neither does. */
  public long presumedLeader() {
    long known = leaderStore();
    return known != 0 ? known : lastLeader;
  }

  private long store() {
    long presumed = presumedLeader();
    if (presumed != 0) return presumed;
    long other = identity.others.getAsLong();
    return other != 0 ? other : identity.self;
  }

  private void ask(PlacementRequest request, long deadlineNanos, long store, boolean mayRedirect,
      Consumer<PlacementAnswer> done) {
    Consumer<PlacementAnswer> heard = answer -> {
      switch (answer) {
        case PlacementAnswer.Elsewhere(long next) when next != 0 && next != store && mayRedirect ->
          ask(request, deadlineNanos, next, false, done);
        case PlacementAnswer.Elsewhere _ -> {
          lastLeader = 0;
          done.accept(new PlacementAnswer.NotNow("no placement leader is known"));
        }
        case PlacementAnswer.NotNow later -> {
          lastLeader = 0;
          done.accept(later);
        }
        case PlacementAnswer.OfStore _, PlacementAnswer.OfRegions _, PlacementAnswer.Done _, PlacementAnswer.Text _,
            PlacementAnswer.Refused _, PlacementAnswer.NameWanted _, PlacementAnswer.OnTimeline _,
            PlacementAnswer.OffTimeline _, PlacementAnswer.Routes _ -> {
          lastLeader = store;
          done.accept(answer);
        }
      }
    };
    if (store == identity.self) local.answer(request, heard);
    else send(store, request, deadlineNanos, heard);
  }

  private void send(long store, PlacementRequest request, long deadlineNanos, Consumer<PlacementAnswer> heard) {
    transport.request(store, PlacementWire.encode(request), deadlineNanos, new ReplyCallbacks(
        payload -> heard.accept(decoded(payload)),
        failure -> heard.accept(
            new PlacementAnswer.NotNow("store " + store + " was asked for placement and did not answer: " + failure))));
    transport.flush();
  }

  private static PlacementAnswer decoded(byte[] payload) {
    try {
      return PlacementWire.answer(payload);
    } catch (MalformedBytes e) {
      return new PlacementAnswer.Refused(e.getMessage());
    }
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
        else send(store, batch, deadlineNanos, answer -> {});
      }
    });
  }
}
