package io.vertikv.resp.session.client;

import io.netty.buffer.ByteBuf;
import io.vertikv.redis.reply.RespReply;
import java.util.function.ObjLongConsumer;

/** What a session needs of its socket. All calls on the session's loop. */
public interface Connection {
  /** An empty buffer for replies. */
  ByteBuf buffer();

  /** The same for about so many bytes. */
  default ByteBuf buffer(int expectedBytes) { return buffer(); }

  /** Takes over the buffer; it leaves with the next {@link #flush}. */
  void send(ByteBuf bytes);

  /** Takes each reply as a value, with about the length that it has in RESP. Null: replies are encoded, and go to {@link #send}. */
  default ObjLongConsumer<RespReply> replyReceiver() {
    return null;
  }

  void flush();

  /** Whether the socket is read. */
  void reading(boolean on);

  /** Bytes sent and not yet taken by the kernel. */
  long unsentBytes();

  /** From the next {@link #send} on: when more than this is unsent, the session is told once half of it has left. */
  default void window(int bytes) {}

  /** Closes once what was sent before has left; nothing is read any more. */
  void closeAfterSending();

  /** Closes at once. */
  void close();

  /** Whether the client can be sent something that he has not asked for just now. */
  default boolean hearsMessages() {
    return true;
  }

  /** True: the client sends its commands together with its login, and cannot wait to see whether that is refused. */
  default boolean logsInBlindly() {
    return false;
  }

  /** True: the client is a part of this node. */
  default boolean isInternal() { return false; }

  /** True: it came to the port that the slot map names. */
  default boolean isClusterClient() { return false; }

  /** True: it came to the port that SENTINEL REPLICAS names, and expects the role of a replica. */
  default boolean isReplicaClient() {
    return false;
  }

  /** The path of the Unix socket that it came to; null: it came another way. */
  default String unixSocket() {
    return null;
  }

  /** True: the client is this node's SQL layer, which checks privileges itself. */
  default boolean isOfSqlLayer() {
    return false;
  }

  default boolean usesTls() { return false; }

  /** False: the client may be on another machine. */
  default boolean isLocal() { return true; }

  /** As {@code 127.0.0.1:4242}. */
  String peerAddress();

  /** As {@code 127.0.0.1:6379}. */
  String localAddress();

  /** True if its client takes a reply while it is written, so that a reply may be longer than the memory. */
  default boolean takesStreams() {
    return false;
  }
}
