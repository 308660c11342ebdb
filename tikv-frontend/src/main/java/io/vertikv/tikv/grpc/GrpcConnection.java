package io.vertikv.tikv.grpc;

import io.vertikv.store.loop.Loop;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.grpc.common.GrpcStatus;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's streams, and its calls that wait for memory. A call runs when room for its response is reserved. The size of a response
 * is not known in advance, so a call begins with little room, and runs again with more if that was too little. A client that reads
 * nothing thus stops its own calls, and then the reading of its requests. For one loop.
 */
final class GrpcConnection {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcConnection.class);
  /** What the objects of a call take beside its request. */
  private static final int CALL_BYTES = 512;
  private static final int STREAM_BYTES = 2048;
  private static final int ROOM_GROWTH = 16;
  /** Connections of other loops give memory back without telling this one. */
  private static final long RETRY_MILLIS = 20;
  /** A connection that holds memory without progress is closed after this time, if the account is full. */
  static final int STALL_SECONDS_MAX = 5;

  final PortMemory.Holding requests;
  final PortMemory.Holding responses;
  private final GrpcPort.Environment environment;
  private final HttpConnection http;
  private final boolean certified;
  private final boolean local;
  private final Set<GrpcStream> streams = new HashSet<>();
  private final Deque<QueuedCall> waiting = new ArrayDeque<>();
  private boolean runScheduled;
  private boolean retryScheduled;
  /** It has filled the account alone, so it does not take that memory again before others have had a chance. */
  private boolean yielding;

  GrpcConnection(GrpcPort.Environment environment, HttpConnection http) {
    this.environment = environment;
    this.http = http;
    requests = environment.budget().requests.new Holding();
    responses = environment.budget().responses.new Holding();
    certified = isCertified(http);
    local = InetAddress.ofLiteral(http.remoteAddress().hostAddress().replaceFirst("%.*", "")).isLoopbackAddress();
  }

  private static boolean isCertified(HttpConnection http) {
    try {
      return http.isSsl() && !http.peerCertificates().isEmpty();
    } catch (SSLPeerUnverifiedException none) {
      return false;
    }
  }

  Loop loop() { return environment.loop(); }

  /** Why the client is not served at present; null: it is. */
  String refusal() { return certified ? null : environment.guard().refusal(local); }

  void open(GrpcStream stream) {
    stream.open();
    if (requests.take(STREAM_BYTES)) streams.add(stream);
    else stream.fail(GrpcStatus.RESOURCE_EXHAUSTED, GrpcDeframer.NO_MEMORY);
  }

  void forget(GrpcStream stream) {
    if (streams.remove(stream)) requests.add(-STREAM_BYTES);
  }

  boolean isIdle() { return streams.stream().allMatch(GrpcStream::isIdle); }

  void queue(GrpcStream stream, Rpc rpc, byte[] request, long id, int field) {
    requests.add((long) request.length + CALL_BYTES);
    waiting.add(new QueuedCall(stream, rpc, request, id, field));
  }

  void runCalls() {
    if (yielding) return;
    while (!waiting.isEmpty()) {
      if (waiting.element().stream.hasEnded()) waiting.remove().release();
      else if (responses.take(waiting.element().room)) waiting.remove().run();
      else break;
    }
    if (waiting.isEmpty() || retryScheduled) return;
    retryScheduled = true;
    yielding = responses.isAboveLimit();
    loop().schedule(yielding ? 2 * RETRY_MILLIS : RETRY_MILLIS, () -> {
      yielding = false;
      retryScheduled = false;
      runCalls();
    });
  }

  /** After the sockets, so that a long queue does not keep the loop from other clients. */
  void runCallsSoon() {
    if (waiting.isEmpty() || runScheduled) return;
    runScheduled = true;
    loop().executeAfterIo(() -> {
      runScheduled = false;
      runCalls();
    });
  }

  void everySecond() {
    int stalledSeconds = 0;
    for (GrpcStream stream : streams) stalledSeconds = Math.max(stalledSeconds, stream.countStall());
    PortBudget budget = environment.budget();
    if (stalledSeconds <= STALL_SECONDS_MAX || !(budget.requests.isFull() || budget.responses.isFull())) return;
    LOG.warn("tikv.memory is full, and {} has not finished a message for {} seconds: closing its connection",
        http.remoteAddress(), STALL_SECONDS_MAX);
    abort(http);
  }

  /** An orderly close would wait until the client has read everything. */
  static void abort(HttpConnection http) {
    var _ = ((ConnectionBase) http).channelHandlerContext().pipeline().firstContext().close();
  }

  void closed() {
    List.copyOf(streams).forEach(GrpcStream::dispose);
    runCallsSoon();
  }

  private final class QueuedCall implements Consumer<CallResult> {
    private final GrpcStream stream;
    private final Rpc rpc;
    private final byte[] request;
    private final long id;
    private final int field;
    private final long arrivedNanos = loop().nanoTime();
    private int room;

    QueuedCall(GrpcStream stream, Rpc rpc, byte[] request, long id, int field) {
      this.stream = stream;
      this.rpc = rpc;
      this.request = request;
      this.id = id;
      this.field = field;
      room = rpc.room();
    }

    void run() {
      try {
        rpc.call(request, room, this);
      } catch (RuntimeException defect) {
        LOG.error("{} failed", rpc.name(), defect);
        accept(new CallResult.Undetermined("internal error: " + defect));
      }
    }

    @Override
    public void accept(CallResult result) {
      if (room == 0) return;
      responses.add(-room);
      if (result.equals(CallLimits.NEEDS_ROOM) && room < CallLimits.RESPONSE_BYTES_MAX) {
        room = Math.min(room * ROOM_GROWTH, CallLimits.RESPONSE_BYTES_MAX);
        waiting.addFirst(this);
      } else {
        release();
        environment.meter().ended(rpc, result, loop().nanoTime() - arrivedNanos);
        if (!stream.hasEnded()) stream.answer(id, field, result);
      }
      runCallsSoon();
    }

    /** A room of 0 marks the end, since a call that has thrown may still report. */
    void release() {
      room = 0;
      requests.add(-((long) request.length + CALL_BYTES));
    }
  }
}
