package io.vertikv.sql.notify;

/** What a transaction does with channels when it commits. */
sealed interface ChannelStep permits ChannelStep.Listen, ChannelStep.Unlisten, Notification {
  /** Of a step with the longest name of a channel. */
  long NAME_BYTES = 256;

  record Listen(String channel) implements ChannelStep {}

  /** @param channel null: all */
  record Unlisten(String channel) implements ChannelStep {}

  default long heapBytes() { return NAME_BYTES; }
}
