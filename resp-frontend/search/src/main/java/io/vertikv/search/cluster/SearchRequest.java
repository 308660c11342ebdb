package io.vertikv.search.cluster;

import io.vertikv.redis.command.Args;
import io.vertikv.search.index.SearchRound;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;

/**
 * What a store is asked for the regions that it leads.
 *
 * <pre>
 * kind u8 = SEARCH | version u8 | database u16 | index u64 | is all u8 | millis varint | ranges | count varint | word sized*
 *     | from version 2 on, {@link SearchRound}
 * </pre>
 *
 * @param db     as stored
 * @param index  its id, or that of the database's {@link io.vertikv.search.label.LabelIndex}; 0: only the catalog is asked for
 * @param isAll  true: the wanted ranges are all that the query needs
 * @param millis the time that is left
 */
record SearchRequest(int db, long index, boolean isAll, long millis, List<KeyRange> wanted, Args args,
    SearchRound round) {
  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.SEARCH.code()).u8(round.protocol().ordinal() + 1)
        .u16(db).u64(index).u8(isAll ? 1 : 0).varint(millis);
    KeyRange.writeList(wanted, out);
    out.varint(args.count());
    for (int i = 0; i < args.count(); i++)
      out.varint(args.length(i)).raw(args.buffer(), args.offset(i), args.length(i));
    round.writeTo(out);
    return out.finish();
  }

  static SearchRequest decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    SearchRound.Protocol[] protocols = SearchRound.Protocol.values();
    int version = Math.clamp(in.peek(), 1, protocols.length);
    in.expectVersion(version, "query of an index");
    SearchRequest request = new SearchRequest(in.u16(), in.u64(), in.u8() == 1, in.varint(), KeyRange.readList(in),
        Args.of(0, in.list(in.count(), ByteReader::sized).toArray(byte[][]::new)),
        SearchRound.readFrom(protocols[version - 1], in));
    in.expectEnd();
    return request;
  }
}
