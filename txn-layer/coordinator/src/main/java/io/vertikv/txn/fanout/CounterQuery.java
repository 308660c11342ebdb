package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Asks a store for the sums of its regions' counters. The answer is a {@link CounterReport}.
 *
 * <pre>
 * kind u8 = COUNTERS | version u8 = 1 | settings number varint | count varint | (start sized | end sized)* | count varint | store varint*
 * </pre>
 *
 * @param sections   in order and without overlaps; each is summed up separately
 * @param liveStores empty: exact sums are wanted. Otherwise an estimate, to which these stores contribute.
 */
record CounterQuery(long settingsNumber, List<KeyRange> sections,
    Set<Long> liveStores) implements StoreSurvey.Query<CounterReport> {
  static final int SECTIONS_MAX = 256;
  private static final int VERSION = 1;

  static CounterQuery exact(long settingsNumber, List<KeyRange> sections) {
    return new CounterQuery(settingsNumber, sections, Set.of());
  }

  static CounterQuery estimate(Set<Long> liveStores) { return new CounterQuery(0, List.of(KeyRange.ALL), liveStores); }

  @Override
  public boolean isExact() { return liveStores.isEmpty(); }

  /** The index of the section that has the key; negative: none has. */
  int sectionOf(byte[] key) {
    int low = 0;
    int high = sections.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (Arrays.compareUnsigned(sections.get(middle).start(), key) <= 0) low = middle;
      else high = middle - 1;
    }
    return sections.get(low).contains(key) ? low : -1;
  }

  @Override
  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.COUNTERS.code()).u8(VERSION).varint(settingsNumber);
    KeyRange.writeList(sections, out);
    out.varint(liveStores.size());
    liveStores.forEach(out::varint);
    return out.toByteArray();
  }

  @Override
  public CounterReport decodeAnswer(byte[] payload) {
    CounterReport report = CounterReport.decode(payload);
    if (report.sections().size() != sections.size()) throw new MalformedBytes("other sections than were asked for");
    return report;
  }

  /** @throws MalformedBytes if the payload is no query */
  static CounterQuery decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    in.expectVersion(VERSION, "a query for counters");
    CounterQuery query = new CounterQuery(in.varint(), KeyRange.readList(in),
        new TreeSet<>(in.list(in.count(), ByteReader::varint)));
    in.expectEnd();
    if (query.sections.isEmpty() || query.sections.size() > SECTIONS_MAX)
      throw new MalformedBytes("a query for " + query.sections.size() + " sections");
    return query;
  }
}
