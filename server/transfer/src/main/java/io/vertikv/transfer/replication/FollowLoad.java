package io.vertikv.transfer.replication;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.WritePermit;
import java.io.Closeable;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The permit for a follower's writes that no checkpoint protects: a flush, a full copy, or a copy of single keys. It holds while the order is on
 * record. A {@link Notice} tells the node that replaces the record how long to wait for these writes ({@link FollowFence}). Any thread; blocks.
 */
final class FollowLoad implements WritePermit, Closeable {
  /**
   * The checkpoint that is set while a load is under way: {@code order load wait-milliseconds}.
   *
   * @param order the token of the {@link FollowRecord}
   * @param load  differs for each load, so that a late removal cannot hit the notice of the next one
   */
  record Notice(String order, String load, long waitMillis) {
    private static final Pattern TEXT = Pattern.compile("(\\S+) (\\S+) (\\d{1,9})");

    /** @param stream the name of the master's {@link FollowCheckpoint} */
    static String name(String stream) {
      return "loading-" + stream;
    }

    static Notice parse(String text) throws ProtocolException {
      Matcher parts = TEXT.matcher(text);
      if (!parts.matches()) throw new ProtocolException("the notice of a follower's load cannot be read: " + text);
      return new Notice(parts.group(1), parts.group(2), Long.parseLong(parts.group(3)));
    }

    String text() { return order + " " + load + " " + waitMillis; }
  }

  private static final Logger LOG = LoggerFactory.getLogger(FollowLoad.class);

  private final RespLink.Opener cluster;
  private final ClusterLink link;
  private final FollowClaim claim;
  private final String name;
  /** As it is stored; with a wait of 0 it is not stored. */
  private Notice notice;

  FollowLoad(RespLink.Opener cluster, FollowClaim claim, MasterShard shard) {
    this.cluster = cluster;
    this.claim = claim;
    link = new ClusterLink(cluster);
    name = Notice.name(shard.name());
    notice = new Notice(claim.token(), LeaseKeeper.newName("load"), 0);
  }

  /** For the load's writes. */
  RespLink.Opener cluster() {
    return cluster.needing(this);
  }

  /** The record is read after the notice is stored, so a node that replaces the record later finds the notice. */
  @Override
  public synchronized void confirm(long waitMillis) throws IOException {
    while (waitMillis > notice.waitMillis()) {
      Notice longer = new Notice(notice.order(), notice.load(), waitMillis);
      String stored = link.checkpoint(name);
      // What was read may be the notice of a successor, which must stay.
      requireOnRecord();
      if (link.moveCheckpoint(name, stored, longer.text())) notice = longer;
    }
    requireOnRecord();
  }

  private void requireOnRecord() throws IOException {
    if (!claim.isOnRecord(link))
      throw new Refusal(ErrorKind.CHECKPOINT, "another node has taken over or ended following");
  }

  /** When no write of the load can run any more. A notice that stays only makes another node wait. */
  @Override
  public synchronized void close() {
    try (link) {
      if (notice.waitMillis() > 0) ClusterLink.sendLast(cluster, last -> last.moveCheckpoint(name, notice.text(), ""));
    } catch (IOException failure) {
      LOG.info("the end of a copy or a flush could not be recorded: {}", failure.getMessage());
    }
  }
}
