package io.vertikv.search.aggregate;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.expression.RowValue;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.List;

/**
 * What a query gives to a cursor: the whole result, or one page. It travels from the merge to the session as a reply with attributes, and never
 * leaves the node.
 *
 * @param heapBytes of the rows of a whole result
 * @param rowsLeft  the most rows that further queries may add; 0: there are none
 * @param lastKey   the header of the key behind which the next query begins
 */
record CursorRows(Source source, long total, List<RespReply> rows, long heapBytes, long rowsLeft, Bytes lastKey) {
  /** @param indexName no alias */
  record Source(long indexId, String indexName, int pageRows, int idleMillis) {}

  static CursorRows whole(Source source, long total, List<RespReply> rows) {
    return new CursorRows(source, total, rows, heapBytesOf(rows), 0, Bytes.EMPTY);
  }

  static CursorRows page(Source source, List<RespReply> rows, long rowsLeft, Bytes lastKey) {
    return new CursorRows(source, rows.size(), rows, 0, rowsLeft, lastKey);
  }

  private static long heapBytesOf(List<RespReply> replies) {
    long bytes = (long) RowValue.OVERHEAD_BYTES * replies.size();
    for (RespReply reply : replies) {
      if (reply instanceof RespReply.Bulk bulk) bytes += bulk.length();
      else if (reply instanceof RespReply.MapOf(List<RespReply> flat)) bytes += heapBytesOf(flat);
      else if (reply instanceof RespReply.Array(List<RespReply> items)) bytes += heapBytesOf(items);
    }
    return bytes;
  }

  RespReply toReply() {
    byte[] state = new ByteWriter().u64(source.indexId).text(source.indexName).u32(source.pageRows)
        .u32(source.idleMillis)
        .u64(total).u64(heapBytes).u64(rowsLeft).sized(lastKey.array()).toByteArray();
    return new RespReply.Attributed(List.of(RespReply.simple("cursor"), RespReply.bulk(state)),
        new RespReply.Array(rows));
  }

  /** Null: the reply is an error, or that of a query without a cursor. */
  static CursorRows in(RespReply reply) {
    if (!(reply instanceof RespReply.Attributed(List<RespReply> attributes, RespReply.Array(List<RespReply> rows))))
      return null;
    ByteReader in = new ByteReader(((RespReply.Bulk) attributes.getLast()).array());
    return new CursorRows(new Source(in.u64(), in.text(), in.u32(), in.u32()), in.u64(), rows, in.u64(), in.u64(),
        Bytes.of(in.sized()));
  }
}
