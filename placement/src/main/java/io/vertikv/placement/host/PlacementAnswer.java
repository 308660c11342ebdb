package io.vertikv.placement.host;

import io.vertikv.placement.driver.RegionAnswer;
import io.vertikv.placement.driver.StoreAnswer;
import io.vertikv.placement.report.LedRegion;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.Succession;
import java.util.List;

/** What comes of a {@link PlacementRequest}. */
public sealed interface PlacementAnswer {
  /**
   * @param term changes when the store must report all its regions again: under a new leader, and at a roll call
   * @param keepFrom states from this timestamp on are wanted by somebody; Long.MAX_VALUE: none is; 0: nobody knows yet
   * @param waitsFor why the store is not ready; empty: it is, or the cluster version is below 10
   * @param plan gathered only from cluster version 32
   */
  record OfStore(long term, StoreAnswer answer, long keepFrom, String waitsFor, Succession.Plan plan)
      implements
        PlacementAnswer {}

  /** To a registration without a name, which a new store of release 1.0.0 sends first. */
  record NameWanted() implements PlacementAnswer {}

  /** In the order of the reports. */
  record OfRegions(long term, List<RegionAnswer> answers) implements PlacementAnswer {
    public OfRegions {
      answers = List.copyOf(answers);
    }
  }

  /** A page of changed regions. The next request names this term and position. */
  record Routes(long term, long position, List<LedRegion> regions) implements PlacementAnswer {
    public static final int PAGE_MAX = 1_024;

    public Routes {
      regions = List.copyOf(regions);
    }
  }

  record Done() implements PlacementAnswer {}

  /** The consumer's position belongs to this history, and its next ones are recorded under this id. */
  record OnTimeline(long id) implements PlacementAnswer {}

  /** The consumer's position does not belong to this history. */
  record OffTimeline() implements PlacementAnswer {}

  /** To a command on the retention leases, in the transaction layer's encoding. */
  record Leases(Bytes answer) implements PlacementAnswer {}

  /** To a question. */
  record Text(String text) implements PlacementAnswer {}

  /** Ask there; 0: no leader is known. */
  record Elsewhere(long leaderStore) implements PlacementAnswer {}

  /** Asking again would not help. */
  record Refused(String reason) implements PlacementAnswer {}

  /** Ask again in a while. */
  record NotNow(String reason) implements PlacementAnswer {}
}
