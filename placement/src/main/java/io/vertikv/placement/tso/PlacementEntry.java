package io.vertikv.placement.tso;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterCommandCodec;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.placement.lease.StoredLeases;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;

/**
 * What the placement group replicates.
 *
 * <pre>
 * version u8 = 2 | kind u8 | ...
 *   1 LIMIT   limit ms u64
 *   2 NEW_ID  key 16 bytes
 *   3 CLUSTER command sized, in {@link ClusterCommandCodec}'s bytes
 *   4 BRANCH  id u64 | start ts u64
 *   5 REACHED count varint | ts u64*
 *   6 LEASES  {@link StoredLeases}
 * version u8 = 1 | limit ms u64          written before there were ids, still read
 * </pre>
 */
sealed interface PlacementEntry {
  int VERSION = 2;
  int VERSION_OF_LIMITS = 1;
  int LIMIT = 1;
  int NEW_ID = 2;
  int CLUSTER = 3;
  int BRANCH = 4;
  int REACHED = 5;
  int LEASES = 6;

  /** Timestamps below this may be given out. */
  record Limit(long limitMillis) implements PlacementEntry {}

  /** The next id is for this key, unless it has one. */
  record NewId(RequestKey key) implements PlacementEntry {}

  /** The cluster's record changes. */
  record Cluster(ClusterCommand command) implements PlacementEntry {}

  /** A branch of the timeline begins. */
  record NewBranch(long id, long startTs) implements PlacementEntry {}

  /** A consumer of the change feed will get these positions. */
  record Reached(List<Long> timestamps) implements PlacementEntry {}

  /** The record of retention leases is replaced. */
  record Leases(StoredLeases record) implements PlacementEntry {}

  static byte[] encode(PlacementEntry entry) {
    ByteWriter out = new ByteWriter().u8(VERSION);
    switch (entry) {
      case Limit limit -> out.u8(LIMIT).u64(limit.limitMillis());
      case NewId wish -> wish.key().write(out.u8(NEW_ID));
      case Cluster change -> out.u8(CLUSTER).sized(ClusterCommandCodec.encode(change.command()));
      case NewBranch branch -> out.u8(BRANCH).u64(branch.id()).u64(branch.startTs());
      case Leases leases -> leases.record().writeTo(out.u8(LEASES));
      case Reached reached -> {
        out.u8(REACHED).varint(reached.timestamps().size());
        for (long ts : reached.timestamps()) out.u64(ts);
      }
    }
    return out.toByteArray();
  }

  static PlacementEntry decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int version = in.u8();
    PlacementEntry entry = switch (version) {
      case VERSION_OF_LIMITS -> new Limit(in.u64());
      case VERSION -> ofKind(in.u8(), in);
      default -> throw new MalformedBytes("placement entry of version " + version);
    };
    in.expectEnd();
    return entry;
  }

  private static PlacementEntry ofKind(int kind, ByteReader in) {
    return switch (kind) {
      case LIMIT -> new Limit(in.u64());
      case NEW_ID -> new NewId(RequestKey.read(in));
      case CLUSTER -> new Cluster(ClusterCommandCodec.decode(in.sized()));
      case BRANCH -> new NewBranch(in.u64(), in.u64());
      case REACHED -> new Reached(in.list(in.count(), ByteReader::u64));
      case LEASES -> new Leases(StoredLeases.readFrom(in));
      default -> throw new MalformedBytes("placement entry of kind " + kind);
    };
  }
}
