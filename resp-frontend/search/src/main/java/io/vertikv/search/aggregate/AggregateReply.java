package io.vertikv.search.aggregate;

import io.vertikv.redis.reply.RespReply;
import java.util.List;
import java.util.stream.Stream;

/** The reply of FT.AGGREGATE, and of each page of a cursor. */
final class AggregateReply {
  private static final RespReply PROPERTIES = RespReply.simple("extra_attributes");
  private static final RespReply VALUES = RespReply.simple("values");

  private AggregateReply() {}

  /** @param rows maps of names and values */
  static RespReply of(long total, List<RespReply> rows, int protocol) {
    if (protocol == 2)
      return RespReply.array(Stream.concat(Stream.of(RespReply.integer(total)), rows.stream()).toList());
    List<RespReply> results = rows.stream()
        .map(row -> RespReply.map(List.of(PROPERTIES, row, VALUES, RespReply.EMPTY_ARRAY))).toList();
    return RespReply.map(List.of(
        RespReply.simple("attributes"), RespReply.EMPTY_ARRAY,
        RespReply.simple("format"), RespReply.simple("STRING"),
        RespReply.simple("results"), RespReply.array(results),
        RespReply.simple("total_results"), RespReply.integer(total),
        RespReply.simple("warning"), RespReply.EMPTY_ARRAY));
  }
}
