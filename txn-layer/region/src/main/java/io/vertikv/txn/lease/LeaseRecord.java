package io.vertikv.txn.lease;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.lease.StoredLeases;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The retention leases of the cluster, which the placement group replicates from cluster version 25 on. Immutable.
 *
 * <pre>
 * version u8 = 1 | changed ts u64 | generation u64 | count varint | (created ts u64 | {@link RetentionLease})* | count varint | command u64*
 * </pre>
 *
 * <p>Changes are numbered by timestamps and not by a counter, so the numbers also rise after the placement group has lost entries.
 *
 * @param changedTs    when the record was changed last; 0: there is no record, and the regions have their own leases
 * @param generation   when the newest lease was put on record
 * @param lastCommands the timestamps that identify the last commands that created or dropped a lease, so that none runs twice
 */
public record LeaseRecord(long changedTs, long generation, List<Registered> registered, List<Long> lastCommands) {
  public static final LeaseRecord NONE = new LeaseRecord(0, 0, List.of(), List.of());
  private static final int VERSION = 1;
  private static final int COMMANDS_MAX = 64;

  /** @param createdTs identifies the command that has created the lease, and so tells the lease from earlier ones of its name */
  public record Registered(long createdTs, RetentionLease lease) {}

  public LeaseRecord {
    registered = List.copyOf(registered);
    lastCommands = List.copyOf(lastCommands);
  }

  /** The first record, with the leases that the regions have had. */
  public static LeaseRecord adopting(RetentionLeases ofRegions, long ts) {
    return new LeaseRecord(ts, ts,
        ofRegions.all().stream().map(lease -> new Registered(lease.fromTs(), lease)).toList(),
        List.of());
  }

  public boolean exists() { return changedTs != 0; }

  public RetentionLeases leases() { return new RetentionLeases(registered.stream().map(Registered::lease).toList()); }

  /** The changes up to this timestamp are kept for no lease, and for none that is created later. */
  public long releasedTs() {
    return Math.min(changedTs, leases().keptFrom(RetentionLease.Kind.CHANGES));
  }

  public Optional<Registered> find(Bytes name) {
    return registered.stream().filter(each -> each.lease.name().equals(name)).findFirst();
  }

  /** With a new lease, whose first timestamp identifies its command. */
  public LeaseRecord created(RetentionLease lease, long ts) {
    return new LeaseRecord(ts, ts, with(new Registered(lease.fromTs(), lease)), commandsWith(lease.fromTs()));
  }

  public LeaseRecord renewed(Registered lease, long ts) {
    return new LeaseRecord(ts, generation, with(lease), lastCommands);
  }

  public LeaseRecord dropped(Bytes name, long command, long ts) {
    return new LeaseRecord(ts, generation, without(name).toList(), commandsWith(command));
  }

  /** Without the leases that have lapsed by this time; this record if none has. */
  public LeaseRecord lapsed(long nowMillis, long ts) {
    List<Registered> left = registered.stream().filter(each -> each.lease.untilMillis() > nowMillis).toList();
    return left.size() == registered.size() ? this : new LeaseRecord(ts, generation, left, lastCommands);
  }

  private Stream<Registered> without(Bytes name) {
    return registered.stream().filter(each -> !each.lease.name().equals(name));
  }

  private List<Registered> with(Registered lease) {
    return Stream.concat(without(lease.lease.name()), Stream.of(lease)).toList();
  }

  private List<Long> commandsWith(long command) {
    return Stream.concat(lastCommands.stream().skip(lastCommands.size() < COMMANDS_MAX ? 0 : 1), Stream.of(command))
        .toList();
  }

  public StoredLeases toStored() {
    ByteWriter out = new ByteWriter();
    writeTo(out);
    LeaseNotice notice = registered.isEmpty() ? LeaseNotice.NONE : new LeaseNotice(generation, leases().kindBits());
    return new StoredLeases(notice, out.toBytes());
  }

  public static LeaseRecord of(StoredLeases stored) {
    if (!stored.exists()) return NONE;
    ByteReader in = new ByteReader(stored.content().array());
    LeaseRecord record = readFrom(in);
    in.expectEnd();
    return record;
  }

  void writeTo(ByteWriter out) {
    out.u8(VERSION).u64(changedTs).u64(generation).varint(registered.size());
    for (Registered each : registered) each.lease.writeTo(out.u64(each.createdTs));
    out.varint(lastCommands.size());
    for (long command : lastCommands) out.u64(command);
  }

  static LeaseRecord readFrom(ByteReader in) {
    in.expectVersion(VERSION, "record of leases");
    return new LeaseRecord(in.u64(), in.u64(),
        in.list(in.count(), each -> new Registered(each.u64(), RetentionLease.readFrom(each))),
        in.list(in.count(), ByteReader::u64));
  }
}
