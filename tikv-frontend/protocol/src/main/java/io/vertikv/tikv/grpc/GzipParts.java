package io.vertikv.tikv.grpc;

import io.vertx.grpc.common.GrpcStatus;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Inflates a gzip message while it arrives (RFC 1952). The libraries of gRPC write none of the header's optional fields. */
public final class GzipParts implements MessageParts {
  /** The magic number, the method "deflate", and no flags. */
  private static final int HEADER_START = 0x1F8B0800;
  private static final int HEADER_BYTES = 10;
  private static final int TRAILER_BYTES = 8;
  private static final int PLAIN_BYTES = 16 << 10;

  private final MessageParts inflated;
  private final Inflater inflater = new Inflater(true);
  private final CRC32 checksum = new CRC32();
  private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
  private final ByteBuffer trailer = ByteBuffer.allocate(TRAILER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  /** Inflated, and not yet taken. */
  private final ByteBuffer plain = ByteBuffer.allocate(PLAIN_BYTES).flip();

  public GzipParts(MessageParts inflated) { this.inflated = inflated; }

  @Override
  public boolean read(ByteBuffer bytes) {
    fill(header, bytes);
    if (header.hasRemaining()) return true;
    if (header.getInt(0) != HEADER_START) throw damaged("its header is unknown");
    do {
      if (!inflated.read(plain)) return false;
    } while (inflate(bytes));
    if (inflater.finished()) fill(trailer, bytes);
    if (bytes.hasRemaining()) throw damaged("bytes follow its end");
    return true;
  }

  private static void fill(ByteBuffer target, ByteBuffer bytes) {
    while (target.hasRemaining() && bytes.hasRemaining()) target.put(bytes.get());
  }

  /** False: the bytes give no more. */
  private boolean inflate(ByteBuffer bytes) {
    if (inflater.finished()) return false;
    inflater.setInput(bytes);
    try {
      inflater.inflate(plain.clear());
    } catch (DataFormatException cause) {
      throw damaged(cause.getMessage());
    }
    checksum.update(plain.flip().duplicate());
    if (inflater.getBytesWritten() > Integer.MAX_VALUE)
      throw new StreamFailure(GrpcStatus.RESOURCE_EXHAUSTED, "an inflated message exceeds the limit of 2 GiB");
    return plain.hasRemaining();
  }

  @Override
  public void end() {
    if (trailer.hasRemaining() || trailer.getInt(0) != (int) checksum.getValue())
      throw damaged("its checksum is wrong");
    inflated.end();
  }

  private static StreamFailure damaged(String reason) {
    return new StreamFailure(GrpcStatus.INVALID_ARGUMENT, "a damaged gzip message: " + reason);
  }

  @Override
  public void drop() {
    inflater.end();
    inflated.drop();
  }
}
