package io.vertikv.tikv.grpc;

import io.vertikv.store.admission.AdmissionGate;
import io.vertikv.store.admission.AdmissionTicket;
import io.vertikv.store.loop.Loop;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.PagedResponse;
import io.vertikv.tikv.service.CallGate;
import io.vertikv.tikv.wait.LockWaits;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.grpc.common.GrpcStatus;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's streams, and its calls that wait for admission or for memory. An admitted call runs when room for its response is reserved. The size of a response
 * is not known in advance, so a call begins with little room, and runs again with more if that was too little. A client that reads
 * nothing thus stops its own calls, and then the reading of its requests. For one loop.
 */
final class GrpcConnection {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcConnection.class);
  /** What the objects of a call take beside its request. */
  private static final int CALL_BYTES = 512;
  private static final int STREAM_BYTES = 2048;
  private static final Set<String> AUDITED = Set.of("KvDeleteRange", "RawDeleteRange", "UnsafeDestroyRange");
  private static final int ROOM_GROWTH = 4;
  private static final int REMEMBERED_ROOM_MAX = 1 << 20;
  /** Remembered room shrinks by one such part with each call that needs less. */
  private static final int ROOM_DECAY = 64;
  /** Connections of other loops give memory back without telling this one. */
  private static final long RETRY_MILLIS = 20;
  /** A connection that holds memory without progress is closed after this time, if the account is full. So is one that the guard refuses. */
  static final int STALL_SECONDS_MAX = 5;

  final PortMemory.Holding requests;
  final PortMemory.Holding responses;
  final PortMemory.Holding ofStreams;
  private final GrpcPort.Environment environment;
  private final HttpConnection http;
  /** Of the client's certificate; null: it has none. */
  private final String subject;
  private final boolean local;
  private final Set<GrpcStream> streams = new HashSet<>();
  private final Set<GrpcStream> parked = new LinkedHashSet<>();
  private final CallGate.Lines lines;
  /** The calls that wait for admission. */
  private final Map<GrpcStream, Set<QueuedCall>> unadmitted = new HashMap<>();
  /** The calls that were admitted since {@link #runCalls}. */
  private final List<QueuedCall> newlyAdmitted = new ArrayList<>();
  /** Two queues, so that commits and heartbeats do not wait behind scans. */
  private final Deque<QueuedCall> small = new ArrayDeque<>();
  private final Deque<QueuedCall> large = new ArrayDeque<>();
  /** By method: what recent calls needed, if that was more than usual. */
  private final Map<String, Integer> rooms = new HashMap<>();
  /** The room of the small calls that run. */
  private long smallBytes;
  private int refusedSeconds;
  private boolean runScheduled;
  private boolean retryScheduled;
  /** It has filled the account alone, so it does not take that memory again before others have had a chance. */
  private boolean yielding;

  GrpcConnection(GrpcPort.Environment environment, HttpConnection http) {
    this.environment = environment;
    this.http = http;
    requests = environment.budget().requests.new Holding();
    responses = environment.budget().responses.new Holding();
    ofStreams = environment.budget().streams.new Holding();
    subject = subject(http);
    lines = environment.gate().new Lines(subject);
    local = isLocal(http.remoteAddress().hostAddress(), http.localAddress().hostAddress());
  }

  /** PD sends the clients of this machine to the advertised address too, and they then come from that address. */
  static boolean isLocal(String remote, String own) {
    return remote.equals(own) || InetAddress.ofLiteral(remote.replaceFirst("%.*", "")).isLoopbackAddress();
  }

  private static String subject(HttpConnection http) {
    try {
      return http.isSsl() ? http.sslSession().getPeerPrincipal().getName() : null;
    } catch (SSLPeerUnverifiedException none) {
      return null;
    }
  }

  Loop loop() { return environment.loop(); }

  /** Why the client is not served at present; null: it is. */
  String refusal() {
    return subject != null ? null : environment.guard().refusal(local);
  }

  void open(GrpcStream stream) {
    stream.open();
    if (ofStreams.take(STREAM_BYTES)) streams.add(stream);
    else stream.fail(GrpcStatus.RESOURCE_EXHAUSTED, GrpcDeframer.NO_MEMORY);
  }

  void forget(GrpcStream stream) {
    if (streams.remove(stream)) ofStreams.add(-STREAM_BYTES);
    parked.remove(stream);
    Set<QueuedCall> dropped = unadmitted.remove(stream);
    if (dropped == null) return;
    for (QueuedCall call : dropped) {
      call.line.remove(call);
      call.release();
    }
  }

  /** Its next message waits for memory. */
  void park(GrpcStream stream) { parked.add(stream); }

  boolean isIdle() { return streams.stream().allMatch(GrpcStream::isIdle); }

  void queue(GrpcStream stream, Rpc rpc, byte[] request, long id, int field) {
    queue(new QueuedCall(stream, rpc, request, id, field, null));
  }

  /** See {@link GrpcStream#callEarly}. The call gets the usual room, and no more. */
  void queueEarly(GrpcStream stream, Rpc rpc, byte[] request, Consumer<CallResult> done) {
    queue(new QueuedCall(stream, rpc, request, 0, 0, done));
  }

  private void queue(QueuedCall call) {
    requests.add((long) call.request.length + CALL_BYTES);
    if (call.line == null) {
      awaitMemory(call);
      return;
    }
    call.line.add(call);
    if (call.ticket == null) unadmitted.computeIfAbsent(call.stream, _ -> new HashSet<>()).add(call);
  }

  private void awaitMemory(QueuedCall call) { (call.room > Rpc.USUAL_ROOM ? large : small).add(call); }

  void runCalls() {
    run(small, this::admitsSmall);
    if (!yielding) run(large, responses::takeForLarge);
    // A client that reads no responses must not take room from the others.
    for (QueuedCall call : newlyAdmitted) if (!call.hasRun) call.ticket.withdraw();
    newlyAdmitted.clear();
    if (nothingWaits() || retryScheduled) return;
    retryScheduled = true;
    yielding = responses.isAboveLimit();
    loop().schedule(yielding ? 2 * RETRY_MILLIS : RETRY_MILLIS, () -> {
      yielding = false;
      retryScheduled = false;
      retry();
    });
  }

  /** While large calls wait, small ones leave them half of the share. */
  private boolean admitsSmall(long room) {
    return (large.isEmpty() || smallBytes < responses.share() / 2) && responses.take(room);
  }

  private void run(Deque<QueuedCall> waiting, LongPredicate admits) {
    while (!waiting.isEmpty()) {
      if (waiting.element().stream.hasEnded()) waiting.remove().release();
      else if (admits.test(waiting.element().room)) waiting.remove().run();
      else break;
    }
  }

  private void retry() {
    List<GrpcStream> all = List.copyOf(parked);
    parked.clear();
    for (GrpcStream stream : all) if (!stream.readBacklog()) park(stream);
    runCalls();
  }

  private boolean nothingWaits() { return small.isEmpty() && large.isEmpty() && parked.isEmpty(); }

  /** After the sockets, so that a long queue does not keep the loop from other clients. */
  void runCallsSoon() {
    if (nothingWaits() || runScheduled) return;
    runScheduled = true;
    loop().executeAfterIo(() -> {
      runScheduled = false;
      retry();
    });
  }

  void everySecond() {
    refusedSeconds = refusal() == null ? 0 : refusedSeconds + 1;
    if (refusedSeconds > STALL_SECONDS_MAX) abort(http);
    int stalledSeconds = 0;
    for (GrpcStream stream : streams) stalledSeconds = Math.max(stalledSeconds, stream.countStall());
    List.copyOf(streams).forEach(GrpcStream::endIfPagesStall);
    if (stalledSeconds <= STALL_SECONDS_MAX || !environment.budget().isFull()) return;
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

  private final class QueuedCall implements Consumer<CallResult>, AdmissionGate.Work {
    private final GrpcStream stream;
    private final Rpc rpc;
    private final byte[] request;
    private final long id;
    private final int field;
    /** Gets the result instead of the stream; null: the call has its id. */
    private final Consumer<CallResult> early;
    private final long arrivedNanos = loop().nanoTime();
    /** Null: the call needs no admission. */
    private final AdmissionGate.Line line;
    /** Null unless the call has been admitted. */
    private AdmissionTicket ticket;
    private boolean hasRun;
    private int room;

    QueuedCall(GrpcStream stream, Rpc rpc, byte[] request, long id, int field, Consumer<CallResult> early) {
      this.stream = stream;
      this.rpc = rpc;
      this.request = request;
      this.id = id;
      this.field = field;
      this.early = early;
      line = lines.of(rpc.name(), request);
      if (early != null) room = Rpc.USUAL_ROOM;
      else room = rooms.isEmpty() ? rpc.room() : rooms.getOrDefault(rpc.name(), rpc.room());
    }

    @Override
    public int weight() { return CallGate.weightOf(request); }

    @Override
    public void admitted(AdmissionTicket granted) {
      ticket = granted;
      newlyAdmitted.add(this);
      awaitMemory(this);
      Set<QueuedCall> ofStream = unadmitted.get(stream);
      if (ofStream == null || !ofStream.remove(this)) return;
      if (ofStream.isEmpty()) unadmitted.remove(stream);
      runCallsSoon();
    }

    void run() {
      hasRun = true;
      if (room <= Rpc.USUAL_ROOM) smallBytes += room;
      try {
        rpc.call(request, room, this);
      } catch (StreamFailure failure) {
        stream.fail(failure.status(), failure.getMessage());
        accept(new CallResult.Refused(failure.getMessage()));
      } catch (RuntimeException defect) {
        LOG.error("{} failed", rpc.name(), defect);
        accept(new CallResult.Undetermined("internal error: " + defect));
      }
    }

    @Override
    public void accept(CallResult result) {
      if (room == 0) return;
      if (ticket != null) ticket.finish();
      int reserved = room;
      if (room <= Rpc.USUAL_ROOM) smallBytes -= room;
      if (early != null && result instanceof CallResult.NeedsRoom) {
        release();
        if (!stream.hasEnded()) early.accept(result);
      } else if (result instanceof CallResult.NeedsRoom(int needed)) {
        // A scan stops at the first row that does not fit, so it may need far more than it says.
        room = Math.min(Math.max(needed, room * ROOM_GROWTH), CallLimits.RESPONSE_BYTES_MAX);
        large.addFirst(this);
      } else {
        if (room > rpc.room() && result instanceof CallResult.Answered(byte[] response)) remember(response.length);
        release();
        if (AUDITED.contains(rpc.name()))
          environment.guard().audit(rpc.name(), subject, String.valueOf(http.remoteAddress()), result);
        environment.meter().ended(rpc, result, loop().nanoTime() - arrivedNanos);
        deliver(result);
      }
      responses.add(-reserved);
      runCallsSoon();
    }

    private void deliver(CallResult result) {
      if (stream.hasEnded()) {
        if (result instanceof CallResult.Paged(PagedResponse pages)) pages.close();
      } else if (early != null) {
        early.accept(rpc.encoding().apply(result));
      } else {
        stream.answer(id, field, rpc.encoding().apply(result));
      }
    }

    private void remember(int bytes) {
      // Its calls keep their room while they wait, and would leave none for the holder of the lock.
      if (rpc.name().equals(LockWaits.METHOD_NAME)) return;
      int before = rooms.getOrDefault(rpc.name(), 0);
      rooms.put(rpc.name(),
          Math.clamp(Math.max(bytes + bytes / 4, before - before / ROOM_DECAY), rpc.room(), REMEMBERED_ROOM_MAX));
    }

    /** A room of 0 marks the end, since a call that has thrown may still report. */
    void release() {
      room = 0;
      requests.add(-((long) request.length + CALL_BYTES));
    }
  }
}
