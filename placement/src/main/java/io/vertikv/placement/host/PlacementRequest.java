package io.vertikv.placement.host;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.store.bytes.Bytes;
import java.util.List;

/** What stores ask the placement leader, and what it asks them. */
public sealed interface PlacementRequest {
  /** So many reports, or orders, in one request at most. */
  int BATCH_MAX = 128;

  /** A store says where it is, at its start. */
  record Register(ClusterCommand.PutStore store) implements PlacementRequest {}

  /**
   * A store registers with its name.
   *
   * @param name empty: it has none
   * @param runningMillis since the store began to ask
   */
  record RegisterNamed(ClusterCommand.PutStore store, String name, long runningMillis) implements PlacementRequest {}

  /**
   * @param oldestRead the least timestamp that a transaction of its front end reads at; 0: there is none
   * @param stopping it wants no leaders, until a report says otherwise
   */
  record OfStore(StoreReport report, long oldestRead, boolean stopping) implements PlacementRequest {}

  record OfRegions(List<RegionReport> reports) implements PlacementRequest {
    public OfRegions {
      reports = List.copyOf(reports);
    }
  }

  /** From the leader: steps for regions that are led there. */
  record Orders(List<Order> orders) implements PlacementRequest {
    public Orders {
      orders = List.copyOf(orders);
    }
  }

  /** A reply of the change feed waits for its record in the timeline; only from cluster version 22. */
  record Confirm(FeedReport report) implements PlacementRequest {}

  /**
   * Asks for the regions that have changed after a position in the log of a placement leader; only from cluster version 23.
   *
   * @param term of that leader; 0: the store has read nothing yet
   */
  record Routes(long term, long position) implements PlacementRequest {
    /** While nothing changes, the request is answered with the leader's first tick after this time. */
    public static final long WAIT_MILLIS = 2_000;
  }

  /** A command on the retention leases, in the transaction layer's encoding; only from cluster version 25. */
  record Leases(Bytes command) implements PlacementRequest {}

  /** Of an operator; what the text means is the administration interface's. */
  record Question(String text) implements PlacementRequest {}
}
