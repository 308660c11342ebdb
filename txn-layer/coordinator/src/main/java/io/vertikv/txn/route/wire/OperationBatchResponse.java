package io.vertikv.txn.route.wire;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;

/**
 * What a store has done of an {@link OperationBatchRequest}. An operation that is in neither list has had no effect, and will have none.
 *
 * <pre>
 * version u8 = 1 | count varint | (index varint | outcome sized)* | count varint | uncertain index varint*
 * </pre>
 *
 * @param uncertain the indexes of the writes that have no outcome here, but may take effect
 */
public record OperationBatchResponse(List<Outcome> outcomes, List<Integer> uncertain) {
  public static final OperationBatchResponse NOTHING_DONE = new OperationBatchResponse(List.of(), List.of());
  private static final int VERSION = 1;

  /** @param index of the operation in the request */
  public record Outcome(int index, Bytes bytes) {}

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(outcomes.size());
    for (Outcome outcome : outcomes) out.varint(outcome.index).sized(outcome.bytes.array());
    out.varint(uncertain.size());
    for (int index : uncertain) out.varint(index);
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no answer to a request with so many items */
  public static OperationBatchResponse decode(byte[] payload, int items) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "the answer to a batch of operations");
    List<Outcome> outcomes = in.list(in.count(), each -> new Outcome(index(each, items), Bytes.of(each.sized())));
    List<Integer> uncertain = in.list(in.count(), each -> index(each, items));
    in.expectEnd();
    return new OperationBatchResponse(outcomes, uncertain);
  }

  private static int index(ByteReader in, int items) {
    long index = in.varint();
    if (index < 0 || index >= items) throw new MalformedBytes("an answer for operation " + index + " of " + items);
    return (int) index;
  }
}
