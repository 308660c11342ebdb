package io.vertikv.tools.bench;

import io.netty.channel.EventLoop;
import java.util.function.IntConsumer;

/**
 * One client of the server, in any protocol: counts what its connection reports. Lives on the connection's event loop, whose
 * {@link LoopCounts} it shares with its neighbours. It sends nothing by itself; {@link ClosedLoop} and {@link OpenLoop} decide when to.
 */
class BenchClient {
  private final RunEvents events;
  private EventLoop loop;
  private IntConsumer sender;
  private LoopCounts tally;
  private boolean ended;
  private long sent;
  private long answered;

  BenchClient(RunEvents events) { this.events = events; }

  /** More replies came: {@code count} of them, at one time. */
  void onReplies(long count, long nowNanos) {}

  /** The first requests, if it is time for them. */
  void onStart(RunWindow window) {}

  /** From now on it sends. On its event loop. */
  final void start(LoopCounts loopTally, RunWindow window) {
    tally = loopTally;
    onStart(window);
  }

  final void send(int requests) {
    sent += requests;
    sender.accept(requests);
  }

  /** It will send no more, and every reply has come. */
  final void end() {
    if (ended) return;
    ended = true;
    events.ended();
  }

  final long sent() { return sent; }

  final long answered() { return answered; }

  /** Null before the start. */
  final LoopCounts tally() { return tally; }

  final EventLoop loop() { return loop; }

  /** The server has accepted the connection. @param itsSender sends so many requests */
  final void ready(EventLoop itsLoop, IntConsumer itsSender) {
    loop = itsLoop;
    sender = itsSender;
    events.ready();
  }

  final void replied(long count, long errors, String firstError) {
    tally.counted(count, errors);
    if (errors > 0) events.errorReply(firstError);
    answered += count;
    if (answered > sent) failed("the server sent more replies than there were requests", null);
    else if (count > 0) onReplies(count, System.nanoTime());
  }

  final void unreachable(Target target, Throwable cause) {
    failed("cannot connect to " + target.host() + ":" + target.port() + ": " + cause.getMessage(), cause);
  }

  /** @param why empty: not known */
  final void closed(String why) {
    if (!ended) failed("the server closed a connection" + (why.isEmpty() ? "" : ": " + why), null);
  }

  final void failed(String what, Throwable cause) { events.failed(new BenchFailed(what, cause)); }
}
