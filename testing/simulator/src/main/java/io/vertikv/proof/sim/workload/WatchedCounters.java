package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.ClientAction;
import io.vertikv.proof.check.ClientAnswer;
import io.vertikv.proof.check.History;
import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.check.tally.CounterChecker;
import io.vertikv.proof.workload.LoadRequest;
import io.vertikv.proof.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Counters that are read, and written under WATCH when nobody else has written them meanwhile: each such increment counts
 * once. A request without a reading is the first half; {@link #secondHalf} makes the other one of its replies.
 *
 * <p>Some counters are not watched themselves. Each of their increments creates and deletes a <em>guard</em>, so the watched key is always absent.
 */
final class WatchedCounters implements Workload {
  private static final int PLAIN_KEYS = 2;
  /** By counter. The first guard lies in its counter's region. */
  private static final Map<String, String> GUARDS = Map.of(key(PLAIN_KEYS), "{" + key(PLAIN_KEYS) + "}guard",
      key(PLAIN_KEYS + 1), "watched:guard");

  private final int keys;

  /** @param guarded all stores support {@link io.vertikv.store.version.Feature#ABSENT_VERSIONS} from the start */
  WatchedCounters(boolean guarded) {
    keys = PLAIN_KEYS + (guarded ? GUARDS.size() : 0);
  }

  @Override
  public String name() { return "watched"; }

  @Override
  public LoadRequest next(RandomGenerator random) {
    String key = key(random.nextInt(keys));
    if (random.nextInt(6) == 0) return LoadRequest.get(key);
    return new LoadRequest(new ClientAction.Increment(key, 1),
        List.of(List.of("WATCH", GUARDS.getOrDefault(key, key)), List.of("GET", key)),
        null);
  }

  static boolean isFirstHalf(LoadRequest request) { return request.reading() == null; }

  /** @param seen what GET has answered */
  static LoadRequest secondHalf(LoadRequest first, io.vertikv.proof.wire.WireReply seen) {
    ClientAction.Increment increment = (ClientAction.Increment) first.action();
    long after = value(seen) + increment.by();
    List<List<String>> block = new ArrayList<>(
        List.of(List.of("MULTI"), List.of("SET", increment.key(), Long.toString(after))));
    if (GUARDS.get(increment.key()) instanceof String guard)
      block.addAll(List.of(List.of("SET", guard, "1"), List.of("DEL", guard)));
    block.add(List.of("EXEC"));
    return new LoadRequest(increment, block, done -> new ClientAnswer.Number(after));
  }

  private static long value(io.vertikv.proof.wire.WireReply seen) {
    return seen instanceof io.vertikv.proof.wire.WireReply.Text(String text) ? Long.parseLong(text) : 0;
  }

  @Override
  public List<LoadRequest> closing() {
    List<LoadRequest> readings = new ArrayList<>();
    for (int i = 0; i < keys; i++) readings.add(LoadRequest.get(key(i)));
    return readings;
  }

  @Override
  public Verdict judge(History history) { return new CounterChecker().check(history); }

  private static String key(int place) { return "watched:" + place; }
}
