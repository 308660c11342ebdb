package io.vertikv.resp.feed.store;

import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.fanout.StoreSurvey;
import java.util.Arrays;
import java.util.List;

/**
 * Asks a store for the changes of the regions that it leads, and that begin in one of the sections. The answer is a {@link FeedAnswer}.
 *
 * <pre>
 * kind u8 = FEED | version u8 = 1 | after ts u64 | until ts u64 | {@link KeyShare} | {@link FeedPage.Limits}
 *     | count varint | (start sized | end sized)*
 * </pre>
 *
 * @param sections in order and without overlaps
 */
record FeedQuery(StoreFeeds.Wanted wanted, List<KeyRange> sections) implements StoreSurvey.Query<FeedAnswer> {
  static final int SECTIONS_MAX = 256;
  private static final int VERSION = 1;

  /** The index of the range that has the key; negative: none has. @param ranges in order, without overlaps, and at least one */
  static int indexOf(byte[] key, List<KeyRange> ranges) {
    int low = 0;
    int high = ranges.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (Arrays.compareUnsigned(ranges.get(middle).start(), key) <= 0) low = middle;
      else high = middle - 1;
    }
    return ranges.get(low).contains(key) ? low : -1;
  }

  @Override
  public FeedAnswer decodeAnswer(byte[] payload) { return FeedAnswer.decode(payload, sections.size()); }

  @Override
  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.FEED.code()).u8(VERSION).u64(wanted.afterTs())
        .u64(wanted.untilTs());
    wanted.limits().writeTo(wanted.share().writeTo(out));
    KeyRange.writeList(sections, out);
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no query */
  static FeedQuery decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    in.expectVersion(VERSION, "a query for changes");
    FeedQuery query = new FeedQuery(
        new StoreFeeds.Wanted(in.u64(), in.u64(), KeyShare.readFrom(in), FeedPage.Limits.readFrom(in)),
        KeyRange.readList(in));
    in.expectEnd();
    if (query.sections.isEmpty() || query.sections.size() > SECTIONS_MAX)
      throw new MalformedBytes("a query for " + query.sections.size() + " sections");
    return query;
  }
}
