package io.vertikv.txn.route;

import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.RegionRoute;
import java.util.List;

/** What the channel of one region reports to its router; on the loop of both. */
interface ChannelEvents {
  /** A region is not what was thought. If that concerns the reporting channel's line, the line is told to leave before this returns. */
  void learned(List<RegionRoute> routes);

  /** A region has named its settings to a waiting operation. That operation is in no line, so no line has to leave. */
  void learned(SharedSettings current);

  /**
   * The regions agree on something newer than what the line's operations were placed by: their keys may lie elsewhere. Or one of them
   * has to stand alone. The line is told to leave before this returns.
   */
  void settled(LeaderChannel channel, SharedSettings current);

  /** All stores that the route names were asked, and none knew better: perhaps the region has left them. */
  void doubted(RegionRoute route);

  /** The region was asked, and the operation's keys lie in others besides. The operation has left the line. */
  void spreads(PendingOperation pending);

  /** Nothing of the line is under way any more: these operations have no outcome, and have to be placed again in this order. */
  void left(LeaderChannel channel, List<PendingOperation> operations);

  /** The router must place these unordered operations again by their keys, since the region may have been split. */
  void returned(List<PendingOperation> operations);

  /** The channel may have become dispensable: an operation has left it, or there is news of its leader. The channel is not closed within this call. */
  void released(LeaderChannel channel);
}
