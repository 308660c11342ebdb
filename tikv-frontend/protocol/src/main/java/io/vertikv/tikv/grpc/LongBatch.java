package io.vertikv.tikv.grpc;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.tikv.call.CallResult;
import io.vertx.grpc.common.GrpcStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A message of BatchCommands that is too long to be held. The Go client joins the calls of many goroutines, whatever their size. Each
 * request waits for memory like a message of its own, and runs as soon as it has arrived.
 *
 * <p>The ids of the calls come at the end of the message, so their responses wait until then. A call gets little room, and one that
 * needs more is made again at the end. What waits is counted with the open streams, where nothing waits for memory: in the other
 * accounts it could keep the rest of its own message from being read.
 */
final class LongBatch implements MessageParts, BatchReader.Calls {
  /** What the objects of a waiting call take. */
  private static final int CALL_BYTES = 128;

  private final BatchStream stream;
  private final TikvRpcs rpcs;
  private final BatchReader reader;
  private final List<EarlyCall> calls = new ArrayList<>();
  private final List<Long> ids = new ArrayList<>();
  private long waitingBytes;
  private boolean ended;

  LongBatch(BatchStream stream, TikvRpcs rpcs) {
    this.stream = stream;
    this.rpcs = rpcs;
    reader = new BatchReader(stream.connection.requests, this);
  }

  @Override
  public boolean read(ByteBuffer bytes) { return reader.read(bytes); }

  @Override
  public void id(long id) { ids.add(id); }

  @Override
  public void request(int method, byte[] request) { add(rpcs.inBatch(method), method, request); }

  /** Only this call fails, and not those of other goroutines on the stream. */
  @Override
  public void refuse(int method, String reason) {
    Rpc rpc = rpcs.inBatch(method);
    add(new Rpc(rpc.service(), rpc.name(), Rpc.USUAL_ROOM, (_, _, done) -> done.accept(new CallResult.Refused(reason)),
        rpc.encoding()),
        method, new byte[0]);
  }

  private void add(Rpc rpc, int method, byte[] request) {
    stream.countRequest();
    if (!hold(CALL_BYTES)) throw new StreamFailure(GrpcStatus.RESOURCE_EXHAUSTED, GrpcDeframer.NO_MEMORY);
    calls.add(new EarlyCall(calls.size(), rpc, method, request));
    stream.callEarly(rpc, request, calls.getLast());
  }

  private boolean hold(long bytes) {
    if (!stream.connection.ofStreams.take(bytes)) return false;
    waitingBytes += bytes;
    return true;
  }

  @Override
  public void end() {
    reader.end();
    if (calls.size() != ids.size()) throw new MalformedBytes(calls.size() + " requests have " + ids.size() + " ids");
    ended = true;
    for (EarlyCall call : calls) if (call.result != null) call.finish();
  }

  @Override
  public void drop() {
    reader.drop();
    stream.connection.ofStreams.add(-waitingBytes);
  }

  /** A call that was made before its id had arrived. */
  private final class EarlyCall implements Consumer<CallResult> {
    private final int index;
    private final Rpc rpc;
    private final int method;
    /** Null: the call will not be made again. */
    private byte[] request;
    /** Null: it runs, or was answered. */
    private CallResult result;

    EarlyCall(int index, Rpc rpc, int method, byte[] request) {
      this.index = index;
      this.rpc = rpc;
      this.method = method;
      this.request = request;
    }

    @Override
    public void accept(CallResult ending) {
      result = ending;
      if (!(result instanceof CallResult.NeedsRoom)) request = null;
      long bytes = result instanceof CallResult.Answered(byte[] response)
          ? response.length
          : request == null ? 0 : request.length;
      if (ended) finish();
      else if (result instanceof CallResult.Undetermined(String reason)) stream.fail(GrpcStatus.UNAVAILABLE, reason);
      else if (!hold(bytes)) stream.fail(GrpcStatus.RESOURCE_EXHAUSTED, GrpcDeframer.NO_MEMORY);
    }

    void finish() {
      if (request == null) {
        stream.answer(ids.get(index), method, result);
      } else {
        stream.call(rpc, request, ids.get(index), method);
        stream.countAnswer();
      }
      request = null;
      result = null;
    }
  }
}
