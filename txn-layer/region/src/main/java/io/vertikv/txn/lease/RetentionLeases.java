package io.vertikv.txn.lease;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A list of leases: those of the cluster's {@link LeaseRecord}, or a region's own. Below cluster version 25 each region has all leases in its
 * replicated state, and hands them on when it splits. Immutable.
 *
 * <pre>
 * count varint | (name sized | kinds u8 | from ts u64 | ms varint | until ms u64)*
 * </pre>
 */
public record RetentionLeases(List<RetentionLease> all) {
  public static final RetentionLeases NONE = new RetentionLeases(List.of());

  /** The most leases that a cluster can have. */
  public static final int COUNT_MAX = 64;

  public boolean isEmpty() { return all.isEmpty(); }

  /** Without those that have lapsed by then. */
  public RetentionLeases at(long clockMillis) {
    if (all.isEmpty() || all.stream().allMatch(lease -> lease.untilMillis() > clockMillis)) return this;
    return new RetentionLeases(all.stream().filter(lease -> lease.untilMillis() > clockMillis).toList());
  }

  public boolean keep(RetentionLease.Kind kind) {
    return !all.isEmpty() && keptFrom(kind) != Long.MAX_VALUE;
  }

  /** A bit for each kind that some lease keeps; see {@link RetentionLease.Kind#isIn}. */
  public int kindBits() {
    int bits = 0;
    for (RetentionLease lease : all) bits |= lease.kindBits();
    return bits;
  }

  /** The oldest timestamp that anybody wants; Long.MAX_VALUE: nobody wants any. */
  public long keptFrom(RetentionLease.Kind kind) {
    long from = Long.MAX_VALUE;
    for (int i = 0; i < all.size(); i++)
      if (all.get(i).kinds().contains(kind)) from = Math.min(from, all.get(i).fromTs());
    return from;
  }

  /**
   * The same for the snapshots that are leased at this time. Readers of a lease that {@linkplain RetentionLease#outlastsDeletions outlasts
   * deletions} ignore the floors, so only a log entry may end it, and not a node's clock.
   */
  public long snapshotsFrom(long nowMillis) {
    long from = Long.MAX_VALUE;
    for (int i = 0; i < all.size(); i++) {
      RetentionLease lease = all.get(i);
      boolean holds = lease.untilMillis() > nowMillis || lease.outlastsDeletions();
      if (holds && lease.kinds().contains(RetentionLease.Kind.SNAPSHOT)) from = Math.min(from, lease.fromTs());
    }
    return from;
  }

  /** True if any lease outlasts deletions: all others have lapsed at the greatest time. */
  public boolean outlastDeletions() {
    return snapshotsFrom(Long.MAX_VALUE) != Long.MAX_VALUE;
  }

  public Optional<RetentionLease> find(Bytes name) {
    return all.stream().filter(lease -> lease.name().equals(name)).findFirst();
  }

  /** In place of its namesake. */
  public RetentionLeases with(RetentionLease lease) {
    return new RetentionLeases(Stream.concat(without(lease.name()).all.stream(), Stream.of(lease)).toList());
  }

  /** Of a region and its right neighbour together. Commands on leases go from left to right, so of two namesakes the left one is newer. */
  public RetentionLeases with(RetentionLeases right) {
    return new RetentionLeases(
        Stream.concat(all.stream(), right.all.stream().filter(lease -> find(lease.name()).isEmpty())).toList());
  }

  public RetentionLeases without(Bytes name) {
    return new RetentionLeases(all.stream().filter(lease -> !lease.name().equals(name)).toList());
  }

  public void writeTo(ByteWriter out) {
    out.varint(all.size());
    all.forEach(lease -> lease.writeTo(out));
  }

  public static RetentionLeases readFrom(ByteReader in) {
    List<RetentionLease> all = new ArrayList<>();
    for (long left = in.varint(); left > 0; left--) all.add(RetentionLease.readFrom(in));
    return new RetentionLeases(List.copyOf(all));
  }
}
