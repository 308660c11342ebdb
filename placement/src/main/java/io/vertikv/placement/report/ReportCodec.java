package io.vertikv.placement.report;

import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;

/**
 * The bytes of reports. Keys have a varint length before them; numbers without a width are varints.
 *
 * <pre>
 * region report   version u8 = 1 | descriptor | leader u64 | term u64 | bytes | keys | traffic read | traffic write | interval ms
 *                   | count u8 (key, load)* | count u8 down u64* | count u8 pending u64* | busy ms, unless 0
 *                 version u8 = 2: the same, of a region that holds one key
 * descriptor      id u64 | start | end | version u64 | conf version u64 | count u8 (peer u64, store u64, role u8)*
 * traffic         queries | bytes
 * store report    version u8 = 1 | store u64 | capacity | used | available | regions | leaders | slow score u8 | busy snapshots
 *                   | loops, unless 1 and last | usage, unless all 0
 * usage           loops permille | workers permille | cache permille | traffic missed
 * </pre>
 */
public final class ReportCodec {
  private static final int VERSION = 1;
  private static final int OF_ONE_KEY = 2;

  private ReportCodec() {}

  public static byte[] encode(RegionReport report) {
    ByteWriter out = new ByteWriter(192).u8(report.size().oneKey() ? OF_ONE_KEY : VERSION);
    write(report.region(), out);
    out.u64(report.leader().peer()).u64(report.leader().term());
    out.varint(report.size().bytes()).varint(report.size().keys());
    RegionFlow flow = report.flow();
    write(flow.read(), out);
    write(flow.write(), out);
    out.varint(flow.intervalMillis()).u8(flow.buckets().size());
    for (LoadBucket bucket : flow.buckets()) out.sized(bucket.start().array()).varint(bucket.load());
    write(report.health().down(), out);
    write(report.health().pending(), out);
    if (flow.busyMillis() > 0) out.varint(flow.busyMillis());
    return out.toByteArray();
  }

  private static void write(Traffic traffic, ByteWriter out) { out.varint(traffic.queries()).varint(traffic.bytes()); }

  private static void write(List<Long> peers, ByteWriter out) {
    out.u8(peers.size());
    for (long peer : peers) out.u64(peer);
  }

  public static void write(RegionDescriptor region, ByteWriter out) {
    out.u64(region.id()).sized(region.start().array()).sized(region.end().array());
    out.u64(region.epoch().version()).u64(region.epoch().confVersion()).u8(region.peers().size());
    for (RegionPeer peer : region.peers().list()) out.u64(peer.id()).u64(peer.store()).u8(peer.role().code());
  }

  public static RegionReport regionReport(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    boolean oneKey = bytes.length > 0 && bytes[0] == OF_ONE_KEY;
    in.expectVersion(oneKey ? OF_ONE_KEY : VERSION, "region report");
    try {
      RegionReport report = new RegionReport(descriptor(in), new Leadership(in.u64(), in.u64()),
          new RegionSize(in.varint(), in.varint(), oneKey),
          new RegionFlow(traffic(in), traffic(in), in.varint(), buckets(in)), new PeerHealth(peers(in), peers(in)));
      if (in.remaining() > 0) report = report.with(busy(report.flow(), in.varint()));
      in.expectEnd();
      return report;
    } catch (IllegalArgumentException notAReport) {
      throw new MalformedBytes(notAReport.getMessage());
    }
  }

  private static RegionFlow busy(RegionFlow flow, long millis) {
    if (millis == 0) throw new MalformedBytes("a busy time of 0 is left out");
    return new RegionFlow(flow.read(), flow.write(), flow.intervalMillis(), flow.buckets(), millis);
  }

  public static RegionDescriptor descriptor(ByteReader in) {
    try {
      return new RegionDescriptor(in.u64(), Bytes.of(in.sized()), Bytes.of(in.sized()),
          new RegionEpoch(in.u64(), in.u64()), regionPeers(in));
    } catch (IllegalArgumentException notARegion) {
      throw new MalformedBytes(notARegion.getMessage());
    }
  }

  private static RegionPeers regionPeers(ByteReader in) {
    int count = limited(in.u8(), Membership.PEERS_MAX, "peers");
    return new RegionPeers(in.list(count, _ -> new RegionPeer(in.u64(), in.u64(), role(in.u8()))));
  }

  private static Traffic traffic(ByteReader in) { return new Traffic(in.varint(), in.varint()); }

  private static List<LoadBucket> buckets(ByteReader in) {
    int count = limited(in.u8(), RegionFlow.BUCKETS_MAX, "buckets");
    return in.list(count, _ -> new LoadBucket(Bytes.of(in.sized()), in.varint()));
  }

  private static List<Long> peers(ByteReader in) {
    return in.list(limited(in.u8(), Membership.PEERS_MAX, "peers"), ByteReader::u64);
  }

  private static int limited(int count, int most, String what) {
    if (count > most) throw new MalformedBytes(count + " " + what);
    return count;
  }

  private static PeerRole role(int code) {
    for (PeerRole role : PeerRole.values()) if (role.code() == code) return role;
    throw new MalformedBytes("role " + code + " of a peer");
  }

  public static byte[] encode(StoreReport report) {
    StoreReport.Disk disk = report.disk();
    ByteWriter out = new ByteWriter().u8(VERSION).u64(report.store());
    out.varint(disk.capacity()).varint(disk.used()).varint(disk.available());
    out.varint(report.regions()).varint(report.leaders());
    StoreReport.Condition condition = report.condition();
    out.u8(condition.slowScore()).varint(condition.busySnapshots());
    StoreUsage usage = condition.usage();
    boolean hasUsage = !usage.equals(StoreUsage.NONE);
    if (condition.loops() > 1 || hasUsage) out.varint(condition.loops());
    if (hasUsage)
      write(usage.misses(),
          out.varint(usage.loopsPermille()).varint(usage.workersPermille()).varint(usage.cachePermille()));
    return out.toByteArray();
  }

  public static StoreReport storeReport(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "store report");
    try {
      StoreReport report = new StoreReport(in.u64(), new StoreReport.Disk(in.varint(), in.varint(), in.varint()),
          number(in), number(in), condition(in));
      in.expectEnd();
      return report;
    } catch (IllegalArgumentException notAReport) {
      throw new MalformedBytes(notAReport.getMessage());
    }
  }

  private static StoreReport.Condition condition(ByteReader in) {
    return new StoreReport.Condition(in.u8(), number(in), in.remaining() > 0 ? number(in) : 1,
        in.remaining() > 0 ? new StoreUsage(number(in), number(in), number(in), traffic(in)) : StoreUsage.NONE);
  }

  private static int number(ByteReader in) {
    long value = in.varint();
    if (value < 0 || value > Integer.MAX_VALUE) throw new MalformedBytes("a count of " + value);
    return (int) value;
  }
}
