package io.vertikv.client;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * Internal: what raw keys and their transactions need of the way to the nodes. A node implements it for its own SQL layer. Any thread
 * may call it. Its futures fail with {@link VertikvException}.
 */
public interface RawLine {
  /** What a command does, which decides whether it may share a connection and whether it may be sent again. */
  enum Effect {
    /** Reads some keys. */
    READ,
    /** As {@link #READ}, but the values may be outdated. A line may ignore the difference. */
    STALE_READ,
    /** Reads a page of a range of raw keys, whose start is the first argument. */
    SCAN,
    /** Reads a page from the end of a range. */
    BACKWARD_SCAN,
    /** Writes, and neither blocks nor changes its session. */
    WRITE,
    /** Anything, including blocking. */
    ANY
  }

  /** One session on one node. The next call must wait until the previous one has completed. */
  interface Link {
    /**
     * Returns one reply for each command. Fails if the commands were not sent, or if the answer was lost.
     *
     * @param last the session ends with these commands
     * @param allOrNothing if one reply is a failure, the others that are no failures may be given as nil
     */
    Future<List<Reply>> exchange(List<List<Buffer>> commands, boolean last, boolean allOrNothing);

    /** Ends the session without waiting, and rolls back its transaction. Does nothing if it has ended. */
    void abandon();
  }

  /** Runs one command in a session of its own. An error reply fails the future. */
  Future<Reply> ask(List<Buffer> command, Effect effect);

  /** The session starts with its first exchange. */
  Link link();
}
