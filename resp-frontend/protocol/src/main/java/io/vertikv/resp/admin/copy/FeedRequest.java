package io.vertikv.resp.admin.copy;

import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.feed.KeyShare;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a CHANGES goes on from, and which items its reply has.
 *
 * @param timeline     the id that the client has received with that position, or {@link Timeline#UNKNOWN}
 * @param withTimeline the client has sent TIMELINE, and gets the present id
 * @param withCursor   the client takes a large commit in several replies
 */
record FeedRequest(long afterTs, long timeline, boolean withTimeline, boolean withCursor, KeyShare share) {
  /** @param reached see {@link FeedReport#reached} */
  FeedReport report(List<Long> reached) {
    return new FeedReport(afterTs, timeline, reached);
  }

  /** The reply that leaves the consumer where it is. It gives out no new position, so the timeline need not record it. */
  RespReply unchanged() {
    return reply(afterTs, List.of(), CommitCursor.NONE, timeline);
  }

  /** The reply after a failure between two commits. */
  RespReply unchangedIfPassing(RespReply failure) {
    return RegionTour.isPassing(failure) ? unchanged() : failure;
  }

  /** @param cursor {@link CommitCursor#NONE} between two commits */
  RespReply reply(long untilTs, List<RespReply> commits, String cursor, long presentTimeline) {
    List<RespReply> items = new ArrayList<>(List.of(RespReply.integer(untilTs), RespReply.array(commits)));
    if (withCursor) items.add(RespReply.bulk(cursor));
    if (withTimeline) items.add(RespReply.bulk(TimelineIds.text(presentTimeline)));
    return RespReply.array(items);
  }
}
