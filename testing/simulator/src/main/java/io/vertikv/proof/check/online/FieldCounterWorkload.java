package io.vertikv.proof.check.online;

import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Many clients count in a field of hashes: in one hash at its leader, or in two by a transaction. The field is a row of its own, which a
 * transaction knows only by the version of the hash's header. No two increments may return the same number.
 */
public final class FieldCounterWorkload extends CheckingWorkload {
  /** A transaction's read must often come between two writes of one batch. */
  private static final int CLIENTS = 6;
  private static final int ONE_IN = 4;
  /** After a conflict, transactions lock a key for a while before they read it. So the clients move on to other hashes. */
  private static final int HASHES = 32;
  private static final int QUESTIONS_PER_HASH = 12;
  /** The long value keeps the fields out of the header. */
  private static final String SCRIPT = """
      local counts = {}
      for i, key in ipairs(KEYS) do
        redis.call('HSETNX', key, 'pad', string.rep('-', 5000))
        counts[i] = redis.call('HINCRBY', key, 'count', 1)
      end
      return counts""";

  /** @param given the numbers that replies have named */
  private record Counter(String key, NavigableSet<Long> given) {
    long highest() { return given.isEmpty() ? 0 : given.last(); }
  }

  private final List<Counter> counters = IntStream.range(0, HASHES)
      .mapToObj(number -> new Counter("fields:" + number, new TreeSet<>())).toList();
  private int questions;
  private int underWay;

  public FieldCounterWorkload(Consumer<String> violation) { super(violation, CLIENTS); }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (stopped) return null;
    int hot = questions++ / QUESTIONS_PER_HASH % HASHES;
    if (random.nextInt(ONE_IN) > 0) return ask(List.of(counters.get(hot)));
    return ask(List.of(counters.get(hot), counters.get((hot + 1 + random.nextInt(HASHES - 1)) % HASHES)));
  }

  private Question ask(List<Counter> raised) {
    List<String> command = new ArrayList<>(List.of("EVAL", SCRIPT, "" + raised.size()));
    raised.forEach(each -> command.add(each.key));
    List<Long> floors = raised.stream().map(Counter::highest).toList();
    underWay++;
    return new Question(command, reply -> {
      underWay--;
      List<WireReply> counts = reply instanceof WireReply.Failure ? List.of(reply) : WireReply.items(reply);
      for (int i = 0; i < counts.size(); i++) check(raised.get(i), floors.get(i), counts.get(i));
    }, _ -> underWay--);
  }

  /** @param floor the highest number that was known when the increment was sent */
  private void check(Counter counter, long floor, WireReply reply) {
    if (!(reply instanceof WireReply.Number(long count)) || count <= floor)
      violation.accept("an increment of " + counter.key + " after " + floor + " was answered: " + reply);
    else if (!counter.given.add(count))
      violation.accept("two increments of " + counter.key + " have returned " + count);
  }

  @Override
  public boolean isEager() { return true; }

  @Override
  public boolean isOver() { return stopped && underWay == 0; }

  @Override
  public String summary() {
    return "field counters: %,d increments".formatted(counters.stream().mapToInt(each -> each.given.size()).sum());
  }
}
