package io.vertikv.sql.notify;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/** Runs one piece of work at a time, and lets all callers that arrive meanwhile share the next run. On one event loop. */
final class SharedRuns {
  private final Context loop;
  private boolean runs;
  /** Both are null unless a caller waits for the next run. */
  private Promise<Void> next;
  private Supplier<Future<Void>> nextWork;

  SharedRuns(Context loop) { this.loop = loop; }

  boolean isIdle() { return !runs; }

  /** Completes on the loop, with a run that begins after this call. The work of the last caller is the one that runs. */
  Future<Void> join(Supplier<Future<Void>> work) {
    if (next == null) next = Promise.promise();
    nextWork = work;
    Future<Void> joined = next.future();
    if (!runs) runNext();
    return joined;
  }

  private void runNext() {
    runs = next != null;
    if (!runs) return;
    Promise<Void> callers = next;
    Supplier<Future<Void>> work = nextWork;
    next = null;
    nextWork = null;
    Future.succeededFuture().compose(_ -> work.get()).onComplete(result -> loop.runOnContext(_ -> {
      runNext();
      callers.handle(result);
    }));
  }
}
