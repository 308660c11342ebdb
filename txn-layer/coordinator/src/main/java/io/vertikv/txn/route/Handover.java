package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.OperationResponse;
import io.vertikv.txn.route.wire.PortableOperation;
import io.vertikv.txn.route.wire.TracedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Consecutive operations of one client, the <em>members</em>, on their way to the coordinator of another store. That store leads the <em>anchor</em>, a
 * unit that a member names, or the region of the key of {@link #sendFirstTo}. The members have consecutive request ids, which the anchor's region remembers with their commits.
 *
 * <p>A handover that is sent again is not coordinated, but runs at the anchor's region. The region recalls the first member's outcome, or remembers that
 * there is none and refuses a prewrite that comes late. An {@link #inquiry} does the same for each further member.
 *
 * <pre>
 * mark u8 = 0xA9, which no other operation begins with | version u8 | anchor sized | members
 * members:  version 1: operation;  version 2: count varint | operation sized*, but the last one is the rest
 * outcome:  0                          no member was run, and none will be
 *           1 | outcome                the first member is done; this says nothing about the others
 *           2 | count varint | end*    only for version 2: so many members have ended, and the others will never be run
 * end:      0 | outcome sized;  1 | failure sized, as an {@link OperationResponse}
 * </pre>
 */
public final class Handover implements PortableOperation, TracedOperation {
  /** A received member throws this from its run if only its own node should run it. Control flow. */
  public static final class Declined extends RuntimeException {
    public static final Declined INSTANCE = new Declined();
    private static final long serialVersionUID = 1L;

    private Declined() { super("its own node runs it", null, false, false); }
  }

  public static final int MEMBERS_MAX = 256;
  /** A member with a longer reply is {@link Declined}, so the replies of all members fit into one answer. */
  public static final int REPLY_BYTES_MAX = 128 << 10;
  private static final int MARK = 0xA9;
  private static final int VERSION_OF_ONE = 1;
  private static final int VERSION_OF_SEVERAL = 2;
  private static final int NONE_RUN = 0;
  private static final int FIRST_DONE = 1;
  private static final int LISTED = 2;
  private static final int DONE = 0;
  private static final int FAILED = 1;

  private final int version;
  private final byte[] anchor;
  private final List<? extends RegionOperation> members;
  private final Mode mode;
  private final Consumer<RegionFailure> end;
  /** The members that have ended, from the first one on: each one's failure, or null if it is done. */
  private final List<RegionFailure> ends = new ArrayList<>(1);
  private boolean isInquiry;
  private boolean onlyFirstKnown;
  /** Null: the members have no request ids. */
  private RequestId firstRequest;
  private long fromStore;
  private byte[] firstDestination;

  private Handover(int version, byte[] anchor, List<? extends RegionOperation> members, boolean onlyReads,
      Consumer<RegionFailure> end) {
    this.version = version;
    this.anchor = anchor;
    this.members = members;
    this.mode = onlyReads ? Mode.READ : Mode.WRITE;
    this.end = end;
  }

  /**
   * @param listsEnds whether the cluster supports {@link io.vertikv.store.version.Feature#PIPELINE_HANDOVERS}; if not, there is one member
   * @param end       is called once; with null, {@link #endedCount} tells what became of the members
   */
  public static Handover of(byte[] anchor, List<PortableOperation> members, boolean listsEnds,
      Consumer<RegionFailure> end) {
    return new Handover(listsEnds ? VERSION_OF_SEVERAL : VERSION_OF_ONE, anchor, members, onlyRead(members), end);
  }

  /** Asks for the outcome of one member of an earlier handover. It must be sent under that member's {@link #requestOf request id}. */
  public Handover inquiry(int member, Consumer<RegionFailure> ended) {
    Handover inquiry = new Handover(VERSION_OF_SEVERAL, anchor, List.of(members.get(member)), false, ended);
    inquiry.isInquiry = true;
    return inquiry;
  }

  private static boolean onlyRead(List<? extends RegionOperation> operations) {
    for (RegionOperation operation : operations) if (operation.mode() != Mode.READ) return false;
    return !operations.isEmpty();
  }

  public static boolean isNext(ByteReader in) { return in.remaining() > 0 && in.peek() == MARK; }

  /** Decodes a handover of another store. An inquiry arrives without members. */
  public static Handover read(ByteReader in, OperationReader reader) {
    in.u8();
    int version = in.u8();
    if (version != VERSION_OF_ONE && version != VERSION_OF_SEVERAL)
      throw new MalformedBytes("a handover of version " + version);
    byte[] anchor = in.sized();
    int count = version == VERSION_OF_ONE ? 1 : in.count();
    if (count > MEMBERS_MAX) throw new MalformedBytes("a handover of " + count + " operations");
    List<RegionOperation> members = new ArrayList<>(count);
    for (int i = 0; i < count; i++) members.add(reader.read(i == count - 1 ? in : new ByteReader(in.sized())));
    return new Handover(version, anchor, members, onlyRead(members), _ -> {
      throw new IllegalStateException("an operation of another node has no end here");
    });
  }

  /** The first key of the unit whose region remembers the request ids. */
  public byte[] anchor() { return anchor; }

  /** Before it is sent: the first sending goes to the leader of this key's region. All later ones go to the anchor's region, which alone knows the outcome. */
  public void sendFirstTo(byte[] key) {
    firstDestination = key;
  }

  /** Returns that key once, so a handover that has not reached its leader goes to the anchor's region next. Null: it goes there now. */
  byte[] takeFirstDestination() {
    byte[] key = firstDestination;
    firstDestination = null;
    return key;
  }

  public List<? extends RegionOperation> members() { return members; }

  /** Called by the store that receives the handover. */
  public void cameFrom(long store) { fromStore = store; }

  /** The client of a received member. */
  public Origin originOf(RegionOperation member) {
    return Origin.ofReceived(fromStore, member);
  }

  // ---- request ids

  /** @param first the id of the first member; null: the members have no ids */
  public void name(RequestId first) {
    firstRequest = first;
  }

  public boolean isNamed() { return firstRequest != null; }

  public RequestId requestOf(int member) {
    return new RequestId(firstRequest.stream(), firstRequest.sequence() + member, false);
  }

  // ---- what became of the members

  /** Records the end of the next member, at the coordinator. @param failure null: the member is done, and has its outcome */
  public void noteEnd(RegionFailure failure) {
    // The sender of version 1 learns only that the member was not run, and then runs it itself.
    if (failure == null || version != VERSION_OF_ONE) ends.add(failure);
  }

  /** So many members have ended. The others were not run and never will be, unless {@link #needsInquiries}. */
  public int endedCount() {
    return ends.size();
  }

  /** Null: this member, which has ended, is done. */
  public RegionFailure failureOf(int member) {
    return ends.get(member);
  }

  /** True if the answer came from the region's memory, which tells only of the first member. */
  public boolean needsInquiries() {
    return onlyFirstKnown && members.size() > 1;
  }

  /** The outcome that the anchor's region remembers if the member's last run commits. */
  public byte[] rememberedOutcomeOf(int member) {
    return members.get(member).codec().outcomeAfter(new byte[]{FIRST_DONE});
  }

  @Override
  public byte[] outcome() {
    if (ends.isEmpty()) return new byte[]{NONE_RUN};
    if (members.size() == 1 && ends.getFirst() == null) return rememberedOutcomeOf(0);
    ByteWriter out = new ByteWriter().u8(LISTED).varint(ends.size());
    for (int i = 0; i < ends.size(); i++) {
      if (ends.get(i) == null) out.u8(DONE).sized(members.get(i).codec().outcome());
      else out.u8(FAILED).sized(OperationResponse.failed(ends.get(i)));
    }
    return out.toByteArray();
  }

  @Override
  public void recall(byte[] outcome) { recall(new ByteReader(outcome)); }

  @Override
  public void recall(ByteReader in) {
    int kind = in.u8();
    ends.clear();
    onlyFirstKnown = kind == FIRST_DONE;
    switch (kind) {
      case NONE_RUN -> {}
      case FIRST_DONE -> {
        members.getFirst().codec().recall(in);
        ends.add(null);
      }
      case LISTED -> readEnds(in);
      default -> throw new MalformedBytes("a handover's outcome of kind " + kind);
    }
  }

  private void readEnds(ByteReader in) {
    int count = in.count();
    if (count > members.size()) throw new MalformedBytes(count + " outcomes for " + members.size() + " operations");
    for (int i = 0; i < count; i++) {
      if (in.u8() == DONE) {
        members.get(i).codec().recall(in.sized());
        ends.add(null);
        continue;
      }
      RegionFailure failure = OperationResponse.decode(in.sized()).failure();
      if (failure == null) throw new MalformedBytes("a failed operation without a failure");
      ends.add(failure);
    }
  }

  // ---- as an operation of the anchor's region

  @Override
  public Mode mode() { return mode; }

  @Override
  public void keys(Consumer<byte[]> each) { each.accept(anchor); }

  /** Waits for a prepared transaction, whose commit may make this request known. */
  @Override
  public void run(Tx tx) { tx.get(anchor); }

  @Override
  public void writeTo(ByteWriter out) {
    int count = isInquiry ? 0 : members.size();
    out.u8(MARK).u8(version).sized(anchor);
    if (version != VERSION_OF_ONE) out.varint(count);
    for (int i = 0; i < count; i++) {
      ByteWriter member = i == count - 1 ? out : new ByteWriter();
      ((PortableOperation) members.get(i)).writeTo(member);
      if (member != out) out.sized(member.finish());
    }
  }

  @Override
  public void answered(RegionFailure failure) {
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i) instanceof TracedOperation traced) traced.answered(i < ends.size() ? ends.get(i) : failure);
    }
  }

  @Override
  public void completed() { end.accept(null); }

  @Override
  public void failed(RegionFailure failure) { end.accept(failure); }

  @Override
  public String toString() {
    if (isInquiry || members.isEmpty()) return "Inquiry";
    return (members.size() == 1 ? members.getFirst() : members.size() + " operations") + " for another coordinator";
  }
}
