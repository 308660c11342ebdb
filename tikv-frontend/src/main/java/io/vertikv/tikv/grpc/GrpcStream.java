package io.vertikv.tikv.grpc;

import io.netty.buffer.Unpooled;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.tikv.call.CallResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One stream of HTTP/2. It ends when the client has ended its side and every request has its response. For its connection's loop. */
abstract class GrpcStream {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcStream.class);
  /** What the objects around a waiting chunk or an unsent message take. */
  private static final int BUFFER_BYTES = 512;
  static final int WINDOW_BYTES = 256 << 10;
  private static final int PAUSE_BYTES = 32 << 10;

  final GrpcConnection connection;
  private final HttpServerRequest http;
  private final GrpcServerResponse<Buffer, Buffer> response;
  private final GrpcDeframer deframer;
  /** What has arrived since a message began to wait for memory; null: none waits. */
  private Deque<Buffer> backlog;
  private long backlogBytes;
  private int unanswered;
  private boolean requestsEnded;
  private boolean ended;
  private boolean disposed;
  private long unsentBytes;
  private int readingSeconds;
  private int writingSeconds;

  GrpcStream(GrpcConnection connection, HttpServerRequest http, GrpcServerResponse<Buffer, Buffer> response) {
    this.connection = connection;
    this.http = http;
    this.response = response;
    deframer = new GrpcDeframer(connection.requests, http.getHeader("grpc-encoding"), this::admit);
  }

  /** Makes its calls with {@link #call}. May throw {@link StreamFailure} or {@link MalformedBytes}. */
  abstract void received(byte[] message);

  /** The end of a call. Not called after the stream has ended. */
  abstract void answer(long id, int field, CallResult result);

  /** A message has been sent. */
  void proceed() {}

  /** False if it stays open after the client has ended its side. */
  boolean endsWithRequests() { return true; }

  /** Called once, when nothing more can be sent. */
  void release() {}

  final void open() {
    http.handler(this::read).endHandler(_ -> {
      requestsEnded = true;
      endIfAnswered();
    });
    http.response().exceptionHandler(this::broken).closeHandler(_ -> dispose());
    http.exceptionHandler(this::broken);
  }

  private void broken(Throwable cause) {
    LOG.debug("a stream of {} broke", http.remoteAddress(), cause);
    dispose();
  }

  private void read(Buffer chunk) {
    if (ended) return;
    if (backlog != null) {
      hold(chunk, chunk.length());
      return;
    }
    Buffer rest = deframe(chunk);
    if (rest != null) {
      backlog = new ArrayDeque<>();
      connection.park(this);
      hold(rest, chunk.length());
    }
    connection.runCalls();
  }

  /** The client can still send a window's worth to a paused stream, so a short request waits without a pause. */
  private void hold(Buffer chunk, int length) {
    boolean pauses = backlogBytes + length >= PAUSE_BYTES;
    long bytes = (long) length + BUFFER_BYTES + (pauses ? WINDOW_BYTES : 0);
    if (!connection.ofStreams.take(bytes)) {
      fail(GrpcStatus.RESOURCE_EXHAUSTED, GrpcDeframer.NO_MEMORY);
      return;
    }
    backlogBytes += bytes;
    backlog.add(chunk);
    if (pauses) http.pause();
  }

  /** False: a message still waits. */
  final boolean readBacklog() {
    while (backlog != null && !backlog.isEmpty()) {
      Buffer rest = deframe(backlog.remove());
      if (rest == null) continue;
      backlog.addFirst(rest);
      return false;
    }
    resume();
    endIfAnswered();
    return true;
  }

  private Buffer deframe(Buffer chunk) {
    try {
      return deframer.read(chunk);
    } catch (StreamFailure failure) {
      fail(failure.status(), failure.getMessage());
    } catch (MalformedBytes damaged) {
      fail(GrpcStatus.INVALID_ARGUMENT, "a damaged message: " + damaged.getMessage());
    }
    return null;
  }

  private void admit(byte[] message) {
    readingSeconds = 0;
    String refusal = connection.refusal();
    if (refusal != null) throw new StreamFailure(GrpcStatus.UNAUTHENTICATED, refusal);
    received(message);
  }

  final void call(Rpc rpc, byte[] request, long id, int field) {
    unanswered++;
    connection.queue(this, rpc, request, id, field);
  }

  /** @param answers how many calls the message answers */
  final void send(byte[] message, int answers) {
    if (ended) return;
    long bytes = (long) message.length + BUFFER_BYTES;
    unsentBytes += bytes;
    connection.responses.add(bytes);
    unanswered -= answers;
    response.writeMessage(GrpcMessage.message("identity", BufferInternal.buffer(Unpooled.wrappedBuffer(message))))
        .onComplete(_ -> sent(bytes), this::broken);
    endIfAnswered();
  }

  /** For a call whose messages did not count as its answer. */
  final void countAnswer() { unanswered--; }

  private void sent(long bytes) {
    if (disposed) return;
    writingSeconds = 0;
    unsentBytes -= bytes;
    connection.responses.add(-bytes);
    if (ended && unsentBytes == 0) dispose();
    proceed();
    connection.runCallsSoon();
  }

  private void resume() {
    if (backlog == null) return;
    backlog = null;
    connection.ofStreams.add(-backlogBytes);
    backlogBytes = 0;
    if (!requestsEnded) http.resume();
  }

  private void endIfAnswered() {
    if (ended || !requestsEnded || backlog != null) return;
    if (deframer.isWithinMessage()) fail(GrpcStatus.INVALID_ARGUMENT, "the stream ends within a message");
    else if (unanswered == 0 && endsWithRequests()) end();
  }

  /** Its other calls get no response, so clients take their outcome as unknown. */
  final void fail(GrpcStatus status, String reason) {
    if (ended) return;
    response.status(status).statusMessage(reason);
    end();
  }

  private void end() {
    ended = true;
    deframer.drop();
    endBothSides(http, response).onFailure(this::broken);
    resume();
    if (unsentBytes == 0) dispose();
  }

  /** A client must not keep a stream open that is in no account any more. */
  static Future<Void> endBothSides(HttpServerRequest http, GrpcServerResponse<Buffer, Buffer> response) {
    return response.end().compose(_ -> http.isEnded() ? Future.succeededFuture() : http.response().reset());
  }

  final boolean isIdle() { return unanswered == 0 && unsentBytes == 0; }

  final boolean hasEnded() { return ended; }

  /** Call it once a second. Returns for how many seconds it has waited for the rest of a message, or for the client to read one. */
  final int countStall() {
    readingSeconds = deframer.isWithinMessage() && backlog == null ? readingSeconds + 1 : 0;
    writingSeconds = unsentBytes > 0 ? writingSeconds + 1 : 0;
    return Math.max(readingSeconds, writingSeconds);
  }

  /** Nothing more can be sent. */
  final void dispose() {
    if (disposed) return;
    disposed = true;
    ended = true;
    deframer.drop();
    connection.responses.add(-unsentBytes);
    connection.forget(this);
    release();
    resume();
  }
}
