package io.vertikv.txn.route.remote;

import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RequestId;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Requests of one attempt that were answered while no replica remembers them. Their answers may be lost yet, and then they are asked for
 * again: no harm is in that as long as nothing behind them in their lane was done.
 */
final class ForgottenRequests {
  /** Then the next of the lane begins a new attempt, and with it nobody asks for these any more. */
  private static final int COUNT_MAX = 1 << 10;

  /** Null: there are none, as in nearly all attempts. */
  private Map<Lane, List<RequestId>> byLane;

  /**
   * @param lane    null: the request is in none, so nothing is behind it
   * @param request null: it has no name, and so it is not asked for again
   */
  void add(Lane lane, RequestId request) {
    if (lane == null || request == null) return;
    if (byLane == null) byLane = new IdentityHashMap<>();
    byLane.computeIfAbsent(lane, _ -> new ArrayList<>()).add(request);
  }

  boolean isFull(Lane lane) { return byLane != null && byLane.getOrDefault(lane, List.of()).size() >= COUNT_MAX; }

  /** A request of the lane is about to be remembered, and the lane's forgotten requests with it. */
  void tell(Lane lane, Consumer<RequestId> each) {
    List<RequestId> requests = byLane == null ? null : byLane.remove(lane);
    if (requests != null) requests.forEach(each);
  }
}
