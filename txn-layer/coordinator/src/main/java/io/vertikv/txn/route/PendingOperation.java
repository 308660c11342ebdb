package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestContext;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.route.wire.OperationRequest;
import io.vertikv.txn.route.wire.PortableOperation;

/**
 * An operation between its submission and its outcome: in its channel, and perhaps on its way. At the region of this
 * process it stands for the operation. Its fields belong to the channel's loop; while it is at the region, to the region's.
 */
public final class PendingOperation extends ForwardingOperation implements RequestContext {
  private static final int FORM_START_BYTES = 32;
  private static final byte[] NO_START = {};

  private final PortableOperation portable;
  private final InFlightOperations intake;
  /** Rises with each that the front-end loop takes. */
  final long submission;
  /** By then it must have set out for a leader. */
  long deadlineNanos;
  /** Whose line it stands in, or stood in last: it comes back there. */
  private LocalSender sender;
  /** Its name, wherever it goes; sequence 0: it has none. */
  private long stream;
  private long sequence;
  private RequestId request;
  /** Its encoded form is these two. Null: it is not encoded. */
  private byte[] formStart;
  private Span formRest;

  /** Rises along the line; 0: it is in none. */
  long number;
  /** Null: it is in none. */
  PendingQueue queue;
  PendingOperation before;
  PendingOperation after;
  boolean flying;
  /** Its last journey to another store, if that counts; else null. */
  RemoteSender.RemoteCall flight;
  /** The attempt that it set out with. */
  long attempt;
  /** The operation needs no order with other operations, and stands in no line. */
  boolean unordered;
  /** The number of the settings by which it was placed. */
  long settings;
  /** A region has said that it needs keys elsewhere. */
  boolean spreads;
  /** Later operations of its lane wait for its outcome. Never so for an operation that went straight to the only region's channel. */
  boolean standsAlone;
  /** The work of one region's leader: it is refused, and not coordinated, once its keys lie in several regions. */
  boolean ofOneLeader;
  /** It was sent, and what became of it was not learned. */
  public boolean uncertain;
  /** One of the {@link OvertakenReads}: it is not sent again. */
  boolean overtaken;
  /** How often the leader itself did not know. */
  int unknowns;
  /** Sent to this store's replica, whoever leads. */
  boolean here;
  /** The replica here had nothing to answer it from. */
  boolean leaderOnly;
  /** How it came back from the region of this process; null: completed. */
  RegionFailure failure;

  public PendingOperation(RegionOperation operation, InFlightOperations intake, long submission, long deadlineNanos) {
    super(operation);
    this.submission = submission;
    this.portable = operation instanceof PortableOperation p ? p : null;
    this.intake = intake;
    this.deadlineNanos = deadlineNanos;
  }

  RegionOperation operation() { return operation; }

  boolean travels() { return portable != null; }

  boolean reads() { return operation.mode() == Mode.READ; }

  long staleNanosMax() { return portable == null ? 0 : portable.staleNanosMax(); }

  long laneNumber() { return portable.laneNumber(); }

  boolean anyReplica() { return portable != null && reads() && !leaderOnly && portable.anyReplica(); }

  /** Unless it has a name, it is done at most once, and sent again only when it certainly was not done. */
  boolean isNamed() {
    return sequence != 0;
  }

  /** For ever, once it may have been done: the region's children know their parent's requests by their names. */
  public void name(long stream, long sequence) {
    this.stream = stream;
    this.sequence = sequence;
    request = null;
  }

  /** Only for an operation that certainly was not done. It gets a new name when it is placed again. */
  void dropName() {
    name(0, 0);
  }

  /** It stands in a line from here on. */
  void enters(LocalSender sender) {
    this.sender = sender;
    here = false;
  }

  /** It goes to this store's replica, whoever leads. */
  void reads(LocalSender sender) {
    this.sender = sender;
    here = true;
  }

  /** Encodes it once, however often it is sent; returns how many bytes that has added. */
  public int encode() {
    if (formRest != null) return 0;
    ByteWriter out = new ByteWriter(FORM_START_BYTES);
    Span passed = portable.writeStart(out);
    formStart = passed == null ? NO_START : out.finish();
    formRest = passed == null ? Span.whole(out.finish()) : passed;
    return formBytes();
  }

  public Span rest() { return formRest; }

  /** Precedes its {@link #rest} on the way to another store: see {@link OperationRequest}. */
  public byte[] head(long region, long stream, long position) {
    return OperationRequest.head(region, stream, attempt, position, laneNumber(), request(), formStart);
  }

  int formBytes() { return formRest == null ? 0 : formStart.length + formRest.length(); }

  boolean hasSetOut() { return attempt != 0; }

  /** It sets out for a leader. */
  public void setsOut(long attempt) {
    this.attempt = attempt;
    flying = true;
    failure = null;
    if (sequence != 0 && (request == null || request.again() != uncertain)) {
      request = new RequestId(stream, sequence, uncertain);
    }
  }

  /** The operation has come back from a leader, or its answer is no longer awaited. */
  void lands() {
    flying = false;
    flight = null;
  }

  // ---- its end

  /** It has its outcome. */
  void succeed() { tell(null); }

  /** @param failure null: it has its outcome */
  private void tell(RegionFailure failure) {
    RuntimeException broken = null;
    intake.over(this);
    try {
      if (failure == null) operation.completed();
      else operation.failed(failure);
    } catch (RuntimeException defect) {
      broken = defect;
    }
    intake.told(this, broken);
  }

  /** There is none. What may have been done by an earlier sending was not refused by a later one. */
  void fail(RegionFailure why) {
    boolean unknown = why instanceof RegionFailure.Unknown;
    if (reads()) tell(unknown ? new RegionFailure.Unavailable("no leader has answered") : why);
    else if (uncertain && !unknown)
      tell(new RegionFailure.Unknown("the answer of a leader was lost, and asking again did not help"));
    else tell(why);
  }

  // ---- as an operation

  @Override
  public boolean wouldOvertake() { return !here && sender.wouldOvertake(this); }

  @Override
  public RequestId request() { return request; }

  @Override
  public Origin origin() { return operation.context().origin(); }

  @Override
  public void completed() { sender.comeBack(this, null); }

  @Override
  public void failed(RegionFailure why) { sender.comeBack(this, why); }
}
