package io.vertikv.txn.timeline;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.placement.timeline.Timelines;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.ReplicationWaitHandle;
import io.vertikv.txn.route.RegionRouter;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Has the placement leader check and record a reply of the change feed.
 *
 * <p>Where stores acknowledge before they sync, a power failure takes another part of the log from each store. A region
 * could then lose a commit while the placement group keeps the record of its position. So the reply also waits until all
 * regions are on the disks of a majority.
 */
public final class TimelineClient implements Timelines {
  private static final long ANSWER_MILLIS = 2_000;
  private static final long PAUSE_MILLIS_MIN = 2;
  private static final long PAUSE_MILLIS_MAX = 100;
  /** Five seconds. The placement leader announces a new version once a second. */
  private static final int VERSION_LOOKS_MAX = 50;

  /**
   * @param loop           of the placement client and the router
   * @param syncsLater     this store acknowledges writes before it syncs them; the others are taken to do the same
   * @param patienceMillis after which a report is {@link Unconfirmed}
   */
  public record Environment(Loop loop, ClusterVersion version, boolean syncsLater, long patienceMillis,
      Supplier<List<Long>> allStores) {}

  private final Environment environment;
  private final PlacementClient placement;
  private final RegionRouter router;

  public TimelineClient(Environment environment, PlacementClient placement, RegionRouter router) {
    this.environment = environment;
    this.placement = placement;
    this.router = router;
  }

  @Override
  public void confirm(FeedReport report, Consumer<Outcome> done) {
    if (!isSupported() && report.timeline() == Timeline.UNKNOWN) done.accept(new Confirmed(Timeline.UNKNOWN));
    else environment.loop.execute(() -> awaitVersion(report, done, VERSION_LOOKS_MAX));
  }

  private boolean isSupported() { return environment.version.supports(Feature.TIMELINES); }

  /** The id may be from a node that has learned of the new version first. Otherwise older folders were put back. */
  private void awaitVersion(FeedReport report, Consumer<Outcome> done, int looksLeft) {
    if (isSupported()) new Confirmation(report, done).ask();
    else if (looksLeft == 0) done.accept(new OtherTimeline());
    else environment.loop.schedule(PAUSE_MILLIS_MAX, () -> awaitVersion(report, done, looksLeft - 1));
  }

  private final class Confirmation {
    private final FeedReport report;
    private final Loop.Cancellable timeout;
    /** Null: it has been called. */
    private Consumer<Outcome> done;
    private String obstacle = "the placement leader has not answered";
    private final Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
    private ReplicationWaitHandle syncs;

    Confirmation(FeedReport report, Consumer<Outcome> done) {
      this.report = report;
      this.done = done;
      timeout = environment.loop.schedule(environment.patienceMillis, () -> end(new Unconfirmed(obstacle)));
    }

    void ask() {
      if (done != null) placement.ask(new PlacementRequest.Confirm(report), ANSWER_MILLIS, this::answered);
    }

    private void answered(PlacementAnswer answer) {
      if (done == null) return;
      if (answer instanceof PlacementAnswer.OnTimeline(long id)) {
        awaitDisks(new Confirmed(id));
      } else if (answer instanceof PlacementAnswer.OffTimeline) {
        end(new OtherTimeline());
      } else {
        obstacle = answer instanceof PlacementAnswer.NotNow(String why) ? why : "the placement leader says " + answer;
        environment.loop.schedule(backoff.nextMillis(), this::ask);
      }
    }

    private void awaitDisks(Confirmed confirmed) {
      if (!environment.syncsLater) {
        end(confirmed);
        return;
      }
      obstacle = "some regions are not on the disks of a majority yet";
      syncs = router.awaitDurable(environment.allStores.get(), () -> end(confirmed));
    }

    private void end(Outcome outcome) {
      Consumer<Outcome> waiter = done;
      done = null;
      timeout.cancel();
      if (syncs != null) syncs.leave();
      waiter.accept(outcome);
    }
  }
}
