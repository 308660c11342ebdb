package io.vertikv.txn.retention;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.lease.DatedLeases;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.List;

/**
 * The bytes of commands on the leases, which travel inside of placement's messages, and of the record on its way to a store.
 *
 * <pre>
 * command  version u8 = 1 | kind u8 | ...
 *   1 CREATE  {@link RetentionLease}
 *   2 RENEW   name sized | ts u64
 *   3 DROP    name sized | issued ts u64
 *   4 ADOPT   {@link RetentionLeases}
 *   5 READ    as of ts u64
 * answer   version u8 = 1 | verdict u8 | now ms u64 | {@link DatedLeases}
 * push     kind u8 = 56 (LEASES) | version u8 = 1 | awaited u8 | {@link DatedLeases}
 * receipt  version u8 = 1
 * </pre>
 */
final class LeaseWire {
  private static final int VERSION = 1;
  private static final int CREATE = 1;
  private static final int RENEW = 2;
  private static final int DROP = 3;
  private static final int ADOPT = 4;
  private static final int READ = 5;
  private static final List<LeaseAnswer.Verdict> VERDICTS = List.of(LeaseAnswer.Verdict.values());

  /** @param awaited the receipt must wait until the batches that the store has run so far have their timestamps */
  record Push(DatedLeases leases, boolean awaited) {}

  private LeaseWire() {}

  static Bytes encode(LeaseCommand command) {
    ByteWriter out = new ByteWriter().u8(VERSION);
    switch (command) {
      case LeaseCommand.Create create -> create.lease().writeTo(out.u8(CREATE));
      case LeaseCommand.Renew renew -> out.u8(RENEW).sized(renew.name().array()).u64(renew.ts());
      case LeaseCommand.Drop drop -> out.u8(DROP).sized(drop.name().array()).u64(drop.issuedTs());
      case LeaseCommand.Adopt adopt -> adopt.leases().writeTo(out.u8(ADOPT));
      case LeaseCommand.Read read -> out.u8(READ).u64(read.asOfTs());
    }
    return out.toBytes();
  }

  static LeaseCommand command(Bytes bytes) {
    ByteReader in = new ByteReader(bytes.array());
    in.expectVersion(VERSION, "command on leases");
    int kind = in.u8();
    LeaseCommand command = switch (kind) {
      case CREATE -> new LeaseCommand.Create(RetentionLease.readFrom(in));
      case RENEW -> new LeaseCommand.Renew(Bytes.of(in.sized()), in.u64());
      case DROP -> new LeaseCommand.Drop(Bytes.of(in.sized()), in.u64());
      case ADOPT -> new LeaseCommand.Adopt(RetentionLeases.readFrom(in));
      case READ -> new LeaseCommand.Read(in.u64());
      default -> throw new MalformedBytes("a command on leases of kind " + kind);
    };
    in.expectEnd();
    return command;
  }

  static Bytes encode(LeaseAnswer answer) {
    ByteWriter out = new ByteWriter().u8(VERSION).u8(VERDICTS.indexOf(answer.verdict())).u64(answer.nowMillis());
    answer.leases().writeTo(out);
    return out.toBytes();
  }

  static LeaseAnswer answer(Bytes bytes) {
    ByteReader in = new ByteReader(bytes.array());
    in.expectVersion(VERSION, "answer about leases");
    int verdict = in.u8();
    if (verdict >= VERDICTS.size()) throw new MalformedBytes("a verdict on leases of kind " + verdict);
    long nowMillis = in.u64();
    LeaseAnswer answer = new LeaseAnswer(VERDICTS.get(verdict), DatedLeases.readFrom(in), nowMillis);
    in.expectEnd();
    return answer;
  }

  static byte[] encode(Push push) {
    ByteWriter out = new ByteWriter().u8(RequestKind.LEASES.code()).u8(VERSION).u8(push.awaited ? 1 : 0);
    push.leases.writeTo(out);
    return out.toByteArray();
  }

  static Push push(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    if (in.u8() != RequestKind.LEASES.code()) throw new MalformedBytes("not a record of leases");
    in.expectVersion(VERSION, "push of leases");
    boolean awaited = in.u8() != 0;
    Push push = new Push(DatedLeases.readFrom(in), awaited);
    in.expectEnd();
    return push;
  }

  static byte[] receipt() { return new byte[]{VERSION}; }
}
