package io.vertikv.txn.region.once;

import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.RequestGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The requests that a replica remembers with their outcomes, so that one that is sent again is not done again (Raft
 * dissertation, 6.3). Followers keep it as well: any of them may be the next leader. Belongs to the region's loop.
 *
 * <p>What is applied is what the log says ({@link RequestWindow}). Beside it, at the leader, stands what is pending: run, and
 * on its way through the log.
 */
public final class RequestMemory {
  /** What is known of a request. */
  public sealed interface Verdict {}

  /** It was not done: run it. */
  public record New() implements Verdict {}

  /** It may have been done. */
  public record Forgotten() implements Verdict {}

  /**
   * It was done.
   *
   * @param outcome null: too large to keep, or nobody knows it
   * @param batch   of which it is part; null: it is applied
   */
  public record Done(byte[] outcome, Batch batch) implements Verdict {}

  /** So many requests may be remembered by each of thousands of regions for as long as nobody writes there. */
  private static final int FEW = 64;
  /** For so long somebody asks again for what he has not been answered; longer than any front end does. */
  private static final long DOUBT_MILLIS = 60_000;
  /** The clock of one entry may be ahead by any time: it proves no more than this. */
  private static final long STEP_MILLIS_MAX = 1_000;
  private static final Verdict NEW = new New();
  private static final Verdict FORGOTTEN = new Forgotten();

  private static final class Stream {
    final long id;
    final RequestHistory applied = new RequestHistory();
    final RequestHistory pending = new RequestHistory();
    /** The highest one forgotten. */
    long floor = Long.MIN_VALUE;
    /** Nothing above it was done; pending ones not counted. */
    long appliedHighest = Long.MIN_VALUE;
    long highest = Long.MIN_VALUE;
    /** It may have been known before and forgotten as a whole. Until then what may have been done, and is not known, may be of that time. */
    long doubtedUntilMillis = Long.MIN_VALUE;
    /** Until then the stream stays here, even if the window drops its floor: the first copy of a forgotten request may still arrive. */
    long keptUntilMillis = Long.MIN_VALUE;

    Stream(long id) { this.id = id; }
  }

  private final RequestWindow window;
  private final Map<Long, Stream> streams = new HashMap<>();
  /** True if the window had dropped floors before this object was made, so that they are missing here too. */
  private final boolean loadedUnsure;
  /** Of the last entry. */
  private long clockMillis;
  /** At least so much time has passed since this object was made. */
  private long passedMillis;
  /** The one that was asked for last: operations of a stream come together. */
  private Stream latest;

  /** @param window as the engine has it; this object's own from here on */
  public RequestMemory(RequestWindow window) {
    this.window = window;
    this.clockMillis = window.newestMillis();
    this.loadedUnsure = window.unsure();
    window.floors().forEach(this::keepFloor);
    for (RequestWindow.Entry done : window.entries()) remember(done);
  }

  private Stream find(long id) {
    if (latest != null && latest.id == id) return latest;
    Stream found = streams.get(id);
    if (found != null) latest = found;
    return found;
  }

  /** @param least of its sequences that are told of now */
  private Stream stream(long id, long least) {
    Stream found = find(id);
    if (found != null) return found;
    Stream fresh = new Stream(id);
    streams.put(id, fresh);
    if (window.unsure()) {
      forgotten(fresh, least - 1);
      fresh.doubtedUntilMillis = passedMillis + DOUBT_MILLIS;
    }
    return fresh;
  }

  // ---- at the leader

  public Verdict look(RequestId request) {
    Stream stream = find(request.stream());
    if (stream == null) return request.again() && window.unsure() ? FORGOTTEN : NEW;
    // Late ones come behind others that were done before them: the first that is known need not have been the first.
    boolean doubted = request.again() && passedMillis < stream.doubtedUntilMillis;
    if (request.sequence() > stream.highest) return doubted ? FORGOTTEN : NEW;
    Done done = stream.pending.find(request.sequence());
    if (done == null) done = stream.applied.find(request.sequence());
    if (done != null) return done;
    // Above the floor it certainly was not done: it wrote nothing, or was lost with its leader, or comes late. Below it may
    // have been, even if this is the first copy ever sent: that one may have waited elsewhere while a later one was done.
    return doubted || request.sequence() <= stream.floor ? FORGOTTEN : NEW;
  }

