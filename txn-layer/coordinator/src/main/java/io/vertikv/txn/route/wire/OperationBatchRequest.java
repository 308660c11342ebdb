package io.vertikv.txn.route.wire;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.RequestId;
import java.util.List;

/**
 * Operations for many regions, on their way to the store that probably leads them. The answer is an {@link OperationBatchResponse}.
 *
 * <pre>
 * kind u8 = OPERATION_BATCH | version u8 = 1 | pace u8 | count varint | item*
 * item: region varint | sequence varint, 0 for a read | stream u64, unless a read | operation sized
 * </pre>
 */
public record OperationBatchRequest(Pace pace, List<Item> items) {
  public static final int ITEMS_MAX = 2048;
  private static final int VERSION = 1;

  /** How fast, and for how long, a store works on a batch. The ordinal is on the wire. */
  public enum Pace {
    /** A short read that is late or does not fit is wasted, and its client may want only the first answers. */
    SHORT_READS(1, 32, 100, 250),
    /** Each long read occupies a worker, which other clients need too. */
    LONG_READS(8, 8, 4_000, 5_000),
    /** Each write waits for its own Raft entry. */
    WRITES(32, 32, 4_000, 5_000);

    private final int windowMin;
    private final int windowMax;
    private final long startMillisMax;
    private final long waitMillisMax;

    Pace(int windowMin, int windowMax, long startMillisMax, long waitMillisMax) {
      this.windowMin = windowMin;
      this.windowMax = windowMax;
      this.startMillisMax = startMillisMax;
      this.waitMillisMax = waitMillisMax;
    }

    /** How many operations may be under way once so many have completed. It also bounds a loop's work between two looks at its sockets. */
    public int window(int completed) {
      return Math.clamp(completed, windowMin, windowMax);
    }

    /** No operation starts later than this after its batch has arrived. */
    public long startMillisMax() {
      return startMillisMax;
    }

    /** The answer waits no longer than this for operations that are under way. */
    public long waitMillisMax() {
      return waitMillisMax;
    }
  }

  /**
   * @param request   the id under which a write is done once, and which was never sent before; null: a read
   * @param operation as {@link PortableOperation#writeTo} has written it
   */
  public record Item(long region, RequestId request, Bytes operation) {}

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.OPERATION_BATCH.code()).u8(VERSION).u8(pace.ordinal())
        .varint(items.size());
    for (Item item : items) {
      out.varint(item.region);
      if (item.request == null) out.varint(0);
      else out.varint(item.request.sequence()).u64(item.request.stream());
      out.sized(item.operation.array());
    }
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no such request */
  public static OperationBatchRequest decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    in.expectVersion(VERSION, "a batch of operations");
    int pace = in.u8();
    if (pace >= Pace.values().length) throw new MalformedBytes("a batch of unknown pace " + pace);
    int count = in.count();
    if (count > ITEMS_MAX) throw new MalformedBytes("a batch of " + count + " operations");
    List<Item> items = in.list(count, OperationBatchRequest::item);
    in.expectEnd();
    return new OperationBatchRequest(Pace.values()[pace], items);
  }

  private static Item item(ByteReader in) {
    long region = in.varint();
    long sequence = in.varint();
    RequestId request = sequence == 0 ? null : new RequestId(in.u64(), sequence, false);
    return new Item(region, request, Bytes.of(in.sized()));
  }
}
