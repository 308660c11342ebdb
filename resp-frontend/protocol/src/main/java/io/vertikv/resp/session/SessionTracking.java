package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.session.client.ReadsInFlight;
import io.vertikv.resp.session.client.ScriptReads;
import io.vertikv.resp.tracking.Tracker;
import io.vertikv.resp.tracking.Tracking;
import io.vertikv.resp.tracking.TrackingLoop;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** CLIENT TRACKING of one connection, from ON to OFF. */
public final class SessionTracking implements Tracker {
  /** Which keys a client hears of: those that he has read, only or but for those after CLIENT CACHING, or all with his prefixes. */
  public enum Choice {
    ALL, OPTIN, OPTOUT, BCAST
  }

  /** Before anything was entered. */
  private static final long NEVER = -1;
  /** What a prefix takes beside its bytes; measured: 383. */
  private static final int PREFIX_BYTES = 400;

  private final Session session;
  private final TrackingLoop loop;
  private final SortedSet<Bytes> prefixes = new TreeSet<>();
  private final ReadsInFlight underWay = new ReadsInFlight();
  private Choice choice;
  private boolean knowsOwn;
  private Invalidations to;
  /** CLIENT CACHING counts for the command behind this one; negative: for none. */
  private long cachingAt = -1;
  private boolean cachingForBlock;
  /** Operations that may write, do not block, and have no reply that has left. */
  private int writing;
  /** What this connection has changed at another node, while the reply to that may yet come. */
  private List<List<Bytes>> heldBack = new ArrayList<>();
  private long prefixBytes;
  private boolean ended;

  public SessionTracking(Session session) {
    this.session = session;
    loop = session.frontLoop().tracking();
  }

  /** ON, for the first time or again. @param more prefixes, of BCAST */
  public void turnOn(Choice chosen, boolean noLoop, Invalidations receiver, Collection<Bytes> more) {
    choice = chosen;
    knowsOwn = noLoop;
    to = receiver;
    prefixes.addAll(more);
    prefixBytes = bytesOf(prefixes);
    loop.add(this, more);
  }

  /** OFF, RESET, or the connection's end. */
  public void end() {
    ended = true;
    loop.remove(this, prefixes);
    loop.leave();
  }

  /** What the prefixes take in memory. */
  public static long bytesOf(Collection<Bytes> prefixes) {
    return prefixes.stream().mapToLong(each -> PREFIX_BYTES + each.length()).sum();
  }

  long prefixBytes() { return prefixBytes; }

  public Choice choice() { return choice; }

  public Invalidations to() { return to; }

  public SortedSet<Bytes> prefixes() { return Collections.unmodifiableSortedSet(prefixes); }

  // CLIENT CACHING.

  /** It counts for the command behind this one. */
  public void caching() {
    if (!session.isInExec()) cachingAt = session.client().commands();
  }

  /** For the command that came last; other subcommands of CLIENT do not count. */
  public boolean isCachingGiven() {
    return cachingAt >= 0 && cachingAt == session.client().commands() - 1;
  }

  /** A subcommand of CLIENT was run. */
  public void keepCaching() {
    if (isCachingGiven()) cachingAt++;
  }

  public void beginBlock() { cachingForBlock = isCachingGiven(); }

  boolean isCachingGivenForBlock() { return cachingForBlock; }

  /** Whether CLIENT CACHING with these arguments will be accepted. */
  boolean wouldCache(Args args) {
    return args.is(2, "YES") && choice == Choice.OPTIN || args.is(2, "NO") && choice == Choice.OPTOUT;
  }

  /** Whether he may cache what the next command reads. */
  boolean caches(boolean cachingGiven) {
    return switch (choice) {
      case ALL, BCAST -> true;
      case OPTIN -> cachingGiven;
      case OPTOUT -> !cachingGiven;
    };
  }

  // What he does.

  /** He is about to ask for something. */
  public TrackedOperation follows(CachedReads reads, boolean writes) {
    if (writes) writing++;
    long before = loop.now();
    if (hearsPrefixes()) underWay.add(reads.keys());
    // What a transaction reads may be its own, or of the past.
    long submittedAt = session.state().transaction() != null
        ? NEVER
        : hearsPrefixes()
            ? before
            : loop.reads(this, reads.keys(), reads.scope());
    return new TrackedOperation(this, reads, before, submittedAt, loop.changes(), loop.nanoTime(), writes);
  }

  /** Its reply has left. @param changed by itself */
  public void left(TrackedOperation operation, List<List<Bytes>> changed) {
    if (operation.writes()) writing--;
    if (ended) return;
    changed.forEach(to::tell);
    Set<Bytes> told = operation.writes() ? tellHeldBack() : Set.of();
    for (Bytes each : operation.reads().keys()) {
      List<Bytes> key = List.of(each);
      if (!(isValid(each, operation) && Tracking.announces(each)) && !changed.contains(key) && !told.contains(each))
        to.tell(key);
    }
    for (ScriptReads each : operation.scriptReads()) {
      if (each.areTooMany()) tell(null);
      for (Bytes key : each.keys()) if (!operation.reads().keys().contains(key)) enterLate(key, operation);
    }
  }

  /** Returns the keys that it has named. Their invalidations follow the reply, so they need no second one. */
  private Set<Bytes> tellHeldBack() {
    if (heldBack.isEmpty()) return Set.of();
    List<List<Bytes>> now = heldBack;
    heldBack = new ArrayList<>();
    now.forEach(this::tell);
    return now.stream().filter(Objects::nonNull).flatMap(List::stream).collect(Collectors.toSet());
  }

  /** A key that a script or a scan has read without naming it. A change that came while the read was under way found it in no table. */
  private void enterLate(Bytes key, TrackedOperation operation) {
    if (hearsPrefixes() && prefixes.stream().noneMatch(key::startsWith)) return;
    if (operation.submittedAt() == NEVER || !Tracking.announces(key)
        || loop.mayHaveChanged(key, operation.changesBefore()))
      to.tell(List.of(key));
    else if (!hearsPrefixes())
      loop.hasRead(this, key, operation.reads().scope(), operation.submittedAt(), operation.startedNanos());
  }

  /** Whether he will be told when the key changes again, if it has not since the operation has read it. */
  private boolean isValid(Bytes key, TrackedOperation operation) {
    if (!hearsPrefixes()) return loop.isValid(this, key, operation.submittedAt());
    boolean passed = underWay.remove(key);
    return operation.submittedAt() == NEVER ? prefixes.stream().noneMatch(key::startsWith) : !passed;
  }

  private void tell(List<Bytes> keys) {
    underWay.pass(keys);
    to.tell(keys);
  }

  // What others do.

  @Override
  public long client() { return session.id(); }

  @Override
  public boolean hearsPrefixes() { return choice == Choice.BCAST; }

  @Override
  public boolean knowsOwn() { return knowsOwn; }

  private static TrackedOperation operationOf(Origin own) {
    return own != null && own.here() instanceof PendingReply reply ? reply.tracked : null;
  }

  @Override
  public long submittedAt(Origin own, Bytes key) {
    TrackedOperation operation = operationOf(own);
    return operation == null ? UNKNOWN : operation.changesAt(key);
  }

  @Override
  public void stale(List<Bytes> keys, Origin own) {
    if (ended) return;
    TrackedOperation operation = operationOf(own);
    if (operation != null && operation.add(keys)) return;
    if (own != null && own.here() == null && writing > 0) heldBack.add(keys);
    else tell(keys);
  }
}
