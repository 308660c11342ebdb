package io.vertikv.resp.change;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.lease.RetentionLeases;

/** What a region's leader does for the cluster's record of leases; only from cluster version 25. */
public sealed interface LeaseTask extends RegionTask {
  /**
   * Ends the changes of the first region's own leases, and answers with these. Below cluster version 25 every command on leases begins
   * at the first region, so its leases are the newest, and it refuses all later commands of nodes that do not know the version yet.
   */
  record Seal() implements LeaseTask {
    @Override
    public boolean writes() { return true; }

    @Override
    public RespReply run(Tx tx, byte[] from) {
      ByteWriter out = new ByteWriter();
      LeaderDuties.of(tx).sealLeases().writeTo(out);
      return RespReply.bulk(out.toByteArray());
    }

    /** The leases in a reply of this task. */
    public static RetentionLeases leasesOf(RespReply reply) {
      RespReply.Bulk bulk = (RespReply.Bulk) reply;
      return RetentionLeases.readFrom(new ByteReader(bulk.array(), bulk.offset(), bulk.length()));
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(18); }
  }

  /** Tells the leader's store of a new lease, unless the region's data is about to be erased. */
  record Announce(LeaseNotice notice) implements LeaseTask {
    @Override
    public RespReply run(Tx tx, byte[] from) {
      requireLastingData(tx);
      LeaderDuties.of(tx).announceLeases(notice);
      return RespReply.OK;
    }

    @Override
    public void writeTo(ByteWriter out) { notice.writeTo(out.u8(19)); }
  }

  /** A standby drops all leases before it erases its data, and the client's node may not know of the copy yet. */
  static void requireLastingData(Tx tx) {
    if (IncompleteCopy.of(tx.region().settings()) == IncompleteCopy.OF_PRIMARY)
      throw Errors.loading(IncompleteCopy.OF_PRIMARY);
  }
}
