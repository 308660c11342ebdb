package io.vertikv.transfer.standby;

import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much of the primary's change feed is applied. It is a checkpoint of REPLAY, so it commits with the data.
 *
 * @param ts       of the primary; all commits up to it are applied. 0: there is no copy yet
 * @param commands applied of the next commit
 * @param timeline of the primary
 */
record FeedPosition(long ts, long commands, String timeline) {
  static final String NAME = ReplayCommand.STANDBY_POSITION;
  private static final Pattern TEXT = Pattern.compile("([0-8]?\\d{1,18})\\+(\\d{1,18})(?:@(\\p{XDigit}{1,16}))?");

  static FeedPosition at(TimelinePosition reached) { return new FeedPosition(reached.ts(), 0, reached.timeline()); }

  static FeedPosition withoutId(long ts) { return at(TimelinePosition.withoutId(ts)); }

  static FeedPosition read(ClusterLink own) throws IOException {
    return parse(ReplyParts.text(own.call("STANDBY", "CHECKPOINT", NAME)));
  }

  static FeedPosition parse(String text) throws ProtocolException {
    if (text.isEmpty()) return withoutId(0);
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) throw new ProtocolException("the checkpoint " + NAME + " cannot be read");
    return new FeedPosition(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)),
        Objects.requireNonNullElse(parts.group(3), TimelinePosition.UNKNOWN));
  }

  /** The position as this cluster may store it: its nodes of earlier releases could not read an id. */
  FeedPosition storable(StandbyNode node) {
    return node.frontEnd().supports(Feature.TIMELINES)
        ? this
        : new FeedPosition(ts, commands, TimelinePosition.UNKNOWN);
  }

  /** The last commit that is applied whole. */
  TimelinePosition inFeed() { return new TimelinePosition(ts, timeline); }

  /** Whatever it was before. */
  void store(ClusterLink own, StandbyNode node) throws IOException {
    own.call("REPLAY", NAME, own.checkpoint(NAME), storable(node));
  }

  @Override
  public String toString() {
    return ts + "+" + commands + (timeline.equals(TimelinePosition.UNKNOWN) ? "" : "@" + timeline);
  }
}
