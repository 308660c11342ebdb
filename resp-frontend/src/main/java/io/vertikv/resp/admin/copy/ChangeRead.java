package io.vertikv.resp.admin.copy;

import io.vertikv.resp.change.RedisChanges;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.WriteCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * One CHANGES: merges the logs of all regions by timestamp. Each is read as of the same one, so nothing older can turn up later. Where there is more
 * than one reply holds, that timestamp is lowered, for the regions that were read and for those that follow.
 */
final class ChangeRead {
  private static final long BYTES_MAX = 4 << 20;
  private static final long PAUSE_MILLIS_MIN = 5;
  private static final long PAUSE_MILLIS_MAX = 100;

  private final RegionTour tour;
  private final long commitsMax;
  private final long deadlineNanos;
  /** The records of each commit, in the order of their regions. */
  private final NavigableMap<Long, List<byte[]>> commits = new TreeMap<>();
  private long afterTs;
  private long untilTs;
  private long bytes;
  private long pauseMillis = PAUSE_MILLIS_MIN;

  ChangeRead(RegionTour tour, long afterTs, long commitsMax, long blockMillis) {
    this.tour = tour;
    this.afterTs = afterTs;
    this.commitsMax = commitsMax;
    deadlineNanos = tour.session().loop().nanoTime() + TimeUnit.MILLISECONDS.toNanos(blockMillis);
  }

  void look() {
    tour.now(now -> {
      untilTs = now;
      if (now < afterTs) tour.at(afterTs, _ -> look());
      else
        tour.all(() -> untilTs, new RegionTask.ReadChanges(afterTs, commitsMax, BYTES_MAX),
            (share, range) -> take(share), this::end);
    });
  }

  private void take(RespReply share) {
    List<RespReply> items = ((RespReply.Array) share).items();
    for (int i = 0; i + 1 < items.size(); i += 2) {
      RespReply.Bulk record = (RespReply.Bulk) items.get(i + 1);
      commits.computeIfAbsent(((RespReply.Int) items.get(i)).value(), _ -> new ArrayList<>(1))
          .add(new Slice(record.array(), record.offset(), record.length()).toByteArray());
      bytes += record.length();
    }
    if (items.size() % 2 == 1) untilTs = ((RespReply.Int) items.getLast()).value() - 1;
    while (commits.size() > 1 && (commits.lastKey() > untilTs || commits.size() > commitsMax || bytes > BYTES_MAX)) {
      Map.Entry<Long, List<byte[]>> last = commits.pollLastEntry();
      untilTs = Math.min(untilTs, last.getKey() - 1);
      for (byte[] record : last.getValue()) bytes -= record.length;
    }
  }

  private void end() {
    Session session = tour.session();
    long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - session.loop().nanoTime());
    if (commits.isEmpty() && leftMillis > 0 && !session.isClosing()) {
      afterTs = untilTs;
      session.loop().schedule(Math.min(pauseMillis, leftMillis), this::look);
      pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
      return;
    }
    List<RespReply> shown = new ArrayList<>();
    commits.forEach((ts, records) -> shown.add(RespReply.array(RespReply.integer(ts),
        RespReply.array(RedisChanges.decode(ts, records).stream().map(WriteCommand::toReply).toList()))));
    tour.reply(RespReply.array(RespReply.integer(untilTs), RespReply.array(shown)));
  }
}
