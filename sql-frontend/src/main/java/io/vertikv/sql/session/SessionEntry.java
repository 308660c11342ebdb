package io.vertikv.sql.session;

import io.vertikv.sql.session.SqlAdmission.Step;
import io.vertikv.sql.text.SqlStatement;
import io.vertx.core.Future;
import java.util.function.Consumer;

/**
 * Takes one session's statements through {@link SqlAdmission}, on its thread. A transaction waits at its first statement on data: BEGIN takes no
 * room, and pgbench prepares statements on a thread that it shares with clients that hold locks.
 */
public final class SessionEntry {
  private final SqlSession session;
  private final SqlAdmission.Entrance entrance;
  private final Consumer<Future<Void>> await;
  /** A statement of the present transaction has entered. */
  private boolean admitted;

  /** @param await returns when the future is complete, and throws if the statement is stopped */
  public SessionEntry(SqlSession session, SqlAdmission admission, Consumer<Future<Void>> await) {
    this.session = session;
    this.await = await;
    entrance = admission.connect(session.user(), session::awaitsLock);
  }

  /** Runs the statement's work when its turn has come. */
  public void run(SqlStatement statement, Runnable work) {
    admitted &= session.holdsAnything();
    boolean commits = admitted && statement instanceof SqlStatement.Commit;
    if (!commits && (!isOnData(statement) || session.status() == SqlSession.Status.FAILED)) {
      work.run();
      return;
    }
    Future<Void> turn = entrance
        .enter(commits || session.holdsLocks() ? Step.URGENT : admitted ? Step.LATER : Step.FIRST);
    try {
      if (!turn.isComplete()) await.accept(turn);
      admitted = true;
      work.run();
    } finally {
      entrance.leave();
      admitted &= session.holdsAnything();
    }
  }

  private static boolean isOnData(SqlStatement statement) {
    return switch (statement) {
      case SqlStatement.Data _, SqlStatement.CaughtInsert _, SqlStatement.Copy _, SqlStatement.Definition _,
          SqlStatement.LockTables _, SqlStatement.Execute _, SqlStatement.Declare _, SqlStatement.Fetch _ ->
        true;
      default -> false;
    };
  }
}
