package io.vertikv.txn.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.host.LeaderSighting;
import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementWire;
import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.placement.timeline.Timelines;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.route.RouteTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client on store 1, whose placement leader on store 2 answers when the test says so. */
class TimelineClientTest implements Transport {
  private static final long TIMELINE = 7;
  private static final long PATIENCE_MILLIS = 1_000;

  private final RouteTime time = new RouteTime();
  private final Loop loop = time.loop();
  private final ClusterVersion version = ClusterVersion.atFloor(new NodeVersion("", Feature.NEWEST));
  private final TimelineClient client = new TimelineClient(
      new TimelineClient.Environment(loop, version, false, PATIENCE_MILLIS, List::of),
      new PlacementClient(loop, this, new PlacementClient.LeaderHints(1, () -> 2, () -> 0, new LeaderSighting()), null),
      null);
  private final List<ReplyTarget> requests = new ArrayList<>();
  private final List<Timelines.Outcome> outcomes = new ArrayList<>();

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) { requests.add(reply); }

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message"); }

  @Override
  public void flush() {}

  private void confirm(long timeline) {
    client.confirm(new FeedReport(5, timeline, List.of(6L)), outcomes::add);
    time.settle();
  }

  private void answer(PlacementAnswer answer) { requests.getLast().answered(PlacementWire.encode(answer)); }

  @Test
  void anOldClusterConfirmsAPositionWithoutATimelineAtOnce() {
    confirm(Timeline.UNKNOWN);
    assertEquals(List.of(new Timelines.Confirmed(Timeline.UNKNOWN)), outcomes);
  }

  @Test
  void aTimelineFromANodeThatKnowsTheNewVersionFirstWaitsForThatVersion() {
    confirm(TIMELINE);
    time.pass(3_000);
    assertEquals(List.of(), requests);
    version.raise(Feature.NEWEST);
    time.pass(100);
    answer(new PlacementAnswer.OnTimeline(TIMELINE));
    assertEquals(List.of(new Timelines.Confirmed(TIMELINE)), outcomes);
  }

  @Test
  void aTimelineIsForeignToAClusterThatStaysOld() {
    confirm(TIMELINE);
    time.pass(5_000);
    assertEquals(List.of(new Timelines.OtherTimeline()), outcomes);
  }

  @Test
  void aPositionThatTheLeaderDoesNotKnowIsOfAnotherTimeline() {
    version.raise(Feature.NEWEST);
    confirm(TIMELINE);
    answer(new PlacementAnswer.OffTimeline());
    time.pass(2 * PATIENCE_MILLIS);
    assertEquals(List.of(new Timelines.OtherTimeline()), outcomes);
  }

  @Test
  void aTimeoutNamesTheLastRefusalAndALateAnswerChangesNothing() {
    version.raise(Feature.NEWEST);
    confirm(TIMELINE);
    PlacementAnswer refused = new PlacementAnswer.Refused("no");
    answer(refused);
    time.pass(PATIENCE_MILLIS);
    assertEquals(2, requests.size());
    answer(new PlacementAnswer.OnTimeline(TIMELINE));
    assertEquals(List.of(new Timelines.Unconfirmed("the placement leader says " + refused)), outcomes);
  }

  @Test
  void aReportIsNotSentAgainAfterItsTimeout() {
    version.raise(Feature.NEWEST);
    confirm(TIMELINE);
    time.pass(PATIENCE_MILLIS - 1);
    answer(new PlacementAnswer.NotNow("busy"));
    time.pass(PATIENCE_MILLIS);
    assertEquals(1, requests.size());
    assertEquals(List.of(new Timelines.Unconfirmed("busy")), outcomes);
  }
}
