package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;

/**
 * Starts an attempt at a unit of work, or asks how far the attempt is. Only the first request has the task, so an attempt runs once.
 *
 * <pre>
 * kind u8 | version u8 = 1 | token u64 | lane varint | attempt varint | [{@link UnitTask} | ranges]
 * </pre>
 *
 * @param lane    a node has one attempt in each lane; a later attempt stops the earlier one
 * @param attempt rises within a claim
 * @param task    null: the request only asks
 */
record WorkRequest(long token, int lane, long attempt, UnitTask task, List<KeyRange> ranges) {
  private static final int VERSION = 1;

  WorkRequest question() { return new WorkRequest(token, lane, attempt, null, List.of()); }

  byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.JOB_WORK.code()).u8(VERSION).u64(token).varint(lane)
        .varint(attempt);
    if (task != null) {
      task.writeTo(out);
      KeyRange.writeList(ranges, out);
    }
    return out.toByteArray();
  }

  static WorkRequest decode(byte[] payload) {
    ByteReader in = new ByteReader(payload, 1, payload.length - 1);
    in.expectVersion(VERSION, "a request for work");
    WorkRequest request = new WorkRequest(in.u64(), (int) in.varint(), in.varint(), null, List.of());
    if (in.remaining() > 0)
      request = new WorkRequest(request.token, request.lane, request.attempt, UnitTask.readFrom(in),
          KeyRange.readList(in));
    in.expectEnd();
    return request;
  }
}
