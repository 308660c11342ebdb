package io.vertikv.store.health;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;

/**
 * The bytes of a probe and its answer.
 *
 * <pre>
 * request  kind u8 = PROBE | perhaps the digest of the round trips that the sender has from this store u64
 * answer   version u8 = 1 | system ms u64 | cluster ms u64 | confirmed u8 | stalled s u32 | timestamp wait s u32
 *          | sync ms u32 | lag ms u32 | slow u8 | leaders u32 | count u32 | (store u64 | round trip µs u32)*
 *          version u8 = 2 | the same up to leaders: the round trips are those of the digest
 *          version u8 = 3 or 4 | as 1 or 2, with the pressure in percent u8 after slow; only if that is not 0
 *          version u8 = 5 to 8 | as 1 to 4, with a reading of the monotonic clock u64 after confirmed
 * </pre>
 */
final class ProbeWire {
  private static final int VERSION = 1;
  private static final int SHORT_VERSION = 2;
  /** Is added to either version. */
  private static final int WITH_PRESSURE = 2;
  /** Is added to any of those four versions. */
  private static final int WITH_MONOTONIC = 4;

  private ProbeWire() {}

  /** @param known the store's round trips, which the answer need not repeat; null: none */
  static byte[] request(RoundTrips known) {
    ByteWriter out = new ByteWriter().u8(RequestKind.PROBE.code());
    return (known == null ? out : out.u64(known.digest())).toByteArray();
  }

  static byte[] answer(byte[] request, ProbedStatus status) {
    boolean isShort = request.length == 1 + Long.BYTES
        && new ByteReader(request, 1, Long.BYTES).u64() == status.roundTrips().digest();
    ProbedStatus.Clocks clocks = status.clocks();
    ProbedStatus.Pace pace = status.pace();
    boolean hasPressure = pace.pressurePercent() > 0;
    boolean hasMonotonic = clocks.monotonicMillis() != 0;
    ByteWriter out = new ByteWriter().u8(version(isShort, hasPressure, hasMonotonic));
    out.u64(clocks.systemMillis()).u64(clocks.clusterMillis()).u8(clocks.confirmed() ? 1 : 0);
    if (hasMonotonic) out.u64(clocks.monotonicMillis());
    out.u32(pace.stalledSeconds()).u32(pace.timestampWaitSeconds()).u32(pace.syncMillis()).u32(pace.lagMillis());
    out.u8(pace.slow() ? 1 : 0);
    if (hasPressure) out.u8(pace.pressurePercent());
    out.u32(status.leaders());
    if (!isShort) status.roundTrips().write(out);
    return out.toByteArray();
  }

  private static int version(boolean isShort, boolean hasPressure, boolean hasMonotonic) {
    return (isShort ? SHORT_VERSION : VERSION) + (hasPressure ? WITH_PRESSURE : 0)
        + (hasMonotonic ? WITH_MONOTONIC : 0);
  }

  /**
   * @param known as given to {@link #request}
   * @throws MalformedBytes if it is no answer to that probe
   */
  static ProbedStatus decode(byte[] answer, RoundTrips known) {
    ByteReader in = new ByteReader(answer);
    int version = answer.length > 0 ? answer[0] : VERSION;
    boolean hasMonotonic = version > SHORT_VERSION + WITH_PRESSURE;
    boolean hasPressure = version > version(true, false, hasMonotonic);
    boolean isShort = known != null && version == version(true, hasPressure, hasMonotonic);
    in.expectVersion(version(isShort, hasPressure, hasMonotonic), "a store's status");
    ProbedStatus.Clocks clocks = new ProbedStatus.Clocks(in.u64(), in.u64(), in.u8() != 0, hasMonotonic ? in.u64() : 0);
    ProbedStatus.Pace pace = new ProbedStatus.Pace(in.u32(), in.u32(), in.u32(), in.u32(), in.u8() != 0,
        hasPressure ? in.u8() : 0);
    int leaders = in.u32();
    RoundTrips roundTrips = isShort ? known : RoundTrips.read(in);
    in.expectEnd();
    return new ProbedStatus(clocks, pace, leaders, roundTrips);
  }
}
