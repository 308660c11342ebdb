package io.vertikv.proof.sim.mutation;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.history.DemandMessage;
import io.vertikv.txn.mvcc.HistoryHold;
import java.util.function.UnaryOperator;

/** Demands for history that go wrong; see {@link Mutation}. */
final class HistorySabotage {
  private HistorySabotage() {}

  /** The round is made, but the snapshot does not wait for it. */
  static ReadTimestamps.Rounds withoutWaiting(ReadTimestamps.Rounds rounds) {
    return new ReadTimestamps.Rounds() {
      @Override
      public void request(KeyRange range, Runnable done) {
        rounds.request(range, () -> {});
        done.run();
      }

      @Override
      public long nanoTime() { return rounds.nanoTime(); }
    };
  }

  /** @param change of the messages that a store receives as requests */
  static RequestDispatcher.RequestHandler changing(RequestDispatcher.RequestHandler handler,
      UnaryOperator<HistoryHold> change) {
    return (fromStore, payload, answer) -> {
      DemandMessage sent = DemandMessage.decode(payload);
      handler.asked(fromStore, new DemandMessage(sent.incarnation(), sent.sequence(), change.apply(sent.demand()),
          sent.abandonedTs(), sent.awaited(), sent.location()).encode(), answer);
    };
  }
}
