package io.vertikv.store.health;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;

/**
 * The bytes of a probe and its answer.
 *
 * <pre>
 * request  kind u8 = PROBE
 * answer   version u8 = 1 | system ms u64 | cluster ms u64 | confirmed u8 | stalled s u32 | timestamp wait s u32
 *          | sync ms u32 | lag ms u32 | slow u8 | leaders u32 | count u32 | (store u64 | round trip µs u32)*
 * </pre>
 */
final class ProbeWire {
  private static final int VERSION = 1;

  private ProbeWire() {}

  static byte[] request() { return new byte[]{(byte) RequestKind.PROBE.code()}; }

  static byte[] encode(ProbedStatus status) {
    ProbedStatus.Clocks clocks = status.clocks();
    ProbedStatus.Pace pace = status.pace();
    ByteWriter out = new ByteWriter().u8(VERSION);
    out.u64(clocks.systemMillis()).u64(clocks.clusterMillis()).u8(clocks.confirmed() ? 1 : 0);
    out.u32(pace.stalledSeconds()).u32(pace.timestampWaitSeconds()).u32(pace.syncMillis()).u32(pace.lagMillis());
    out.u8(pace.slow() ? 1 : 0);
    out.u32(status.leaders());
    status.roundTrips().write(out);
    return out.toByteArray();
  }

  /** @throws MalformedBytes if it is no answer to a probe */
  static ProbedStatus decode(byte[] answer) {
    ByteReader in = new ByteReader(answer);
    in.expectVersion(VERSION, "a store's status");
    ProbedStatus.Clocks clocks = new ProbedStatus.Clocks(in.u64(), in.u64(), in.u8() != 0);
    ProbedStatus.Pace pace = new ProbedStatus.Pace(in.u32(), in.u32(), in.u32(), in.u32(), in.u8() != 0);
    int leaders = in.u32();
    RoundTrips roundTrips = RoundTrips.read(in);
    in.expectEnd();
    return new ProbedStatus(clocks, pace, leaders, roundTrips);
  }
}
