package io.vertikv.store.rpc.relay;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.RequestFailure;
import java.util.Arrays;

/**
 * The envelopes of a relayed request. An empty request is a ping, which the target answers with no bytes.
 *
 * <pre>
 * origin to relay   kind u8 = RELAY | version u8 = 1 | target u64 | timeout ms u32, 0: none | request
 * its answer        0 | the target's answer,  or one byte: 1 not sent, 2 lost, 3 deadline
 * relay to target   kind u8 = RELAYED | version u8 = 1 | origin u64 | gone u8 | request
 * </pre>
 */
final class RelayWire {

  static final byte[] PING = {};

  /** Leaves room in a frame for its own header and an envelope. */
  static final int PAYLOAD_BYTES_MAX = RpcConfig.defaults().limits().frameBytesMax() - 64;

  private static final int VERSION = 1;
  private static final int ANSWERED = 0;
  private static final int NOT_SENT = 1;
  private static final int LOST = 2;
  private static final int DEADLINE = 3;

  /** @param timeoutMillis 0: none */
  record Forward(long target, int timeoutMillis, ByteReader request) {}

  /** @param gone there is no request: the relay has lost its link to the origin */
  record Delivery(long origin, boolean gone, ByteReader request) {}

  private RelayWire() {}

  static boolean isRelayable(byte[] request) {
    RequestKind kind = RequestKind.of(request);
    return request.length <= PAYLOAD_BYTES_MAX && (kind == null || kind.isRelayable());
  }

  static byte[] forward(long target, int timeoutMillis, byte[] request) {
    return header(RequestKind.RELAY, target).u32(timeoutMillis).followedBy(request);
  }

  /** @throws MalformedBytes if it is no such envelope */
  static Forward readForward(byte[] payload) {
    ByteReader in = afterVersion(payload);
    return new Forward(in.u64(), in.u32(), in);
  }

  static byte[] delivery(long origin, byte[] request) {
    return header(RequestKind.RELAYED, origin).u8(0).followedBy(request);
  }

  static byte[] gone(long origin) { return header(RequestKind.RELAYED, origin).u8(1).toByteArray(); }

  /** @throws MalformedBytes if it is no such envelope */
  static Delivery readDelivery(byte[] payload) {
    ByteReader in = afterVersion(payload);
    return new Delivery(in.u64(), in.u8() != 0, in);
  }

  static byte[] answered(byte[] answer) { return new ByteWriter().u8(ANSWERED).followedBy(answer); }

  static byte[] failed(RequestFailure failure) {
    return new byte[]{switch (failure) {
      case NOT_SENT -> NOT_SENT;
      case LOST -> LOST;
      case DEADLINE -> DEADLINE;
    }};
  }

  static boolean isAnswered(byte[] answer) { return answer.length > 0 && answer[0] == ANSWERED; }

  /** Passes on the relay's answer. One that cannot be decoded counts as lost, since the target may have acted. */
  static void reply(byte[] answer, Transport.ReplyTarget reply) {
    switch (answer.length == 0 ? LOST : answer[0]) {
      case ANSWERED -> reply.answered(Arrays.copyOfRange(answer, 1, answer.length));
      case NOT_SENT -> reply.failed(RequestFailure.NOT_SENT);
      case DEADLINE -> reply.failed(RequestFailure.DEADLINE);
      default -> reply.failed(RequestFailure.LOST);
    }
  }

  private static ByteWriter header(RequestKind kind, long store) {
    return new ByteWriter().u8(kind.code()).u8(VERSION).u64(store);
  }

  private static ByteReader afterVersion(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.skip(1);
    in.expectVersion(VERSION, "a relayed request");
    return in;
  }
}