  /**
   * True if a request that a coordinator wants to commit was certainly not done or answered here. The coordinator cannot know whether the sender has asked
   * again in the meantime, and has then run the operation itself.
   */
  public boolean isNewForHandover(long stream, long sequence) {
    return look(new RequestId(stream, sequence, refusesHandovers())) instanceof New;
  }

  /** True while the answer to such a sender may be among the floors that were missing at the start. */
  public boolean refusesHandovers() {
    return loadedUnsure && passedMillis < DOUBT_MILLIS;
  }

  /** The request was done by this batch, which is still being filled. @param outcome null: nobody knows it */
  public void pending(RequestId request, byte[] outcome, Batch batch) {
    Stream stream = stream(request.stream(), request.sequence());
    byte[] kept = outcome == null || outcome.length > RegionConfig.OUTCOME_BYTES_MAX ? null : outcome;
    stream.highest = Math.max(stream.highest, request.sequence());
    RequestGroup group = stream.pending.openIn(batch);
    if (group == null) {
      group = new RequestGroup(stream.id);
      stream.pending.add(group, batch);
      batch.requests.add(group);
    }
    group.add(request.sequence(), kept);
  }

  /** Leadership is lost: what of it takes effect, the log will tell. */
  public void dropPending() {
    for (Stream stream : List.copyOf(streams.values())) {
      stream.pending.clear();
      stream.highest = stream.appliedHighest;
      dropIfUnknown(stream);
    }
  }

  // ---- at every replica

  /** True when some are not remembered any more. */
  public boolean applied(RequestWindow.Entry done) {
    passedMillis += Math.clamp(done.clockMillis() - clockMillis, 0, STEP_MILLIS_MAX);
    clockMillis = done.clockMillis();
    remember(done);
    List<RequestWindow.Entry> old = window.next(done);
    if (old.isEmpty()) return false;
    old.forEach(this::forget);
    if (streams.size() > 2 * window.limits().streamsMax()) List.copyOf(streams.values()).forEach(this::dropIfUnknown);
    return true;
  }

  /** True when it takes memory that is worth a log entry to be rid of. */
  public boolean isLarge() {
    return window.count() > FEW;
  }

  /** For so long somebody may ask for what is remembered. */
  public long keptNanos() {
    return TimeUnit.MILLISECONDS.toNanos(window.limits().keptMillis());
  }

  /** True when nobody asks any more for any of what is remembered. */
  public boolean isOld(long nowMillis) {
    return Math.abs(nowMillis - window.newestMillis()) > window.limits().keptMillis() * 5L / 4;
  }

  private void remember(RequestWindow.Entry done) {
    for (RequestGroup group : done.groups()) {
      Stream stream = stream(group.stream(), group.lowest());
      // A leader has applied all entries of earlier terms, so its pending groups are applied in their order.
      if (!stream.pending.isEmpty()) stream.pending.removeOldest();
      stream.applied.add(group, null);
      raise(stream, group.highest());
    }
  }

  private static void forgotten(Stream stream, long sequence) {
    stream.floor = Math.max(stream.floor, sequence);
    raise(stream, sequence);
  }

  private static void raise(Stream stream, long sequence) {
    stream.appliedHighest = Math.max(stream.appliedHighest, sequence);
    stream.highest = Math.max(stream.highest, sequence);
  }

  private void forget(RequestWindow.Entry old) {
    for (RequestGroup group : old.groups()) keepFloor(group.stream(), group.highest()).applied.removeOldest();
  }

  private Stream keepFloor(long id, long sequence) {
    Stream stream = stream(id, sequence);
    forgotten(stream, sequence);
    stream.keptUntilMillis = passedMillis + DOUBT_MILLIS;
    return stream;
  }

  private void dropIfUnknown(Stream stream) {
    boolean known = !stream.applied.isEmpty() || !stream.pending.isEmpty() || window.floors().containsKey(stream.id);
    if (known || passedMillis < stream.keptUntilMillis) return;
    streams.remove(stream.id);
    if (latest == stream) latest = null;
  }
}
