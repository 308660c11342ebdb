package io.vertikv.tikv.call;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.ordered.EtcdUnit;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A call as an operation of a region. It is routed by one key and checks its bounds before it touches a row, so it never becomes a
 * transaction over several regions.
 *
 * <pre>
 * operation  mark u8 = 0xAA, which no other operation begins with | method varint | start sized | end sized | room varint | request
 * outcome    0 | response;  1 | reason: refused;  2 | reason: undetermined;  3: the bounds are not in one region;  4 | bytes varint: needs room
 * </pre>
 */
public sealed class CallOperation implements PortableOperation {
  private static final int MARK = 0xAA;
  private static final int ANSWERED = 0;
  private static final int REFUSED = 1;
  private static final int UNDETERMINED = 2;
  private static final int STALE = 3;
  private static final int NEEDS_ROOM = 4;
  private static final int CONTEXT = 1;
  private static final int DISK_FULL_OPTION = 19;
  private static final int ALLOWED_ON_ALMOST_FULL = 1;
  private static final int ALLOWED_ON_ALREADY_FULL = 2;

  private final int method;
  private final KeyRange bounds;
  private final int room;
  private final ProtoMessage request;
  private final RegionCall call;
  /** Why the disk has no room for the writes of an {@linkplain RegionCall#commitsEarly early commit}; else null. */
  private final String lackingForCommit;
  private final BiConsumer<CallResult, RegionFailure> end;
  /** Null: the bounds are not in one region. */
  private CallResult result;

  private CallOperation(int method, KeyRange bounds, int room, ProtoMessage request, RegionCall call, DiskSpace disk,
      BiConsumer<CallResult, RegionFailure> end) {
    this.method = method;
    this.bounds = bounds;
    this.room = room;
    this.request = request;
    this.call = call;
    this.end = end;
    lackingForCommit = call.commitsEarly() ? lacking(disk) : null;
  }

  /** @param end gets a result or a failure, or neither if the bounds are not in one region */
  static CallOperation of(TikvMethod method, KeyRange bounds, int room, ProtoMessage request, DiskSpace disk,
      BiConsumer<CallResult, RegionFailure> end) {
    RegionCall call = method.decoder().apply(request);
    return call.waiter() == null
        ? new CallOperation(method.code(), bounds, room, request, call, disk, end)
        : new WaitingCall(method.code(), bounds, room, request, call, disk, end);
  }

  public static boolean isNext(ByteReader in) { return in.remaining() > 0 && in.peek() == MARK; }

  /** One that another node has sent, and completes. */
  public static CallOperation read(ByteReader in, IntFunction<TikvMethod> methods, DiskSpace disk) {
    in.u8();
    long code = in.varint();
    TikvMethod method = methods.apply((int) code);
    if (method == null) throw new MalformedBytes("a TiKV call of unknown method " + code);
    try {
      return of(method, new KeyRange(in.sized(), in.sized()), (int) in.varint(), ProtoMessage.ofOwn(in.rest()), disk,
          (_, _) -> {
            throw new IllegalStateException("a call of another node has no end here");
          });
    } catch (CallEnded ended) {
      throw new MalformedBytes(method.name() + " of another node: " + ended.result());
    }
  }

  public RegionCall call() { return call; }

  /** Why the disk has no room for this call; null: the call may run. */
  public String roomLacking(DiskSpace disk) {
    return call.commitsEarly() ? null : lacking(disk);
  }

  /** As in TiKV, AllowedOnAlreadyFull allows no more than AllowedOnAlmostFull. */
  private String lacking(DiskSpace disk) {
    if (!call.addsData()) return null;
    long option = request.message(CONTEXT).number(DISK_FULL_OPTION);
    return disk.lacking(option == ALLOWED_ON_ALMOST_FULL || option == ALLOWED_ON_ALREADY_FULL);
  }

  @Override
  public Mode mode() { return call.mode(); }

  @Override
  public long asOf() { return call.asOf(); }

  @Override
  public void keys(Consumer<byte[]> each) { call.rows(each); }

  @Override
  public void routingKeys(Consumer<byte[]> each) { each.accept(bounds.start()); }

  @Override
  public boolean is(OperationTrait trait) {
    if (trait == OperationTrait.MAY_RUN_LONG) return call.mayRunLong();
    return trait == OperationTrait.OF_CLIENT && !call.isBounded();
  }

