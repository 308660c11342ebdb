package io.vertikv.placement.tso;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.ClusterStateCodec;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.ids.IdWindow;
import io.vertikv.placement.lease.StoredLeases;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.entry.EntryBytes;
import java.util.List;

/**
 * How far a replica of the placement group has come, and its state there. Immutable: the apply thread and the loop each
 * have their own, and come to the same.
 *
 * <pre>
 * META p | 01      version u8 = 5 | {@link StoredLeases} | the rest in version 3 or 4; once there is a record of leases
 *                  version u8 = 4 | as 3, with the {@link Timeline} before the cluster; once that has a branch
 *                  version u8 = 3 | applied index u64 | term u64 | limit ms u64 | cluster, in {@link ClusterStateCodec}'s bytes
 *                  version u8 = 2 | applied index u64 | term u64 | limit ms u64 | ids ({@link IdWindow})     still read
 *                  version u8 = 1 | applied index u64 | term u64 | limit ms u64                              still read
 * </pre>
 */
public record PlacementState(long index, long term, long limitMillis, ClusterState cluster, Timeline timeline,
    StoredLeases leases) {
  static final byte[] KEY = {'p', 1};
  /**
   * Founders have a record from the beginning ({@link #found}). One of an earlier version may have none yet, and its log begins with
   * schedulers that nobody has switched on.
   */
  private static final PlacementState NOTHING = new PlacementState(0, 0, 0, ClusterState.PAUSED);
  private static final int VERSION_OF_LEASES = 5;
  private static final int VERSION_OF_TIMELINES = 4;
  private static final int VERSION = 3;
  private static final int VERSION_OF_IDS = 2;
  private static final int VERSION_OF_LIMITS = 1;

  /** A state without a timeline. */
  PlacementState(long index, long term, long limitMillis, ClusterState cluster) {
    this(index, term, limitMillis, cluster, Timeline.NONE);
  }

  /** A state without a record of leases. */
  PlacementState(long index, long term, long limitMillis, ClusterState cluster, Timeline timeline) {
    this(index, term, limitMillis, cluster, timeline, StoredLeases.NONE);
  }

  /** Hears what became of commands, in the order of the log. */
  @FunctionalInterface
  interface Results {
    Results UNHEARD = (index, term, result) -> {};

    void decided(long index, long term, CommandResult result);
  }

  /** What the engine holds; blocks. */
  public static PlacementState read(EngineReader engine, ReadTier tier) {
    byte[] bytes = engine.get(Family.META, KEY, tier);
    return bytes == null ? NOTHING : decode(bytes);
  }

  /** Before the first start of a founder, the same at all of them. */
  public static void found(ClusterState cluster, EngineBatch batch) {
    batch.put(Family.META, KEY, encode(new PlacementState(0, 0, 0, cluster)));
  }

  /** Before the start of a node that is a cluster by itself: see {@link ClusterState#alone}. */
  public static void alone(EngineReader engine, EngineBatch batch) {
    PlacementState found = read(engine, ReadTier.DISK);
    ClusterState alone = found.cluster.alone();
    if (alone.equals(found.cluster)) return;
    batch.put(Family.META, KEY, encode(found.with(alone)));
  }

  /**
   * For a replica that does not run, after those were lost who may have given out ids that it knows nothing of: the next id is so much
   * higher. Entries only ever add, so replicas that are not equally far still come to the same.
   */
  public static void skipIds(EngineReader engine, long count, EngineBatch batch) {
    PlacementState found = read(engine, ReadTier.DISK);
    IdWindow ids = new IdWindow(found.ids().nextId() + count, found.ids().grants());
    batch.put(Family.META, KEY, encode(found.with(found.cluster.with(ids))));
  }

  private PlacementState with(ClusterState next) {
    return new PlacementState(index, term, limitMillis, next, timeline, leases);
  }

  IdWindow ids() { return cluster.ids(); }

  PlacementState after(List<LogEntry> entries, Results results) {
    PlacementState state = this;
    for (int i = 0; i < entries.size(); i++) state = state.after(entries.get(i), results);
    return state;
  }

  private PlacementState after(LogEntry entry, Results results) {
    if (entry.kind() != EntryKind.COMMAND) return at(entry, limitMillis, cluster);
    return switch (PlacementEntry.decode(((EntryBytes) entry.payload()).bytes().array())) {
      case PlacementEntry.Limit limit -> at(entry, Math.max(limitMillis, limit.limitMillis()), cluster);
      case PlacementEntry.NewId wish -> at(entry, limitMillis, cluster.with(ids().with(wish.key())));
      case PlacementEntry.Cluster change -> {
        ClusterState.Applied applied = cluster.apply(change.command());
        results.decided(entry.index(), entry.term(), applied.result());
        yield at(entry, limitMillis, applied.state());
      }
      case PlacementEntry.NewBranch(long id, long startTs) ->
        at(entry, timeline.withBranch(id, startTs, Timestamps.of(limitMillis, 0)));
      case PlacementEntry.Reached reached -> at(entry, timeline.with(reached.timestamps()));
      case PlacementEntry.Leases(StoredLeases next) ->
        new PlacementState(entry.index(), entry.term(), limitMillis, cluster, timeline, next);
    };
  }

  private PlacementState at(LogEntry entry, long limitMillis, ClusterState cluster) {
    return new PlacementState(entry.index(), entry.term(), limitMillis, cluster, timeline, leases);
  }

  private PlacementState at(LogEntry entry, Timeline next) {
    return new PlacementState(entry.index(), entry.term(), limitMillis, cluster, next, leases);
  }

  static byte[] encode(PlacementState state) {
    byte[] cluster = ClusterStateCodec.encode(state.cluster);
    ByteWriter out = new ByteWriter(32 + cluster.length);
    if (state.leases.exists()) state.leases.writeTo(out.u8(VERSION_OF_LEASES));
    out.u8(state.timeline.isEmpty() ? VERSION : VERSION_OF_TIMELINES).u64(state.index).u64(state.term)
        .u64(state.limitMillis);
    if (!state.timeline.isEmpty()) state.timeline.writeTo(out);
    return out.raw(cluster).toByteArray();
  }

  static PlacementState decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int version = in.u8();
    StoredLeases leases = StoredLeases.NONE;
    if (version == VERSION_OF_LEASES) {
      leases = StoredLeases.readFrom(in);
      version = in.u8();
    }
    long index = in.u64();
    long term = in.u64();
    long limitMillis = in.u64();
    Timeline timeline = version == VERSION_OF_TIMELINES ? Timeline.readFrom(in) : Timeline.NONE;
    PlacementState state = new PlacementState(index, term, limitMillis, cluster(version, in), timeline, leases);
    in.expectEnd();
    return state;
  }

  private static ClusterState cluster(int version, ByteReader in) {
    return switch (version) {
      case VERSION, VERSION_OF_TIMELINES -> ClusterStateCodec.decode(in.rest());
      case VERSION_OF_IDS -> ClusterState.PAUSED.with(IdWindow.read(in));
      case VERSION_OF_LIMITS -> ClusterState.PAUSED;
      default -> throw new MalformedBytes("placement state of version " + version);
    };
  }
}
