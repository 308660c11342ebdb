package io.vertikv.transfer.replication;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's reply to INFO. */
record MasterInfo(String text) {
  static final int QUESTION_MILLIS = 3_000;
  private static final Logger LOG = LoggerFactory.getLogger(MasterInfo.class);

  /** Empty: the master does not report its offset, or speaks of other data than the stream with this id. Blocks. */
  static Optional<MasterInfo> ask(RedisServer master, String replicationId) {
    try (RespLink link = master.open(QUESTION_MILLIS, QUESTION_MILLIS)) {
      MasterInfo info = of(link.call("INFO", "replication"));
      boolean same = info.isVertikv() || info.replicationId().equals(replicationId)
          || info.field("master_replid2").equals(replicationId);
      return same && info.offset() != 0 ? Optional.of(info) : Optional.empty();
    } catch (IOException silent) {
      LOG.warn("master {} does not report its offset: {}", master, silent.getMessage());
      return Optional.empty();
    }
  }

  /** False also if the master does not say. */
  static boolean isRedis(ClusterLink master) {
    try {
      return !of(master.call("INFO", "replication")).isVertikv();
    } catch (IOException silent) {
      LOG.warn("the master does not say whether it is a Redis: {}", silent.getMessage());
      return false;
    }
  }

  static MasterInfo of(RespReply reply) throws ProtocolException { return new MasterInfo(ReplyParts.text(reply)); }

  /** Empty if there is no such field. */
  String field(String name) {
    return text.lines().filter(line -> line.startsWith(name + ":")).map(line -> line.substring(name.length() + 1))
        .findFirst().orElse("");
  }

  String replicationId() { return field("master_replid"); }

  /** 0 if it is not given. */
  long offset() { return number(field("master_repl_offset")); }

  /** The number of the marker that this INFO has set at a VertiKV; 0 if it is not given. */
  long marker() {
    return number(field("vertikv_marker"));
  }

  /** The newest marker that the stream with this id has before {@link #offset}. Empty if the master does not name the stream. */
  OptionalLong sentMarker(String replicationId) {
    return Arrays.stream(field("vertikv_sent_markers").split(",", -1))
        .filter(each -> each.startsWith(replicationId + "="))
        .mapToLong(each -> number(each.substring(replicationId.length() + 1))).findFirst();
  }

  /**
   * Whether {@link #offset} is one of this stream. Each stream of a VertiKV has offsets of its own, and a socket may stay open after its stream
   * has ended. An earlier release names no streams, so there an open connection and a listed replica have to do.
   */
  boolean speaksOf(String replicationId, boolean connected) {
    return !isVertikv() || sentMarker(replicationId).isPresent()
        || connected && marker() == 0 && !field("slave0").isEmpty();
  }

  private static long number(String text) { return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0; }

  /** Needs the section "replication". */
  boolean isVertikv() { return !field("raft_store").isEmpty(); }
}
