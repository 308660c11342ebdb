package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Operations of one connection that take effect in their order. Its first members are in one batch, and the others wait for that. It belongs to one
 * coordinator at a time.
 */
final class MemberPipeline {
  final ArrayDeque<Member> members = new ArrayDeque<>(1);
  /** How often it was passed to another loop, or had to wait for one more unit, since it was last in a batch. */
  int detours;
  /** The unit that it has waited for last. */
  Bytes awaited;
  /** How many of its members are in a batch. */
  int running;
  /** Null: the client is connected to this node. */
  final ReceivedHandover received;
  private final Loop origin;
  /** Runs when the last member has ended. */
  private final Runnable onEnd;

  private MemberPipeline(Loop origin, ReceivedHandover received, Runnable onEnd) {
    this.origin = origin;
    this.received = received;
    this.onEnd = onEnd;
  }

  static MemberPipeline ofClient(Loop origin) {
    return new MemberPipeline(origin, null, () -> {});
  }

  /** @param underWay counts the pipeline until its last member has ended */
  static MemberPipeline ofCountedClient(Loop origin, AtomicInteger underWay) {
    underWay.incrementAndGet();
    return new MemberPipeline(origin, null, underWay::decrementAndGet);
  }

  static MemberPipeline ofHandover(Loop origin, ReceivedHandover received) {
    return new MemberPipeline(origin, received, () -> {});
  }

  Member first() { return members.getFirst(); }

  /**
   * Tells the first member's outcome, on the loop that it came from.
   *
   * @param failure null: it has succeeded
   */
  void endFirst(Loop here, RegionFailure failure) {
    Member ended = members.removeFirst();
    ended.stages.close();
    if (members.isEmpty()) onEnd.run();
    if (received == null) {
      runAtOrigin(here, () -> ended.end.accept(failure));
    } else {
      received.ended(failure);
      if (members.isEmpty()) runAtOrigin(here, received::answer);
    }
  }

  /** Ends all members with this failure. None of them may be in a batch. */
  void failAll(Loop here, RegionFailure failure) {
    while (!members.isEmpty()) endFirst(here, failure);
  }

  private void runAtOrigin(Loop here, Runnable task) {
    if (here == origin) task.run();
    else origin.execute(task);
  }
}
