package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.RangeDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The answer to a {@link CounterQuery}: of one loop, of one store, or of several stores together. Its size does not grow with the regions
 * that were counted.
 *
 * <pre>
 * version u8 = 1 | {@link SharedSettings} | count varint | section*
 * section: digest u64 | count varint | counter i64* | count varint | (start sized | end sized)*
 * </pre>
 */
public final class CounterReport implements StoreSurvey.Answer {
  private static final int VERSION = 1;

  /** The regions that begin in one section of the query. */
  public static final class Section {
    /** The sum of the {@link RangeDigest}s of the regions, counted or skipped. */
    long digest;
    long[] counters = new long[0];
    final List<KeyRange> skipped = new ArrayList<>();

    /** The regions that the store leads and could not count. */
    public List<KeyRange> skipped() { return skipped; }

    void count(long[] more) {
      if (more.length > counters.length) counters = Arrays.copyOf(counters, more.length);
      for (int i = 0; i < more.length; i++) counters[i] += more[i];
    }
  }

  private final List<Section> sections = new ArrayList<>();
  /** The settings of the counted regions. */
  SharedSettings settings = SharedSettings.NONE;

  CounterReport(int sectionCount) {
    for (int i = 0; i < sectionCount; i++) sections.add(new Section());
  }

  public List<Section> sections() { return sections; }

  @Override
  public long digest(int section) { return sections.get(section).digest; }

  /** @param other an answer to the same query */
  void add(CounterReport other) {
    if (other.settings.number() > settings.number()) settings = other.settings;
    for (int i = 0; i < sections.size(); i++) {
      Section more = other.sections.get(i);
      sections.get(i).digest += more.digest;
      sections.get(i).count(more.counters);
      sections.get(i).skipped.addAll(more.skipped);
    }
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION);
    settings.writeTo(out);
    out.varint(sections.size());
    for (Section section : sections) {
      out.u64(section.digest).varint(section.counters.length);
      for (long counter : section.counters) out.u64(counter);
      KeyRange.writeList(section.skipped, out);
    }
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no report */
  public static CounterReport decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "a report of counters");
    SharedSettings settings = SharedSettings.readFrom(in);
    int count = in.count();
    if (count > CounterQuery.SECTIONS_MAX) throw new MalformedBytes("a report of " + count + " sections");
    CounterReport report = new CounterReport(count);
    report.settings = settings;
    for (Section section : report.sections) {
      section.digest = in.u64();
      section.counters = new long[in.count()];
      for (int i = 0; i < section.counters.length; i++) section.counters[i] = in.u64();
      section.skipped.addAll(KeyRange.readList(in));
    }
    in.expectEnd();
    return report;
  }
}
