package io.vertikv.tikv.grpc;

import java.nio.ByteBuffer;

/** Reads a message while it arrives, because it is too long to be held. Methods may throw {@link StreamFailure} or {@code MalformedBytes}. */
public interface MessageParts {
  /** Takes the next bytes. False: it waits for memory, and must be called again with the bytes that it has left, even if there are none. */
  boolean read(ByteBuffer bytes);

  /** All bytes were read. */
  void end();

  /** Frees what it holds. Called once, whether the message has ended or not. */
  void drop();
}
