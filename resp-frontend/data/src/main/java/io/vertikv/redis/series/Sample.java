package io.vertikv.redis.series;

import io.vertikv.redis.reply.RespReply;

/** @param time the timestamp, usually milliseconds since 1970 */
public record Sample(long time, double value) {
  public RespReply reply() { return RespReply.array(RespReply.integer(time), SampleText.reply(value)); }
}
