package io.vertikv.proof.decoders;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.session.EmbeddedSessions;
import io.vertikv.sql.session.SqlSession;
import io.vertikv.sql.session.StatementResult;
import io.vertikv.sql.store.ProcessTransactions;
import io.vertikv.sql.store.ThreadScheduler;
import io.vertikv.sql.store.Waits;
import io.vertikv.sql.text.SqlParser;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import java.time.Instant;
import java.time.InstantSource;
import java.util.SplittableRandom;

/** A session of SQL over a {@link ScratchStorage}. Its time stands still. */
final class ScratchSession {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.parse("2027-01-02T03:04:05Z"));

  /** Timers never fire, and the storage answers at once. */
  private static final class NoWaits implements ThreadScheduler {
    @Override
    public Runnable after(long millis, Runnable task) { return () -> {}; }

    @Override
    public void park() { throw new IllegalStateException("the only session waits"); }

    @Override
    public void unpark(Thread thread) {}
  }

  private final ConnectionMemory memory;
  private final SqlSession session;

  ScratchSession(ScratchStorage storage) {
    SqlMemory shared = new SqlMemory(AnnouncedMemory.BYTES_MAX);
    memory = new ConnectionMemory(shared, AnnouncedMemory.BYTES_MAX);
    session = EmbeddedSessions.open(storage, new Waits(new NoWaits()), new ProcessTransactions(true, shared, () -> 0),
        memory, "read committed", CLOCK, new SplittableRandom(1), _ -> {});
  }

  /** Runs the first statement of the text in a transaction of its own, and reads its rows. */
  void run(String text) {
    try {
      RunningWork.run(memory, () -> {},
          () -> SqlParser.parse(text, RunningWork::hold).stream().limit(1).forEach(this::run));
    } catch (SqlError failure) {
      if (failure.state() == SqlState.INTERNAL_ERROR) throw new IllegalStateException(failure.getMessage(), failure);
      session.fail();
      throw failure;
    } catch (StackOverflowError _) {
      // The protocol answers so for any statement, in the place of a limit on depth.
      throw SqlError.stackTooDeep();
    } finally {
      memory.current().close();
      memory.endScratch();
    }
  }

  /** Other statements belong to the protocol, or change the session. */
  private void run(SqlStatement statement) {
    if (!(statement instanceof SqlStatement.Definition || statement instanceof SqlStatement.Data)) return;
    StatementResult result = session.run(statement, BoundParameters.NONE, true);
    while (result.next() != null) memory.endScratch();
    session.sync();
  }
}
