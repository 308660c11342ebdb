package io.vertikv.tikv.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class GrpcDeframerTest {
  private final PortMemory account = new PortMemory(1 << 30);
  private final List<Integer> lengths = new ArrayList<>();
  private final GrpcDeframer deframer = new GrpcDeframer(account.new Holding(), "gzip",
      message -> lengths.add(message.length), () -> null);

  private static Buffer frameOfZeros(int count) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(new byte[count]);
    }
    return Buffer.buffer().appendByte((byte) 1).appendInt(packed.size()).appendBytes(packed.toByteArray());
  }

  @Test
  void aLengthThatTheGzipDataCannotHaveGetsNoMemory() throws IOException {
    Buffer frame = frameOfZeros(10);
    frame.setIntLE(frame.length() - Integer.BYTES, GrpcDeframer.MESSAGE_BYTES_MAX);
    assertEquals(GrpcStatus.INVALID_ARGUMENT, assertThrows(StreamFailure.class, () -> deframer.read(frame)).status());
    assertTrue(account.bytes() < frame.length(), account.bytes() + " bytes");
  }

  @Test
  void theBestCompressionIsAccepted() throws IOException {
    deframer.read(frameOfZeros(GrpcDeframer.MESSAGE_BYTES_MAX));
    assertEquals(List.of(GrpcDeframer.MESSAGE_BYTES_MAX), lengths);
    assertEquals(0, account.bytes());
  }
}
