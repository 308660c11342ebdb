package io.vertikv.search.cluster;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.read.IndexRead;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Concludes a round from the stores' parts. Workers parse and merge; between the two steps the session's loop reads the
 * {@link IndexRead.Remainder}s. So one thread at a time uses the budget.
 */
final class PartsMerge {
  private static final int TRANSACTIONS_MAX = 16;

  private final Session session;
  private final Executor workers;
  private final QueryBudget budget;
  private final IndexRead.Asker asker;
  private final SearchRound round;
  private final Consumer<IndexRead.Conclusion> then;
  private final List<byte[]> parts = new ArrayList<>();
  private IndexRead read;
  private Iterator<IndexRead.Remainder> unread;
  private int transactions;
  private CommandError failure;

  /** @param budget is closed before the conclusion is given. @param then runs on the session's loop */
  PartsMerge(Session session, Executor workers, QueryBudget budget, IndexRead.Asker asker, SearchRound round,
      Consumer<IndexRead.Conclusion> then) {
    this.session = session;
    this.workers = workers;
    this.budget = budget;
    this.asker = asker;
    this.round = round;
    this.then = then;
  }

  /** @param db as stored */
  void start(List<byte[]> ofStores, int db, Function<QueryBudget, IndexRead> parser) {
    work(() -> {
      ofStores.forEach(this::add);
      read = parser.apply(budget);
      unread = read.remainders(parts, db, budget).iterator();
      if (unread.hasNext()) session.loop().execute(this::readRemainders);
      else merge();
    });
  }

  private void add(byte[] part) {
    budget.keep(part.length);
    parts.add(part);
  }

  private void work(Runnable step) {
    workers.execute(() -> {
      try {
        step.run();
      } catch (CommandError refusal) {
        fail(refusal);
      } catch (RuntimeException | StackOverflowError defect) {
        fail(SearchServer.failed(defect));
      }
    });
  }

  private void readRemainders() {
    if (failure == null && budget.isOver()) failure = QueryBudget.TIMED_OUT;
    while (failure == null && transactions < TRANSACTIONS_MAX && unread.hasNext()) {
      IndexRead.Remainder remainder = unread.next();
      transactions++;
      new RecordAccess(session.loop(), session.frontLoop()::begin).run(remainder.headers(), false, remainder.part(),
          outcome -> session.loop().execute(() -> take(outcome)));
    }
    if (transactions > 0) return;
    if (failure == null) work(this::merge);
    else fail(failure);
  }

  private void take(RecordAccess.Outcome<byte[]> outcome) {
    transactions--;
    if (failure == null) failure = outcome.failure();
    try {
      if (failure == null) add(outcome.content());
    } catch (CommandError noRoom) {
      failure = noRoom;
    }
    readRemainders();
  }

  private void merge() { end(read.conclude(parts, round, asker, budget)); }

  private void fail(CommandError error) { end(new IndexRead.Replied(RespReply.error(error.text()))); }

  private void end(IndexRead.Conclusion conclusion) {
    budget.close();
    session.loop().execute(() -> then.accept(conclusion));
  }
}
