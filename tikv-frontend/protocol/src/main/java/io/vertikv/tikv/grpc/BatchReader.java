package io.vertikv.tikv.grpc;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.proto.ProtoMessage;
import java.nio.ByteBuffer;

/** Reads the fields of a message of BatchCommands while it arrives. Each request waits for memory like a message of its own. */
public final class BatchReader implements MessageParts {
  private static final int VARINT = 0;
  private static final int FIXED_64 = 1;
  private static final int SIZED = 2;
  private static final int FIXED_32 = 5;
  private static final int WIRE_TYPE_BITS = 3;
  private static final int VARINT_BYTES_MAX = 10;

  /** Takes the fields in their order. A method is the number of its field in a request. */
  public interface Calls {
    void request(int method, byte[] request);

    /** Stands in the place of a request that is skipped. */
    void refuse(int method, String reason);

    void id(long id);
  }

  /** What the next bytes are. */
  private enum Part {
    TAG, NUMBER, LENGTH, CONTENT, SKIPPED,
    /** The first tag of a request that is too long, which names its method. */
    METHOD
  }

  private final PortMemory.Holding memory;
  private final Calls calls;
  private Part part = Part.TAG;
  private long varint;
  private int varintBytes;
  private long field;
  /** Of the field's content: what has not arrived yet. */
  private long leftBytes;
  /** Null: there is no memory for the content yet. */
  private byte[] content;
  private int requests;
  private int ids;

  public BatchReader(PortMemory.Holding memory, Calls calls) {
    this.memory = memory;
    this.calls = calls;
  }

  @Override
  public boolean read(ByteBuffer bytes) {
    while (bytes.hasRemaining()) {
      if (part == Part.SKIPPED) skip(bytes);
      else if (part != Part.CONTENT) readVarint(bytes.get());
      else if (!readContent(bytes)) return false;
    }
    return true;
  }

  private void skip(ByteBuffer bytes) {
    int count = (int) Math.min(leftBytes, bytes.remaining());
    bytes.position(bytes.position() + count);
    expect(Part.SKIPPED, leftBytes - count);
  }

  private void expect(Part next, long bytes) {
    leftBytes = bytes;
    part = bytes == 0 ? Part.TAG : next;
  }

  private void readVarint(byte next) {
    if (varintBytes == VARINT_BYTES_MAX) throw new MalformedBytes("a number is too long");
    varint |= (next & 0x7FL) << (7 * varintBytes++);
    if (next < 0) return;
    long value = varint;
    int bytes = varintBytes;
    varint = 0;
    varintBytes = 0;
    if (part == Part.TAG) readTag(value);
    else if (part == Part.LENGTH) readLength(value);
    else if (part == Part.METHOD) refuse((int) (value >>> WIRE_TYPE_BITS), bytes);
    else readNumber(value);
  }

  private void readTag(long tag) {
    field = tag >>> WIRE_TYPE_BITS;
    int type = (int) tag & ((1 << WIRE_TYPE_BITS) - 1);
    switch (type) {
      case VARINT -> part = Part.NUMBER;
      case SIZED -> part = Part.LENGTH;
      case FIXED_64 -> expect(Part.SKIPPED, Long.BYTES);
      case FIXED_32 -> expect(Part.SKIPPED, Integer.BYTES);
      default -> throw new MalformedBytes("a field of wire type " + type);
    }
  }

  private void readNumber(long value) {
    if (field == BatchStream.IDS) addId(value);
    part = Part.TAG;
  }

  private void readLength(long length) {
    if (length < 0) throw new MalformedBytes("a field is longer than its message");
    if (field == BatchStream.ITEMS) {
      expect(length > GrpcDeframer.MESSAGE_BYTES_MAX ? Part.METHOD : Part.CONTENT, length);
      if (length == 0) addRequest(new byte[0]);
    } else if (field == BatchStream.IDS) {
      BatchStream.checkCalls(length / VARINT_BYTES_MAX);
      expect(Part.CONTENT, length);
    } else {
      expect(Part.SKIPPED, length);
    }
  }

  /** False: the content waits for memory. */
  private boolean readContent(ByteBuffer bytes) {
    if (content == null) {
      if (!memory.take(leftBytes)) return false;
      content = new byte[(int) leftBytes];
    }
    int count = (int) Math.min(leftBytes, bytes.remaining());
    bytes.get(content, content.length - (int) leftBytes, count);
    expect(Part.CONTENT, leftBytes - count);
    if (leftBytes > 0) return true;
    if (field == BatchStream.ITEMS) addRequest(content);
    else for (ByteReader packed = new ByteReader(content); packed.remaining() > 0;) addId(packed.varint());
    dropContent();
    return true;
  }

  private void addId(long id) {
    BatchStream.checkCalls(++ids);
    calls.id(id);
  }

  private void addRequest(byte[] choice) {
    BatchStream.Item item = BatchStream.item(ProtoMessage.of(choice));
    BatchStream.checkCalls(++requests);
    calls.request(item.field(), item.request());
  }

  private void refuse(int method, int tagBytes) {
    if (method <= 0) throw new MalformedBytes("a request without a method");
    BatchStream.checkCalls(++requests);
    calls.refuse(method,
        "a request of " + leftBytes + " bytes exceeds the limit of " + GrpcDeframer.MESSAGE_BYTES_MAX + " bytes");
    expect(Part.SKIPPED, leftBytes - tagBytes);
  }

  @Override
  public void end() {
    if (part != Part.TAG || varintBytes > 0) throw new MalformedBytes("a field is longer than its message");
  }

  @Override
  public void drop() { dropContent(); }

  private void dropContent() {
    if (content != null) memory.add(-content.length);
    content = null;
  }
}
