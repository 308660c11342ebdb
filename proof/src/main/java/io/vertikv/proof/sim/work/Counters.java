package io.vertikv.proof.sim.work;

import io.vertikv.proof.check.ClientAction;
import io.vertikv.proof.check.ClientAnswer;
import io.vertikv.proof.check.History;
import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.check.tally.CounterChecker;
import io.vertikv.store.engine.EngineReader;
import java.util.List;
import java.util.random.RandomGenerator;

/** Increments and readings: every acknowledged increment counts once, every other one at most once. */
public final class Counters extends SimWorkload {
  private static final int KEYS = 3;

  @Override
  public Work next(RandomGenerator random) {
    String key = "c" + random.nextInt(KEYS);
    byte[] at = Work.bytes(key);
    if (random.nextInt(4) == 0) return Work.read(new ClientAction.Get(key), List.of(key), tx -> answer(tx.get(at)));
    return Work.write(new ClientAction.Increment(key, 1), List.of(key), tx -> {
      long after = number(tx.get(at)) + 1;
      tx.put(at, Work.bytes(Long.toString(after)));
      return new ClientAnswer.Number(after);
    });
  }

  private static long number(byte[] value) { return value == null ? 0 : Long.parseLong(Work.text(value)); }

  private static ClientAnswer answer(byte[] value) {
    return value == null ? ClientAnswer.NIL : new ClientAnswer.Text(Work.text(value));
  }

  @Override
  void readAll(EngineReader replica) {
    for (int i = 0; i < KEYS; i++) found(new ClientAction.Get("c" + i), answer(newest(replica, "c" + i)));
  }

  @Override
  Verdict judge(History history) { return new CounterChecker().check(history); }
}
