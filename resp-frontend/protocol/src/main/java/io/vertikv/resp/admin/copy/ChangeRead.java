package io.vertikv.resp.admin.copy;

import io.vertikv.placement.timeline.Timeline;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.ChangeRecord;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.session.Session;
import io.vertikv.store.loop.Backoff;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * One CHANGES: merges the logs of all regions by timestamp. Each is read as of the same one, so nothing older can turn up later. Where there is more
 * than one reply holds, that timestamp is lowered, for the regions that were read and for those that follow. If that leaves no commit, the next one is
 * a {@link LargeCommit}.
 */
final class ChangeRead {
  private static final long BYTES_MAX = 4 << 20;
  /** Of regions that are read at a time. Each may answer with as many bytes as the reply holds. */
  private static final int WINDOW_MAX = 8;
  private static final long PAUSE_MILLIS_MIN = 5;
  private static final long PAUSE_MILLIS_MAX = 100;

  private final RegionTour tour;
  private final long commitsMax;
  private final long bytesMax;
  private final long deadlineNanos;
  private final FeedRequest request;
  /** The records of each commit, in the order of their regions. */
  private final NavigableMap<Long, List<byte[]>> commits = new TreeMap<>();
  private long afterTs;
  private long untilTs;
  /** The commit after {@link #untilTs} is left out. */
  private boolean lowered;
  private long bytes;
  private final Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);

  ChangeRead(RegionTour tour, FeedRequest request, long commitsMax, long blockMillis) {
    this.tour = tour;
    this.request = request;
    afterTs = request.afterTs();
    this.commitsMax = commitsMax;
    bytesMax = bytesMax(tour.session());
    deadlineNanos = tour.session().loop().nanoTime() + TimeUnit.MILLISECONDS.toNanos(blockMillis);
  }

  /** Of the records in one reply. */
  static long bytesMax(Session session) {
    return Math.min(BYTES_MAX, session.frontEnd().config().limits().outputBytesMax() / 4);
  }

  void look() {
    tour.now().start(now -> {
      untilTs = now;
      // This history has issued no later timestamp.
      if (now < afterTs && request.timeline() != Timeline.UNKNOWN) tour.reply(RegionTour.OTHER_TIMELINE);
      else if (now < afterTs) tour.at(afterTs).start(_ -> look(), tour::reply);
      else
        tour.all(() -> untilTs, new RegionTask.ReadChanges(afterTs, commitsMax, bytesMax), this::window,
            (share, range) -> take(share)).start(_ -> end(), tour::reply);
    }, tour::reply);
  }

  /** Once the reply is full, each region lowers the timestamp for the next, which then reads less. */
  private int window() {
    return lowered ? 1 : WINDOW_MAX;
  }

  private void take(RespReply share) {
    List<RespReply> items = ((RespReply.Array) share).items();
    for (int i = 0; i + 1 < items.size(); i += 2) {
      byte[] record = LargeCommit.bytesOf(items.get(i + 1));
      commits.computeIfAbsent(((RespReply.Int) items.get(i)).value(), _ -> new ArrayList<>(1)).add(record);
      bytes += record.length;
    }
    if (items.size() % 2 == 1) endBefore(((RespReply.Int) items.getLast()).value());
    while (!commits.isEmpty() && (commits.lastKey() > untilTs || commits.size() > commitsMax
        || bytes > bytesMax)) {
      Map.Entry<Long, List<byte[]>> last = commits.pollLastEntry();
      endBefore(last.getKey());
      for (byte[] record : last.getValue()) bytes -= record.length;
    }
  }

  private void endBefore(long ts) {
    untilTs = Math.min(untilTs, ts - 1);
    lowered = true;
  }

  private void end() {
    Session session = tour.session();
    long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - session.loop().nanoTime());
    if (commits.isEmpty() && lowered) {
      new LargeCommit(tour, request, untilTs + 1).begin();
    } else if (commits.isEmpty() && leftMillis > 0 && !session.isClosing()) {
      afterTs = untilTs;
      session.loop().schedule(Math.min(backoff.nextMillis(), leftMillis), this::look);
    } else {
      // A consumer may also go on from the timestamp of any commit.
      List<Long> reached = new ArrayList<>(commits.headMap(untilTs).keySet());
      reached.add(untilTs);
      tour.confirm(request.report(reached)).start(this::reply, tour::reply);
    }
  }

  private void reply(long timeline) {
    List<RespReply> shown = new ArrayList<>();
    commits.forEach((ts, records) -> shown.add(commit(ts, ChangeRecord.decode(ts, records))));
    tour.reply(request.reply(untilTs, shown, CommitCursor.NONE, timeline));
  }

  static RespReply commit(long ts, List<WriteCommand> commands) {
    return RespReply.array(RespReply.integer(ts), commands(commands));
  }

  static RespReply commands(List<WriteCommand> commands) {
    return RespReply.array(commands.stream().map(WriteCommand::toReply).toList());
  }
}
