package io.vertikv.placement.version;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;

/**
 * How far a store is, or shall be. Only asked of stores that have told a version: others do not know this kind of request.
 *
 * <pre>
 * request    kind u8 = CLUSTER_VERSION | version u8 = 1 | ready u16 | cluster u16      as it shall be
 * answer     version u8 = 1 | ready u16 | cluster u16                                  as it is, on its disk
 * </pre>
 *
 * A request for {@link #NONE} asks the placement leader for a bound on the cluster's version. Its answer has the version on record, which
 * its disk may lack. Any other store answers {@link #NONE}. Releases up to 1.1.0 answer as to any request.
 *
 * @param ready no program that does not understand this cluster version can open the store's data
 * @param cluster the cluster version that the store knows of
 */
record VersionPoint(int ready, int cluster) {
  /** Below the point of every store, so a request for it changes nothing in any release. */
  static final VersionPoint NONE = new VersionPoint(0, 0);
  private static final int VERSION = 1;

  boolean reaches(VersionPoint other) { return ready >= other.ready && cluster >= other.cluster; }

  byte[] request() { return write(new ByteWriter(6).u8(RequestKind.CLUSTER_VERSION.code())); }

  byte[] answer() { return write(new ByteWriter(5)); }

  private byte[] write(ByteWriter out) { return out.u8(VERSION).u16(ready).u16(cluster).toByteArray(); }

  /** Throws {@link MalformedBytes}. */
  static VersionPoint ofRequest(byte[] bytes) {
    return read(new ByteReader(bytes, 1, bytes.length - 1));
  }

  /** Throws {@link MalformedBytes}. */
  static VersionPoint ofAnswer(byte[] bytes) {
    return read(new ByteReader(bytes));
  }

  private static VersionPoint read(ByteReader in) {
    in.expectVersion(VERSION, "a point");
    VersionPoint point = new VersionPoint(in.u16(), in.u16());
    in.expectEnd();
    return point;
  }
}