  @Override
  public void run(Tx tx) {
    result = null;
    if (!tx.region().range().contains(bounds)) return;
    int before = tx.execution().savepoint();
    try {
      requireCompleteCopy(tx);
      result = new CallResult.Answered(
          ScopedValue.where(CallLimits.ROOM, room).call(() -> call.run(tx, bounds)).toByteArray());
      if (call.mode() == Mode.READ || tx.execution().savepoint() == before) return;
      requireWritable(tx);
      if (lackingForCommit != null) refuseCommit(tx, before);
    } catch (CallEnded ended) {
      tx.execution().rollbackTo(before);
      result = ended.result();
    }
  }

  private void requireCompleteCopy(Tx tx) {
    if (IncompleteCopy.of(tx.region().settings()) instanceof IncompleteCopy copy && copy.affectsAllKeySpaces()
        && !EtcdUnit.ROWS.contains(bounds.start()))
      throw new CallEnded(RegionMessages.busy("LOADING " + copy.cause()));
  }

  /** The rows of etcd's API are each cluster's own. */
  private void requireWritable(Tx tx) {
    if (WriteFence.admits(tx, WriteFence.CLIENTS) || EtcdUnit.ROWS.contains(bounds.start())) return;
    throw new CallEnded(refusal(call, "this cluster is a standby, and takes no writes"));
  }

  /** Not every client marks its retries, so an earlier try may be on its way to a leader with room. The refusal must hold for it too. */
  private void refuseCommit(Tx tx, int savepoint) {
    tx.execution().rollbackTo(savepoint);
    result = refusal(call, diskFull(lackingForCommit));
    if (result instanceof CallResult.Refused) call.abort(tx);
  }

  static String diskFull(String reason) { return "the disk is full: " + reason; }

  /** For a call that has not run to its end, and so knows nothing of its earlier tries. */
  static CallResult failure(RegionCall call, String reason) {
    return call.commitsEarly() ? RegionMessages.busy(reason) : refusal(call, reason);
  }

  /** A client takes any answer to its repeated commit for the outcome, so such a call gets a region error. */
  private static CallResult refusal(RegionCall call, String reason) {
    return call.decidesLocks() ? RegionMessages.busy(reason) : new CallResult.Refused(reason);
  }

  @Override
  public void writeTo(ByteWriter out) {
    request.writeTo(out.u8(MARK).varint(method).sized(bounds.start()).sized(bounds.end()).varint(room));
  }

  @Override
  public byte[] outcome() {
    ByteWriter out = new ByteWriter();
    return switch (result) {
      case null -> out.u8(STALE).finish();
      case CallResult.Answered(byte[] response) -> out.u8(ANSWERED).followedBy(response);
      case CallResult.NeedsRoom(int bytes) -> out.u8(NEEDS_ROOM).varint(bytes).finish();
      case CallResult.Refused(String reason) -> out.u8(REFUSED).text(reason).finish();
      case CallResult.Paged _ -> throw new IllegalStateException("only the client's node reads a response in pages");
      case CallResult.Undetermined(String reason) -> out.u8(UNDETERMINED).text(reason).finish();
    };
  }

  @Override
  public void recall(byte[] outcome) { recall(new ByteReader(outcome)); }

  @Override
  public void recall(ByteReader in) {
    int kind = in.u8();
    result = switch (kind) {
      case ANSWERED -> new CallResult.Answered(in.rest());
      case REFUSED -> new CallResult.Refused(in.text());
      case UNDETERMINED -> new CallResult.Undetermined(in.text());
      case NEEDS_ROOM -> new CallResult.NeedsRoom((int) in.varint());
      case STALE -> null;
      default -> throw new MalformedBytes("the outcome of a TiKV call of kind " + kind);
    };
    in.expectEnd();
  }

  @Override
  public void completed() { end.accept(result, null); }

  @Override
  public void failed(RegionFailure failure) { end.accept(null, failure); }

  @Override
  public String toString() { return "TiKV call " + method; }

  private static final class WaitingCall extends CallOperation implements WaitingOperation {
    WaitingCall(int method, KeyRange bounds, int room, ProtoMessage request, RegionCall call, DiskSpace disk,
        BiConsumer<CallResult, RegionFailure> end) {
      super(method, bounds, room, request, call, disk, end);
    }

    @Override
    public Waiter waiter() { return call().waiter(); }
  }
}
