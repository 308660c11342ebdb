package io.vertikv.resp.evict;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the planner asks of every store in one round: to evict, then to measure and sample its regions.
 *
 * <pre>
 * kind u8 = EVICTION | version u8 = 1 | number u64 | maxmemory varint | policy u8 | granted u8 | [stored varint | credit varint | full u8]
 *     | wanted bytes varint | sample share f64 | count varint | (region varint | keys varint)*
 * </pre>
 *
 * @param number      one more than in the planner's last round
 * @param grant       null: the last round has not found the size
 * @param wantedBytes how much will probably have to be evicted next; 0: no sample is wanted
 * @param sampleShare of each store's evictable keys, 0 to 1
 * @param orders      by region: how many of the candidates of the last round to evict
 */
record RoundRequest(long number, SizeLimit limit, Grant grant, long wantedBytes, double sampleShare,
    Map<Long, Integer> orders) {
  static final int VERSION = 1;

  /** See {@link WriteCredit}. */
  record Grant(long storedBytes, long creditBytes, boolean full) {}

  boolean samples() { return wantedBytes > 0; }

  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.EVICTION.code()).u8(VERSION).u64(number);
    write(limit, out).u8(grant == null ? 0 : 1);
    if (grant != null) out.varint(grant.storedBytes).varint(grant.creditBytes).u8(grant.full ? 1 : 0);
    out.varint(wantedBytes).u64(Double.doubleToLongBits(sampleShare)).varint(orders.size());
    orders.forEach((region, keys) -> out.varint(region).varint(keys));
    return out.toByteArray();
  }

  static RoundRequest decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.skip(1);
    expectVersion(in);
    Map<Long, Integer> orders = new TreeMap<>();
    RoundRequest request = new RoundRequest(in.u64(), readLimit(in),
        in.u8() == 0 ? null : new Grant(in.varint(), in.varint(), in.u8() != 0), in.varint(),
        Double.longBitsToDouble(in.u64()), orders);
    for (long left = in.varint(); left > 0; left--) orders.put(in.varint(), (int) in.varint());
    in.expectEnd();
    return request;
  }

  static void expectVersion(ByteReader in) {
    if (in.u8() != VERSION) throw new MalformedBytes("an eviction message of an unknown version");
  }

  static ByteWriter write(SizeLimit limit, ByteWriter out) {
    return out.varint(limit.bytes()).u8(limit.policy().ordinal());
  }

  static SizeLimit readLimit(ByteReader in) {
    long bytes = in.varint();
    int policy = in.u8();
    if (policy >= EvictionPolicy.values().length) throw new MalformedBytes("unknown eviction policy " + policy);
    return new SizeLimit(bytes, EvictionPolicy.values()[policy]);
  }
}
