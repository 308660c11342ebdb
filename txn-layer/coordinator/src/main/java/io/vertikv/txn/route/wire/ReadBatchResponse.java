package io.vertikv.txn.route.wire;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;

/**
 * The outcomes of the reads of a {@link ReadBatchRequest} that the store has completed. Any read may be missing, and no reason is given.
 *
 * <pre>
 * version u8 = 1 | count varint | (index varint | outcome sized)*
 * </pre>
 */
public record ReadBatchResponse(List<Outcome> outcomes) {
  private static final int VERSION = 1;

  /** @param index of the read in the request */
  public record Outcome(int index, Bytes bytes) {}

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(outcomes.size());
    for (Outcome outcome : outcomes) out.varint(outcome.index).sized(outcome.bytes.array());
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no answer to a request with so many reads */
  public static ReadBatchResponse decode(byte[] payload, int reads) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "the answer to a batch of reads");
    List<Outcome> outcomes = in.list(in.count(), each -> {
      long index = each.varint();
      if (index < 0 || index >= reads) throw new MalformedBytes("the outcome of read " + index + " of " + reads);
      return new Outcome((int) index, Bytes.of(each.sized()));
    });
    in.expectEnd();
    return new ReadBatchResponse(outcomes);
  }
}
