package io.vertikv.server.replication;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.server.copy.ReplyParts;
import java.net.ProtocolException;

/** A master's reply to INFO. */
record MasterInfo(String text) {
  static MasterInfo of(RespReply reply) throws ProtocolException { return new MasterInfo(ReplyParts.text(reply)); }

  /** Empty if there is no such field. */
  String field(String name) {
    return text.lines().filter(line -> line.startsWith(name + ":")).map(line -> line.substring(name.length() + 1))
        .findFirst().orElse("");
  }

  String replicationId() { return field("master_replid"); }

  /** 0 if it is not given. */
  long offset() {
    String offset = field("master_repl_offset");
    return offset.matches("\\d{1,18}") ? Long.parseLong(offset) : 0;
  }

  /** Needs the section "replication". */
  boolean isVertikv() { return !field("raft_store").isEmpty(); }
}
