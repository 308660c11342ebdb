package io.vertikv.store.group.catchup;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.GroupLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The old entries that a leader's peers lack. A worker reads them from the log in pieces, when the {@link CatchUpLane} to the peer's store
 * allows. The lane's rate counts only what the peer gains on the log's end, so a peer catches up under any load that it can follow.
 * Used only on the group's loop.
 */
public final class Backlogs {
  /** The group whose log is sent. */
  public interface Group {
    /** Null if the peer cannot be reached. */
    CatchUpLane laneTo(long peer);

    /** Whether a commit or a transfer of leadership may be waiting for a peer that is behind. */
    boolean isUrgent();

    /** On a worker. Empty if the entries were cut meanwhile. */
    List<LogEntry> read(long first, long end);

    /** Entries that {@link #entries} did not have are in memory. */
    void loaded();
  }

  /** @param patienceNanos a piece that is not accepted within this time counts as lost */
  public record Environment(Loop loop, Executor workers, int pieceBytesMax, long patienceNanos) {}

  private final Group group;
  private final GroupLog log;
  private final Environment environment;
  /** Nearly always empty. */
  private final List<Backlog> all = new ArrayList<>(0);

  public Backlogs(Group group, GroupLog log, Environment environment) {
    this.group = group;
    this.log = log;
    this.environment = environment;
  }

  /** Entries from {@code first} to below {@code end}, all but the first within the bytes. Empty: they are being loaded, or wait for that. */
  public List<LogEntry> entries(long peer, long first, long end, int bytesMax) {
    Backlog backlog = of(peer);
    if (backlog == null) {
      CatchUpLane lane = group.laneTo(peer);
      if (lane == null) return List.of();
      backlog = new Backlog(peer, lane);
      all.add(backlog);
    }
    return backlog.entries(first, end, bytesMax);
  }

  /** Whether the peer is being served from the disk. */
  public boolean has(long peer) {
    return of(peer) != null;
  }

  public void accepted(long peer, long index) {
    Backlog backlog = of(peer);
    if (backlog != null) backlog.accepted(index);
  }

  /** The replica does not lead any more, so what was read may be replaced in its log. */
  public void clear() {
    List<Backlog> ended = List.copyOf(all);
    all.clear();
    ended.forEach(Backlog::cancel);
    ended.forEach(each -> each.lane.advance());
  }

  private Backlog of(long peer) {
    for (int i = 0; i < all.size(); i++) if (all.get(i).peer == peer) return all.get(i);
    return null;
  }

  /** One peer's pieces. */
  final class Backlog {
    private final long peer;
    private final CatchUpLane lane;
    /** Not yet accepted, the oldest first. */
    private final ArrayDeque<Piece> pieces = new ArrayDeque<>();
    private long wantedFirst;
    private long wantedEnd;
    /** The log's growth up to {@link #creditedTo}, as far as no piece has made up for it yet. */
    private long creditBytes;
    private long creditedTo = log.lastIndex();

    private Backlog(long peer, CatchUpLane lane) {
      this.peer = peer;
      this.lane = lane;
    }

    private List<LogEntry> entries(long first, long end, int bytesMax) {
      Piece newest = pieces.peekLast();
      if (newest != null && first >= newest.first && first < newest.end) return newest.slice(first, end, bytesMax);
      // Raft goes back when entries were lost.
      if (newest != null && first < newest.first) cancel();
      wantedFirst = first;
      wantedEnd = end;
      lane.request(this, group.isUrgent());
      return List.of();
    }

    /** Begins to load the wanted entries. Null if that is of no use; Raft asks again at its next heartbeat. */
    Piece load() {
      long end = log.endWithin(wantedFirst, wantedEnd, environment.pieceBytesMax);
      if (end == wantedFirst || group.laneTo(peer) == null) {
        endIfDone();
        return null;
      }
      Piece piece = new Piece(this, wantedFirst, end);
      pieces.add(piece);
      environment.workers.execute(() -> read(piece));
      return piece;
    }

    /** A damaged entry is thrown on the worker, which takes the replica or the store out of service. A loop would only log it. */
    private void read(Piece piece) {
      List<LogEntry> entries = group.read(piece.first, piece.end);
      environment.loop.execute(() -> loaded(piece, entries));
    }

    private void loaded(Piece piece, List<LogEntry> entries) {
      if (!pieces.contains(piece)) return;
      piece.entries = entries;
      piece.loadedNanos = environment.loop.nanoTime();
      lane.loaded();
      if (entries.isEmpty()) piece.forget();
      group.loaded();
      lane.advance();
    }

    /** By how much a piece of this size brings the peer closer to the log's end. */
    long gain(long bytes) {
      long last = log.lastIndex();
      creditBytes += log.bytes(creditedTo + 1, last + 1);
      creditedTo = last;
      long madeUp = Math.min(creditBytes, bytes);
      creditBytes -= madeUp;
      return bytes - madeUp;
    }

    private void accepted(long index) {
      while (!pieces.isEmpty() && pieces.getFirst().end - 1 <= index) lane.release(pieces.removeFirst());
      if (index >= wantedFirst) lane.cancel(this);
      endIfDone();
      lane.advance();
    }

    private void cancel() {
      lane.cancel(this);
      while (!pieces.isEmpty()) lane.release(pieces.removeFirst());
    }

    private void endIfDone() {
      if (pieces.isEmpty() && !lane.has(this)) all.remove(this);
    }
  }

  /** The entries of one load, from {@code first} to below {@code end}. */
  final class Piece {
    final long bytes;
    private final Backlog backlog;
    private final long first;
    private final long end;
    /** Null while they are being loaded. */
    private List<LogEntry> entries;
    private long loadedNanos;

    private Piece(Backlog backlog, long first, long end) {
      this.backlog = backlog;
      this.first = first;
      this.end = end;
      bytes = log.bytes(first, end);
    }

    boolean isLoading() { return entries == null; }

    boolean isOverdue(long nowNanos) { return !isLoading() && nowNanos - loadedNanos > environment.patienceNanos; }

    void forget() {
      backlog.pieces.remove(this);
      backlog.lane.release(this);
      backlog.endIfDone();
    }

    private List<LogEntry> slice(long from, long below, int bytesMax) {
      if (isLoading()) return List.of();
      int start = (int) (from - first);
      int limit = (int) (Math.min(below, end) - first);
      int stop = start + 1;
      long sum = entries.get(start).sizeBytes();
      while (stop < limit && (sum += entries.get(stop).sizeBytes()) <= bytesMax) stop++;
      return entries.subList(start, stop);
    }
  }
}
