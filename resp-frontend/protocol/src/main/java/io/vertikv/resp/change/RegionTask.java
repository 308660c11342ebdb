package io.vertikv.resp.change;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * What is asked of one region's leader, by commands that go through all regions. Each may be done twice.
 *
 * <pre>
 * kind u8 | body
 * 1 grant    lease, whose time counts from there
 * 2 renew    name sized | ts u64
 * 3 drop     name sized
 * 4 list
 * 6 scan     {@link SnapshotCursor}
 * 7 count    databases u16 ({@link KeyCounts})
 * 8 changes  after ts u64 | commits varint | bytes varint; a large commit is left out
 * 9 measure  ts u64 ({@link CommitTask})
 * 10 page    {@link CommitCursor} | bytes varint
 * 11 map
 * 12 kept    {@link SnapshotCursor} | lease sized | count varint | stored database u16*
 * 13 verify  databases u16 ({@link CounterTask})
 * 14 correct count varint | (counter varint | delta i64)*
 * 15 feed    after ts u64 | {@link KeyShare} | {@link FeedPage.Limits}
 * 16, 17     as 9 and 10, and then {@link KeyShare}
 * 18 seal    ({@link LeaseTask})
 * 19 announce {@link LeaseNotice}
 * </pre>
 */
public sealed interface RegionTask
    permits LeaseTask, RegionTask.Grant, RegionTask.Renew, RegionTask.Drop, RegionTask.ListLeases,
    RegionTask.ReadChanges, RegionTask.Scan, RegionTask.ReadDatabases, RegionTask.ScanKept, KeyCounts, CommitTask,
    CounterTask, RegionTask.ReadPage {
  CommandError NAME_TAKEN = new CommandError("BUSYLEASE there is a lease of this name");
  CommandError TOO_MANY_LEASES = new CommandError(
      "ERR there are " + RetentionLeases.COUNT_MAX + " leases, which is the limit");
  /** The first region's answer to a command on its own leases, which the node then sends to the cluster's record. */
  CommandError SEALED = new CommandError(ErrorKind.TRY_AGAIN, "the leases have moved to the cluster's record");
  CommandError NO_LEASE = new CommandError(ErrorKind.NO_LEASE,
      "there is no such lease: it was dropped, has lapsed, or exceeded disk.lease-max");

  default boolean writes() { return false; }

  /** True: it is answered with BUSY, like other commands of clients, while a script takes too long. */
  default boolean isOfClient() {
    return false;
  }

  /**
   * @param from where the walk has come to. After a merge that lies inside the region, and the keys before it were visited.
   * @throws CommandError it is refused
   */
  RespReply run(Tx tx, byte[] from);

  void writeTo(ByteWriter out);

  static RegionTask readFrom(ByteReader in) {
    int kind = in.u8();
    return switch (kind) {
      case 1 -> new Grant(RetentionLease.readFrom(in));
      case 2 -> new Renew(Bytes.of(in.sized()), in.u64());
      case 3 -> new Drop(Bytes.of(in.sized()));
      case 4 -> new ListLeases();
      case 8 -> new ReadChanges(in.u64(), in.varint(), in.varint());
      case 6 -> new Scan(SnapshotCursor.readFrom(in));
      case 7 -> new KeyCounts(in.u16());
      case 9 -> new CommitTask.Measure(in.u64(), KeyShare.ALL);
      case 10 -> new CommitTask.Page(CommitCursor.readFrom(in), in.varint(), KeyShare.ALL);
      case 11 -> new ReadDatabases();
      case 12 -> ScanKept.readFrom(in);
      case 13 -> new CounterTask.Verify(in.u16());
      case 14 -> CounterTask.Correct.readFrom(in);
      case 15 -> new ReadPage(in.u64(), KeyShare.readFrom(in), FeedPage.Limits.readFrom(in));
      case 16 -> new CommitTask.Measure(in.u64(), KeyShare.readFrom(in));
      case 17 -> new CommitTask.Page(CommitCursor.readFrom(in), in.varint(), KeyShare.readFrom(in));
      case 18 -> new LeaseTask.Seal();
      case 19 -> new LeaseTask.Announce(LeaseNotice.readFrom(in));
      default -> throw new MalformedBytes("a task of unknown kind " + kind);
    };
  }

  /** True if the region has nothing to do for a command that passed the first region before that was sealed: the record has its effect. */
  private static boolean isLeftToRecord(Tx tx, byte[] from) {
    if (!LeaderDuties.of(tx).leasesAreSealed()) return false;
    if (from.length == 0) throw SEALED;
    return true;
  }

  /** The first region says whether the name is taken; others may have what is left of a lease that was dropped in part. */
  record Grant(RetentionLease lease) implements RegionTask {
    @Override
    public boolean writes() { return true; }

    @Override
    public RespReply run(Tx tx, byte[] from) {
      LeaseTask.requireLastingData(tx);
      RetentionLeases leases = tx.region().leases();
      if (isLeftToRecord(tx, from)) return RespReply.OK;
      if (from.length == 0) {
        if (leases.find(lease.name()).filter(other -> other.fromTs() != lease.fromTs()).isPresent())
          throw NAME_TAKEN;
        if (leases.all().size() >= RetentionLeases.COUNT_MAX) throw TOO_MANY_LEASES;
      }
      LeaderDuties.of(tx).retain(leases.with(lease.renewed(0, tx.nowMillis())));
      return RespReply.OK;
    }

    @Override
    public void writeTo(ByteWriter out) { lease.writeTo(out.u8(1)); }
  }

  record Renew(Bytes name, long ts) implements RegionTask {
    @Override
    public boolean writes() { return true; }

    @Override
    public RespReply run(Tx tx, byte[] from) {
      RetentionLeases leases = tx.region().leases();
      if (isLeftToRecord(tx, from)) return RespReply.OK;
      LeaderDuties.of(tx)
          .retain(leases.with(leases.find(name).orElseThrow(() -> NO_LEASE).renewed(ts, tx.nowMillis())));
      return RespReply.OK;
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(2).sized(name.array()).u64(ts); }
  }

  /** Answers whether there was one. */
  record Drop(Bytes name) implements RegionTask {
    @Override
    public boolean writes() { return true; }

    @Override
    public RespReply run(Tx tx, byte[] from) {
      RetentionLeases leases = tx.region().leases();
      if (isLeftToRecord(tx, from) || leases.find(name).isEmpty()) return RespReply.integer(0);
      LeaderDuties.of(tx).retain(leases.without(name));
      return RespReply.integer(1);
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(3).sized(name.array()); }
  }

  record ListLeases() implements RegionTask {
    /** The field that RETENTION LIST adds to a lease which some regions lack. */
    public static final String MISSING = "missing-in-regions";

    @Override
    public RespReply run(Tx tx, byte[] from) {
      return replyOf(tx.region().leases(), tx.nowMillis());
    }

    /** The reply of RETENTION LIST. */
    public static RespReply replyOf(RetentionLeases leases, long nowMillis) {
      return RespReply.array(
          leases.all().stream().filter(lease -> !lease.isUnknown()).map(lease -> shown(lease, nowMillis)).toList());
    }

    private static RespReply shown(RetentionLease lease, long nowMillis) {
      List<RespReply> kinds = lease.kinds().stream().map(kind -> RespReply.bulk(kind.name().toLowerCase(Locale.ROOT)))
          .toList();
      return RespReply
          .map(List.of(RespReply.bulk("name"), RespReply.bulk(lease.name().array()), RespReply.bulk("keeps"),
              RespReply.array(kinds), RespReply.bulk("from"), RespReply.integer(lease.fromTs()), RespReply.bulk("ttl"),
              RespReply.integer(Math.ceilDiv(Math.min(lease.untilMillis() - nowMillis, lease.millis()), 1000))));
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(4); }
  }

  /**
   * As of a timestamp. Answers timestamp and record in turn, oldest first. Where there are too many, a timestamp alone ends them: the first that is
   * left out.
   * The reader can use {@link CommitTask}s, so even the first commit is left out if it exceeds the bytes
   */
  record ReadChanges(long afterTs, long commitsMax, long bytesMax) implements RegionTask {

    @Override
    public RespReply run(Tx tx, byte[] from) {
      List<RespReply> found = new ArrayList<>();
      try (Cursor log = tx.region().changes(ChangePosition.before(from), afterTs)) {
        int commitAt = 0;
        for (long bytes = 0, commitBytes = 0, commits = 0, lastTs = 0; log.next();) {
          long ts = new ByteReader(log.key()).u64();
          if (ts != lastTs) {
            lastTs = ts;
            commitAt = found.size();
            commitBytes = 0;
            if (commits++ >= commitsMax || bytes >= bytesMax) return endBefore(ts, found);
          }
          byte[] record = log.value();
          bytes += record.length;
          commitBytes += record.length;
          if (commitBytes > bytesMax) return endBefore(ts, new ArrayList<>(found.subList(0, commitAt)));
          Collections.addAll(found, RespReply.integer(ts), RespReply.bulk(record));
        }
      }
      return RespReply.array(found);
    }

    private static RespReply endBefore(long ts, List<RespReply> found) {
      found.add(RespReply.integer(ts));
      return RespReply.array(found);
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(8).u64(afterTs).varint(commitsMax).varint(bytesMax); }
  }

  /** As of a timestamp: an encoded {@link FeedPage}. It replaces {@link ReadChanges} from cluster version 25 on. */
  record ReadPage(long afterTs, KeyShare share, FeedPage.Limits limits) implements RegionTask {
    /** The cursor ends at the timestamp of the read, so the page needs no end of its own. */
    private static final long NO_END = Long.MAX_VALUE - 1;

    @Override
    public RespReply run(Tx tx, byte[] from) {
      FeedPage page = new FeedPage(NO_END, limits);
      LogMerge.Source logs = ts -> tx.region().changes(ChangePosition.before(from), ts);
      LogMerge.fill(page, List.of(logs), afterTs, share);
      return RespReply.bulk(page.writeTo(new ByteWriter()).finish());
    }

    @Override
    public void writeTo(ByteWriter out) { limits.writeTo(share.writeTo(out.u8(15).u64(afterTs))); }
  }

  /** As of a timestamp: a {@link SnapshotPage}. */
  record Scan(SnapshotCursor cursor) implements RegionTask {
    @Override
    public RespReply run(Tx tx, byte[] from) {
      return RespReply.array(SnapshotPage.read(tx, cursor, RedisChanges.storedDatabases(tx.region().settings())));
    }

    @Override
    public void writeTo(ByteWriter out) { cursor.writeTo(out.u8(6)); }
  }

  /** As of a timestamp: the stored database behind each number, as far as SWAPDB has changed any. */
  record ReadDatabases() implements RegionTask {
    @Override
    public RespReply run(Tx tx, byte[] from) {
      // A region has only its newest settings. They hold for the timestamp if its Redis keys can still be read then.
      tx.get(from);
      return RespReply.array(
          IntStream.of(RedisChanges.storedDatabases(tx.region().settings())).mapToObj(RespReply::integer).toList());
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(11); }
  }

  /**
   * As of a timestamp: a {@link SnapshotPage} without the ranges that were deleted since, and whether any may be missing.
   *
   * @param databases of {@link ReadDatabases}; the region forgets them at the next SWAPDB
   */
  record ScanKept(SnapshotCursor cursor, Bytes lease, List<Integer> databases) implements RegionTask {
    private static ScanKept readFrom(ByteReader in) {
      ScanKept scan = new ScanKept(SnapshotCursor.readFrom(in), Bytes.of(in.sized()), new ArrayList<>());
      for (long left = in.varint(); left > 0; left--) scan.databases.add(in.u16());
      return scan;
    }

    @Override
    public RespReply run(Tx tx, byte[] from) {
      boolean partial = tx.region().ignoreDeletions(lease);
      List<RespReply> page = SnapshotPage.read(tx, cursor, databases.stream().mapToInt(Integer::intValue).toArray());
      return RespReply.array(page.getFirst(), page.getLast(), RespReply.integer(partial ? 1 : 0));
    }

    @Override
    public void writeTo(ByteWriter out) {
      cursor.writeTo(out.u8(12)).sized(lease.array()).varint(databases.size());
      for (int database : databases) out.u16(database);
    }
  }
}
