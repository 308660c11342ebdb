package io.vertikv.txn.route;

import io.vertikv.txn.region.RegionRoute;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * The channels of one front-end loop, which exist only while they are in use. A channel joins a queue when it is opened, and when an
 * operation leaves it. Once the queue exceeds {@link RouteConfig.Limits#idleChannelsMax}, its older half is taken out, and the unused
 * channels among those are closed. So there is no timer and no pass over all channels, and a small cluster closes none.
 *
 * <p>A channel that has found a leader other than the one in the route stays, until the route or the replica here says the same.
 */
final class OpenChannels {
  private final ChannelContext context;
  private final Map<Long, LeaderChannel> byRegion = new HashMap<>();
  private final ArrayDeque<LeaderChannel> released = new ArrayDeque<>();
  private final int idleMax;
  private boolean evictionScheduled;
  private long opened;

  OpenChannels(ChannelContext context) {
    this.context = context;
    this.idleMax = context.config.limits().idleChannelsMax();
  }

  int count() { return byRegion.size(); }

  /** Null: the region has no channel. */
  LeaderChannel find(long region) { return byRegion.get(region); }

  /** The channel of the route's region, which is opened if there is none. */
  LeaderChannel of(RegionRoute route) {
    LeaderChannel channel = find(route.region());
    if (channel != null) return channel;
    channel = new LeaderChannel(context, route, ++opened);
    byRegion.put(route.region(), channel);
    release(channel);
    return channel;
  }

  /** The channel may be unused. Channels are closed in a task of their own, so that none is closed within a call to it. */
  void release(LeaderChannel channel) {
    if (channel.released || channel.isClosed()) return;
    channel.released = true;
    released.add(channel);
    if (released.size() <= idleMax || evictionScheduled) return;
    evictionScheduled = true;
    context.loop.execute(this::evict);
  }

  private void evict() {
    evictionScheduled = false;
    while (released.size() > idleMax / 2) {
      LeaderChannel channel = released.remove();
      channel.released = false;
      if (channel.isUnused() && !channel.knowsMoreThanRoute()) close(channel);
    }
  }

  /** The channel leaves the queue too, where it would keep the closed replica of a merged region in memory. */
  void close(LeaderChannel channel) {
    if (channel.released) released.remove(channel);
    channel.released = false;
    byRegion.remove(channel.route().region(), channel);
    channel.close();
  }
}
