package io.vertikv.resp.evict;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * A store's answer to a {@link RoundRequest}.
 *
 * <pre>
 * version u8 = 1 | maxmemory varint | policy u8 | demand varint | evicted varint | count varint | region*
 * region: id varint | start sized | end sized | bytes varint | least bytes varint | evictable keys varint | sampled keys varint
 *     | count varint | (rank u64 | bytes varint)*
 * version u8 = 2 | the same | of the idle regions: bytes varint | evictable keys varint | digest of their ranges u64
 * version u8 = 3 | as version 2 | least bytes of the idle regions varint
 * </pre>
 *
 * @param limit        the store's own
 * @param demandBytes  see {@link WriteCredit#demandBytes}
 * @param evictedBytes since its last answer
 * @param regions      those that it leads and has measured in time
 * @param idle         the regions that it leads and has not visited; none before {@link io.vertikv.store.version.Feature#IDLE_REGION_SUMS}
 * @param idleLeastBytes as in {@link Measured}. With this field the store also vouches for the bounds of the listed regions that its last
 *                     answer has not listed. Empty without a sample, and before {@link io.vertikv.store.version.Feature#IDLE_REGION_PROOFS}
 */
record RoundAnswer(SizeLimit limit, long demandBytes, long evictedBytes, List<Measured> regions, SizeSum idle,
    OptionalLong idleLeastBytes) {
  private static final int VERSION_WITH_SUM = 2;
  private static final int VERSION_WITH_PROOF = 3;

  /**
   * @param leastBytes the region was never smaller since a moment before the store's answer to the last round; 0 if that is not proven
   * @param candidates the best of the sample, by falling rank
   */
  record Measured(long region, KeyRange range, long bytes, long leastBytes, long evictableKeys, long sampledKeys,
      List<Candidate> candidates) {}

  /** @param bytes at least the key's size, or at least all that was wanted */
  record Candidate(long rank, long bytes) {}

  byte[] encode() {
    boolean hasSum = !idle.equals(SizeSum.NONE) || idleLeastBytes.isPresent();
    int version = idleLeastBytes.isPresent() ? VERSION_WITH_PROOF : hasSum ? VERSION_WITH_SUM : RoundRequest.VERSION;
    ByteWriter out = RoundRequest.write(limit, new ByteWriter().u8(version));
    out.varint(demandBytes).varint(evictedBytes).varint(regions.size());
    for (Measured each : regions) {
      out.varint(each.region).sized(each.range.start()).sized(each.range.end()).varint(each.bytes);
      out.varint(each.leastBytes).varint(each.evictableKeys).varint(each.sampledKeys).varint(each.candidates.size());
      for (Candidate candidate : each.candidates) out.u64(candidate.rank).varint(candidate.bytes);
    }
    if (hasSum) out.varint(idle.bytes()).varint(idle.evictableKeys()).u64(idle.rangeDigest());
    idleLeastBytes.ifPresent(out::varint);
    return out.toByteArray();
  }

  static RoundAnswer decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    boolean hasProof = bytes.length > 0 && bytes[0] == VERSION_WITH_PROOF;
    boolean hasSum = hasProof || bytes.length > 0 && bytes[0] == VERSION_WITH_SUM;
    if (hasSum) in.skip(1);
    else RoundRequest.expectVersion(in);
    RoundAnswer answer = new RoundAnswer(RoundRequest.readLimit(in), in.varint(), in.varint(),
        list(in, () -> new Measured(in.varint(), new KeyRange(in.sized(), in.sized()), in.varint(), in.varint(),
            in.varint(), in.varint(), list(in, () -> new Candidate(in.u64(), in.varint())))),
        hasSum ? new SizeSum(in.varint(), in.varint(), in.u64()) : SizeSum.NONE,
        hasProof ? OptionalLong.of(in.varint()) : OptionalLong.empty());
    in.expectEnd();
    return answer;
  }

  private static <T> List<T> list(ByteReader in, Supplier<T> item) {
    List<T> items = new ArrayList<>();
    for (long left = in.varint(); left > 0; left--) items.add(item.get());
    return items;
  }
}
