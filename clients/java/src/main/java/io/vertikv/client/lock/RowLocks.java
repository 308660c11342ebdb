package io.vertikv.client.lock;

import io.vertikv.client.Reply;
import io.vertikv.client.lock.LockOwner.Result;
import io.vertikv.client.lock.LockRegions.Region;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The locks of one session on rows, each of which lies in its row's region. The session has an owner in each such region, and follows
 * splits and merges by reclaiming its locks. A wait that lasts is reported to the first region, which finds deadlocks over several
 * regions. Any thread.
 */
public final class RowLocks implements Locks {
  /** The lower numbers are those of the session's owners in the first region. */
  private static final int FIRST_PART = 2;
  private static final int PARTS = 1 << 16;
  /** An owner that is used again needs no new entry at its leader, and its requests stay in order. */
  private static final int KEPT_PARTS_MAX = 64;
  /** Status, lease and term come first in a reply. */
  private static final int DETAILS = 3;

  /** The statuses of a reply that no {@link LockOwner} gets. */
  private enum Status {
    MOVED, DEADLOCK;

    boolean is(List<Reply> reply) { return name().equals(reply.get(0).text()); }
  }

  /** The session's owner in one region. */
  private final class Part implements LockLink {
    final LockOwner owner;
    final LockChannel channel;
    Region region;

    Part(Region region) {
      this.region = region;
      owner = new LockOwner(LockOwner.id(session, nextNumber()));
      channel = new LockChannel(this, owner, monitor, reply -> observe(this, reply));
    }

    /** A region keeps its start and its leader's memory in a split, so requests go to that key. */
    @Override
    public Future<Reply> ask(List<String> arguments) {
      List<String> placed = new ArrayList<>(arguments);
      placed.add(Long.toString(region.version));
      placed.add(HexFormat.of().formatHex(region.start));
      return link.ask(placed);
    }

    @Override
    public void after(long millis, Runnable task) { link.after(millis, task); }

    @Override
    public long nanoTime() { return link.nanoTime(); }
  }

  /** A call of {@link #take}, which goes from region to region. */
  private static final class Taking {
    final List<LockClaim> claims;
    final boolean waits;
    final Promise<Result> result = Promise.promise();
    int granted;
    /** Null between two requests. */
    Part asked;
    int requests;

    Taking(List<LockClaim> claims, boolean waits) {
      this.claims = claims;
      this.waits = waits;
    }
  }

  private final Object monitor = new Object();
  private final LockLink link;
  private final LockRegions regions;
  private final long session;
  private final Map<Region, Part> byRegion = new LinkedHashMap<>();
  /** The parts that may hold a lock, have something to send, or have lost a lock. */
  private final Set<Part> inUse = new LinkedHashSet<>();
  private final Map<LockClaim, Part> holders = new HashMap<>();
  /** Null: no call is under way. */
  private Taking taking;
  private int lastNumber;
  private long reports;
  private boolean isReported;

  /** @param session see {@link LockOwner#id} */
  public RowLocks(LockLink link, LockRegions regions, long session) {
    this.link = link;
    this.regions = regions;
    this.session = session;
  }

  /** A number that comes again is in another region, or at worst waits for the lease of its earlier owner to end. */
  private int nextNumber() {
    lastNumber = (lastNumber + 1) % (PARTS - FIRST_PART);
    return FIRST_PART + lastNumber;
  }

  /** The claims have keys. Those of one region should be neighbours, because each run of them is one request. */
  @Override
  public Future<Result> take(List<LockClaim> claims, boolean waits) {
    synchronized (monitor) {
      Taking call = new Taking(claims, waits);
      taking = call;
      askNextRegion(call);
      return call.result.future();
    }
  }

  private void askNextRegion(Taking call) {
    if (call.granted == call.claims.size()) {
      end(call, Result.GRANTED);
      return;
    }
    Part part = partFor(call.claims.get(call.granted).key().getBytes());
    int end = call.granted + 1;
    while (end < call.claims.size() && part.region.contains(call.claims.get(end).key().getBytes())) end++;
    List<LockClaim> run = call.claims.subList(call.granted, end);
    int request = ++call.requests;
    call.asked = part;
    inUse.add(part);
    part.channel.take(run, call.waits).onComplete(outcome -> {
      if (taking != call || call.requests != request) return;
      withdrawReport();
      if (outcome.failed()) call.result.tryFail(outcome.cause());
      else answered(call, run, outcome.result());
    });
  }

  private void answered(Taking call, List<LockClaim> run, Result result) {
    Part part = call.asked;
    call.asked = null;
    if (result == Result.GRANTED) {
      for (LockClaim claim : run) holders.put(claim, part);
      call.granted += run.size();
      askNextRegion(call);
    } else if (result == Result.TAKEN) {
      release(call.claims.subList(0, call.granted)).onComplete(released -> call.result.tryComplete(result));
    } else end(call, result);
  }

  private void end(Taking call, Result result) {
    taking = null;
    call.result.tryComplete(result);
  }

