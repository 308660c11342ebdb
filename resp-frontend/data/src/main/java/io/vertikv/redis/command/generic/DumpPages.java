package io.vertikv.redis.command.generic;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.PageBuilder;
import io.vertikv.redis.command.PagedRead;
import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.StreamedPayload;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.txn.Tx;
import java.util.Arrays;

/** DUMP of a value of any size. Each page is a part of the value as a payload of its own, and the client's node joins them. */
final class DumpPages implements PagedRead {
  @Override
  public PagedRead.Page read(Tx tx, Args args, PageBuilder page) {
    Header header = KeyEntry.of(tx, args.key(1)).header();
    DataType type = DataTypes.of(header);
    DataType.Part part = type.readPart(tx, args.key(1), type.unlinked(header), page.passed(), page.mark());
    byte[] payload = RdbPayload.encode(part.value());
    page.pass(part.count(), payload.length);
    return new PagedRead.Page(RespReply.bulk(payload), UNKNOWN,
        part.position() == null ? null : page.next(part.position()));
  }

  @Override
  public PagedRead.Assembly assembly(RdbDialect dialect) {
    return new PagedRead.Assembly() {
      private StreamedPayload payload;

      @Override
      public long measure(PagedRead.Page page) {
        if (payload == null) payload = new StreamedPayload(part(page), dialect, DataTypes::module);
        return payload.measure(part(page), page.next() == null);
      }

      @Override
      public RespReply body(PagedRead.Page page) {
        return RespReply.bulk(payload.write(part(page), page.next() == null));
      }

      @Override
      public long heldBytes() { return payload == null ? 0 : payload.heldBytes(); }
    };
  }

  private static byte[] part(PagedRead.Page page) {
    RespReply.Bulk bulk = (RespReply.Bulk) page.body();
    if (bulk.length() == bulk.array().length) return bulk.array();
    return Arrays.copyOfRange(bulk.array(), bulk.offset(), bulk.offset() + bulk.length());
  }
}
