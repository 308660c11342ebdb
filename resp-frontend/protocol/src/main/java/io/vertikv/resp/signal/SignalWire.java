package io.vertikv.resp.signal;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;

/**
 * The requests for sessions of SQL at other stores, from {@link io.vertikv.store.version.Feature#SQL_SIGNALS} on.
 *
 * <pre>
 * request   kind u8 = 85 | version u8 = 1 | what u8 | ...
 *   1 KEYS     count varint | (process id u32 | secret u32)*
 *   2 SIGNAL   verb u8 | process id u32 | user sized | by an administrator u8
 * answer    version u8 = 1 | outcome u8; for KEYS always 0
 * </pre>
 */
final class SignalWire {
  private static final int VERSION = 1;
  private static final int KEYS = 1;
  private static final int SIGNAL = 2;
  private static final String SUBJECT = "a signal for SQL";

  sealed interface Request permits Keys, Signal {}

  record Keys(List<CancelKey> keys) implements Request {}

  record Signal(UserSignal signal) implements Request {}

  private SignalWire() {}

  static byte[] encode(Request request) {
    ByteWriter out = new ByteWriter().u8(RequestKind.SQL_SIGNALS.code()).u8(VERSION);
    switch (request) {
      case Keys(List<CancelKey> keys) -> {
        out.u8(KEYS).varint(keys.size());
        for (CancelKey key : keys) out.u32(key.process()).u32(key.secret());
      }
      case Signal(UserSignal signal) -> out.u8(SIGNAL).u8(signal.verb().ordinal()).u32(signal.process())
          .text(signal.user()).u8(signal.byAdministrator() ? 1 : 0);
    }
    return out.toByteArray();
  }

  static Request request(byte[] payload) {
    ByteReader in = new ByteReader(payload, 1, payload.length - 1);
    in.expectVersion(VERSION, SUBJECT);
    int what = in.u8();
    Request request = switch (what) {
      case KEYS -> new Keys(in.list(in.count(), item -> new CancelKey(item.u32(), item.u32())));
      case SIGNAL -> new Signal(new UserSignal(oneOf(UserSignal.Verb.values(), in), in.u32(), in.text(), in.u8() == 1));
      default -> throw new MalformedBytes(SUBJECT + " of kind " + what);
    };
    in.expectEnd();
    return request;
  }

  static byte[] answer(UserSignal.Outcome outcome) {
    return new ByteWriter().u8(VERSION).u8(outcome.ordinal()).toByteArray();
  }

  static UserSignal.Outcome outcome(byte[] answer) {
    ByteReader in = new ByteReader(answer);
    in.expectVersion(VERSION, SUBJECT);
    UserSignal.Outcome outcome = oneOf(UserSignal.Outcome.values(), in);
    in.expectEnd();
    return outcome;
  }

  private static <T> T oneOf(T[] values, ByteReader in) {
    int number = in.u8();
    if (number >= values.length) throw new MalformedBytes(SUBJECT + " has the unknown number " + number);
    return values[number];
  }
}
