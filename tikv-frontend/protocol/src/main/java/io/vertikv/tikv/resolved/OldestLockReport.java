package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.fanout.StoreSurvey;
import io.vertikv.txn.region.RangeDigest;
import java.util.List;

/**
 * The answer to an {@link OldestLockQuery}: of one loop, of one store, or of several stores together. Its size does not grow with the regions.
 *
 * <pre>
 * version u8 = 1 | passable ts u64 | digest u64 for each section of the query
 * </pre>
 */
final class OldestLockReport implements StoreSurvey.Answer {
  private static final int VERSION = 1;

  private final OldestLockQuery query;
  /** For each section, the sum of the {@link RangeDigest}s of the reported regions' parts in it. */
  private final long[] digests;
  private long passableTs = Long.MAX_VALUE;

  OldestLockReport(OldestLockQuery query) {
    this.query = query;
    digests = new long[query.sections().size()];
  }

  /** The newest timestamp at which a read passes all locks of the reported regions. */
  long passableTs() {
    return passableTs;
  }

  void add(OldestLockRead.Finding region) {
    int first = query.firstSectionOf(region.rows());
    if (first < 0) return;
    passableTs = Math.min(passableTs, region.passableTs());
    for (int i = first; i < digests.length && query.sections().get(i).overlaps(region.rows()); i++)
      digests[i] += RangeDigest.of(query.sections().get(i).intersect(region.rows()));
  }

  /** @param other an answer to the same query */
  void add(OldestLockReport other) {
    passableTs = Math.min(passableTs, other.passableTs);
    for (int i = 0; i < digests.length; i++) digests[i] += other.digests[i];
  }

  @Override
  public long digest(int section) { return digests[section]; }

  /** The sections that the reported regions do not cover exactly once. */
  List<KeyRange> unproven() {
    StoreSurvey.Proof proof = new StoreSurvey.Proof(query.sections());
    proof.add(this);
    return proof.unproven();
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).u64(passableTs);
    for (long digest : digests) out.u64(digest);
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no answer to the query */
  static OldestLockReport decode(OldestLockQuery query, byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "a report of the oldest lock");
    OldestLockReport report = new OldestLockReport(query);
    report.passableTs = in.u64();
    for (int i = 0; i < report.digests.length; i++) report.digests[i] = in.u64();
    in.expectEnd();
    return report;
  }
}
