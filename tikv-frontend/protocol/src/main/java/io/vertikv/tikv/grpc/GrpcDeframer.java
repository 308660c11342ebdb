package io.vertikv.tikv.grpc;

import io.vertikv.tikv.call.CallLimits;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;

/**
 * Cuts a stream's bytes into messages. Vert.x's own reader is not used, because the part of a message that it holds can be neither
 * counted nor dropped.
 *
 * <pre>
 * message  compressed u8 | length u32 | bytes
 * </pre>
 */
public final class GrpcDeframer {
  /** Of a message that is held whole, also after it is inflated: room for the largest value, and for a request around it. */
  static final int MESSAGE_BYTES_MAX = 2 * CallLimits.VALUE_BYTES_MAX;
  static final String NO_MEMORY = "other requests fill tikv.memory: try again";
  private static final String OTHER_LENGTH = "it has another length than it says";
  private static final int HEADER_BYTES = 5;
  /** Deflate shrinks its input by this factor at most. */
  private static final int COMPRESSION_MAX = 1032;

  private final PortMemory.Holding memory;
  private final String encoding;
  private final Consumer<byte[]> messages;
  private final Supplier<MessageParts> longMessages;
  private final byte[] header = new byte[HEADER_BYTES];
  /** Null: the header is being read. */
  private byte[] body;
  private int filled;
  private long takenBytes;
  /** Reads the present message instead of {@link #body}; null: none does. */
  private MessageParts parts;
  private int partsLeftBytes;

  /**
   * @param encoding     of compressed messages; null: the client named none
   * @param longMessages gives a reader for a message that may exceed {@link #MESSAGE_BYTES_MAX}, or null if the stream takes none
   */
  public GrpcDeframer(PortMemory.Holding memory, String encoding, Consumer<byte[]> messages,
      Supplier<MessageParts> longMessages) {
    this.longMessages = longMessages;
    this.memory = memory;
    this.encoding = encoding;
    this.messages = messages;
  }

  /**
   * Returns null, or the rest of the chunk if a message must wait for memory. That may be empty, and must be read again.
   *
   * @throws StreamFailure after which only {@link #drop} may be called
   */
  public Buffer read(Buffer chunk) {
    int at = 0;
    while (true) {
      if (parts != null) {
        ByteBuffer bytes = ByteBuffer.wrap(chunk.getBytes(at, at + Math.min(partsLeftBytes, chunk.length() - at)));
        boolean waits = !parts.read(bytes);
        at += bytes.position();
        partsLeftBytes -= bytes.position();
        if (waits) return chunk.slice(at, chunk.length());
        if (partsLeftBytes > 0) return null;
        parts.end();
        drop();
      }
      byte[] target = body == null ? header : body;
      int count = Math.min(target.length - filled, chunk.length() - at);
      chunk.getBytes(at, at + count, target, filled);
      at += count;
      filled += count;
      if (filled < target.length) return null;
      if (body != null) {
        deliver();
        continue;
      }
      int length = ByteBuffer.wrap(header).getInt(1);
      if (beginParts(length)) continue;
      if (!memory.take(checked(length))) return chunk.slice(at, chunk.length());
      takenBytes = length;
      body = new byte[length];
      filled = 0;
    }
  }

  /** False: the message is to be read whole. */
  private boolean beginParts(int length) {
    boolean compressed = header[0] != 0;
    if (length <= (compressed ? MESSAGE_BYTES_MAX / COMPRESSION_MAX : MESSAGE_BYTES_MAX)) return false;
    if (compressed) requireGzip();
    MessageParts plain = longMessages.get();
    if (plain == null) return false;
    parts = compressed ? new GzipParts(plain) : plain;
    partsLeftBytes = length;
    return true;
  }

  private void requireGzip() {
    if (header[0] != 1 || !"gzip".equals(encoding))
      throw new StreamFailure(GrpcStatus.UNIMPLEMENTED, "VertiKV supports no compression but gzip");
  }

  private void deliver() {
    messages.accept(header[0] == 0 ? body : inflate(body));
    drop();
  }

  private static int checked(int length) {
    if (length < 0 || length > MESSAGE_BYTES_MAX)
      throw new StreamFailure(GrpcStatus.RESOURCE_EXHAUSTED,
          "a message of " + Integer.toUnsignedString(length) + " bytes exceeds the limit of " + MESSAGE_BYTES_MAX
              + " bytes");
    return length;
  }

  /** Gzip ends with the inflated length, so that is checked before anything is inflated. */
  private byte[] inflate(byte[] packed) {
    requireGzip();
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      int length = checked(Integer.reverseBytes(ByteBuffer.wrap(packed).getInt(packed.length - Integer.BYTES)));
      if (length > (long) packed.length * COMPRESSION_MAX) throw new IOException(OTHER_LENGTH);
      if (!memory.takeNow(length)) throw new StreamFailure(GrpcStatus.RESOURCE_EXHAUSTED, NO_MEMORY);
      takenBytes += length;
      byte[] plain = new byte[length];
      if (in.readNBytes(plain, 0, plain.length) < plain.length || in.read() >= 0)
        throw new IOException(OTHER_LENGTH);
      return plain;
    } catch (IOException damaged) {
      throw new StreamFailure(GrpcStatus.INVALID_ARGUMENT, "a damaged gzip message: " + damaged);
    }
  }

  public boolean isWithinMessage() { return body != null || filled > 0; }

  public void drop() {
    if (parts != null) parts.drop();
    parts = null;
    if (takenBytes != 0) memory.add(-takenBytes);
    takenBytes = 0;
    body = null;
    filled = 0;
  }
}
