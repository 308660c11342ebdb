package io.vertikv.resp.feed.store;

import io.vertikv.resp.feed.FeedPage;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.fanout.StoreSurvey;
import io.vertikv.txn.region.RangeDigest;
import java.util.ArrayList;
import java.util.List;

/**
 * A store's answer to a {@link FeedQuery}, or the part of it that one loop has found. For one thread at a time.
 *
 * <pre>
 * version u8 = 1 | dropped u8 | range since ts u64 | count varint | digest u64* | count varint | (start sized | end sized)* | {@link FeedPage}
 * </pre>
 */
final class FeedAnswer implements StoreSurvey.Answer {
  /** Of the skipped ranges. Further ones are left out of the digest, so their section is asked for again. */
  static final int SKIPPED_BYTES_MAX = 64 << 10;
  private static final int RANGE_OVERHEAD_BYTES = 8;
  private static final int VERSION = 1;

  /** By section: the sum of the digests of the regions that are in the page or are skipped. */
  final long[] digests;
  /** The regions that only a visit can read. */
  final List<KeyRange> skipped = new ArrayList<>();
  /** The page ends at the store's resolved timestamp, or earlier if the page is full. */
  FeedPage page;
  /** A region has dropped some of the wanted changes. */
  boolean dropped;
  /** The greatest {@link io.vertikv.txn.region.LeaderLogs#rangeSinceTs} of the regions that the share needs. */
  long rangeSinceTs;
  private int skippedBytes;

  FeedAnswer(int sections, FeedPage page) {
    digests = new long[sections];
    this.page = page;
  }

  static FeedAnswer empty(FeedQuery query) {
    return new FeedAnswer(query.sections().size(), new FeedPage(query.wanted().untilTs(), query.wanted().limits()));
  }

  @Override
  public long digest(int section) { return digests[section]; }

  /** For a region that is counted in the section's digest. */
  void skip(int section, KeyRange region) {
    int bytes = region.start().length + region.end().length + RANGE_OVERHEAD_BYTES;
    if (bytes > SKIPPED_BYTES_MAX - skippedBytes) {
      digests[section] -= RangeDigest.of(region);
    } else {
      skippedBytes += bytes;
      skipped.add(region);
    }
  }

  /** Adds what another loop has found, before any log is read. */
  void add(FeedAnswer ofLoop, FeedQuery query) {
    for (int i = 0; i < digests.length; i++) digests[i] += ofLoop.digests[i];
    for (KeyRange region : ofLoop.skipped) skip(FeedQuery.indexOf(region.start(), query.sections()), region);
    page.endAt(ofLoop.page.untilTs());
    dropped |= ofLoop.dropped;
    rangeSinceTs = Math.max(rangeSinceTs, ofLoop.rangeSinceTs);
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).u8(dropped ? 1 : 0).u64(rangeSinceTs).varint(digests.length);
    for (long digest : digests) out.u64(digest);
    KeyRange.writeList(skipped, out);
    return page.writeTo(out).finish();
  }

  /** @throws MalformedBytes if the payload is no answer for so many sections */
  static FeedAnswer decode(byte[] payload, int sections) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "a store's changes");
    FeedAnswer answer = new FeedAnswer(sections, null);
    answer.dropped = in.u8() != 0;
    answer.rangeSinceTs = in.u64();
    if (in.varint() != sections) throw new MalformedBytes("other sections than were asked for");
    for (int i = 0; i < sections; i++) answer.digests[i] = in.u64();
    answer.skipped.addAll(KeyRange.readList(in));
    answer.page = FeedPage.readFrom(in);
    in.expectEnd();
    return answer;
  }
}
