package io.vertikv.transfer.standby;

import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.net.ProtocolException;

/**
 * How much of the primary's change feed is applied. It is a checkpoint of REPLAY, so it commits with the data.
 *
 * @param ts       of the primary; all commits up to it are applied. 0: there is no copy yet
 * @param commands applied of the next commit
 */
record FeedPosition(long ts, long commands) {
  static final String NAME = ReplayCommand.STANDBY_POSITION;

  static FeedPosition at(long ts) { return new FeedPosition(ts, 0); }

  static FeedPosition read(ClusterLink own) throws IOException {
    String text = ReplyParts.text(own.call("STANDBY", "CHECKPOINT", NAME));
    if (text.isEmpty()) return at(0);
    if (!text.matches("\\d{1,19}\\+\\d{1,18}"))
      throw new ProtocolException("the checkpoint " + NAME + " cannot be read");
    int plus = text.indexOf('+');
    return new FeedPosition(Long.parseLong(text.substring(0, plus)), Long.parseLong(text.substring(plus + 1)));
  }

  /** Whatever it was before. */
  void store(ClusterLink own) throws IOException {
    own.call("REPLAY", NAME, own.checkpoint(NAME), this);
  }

  @Override
  public String toString() { return ts + "+" + commands; }
}
