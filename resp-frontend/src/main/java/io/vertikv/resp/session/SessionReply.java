package io.vertikv.resp.session;

import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.reply.Reply;

/** The reply of a command that needs no region. A long one is counted, and leaves as the client takes it, as those with data do. */
final class SessionReply extends PendingReply {
  private long longBytes;

  SessionReply(Session session, Route route) { super(session, route); }

  static boolean isLong(Reply reply) {
    return RespEncoder.lengthUpTo(reply, ReplyMemory.SHORT_BYTES) > ReplyMemory.SHORT_BYTES;
  }

  @Override
  void over() {
    if (!isLong(reply())) return;
    longBytes = RespEncoder.lengthUpTo(reply(), Long.MAX_VALUE);
    session.frontEnd().replyMemory().use(longBytes);
  }

  @Override
  long longReplyBytes() { return longBytes; }
}
