package io.vertikv.placement.host;

import io.vertikv.placement.report.LedRegion;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RouteLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives stores the {@link RouteLog} of one placement leader's term, a page for each request. The request of a store that has read the whole
 * log waits here for the next change. Each store keeps its own position and has one request under way, so a lost answer loses nothing.
 */
final class RouteStream {
  /** The keys of one page; a page has at least one region. */
  private static final int PAGE_KEY_BYTES_MAX = 1 << 20;
  /** More than a cluster has stores. A further request is answered at once. */
  private static final int WAITING_MAX = 4_096;

  private record Waiting(long position, long sinceMillis, Consumer<PlacementAnswer> reply) {}

  private final long term;
  private final RouteLog log;
  /** The oldest first. */
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  RouteStream(long term, RouteLog log) {
    this.term = term;
    this.log = log;
  }

  void asked(PlacementRequest.Routes request, long nowMillis, Consumer<PlacementAnswer> reply) {
    // A position in another leader's log says nothing about this log.
    long position = request.term() == term ? request.position() : 0;
    if (position == log.last() && waiting.size() < WAITING_MAX) waiting.add(new Waiting(position, nowMillis, reply));
    else reply.accept(pageAfter(position));
  }

  /** Answers the requests for which the log has changes, and those that have waited long enough. */
  void answerDue(long nowMillis) {
    while (!waiting.isEmpty() && isDue(waiting.getFirst(), nowMillis)) {
      Waiting next = waiting.removeFirst();
      next.reply.accept(pageAfter(next.position));
    }
  }

  private boolean isDue(Waiting request, long nowMillis) {
    return request.position < log.last() || nowMillis - request.sinceMillis >= PlacementRequest.Routes.WAIT_MILLIS;
  }

  /** The term has ended. */
  void end() {
    while (!waiting.isEmpty()) waiting.removeFirst().reply.accept(new PlacementAnswer.Elsewhere(0));
  }

  private PlacementAnswer pageAfter(long position) {
    List<LedRegion> page = new ArrayList<>();
    long reached = position;
    long keyBytes = 0;
    for (RegionEntry each : log.after(position)) {
      if (page.size() == PlacementAnswer.Routes.PAGE_MAX || keyBytes >= PAGE_KEY_BYTES_MAX)
        return new PlacementAnswer.Routes(term, reached, page);
      page.add(new LedRegion(each.region(), each.leader().store(), each.term()));
      reached = each.logPosition();
      keyBytes += each.region().start().length() + each.region().end().length();
    }
    return new PlacementAnswer.Routes(term, log.last(), page);
  }
}
