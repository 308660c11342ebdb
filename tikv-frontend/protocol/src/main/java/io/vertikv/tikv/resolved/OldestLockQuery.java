package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.fanout.StoreSurvey;
import java.util.Arrays;
import java.util.List;

/**
 * Asks a store for the oldest lock in the regions that it leads. The answer is an {@link OldestLockReport}.
 *
 * <pre>
 * kind u8 = OLDEST_LOCKS | version u8 = 1 | fresh ts u64 | known ts u64 | count varint | (start sized | end sized)*
 * </pre>
 *
 * @param freshTs  issued by the oracle before the query was sent
 * @param knownTs  resolved already
 * @param sections in order and without overlaps; the report has a digest for each
 */
record OldestLockQuery(long freshTs, long knownTs,
    List<KeyRange> sections) implements StoreSurvey.Query<OldestLockReport> {
  static final int SECTIONS_MAX = 256;
  private static final int VERSION = 1;

  /** The index of the first section that overlaps the rows; negative: none does. */
  int firstSectionOf(KeyRange rows) {
    int low = 0;
    int high = sections.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(sections.get(middle).end(), rows.start()) <= 0) low = middle + 1;
      else high = middle;
    }
    return sections.get(low).overlaps(rows) ? low : -1;
  }

  @Override
  public OldestLockReport decodeAnswer(byte[] payload) { return OldestLockReport.decode(this, payload); }

  @Override
  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.OLDEST_LOCKS.code()).u8(VERSION).u64(freshTs).u64(knownTs);
    KeyRange.writeList(sections, out);
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no query */
  static OldestLockQuery decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    in.expectVersion(VERSION, "a query for the oldest lock");
    OldestLockQuery query = new OldestLockQuery(in.u64(), in.u64(), KeyRange.readList(in));
    in.expectEnd();
    if (query.sections.isEmpty() || query.sections.size() > SECTIONS_MAX)
      throw new MalformedBytes("a query for " + query.sections.size() + " sections");
    return query;
  }
}
