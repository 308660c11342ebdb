package io.vertikv.sql.session;

import io.vertx.core.Future;
import java.util.function.BooleanSupplier;

/** The port that decides when statements may run, so that a crowd of clients waits before it takes locks and processors. Any thread. */
public interface SqlAdmission {
  /** All statements run at once. */
  SqlAdmission NONE = (_, _) -> new Entrance() {
    @Override
    public Future<Void> enter(Step step) { return Future.succeededFuture(); }

    @Override
    public void leave() {}
  };

  /** What a statement is to its transaction. */
  enum Step {
    /** The statement is new work. */
    FIRST,
    /** An earlier statement was admitted, and the session still has that transaction or a lock. */
    LATER,
    /** Others may wait for the transaction's locks, or the statement commits. It never waits. */
    URGENT
  }

  /** One session's statements, one at a time. For that session's thread. */
  interface Entrance {
    /** Succeeds when the statement may run. */
    Future<Void> enter(Step step);

    /** The statement has ended, or has given up its wait. Call it once after each {@link #enter}. */
    void leave();
  }

  /** @param awaitsLock whether the session waits for a lock at present; any thread asks */
  Entrance connect(String user, BooleanSupplier awaitsLock);
}
