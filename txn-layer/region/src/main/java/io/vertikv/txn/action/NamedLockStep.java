package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.named.NamedLock;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.named.NamedLockRequest.Status;
import io.vertikv.txn.named.NamedLockRequest.Verb;
import java.util.List;
import java.util.function.Consumer;

/**
 * A request for SQL's locks. One for rows goes to the region of a key. Any other goes to the first region, which keeps its leader's memory
 * through all splits and merges.
 *
 * <pre>
 * body:    owner u64 | sequence u64 | lease u64 | verb u8 | count varint, (name u64 | mode u8)*
 * outcome: status u8 | lease u64 | term u64
 *
 * for rows, LEASE and BLOCKED:
 * body:    key sized, empty for the first region | version of the region's range u64 | the body above
 * outcome: the outcome above | time u64 | settings u64 | count varint, blocker u64* | if MOVED: version u64 | start sized | end sized
 * </pre>
 */
public final class NamedLockStep extends Action {
  /** Stands for the number of the settings while clients may not write. */
  public static final long FENCED = -1;
  private static final List<Verb> VERBS = List.of(Verb.values());
  private static final List<Status> STATUSES = List.of(Status.values());
  private static final byte[] FIRST_REGION = new byte[0];

  /** A region's range at one version. */
  public record Bounds(long version, KeyRange range) {}

  private final NamedLockRequest request;
  private final byte[] key;
  private final long version;
  private NamedLockRequest.Response response;
  private long millis;
  private long settings;
  private Bounds bounds;

  public NamedLockStep(NamedLockRequest request) { this(request, FIRST_REGION, 0); }

  /** For rows. @param key any stored key of their region @param version of the region's range, as it was last answered */
  public NamedLockStep(NamedLockRequest request, byte[] key, long version) {
    this.request = request;
    this.key = key;
    this.version = version;
  }

  /** True if it needs {@link Feature#SQL_LEASES}. Only then it has the time and the settings. */
  public boolean isExtended() {
    return key.length > 0 || request.verb() == Verb.LEASE || request.verb() == Verb.BLOCKED;
  }

  public NamedLockRequest.Response response() { return response; }

  /**
   * When the region answered a LEASE: a reading of its store's {@linkplain io.vertikv.store.health.MonotonicClocks monotonic clock}, or its wall
   * time before {@link Feature#MONOTONIC_DEADLINES}.
   */
  public long millis() { return millis; }

  /** The number of the region's shared settings, or {@link #FENCED}. A restore and a change of the cluster's role raise it. */
  public long settings() {
    return settings;
  }

  /** Null unless the status is MOVED. */
  public Bounds bounds() { return bounds; }

  @Override
  public boolean writes() { return false; }

  @Override
  public void keys(Consumer<byte[]> each) { each.accept(key); }

  @Override
  public void run(Tx tx) {
    LeaderDuties.of(tx).actFor(new TransactionId(0, request.owner()).name());
    Participant region = LeaderDuties.of(tx).participant();
    bounds = key.length == 0 || region.rangeVersion() == version
        ? null
        : new Bounds(region.rangeVersion(), tx.region().range());
    response = bounds == null
        ? region.lockNames(request, key.length > 0, () -> tx.random().nextLong())
        : new NamedLockRequest.Response(Status.MOVED, 0, 0, List.of());
    if (request.verb() != Verb.LEASE) return;
    millis = tx.supports(Feature.MONOTONIC_DEADLINES) ? region.leaseReading() : tx.nowMillis();
    settings = WriteFence.admits(tx, WriteFence.CLIENTS) ? tx.region().settings().number() : FENCED;
  }

  @Override
  public void writeTo(ByteWriter out) {
    if (isExtended()) out.u8(NAMED_LOCKS_AT).sized(key).u64(version);
    else out.u8(NAMED_LOCKS);
    out.u64(request.owner()).u64(request.sequence()).u64(request.lease()).u8(VERBS.indexOf(request.verb()));
    ActionCodec.list(request.locks(), out, (lock, to) -> to.u64(lock.name()).u8(lock.mode()));
  }

  static NamedLockStep readFrom(ByteReader in, boolean extended) {
    byte[] key = extended ? in.sized() : FIRST_REGION;
    long version = extended ? in.u64() : 0;
    return new NamedLockStep(new NamedLockRequest(in.u64(), in.u64(), in.u64(), VERBS.get(code(in, VERBS.size())),
        ActionCodec.list(in, from -> new NamedLock(from.u64(), code(from, NamedLock.MODES)))), key, version);
  }

  private static int code(ByteReader in, int count) {
    int code = in.u8();
    if (code >= count) throw new MalformedBytes("an unknown code " + code + " in a step for named locks");
    return code;
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    out.u8(STATUSES.indexOf(response.status())).u64(response.lease()).u64(response.term());
    if (!isExtended()) return;
    ActionCodec.list(response.blockers(), out.u64(millis).u64(settings), (session, to) -> to.u64(session));
    if (bounds != null) out.u64(bounds.version).sized(bounds.range.start()).sized(bounds.range.end());
  }

  @Override
  public void readOutcome(ByteReader in) {
    Status status = STATUSES.get(code(in, STATUSES.size()));
    long lease = in.u64();
    long term = in.u64();
    List<Long> blockers = List.of();
    if (isExtended()) {
      millis = in.u64();
      settings = in.u64();
      blockers = ActionCodec.list(in, ByteReader::u64);
    }
    response = new NamedLockRequest.Response(status, lease, term, blockers);
    bounds = status == Status.MOVED ? new Bounds(in.u64(), new KeyRange(in.sized(), in.sized())) : null;
  }
}
