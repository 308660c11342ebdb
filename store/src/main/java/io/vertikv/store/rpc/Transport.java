package io.vertikv.store.rpc;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;

/**
 * One loop's way to other stores. All methods are called, and all answers come, on that loop. What is sent within one turn
 * of the loop to one store leaves in one frame.
 *
 * <p>Between two stores messages arrive in order while one connection lasts, each at most once. Everything may be lost.
 */
public interface Transport {
  /** Of a request that may stay without an answer for as long as its connection lasts. */
  long NO_DEADLINE = Long.MAX_VALUE;

  /**
   * Queues a Raft message for the frame of this turn. It is dropped when the store is unknown, out of reach, or its queue
   * is full: Raft sends again.
   */
  void send(long store, GroupMessage message);

  /**
   * Asks another store; exactly one method of {@code reply} is called, once, later: never within this call.
   *
   * @param payload opaque here: a record of the layer above, encoded by it
   * @param deadlineNanos on the loop's monotonic clock, or {@link #NO_DEADLINE}
   */
  void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply);

  /** The same for a payload in two parts, which need not be copied together first. */
  default void request(long store, byte[] head, Span rest, long deadlineNanos, ReplyTarget reply) {
    ByteWriter whole = new ByteWriter(head.length + rest.length());
    request(store, whole.raw(head).raw(rest.bytes(), rest.at(), rest.length()).finish(), deadlineNanos, reply);
  }

  /** What is queued leaves by the end of this turn of the loop, in one write to each socket. Cheap to call often. */
  void flush();

  /** Where an answer goes. */
  interface ReplyTarget {
    void answered(byte[] payload);

    void failed(RequestFailure failure);
  }

  /** Why a request has no answer. */
  enum RequestFailure implements NoAnswer {
    /** It certainly did not reach the other store: no open connection, a full queue, or no time left. */
    NOT_SENT,
    /** It was sent, and then the connection was lost: the other store may have acted on it. */
    LOST,
    /** No answer by the deadline: the other store may have acted on it. */
    DEADLINE
  }
}
