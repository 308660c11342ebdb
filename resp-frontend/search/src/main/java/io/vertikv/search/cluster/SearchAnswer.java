package io.vertikv.search.cluster;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.index.WordCounts;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.SharedSettings;
import java.util.List;

/**
 * A store's answer to a {@link SearchRequest}.
 *
 * <pre>
 * version u8 = 1 | ranges | has catalog u8 | (revision u64 | settings)? | kind u8: 0 nothing, 1 part sized, 2 error text, 3 outdated,
 *     4 {@link WordCounts}
 * </pre>
 *
 * @param covered in order
 * @param catalog null unless the covered ranges have the catalog's row
 */
record SearchAnswer(List<KeyRange> covered, Catalog catalog, Result result) {
  private static final int VERSION = 1;

  /** @param settings say which stored database the client has selected */
  record Catalog(long revision, SharedSettings settings) {}

  sealed interface Result {}

  record Nothing() implements Result {}

  record Part(byte[] bytes) implements Result {}

  /** Instead of a part, whose scores need the counts of all stores. */
  record Counts(WordCounts counts) implements Result {}

  record Refused(String error) implements Result {}

  /** The index was dropped or altered. */
  record Outdated() implements Result {}

  /** The client's own store has answered for all keys, and has made the reply. Never encoded. */
  record Merged(RespReply reply) implements Result {}

  /** An answer that covers no range. */
  static SearchAnswer of(Result result) {
    return new SearchAnswer(List.of(), null, result);
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION);
    KeyRange.writeList(covered, out);
    out.u8(catalog == null ? 0 : 1);
    if (catalog != null) catalog.settings.writeTo(out.u64(catalog.revision));
    return (switch (result) {
      case Nothing _ -> out.u8(0);
      case Part part -> out.u8(1).sized(part.bytes);
      case Refused refused -> out.u8(2).text(refused.error);
      case Outdated _ -> out.u8(3);
      case Counts own -> own.counts.writeTo(out.u8(4));
      case Merged _ -> throw new IllegalStateException("a merged reply stays on its node");
    }).finish();
  }

  static SearchAnswer decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "answer of an index");
    List<KeyRange> covered = KeyRange.readList(in);
    Catalog catalog = in.u8() == 0 ? null : new Catalog(in.u64(), SharedSettings.readFrom(in));
    int kind = in.u8();
    Result result = switch (kind) {
      case 0 -> new Nothing();
      case 1 -> new Part(in.sized());
      case 2 -> new Refused(in.text());
      case 3 -> new Outdated();
      case 4 -> new Counts(WordCounts.readFrom(in));
      default -> throw new MalformedBytes("an answer of unknown kind " + kind);
    };
    in.expectEnd();
    return new SearchAnswer(covered, catalog, result);
  }
}
