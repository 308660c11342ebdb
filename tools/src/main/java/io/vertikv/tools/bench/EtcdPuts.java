package io.vertikv.tools.bench;

import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tools.bench.etcd.EtcdRpc;
import io.vertikv.tools.bench.keys.BenchKeys;
import io.vertikv.tools.bench.keys.KeyGenerator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.internal.ContextInternal;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Puts into etcd by its gRPC interface, as a client in Go or Java does it: each client has an HTTP/2 connection, each request a stream. */
final class EtcdPuts implements BenchProtocol {
  private static final String KEY_PREFIX = "key:";
  private static final String NO_MESSAGE = "a reply without a message";
  /** Values begin at so many places of the letters. */
  private static final int VALUES = 1 << 16;

  private final int digits;
  private final int valueBytes;
  private final Buffer letters = Buffer.buffer();

  EtcdPuts(BenchKeys space) {
    digits = Math.max(BenchKeys.DIGITS, space.keyBytes() - KEY_PREFIX.length());
    valueBytes = space.valueBytes();
    SplittableRandom seeded = new SplittableRandom(1);
    while (letters.length() < VALUES + valueBytes) letters.appendByte((byte) ('a' + seeded.nextInt(26)));
  }

  @Override
  public String name() { return "ETCD PUT"; }

  @Override
  public void connect(Loops loops, Target target, BenchClient client, KeyGenerator keys, RandomGenerator random,
      int requestsUsual) {
    loops.connectHttp2(target).onComplete(connection -> {
      connection.closeHandler(_ -> client.closed("")).goAwayHandler(_ -> client.failed("the server sent GOAWAY", null));
      ContextInternal context = ContextInternal.current();
      // Timers of the event loop run outside the context, and Vert.x would make a new one for each request.
      client.ready(context.nettyEventLoop(), requests -> context.emit(_ -> {
        for (int i = 0; i < requests; i++)
          EtcdRpc.call(connection, target.host(), target.port(), "KV/Put", put(keys.next(), random.nextInt(VALUES)))
              .onComplete((_, failure) -> report(client, failure));
      }));
    }, cause -> client.unreachable(target, cause));
  }

  private ProtoWriter put(long key, int valueAt) {
    String number = Long.toString(key);
    return EtcdRpc.put(Buffer.buffer(KEY_PREFIX + "0".repeat(digits - number.length()) + number),
        letters.slice(valueAt, valueAt + valueBytes));
  }

  private static void report(BenchClient client, Throwable failure) {
    switch (failure) {
      case null -> client.replied(1, 0, "");
      case EtcdRpc.Refused _, StreamResetException _ -> client.replied(1, 1, NO_MESSAGE);
      case HttpClosedException _ -> client.closed("");
      default -> client.failed(String.valueOf(failure.getMessage()), failure);
    }
  }
}
