package io.vertikv.sql.notify;

import io.vertikv.sql.error.SqlState;
import java.nio.charset.StandardCharsets;

/** What NOTIFY sends. */
public record Notification(String channel, String payload) implements ChannelStep {
  private static final int CHANNEL_BYTES_MAX = 63;
  private static final int PAYLOAD_BYTES_MAX = 7_999;
  private static final int OVERHEAD_BYTES = 160;

  /** @throws SqlError if PostgreSQL refuses it */
  static Notification checked(String channel, String payload) {
    if (channel.isEmpty()) throw SqlState.INVALID_PARAMETER_VALUE.error("channel name cannot be empty");
    if (isLonger(channel, CHANNEL_BYTES_MAX)) throw SqlState.INVALID_PARAMETER_VALUE.error("channel name too long");
    if (isLonger(payload, PAYLOAD_BYTES_MAX)) throw SqlState.INVALID_PARAMETER_VALUE.error("payload string too long");
    return new Notification(channel, payload);
  }

  /** The channel that an identifier names: its first 63 bytes, in whole characters. */
  public static String channelOf(String identifier) {
    int end = Math.min(identifier.length(), CHANNEL_BYTES_MAX);
    while (isLonger(identifier.substring(0, end), CHANNEL_BYTES_MAX)) end--;
    return identifier.substring(0, Character.isHighSurrogate(identifier.charAt(end - 1)) ? end - 1 : end);
  }

  private static boolean isLonger(String text, int bytesMax) {
    return text.length() > bytesMax || text.getBytes(StandardCharsets.UTF_8).length > bytesMax;
  }

  @Override
  public long heapBytes() { return OVERHEAD_BYTES + 2L * (channel.length() + payload.length()); }
}
