package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;

/**
 * The answer to a {@link WorkRequest}.
 *
 * <pre>
 * version u8 = 1 | kind u8 | body
 * 1 working   bytes varint
 * 2 finished  lanes varint | {@link UnitResult}
 * 3 failed    kind of the cause sized | cause sized
 * 4 declined
 * 5 exempt
 * </pre>
 */
sealed interface WorkAnswer {
  int VERSION = 1;

  /** @param bytes moved so far */
  record Working(long bytes) implements WorkAnswer {}

  /** @param lanes how many units the node takes at a time */
  record Finished(int lanes, UnitResult result) implements WorkAnswer {}

  record GaveUp(JobFailure failure) implements WorkAnswer {}

  /** The node does not know the claim or the attempt, or is starting or stopping. It has begun nothing for this request. */
  record Declined() implements WorkAnswer {}

  /** The node is a gateway. */
  record Exempt() implements WorkAnswer {}

  default byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION);
    switch (this) {
      case Working(long bytes) -> out.u8(1).varint(bytes);
      case Finished(int lanes, UnitResult result) -> result.writeTo(out.u8(2).varint(lanes));
      case GaveUp(JobFailure failure) -> out.u8(3).text(failure.kind().name()).text(failure.cause());
      case Declined _ -> out.u8(4);
      case Exempt _ -> out.u8(5);
    }
    return out.toByteArray();
  }

  static WorkAnswer decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.expectVersion(VERSION, "an answer about work");
    int kind = in.u8();
    WorkAnswer answer = switch (kind) {
      case 1 -> new Working(in.varint());
      case 2 -> new Finished((int) in.varint(), UnitResult.readFrom(in));
      case 3 -> new GaveUp(new JobFailure(JobFailure.CauseKind.valueOf(in.text()), in.text()));
      case 4 -> new Declined();
      case 5 -> new Exempt();
      default -> throw new MalformedBytes("an answer about work of unknown kind " + kind);
    };
    in.expectEnd();
    return answer;
  }
}
