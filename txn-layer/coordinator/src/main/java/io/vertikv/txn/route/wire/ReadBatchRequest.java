package io.vertikv.txn.route.wire;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;

/**
 * Reads for many regions, on their way to the store that probably leads them. The answer is a {@link ReadBatchResponse}.
 *
 * <pre>
 * kind u8 = READ_BATCH | version u8 = 1 | count varint | (region varint | operation sized)*
 * </pre>
 */
public record ReadBatchRequest(List<Read> reads) {
  public static final int READS_MAX = 2048;
  private static final int VERSION = 1;

  /** @param operation as {@link PortableOperation#writeTo} has written it */
  public record Read(long region, Bytes operation) {}

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.READ_BATCH.code()).u8(VERSION).varint(reads.size());
    for (Read read : reads) out.varint(read.region).sized(read.operation.array());
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no such request */
  public static ReadBatchRequest decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    in.expectVersion(VERSION, "a batch of reads");
    int count = in.count();
    if (count > READS_MAX) throw new MalformedBytes("a batch of " + count + " reads");
    List<Read> reads = in.list(count, each -> new Read(each.varint(), Bytes.of(each.sized())));
    in.expectEnd();
    return new ReadBatchRequest(reads);
  }
}