  private Part partFor(byte[] key) {
    Region region = regions.of(key);
    return region == null ? new Part(Region.unknownAt(key)) : byRegion.computeIfAbsent(region, Part::new);
  }

  // ---- replies

  private void observe(Part part, List<Reply> reply) {
    List<Reply> details = reply.subList(DETAILS, reply.size());
    if (Status.MOVED.is(reply))
      moved(part,
          new Region(details.get(1).bytes().getBytes(), details.get(2).bytes().getBytes(), details.get(0).integer()));
    else if (!details.isEmpty() && taking != null && taking.asked == part) report(taking, details);
  }

  /** The part stays with the region of its first key. Its locks beyond that region get a new part, which reclaims them. */
  private void moved(Part part, Region region) {
    byRegion.remove(part.region, part);
    part.region = regions.learn(region);
    byRegion.putIfAbsent(part.region, part);
    List<LockClaim> beyond = part.owner.held().stream().filter(claim -> !region.contains(claim.key().getBytes()))
        .toList();
    if (!beyond.isEmpty()) reclaimElsewhere(beyond, part);
    Taking call = taking != null && taking.asked == part ? taking : null;
    part.owner.moved(beyond, call != null);
    part.channel.sendNext();
    if (call != null) askNextRegion(call);
  }

  private void reclaimElsewhere(List<LockClaim> claims, Part from) {
    byte[] first = claims.stream().map(claim -> claim.key().getBytes())
        .min(Arrays::compareUnsigned).orElseThrow();
    Part heir = new Part(Region.unknownAt(first));
    heir.owner.inherit(claims, from.owner);
    heir.channel.inheritLimit(from.channel);
    inUse.add(heir);
    for (LockClaim claim : claims) holders.put(claim, heir);
    heir.channel.sendNext();
  }

  /** A report that fails is made again with the next answer of the row's region. */
  private void report(Taking call, List<Reply> blockers) {
    isReported = true;
    int request = call.requests;
    sendReport(blockers).onSuccess(reply -> {
      synchronized (monitor) {
        boolean stillWaits = taking == call && call.requests == request && call.asked != null;
        if (stillWaits && Status.DEADLOCK.is(reply.items())) call.result.tryComplete(Result.DEADLOCK);
      }
    });
  }

  /** If this fails, the first region drops the report after a second. */
  private void withdrawReport() {
    if (isReported) sendReport(List.of());
    isReported = false;
  }

  private Future<Reply> sendReport(List<Reply> blockers) {
    return link.ask(List.of("LOCKS", Long.toString(LockOwner.id(session, 0)), Long.toString(++reports), "0", "BLOCKED",
        blockers.stream().map(blocker -> new LockClaim(blocker.integer(), LockClaim.Mode.ACCESS_SHARE).text())
            .collect(Collectors.joining())));
  }

  // ---- the end of locks

  @Override
  public Future<Void> release(Collection<LockClaim> claims) {
    synchronized (monitor) {
      Map<Part, List<LockClaim>> byPart = new LinkedHashMap<>();
      if (taking != null && taking.asked != null) byPart.put(taking.asked, new ArrayList<>());
      taking = null;
      withdrawReport();
      for (LockClaim claim : claims) {
        Part part = holders.remove(claim);
        if (part != null) byPart.computeIfAbsent(part, first -> new ArrayList<>()).add(claim);
      }
      List<Future<Void>> released = new ArrayList<>(byPart.size());
      byPart.forEach((part, some) -> released.add(part.channel.release(some)));
      return released.size() == 1 ? released.get(0) : Future.join(released).mapEmpty();
    }
  }

  @Override
  public boolean isCertain() {
    synchronized (monitor) {
      inUse.removeIf(part -> !part.channel.isInUse());
      if (byRegion.size() > KEPT_PARTS_MAX + inUse.size()) byRegion.values().retainAll(inUse);
      for (Part part : inUse) if (!part.channel.isCertain()) return false;
      return true;
    }
  }

  /** A split meanwhile gives locks to a part that was not asked, so it asks until all are certain. */
  @Override
  public Future<Result> confirm() {
    synchronized (monitor) {
      List<Future<Result>> results = List.copyOf(inUse).stream().filter(part -> !part.channel.isCertain())
          .map(part -> part.channel.confirm()).toList();
      List<Part> asked = List.copyOf(inUse);
      return Future.all(results).compose(all -> {
        if (results.stream().anyMatch(result -> result.result() != Result.GRANTED))
          return Future.succeededFuture(Result.LOST);
        synchronized (monitor) {
          return Set.copyOf(asked).containsAll(inUse) ? Future.succeededFuture(Result.GRANTED) : confirm();
        }
      });
    }
  }

  @Override
  public void forgetLoss() { each(LockChannel::forgetLoss); }

  /** See {@link LockChannel#giveUpAfter}. */
  public void giveUpAfter(long millis) {
    each(channel -> channel.giveUpAfter(millis));
  }

  /** What is still held ends with its lease. */
  public void close() { each(LockChannel::close); }

  private void each(Consumer<LockChannel> action) {
    synchronized (monitor) {
      for (Part part : inUse) action.accept(part.channel);
    }
  }
}
