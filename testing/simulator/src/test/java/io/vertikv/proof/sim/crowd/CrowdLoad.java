package io.vertikv.proof.sim.crowd;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What each client of a crowd sends at once. Keys have no hash tags, so they lie in all regions. */
enum CrowdLoad {
  GETS,
  SETS,
  PIPELINED_SETS,
  MSETS,
  PIPELINED_MSETS,
  /** A script increments two of many keys. */
  SCRIPTS,
  /** A script increments two of a few keys. */
  HOT_SCRIPTS,
  PIPELINED_HOT_SCRIPTS;

  private static final int KEYS = 200_000;
  private static final int COUNTERS = 10_000;
  private static final int HOT_KEYS = 8;
  private static final int PIPELINE_DEPTH = 16;
  private static final int MSET_KEYS = 10;
  private static final String VALUE = "v".repeat(32);
  private static final String SCRIPT = "redis.call('INCR', KEYS[1]) return redis.call('INCR', KEYS[2])";

  List<List<String>> draw(RandomGenerator random) {
    return switch (this) {
      case GETS -> List.of(List.of("GET", key(random)));
      case SETS -> List.of(set(random));
      case PIPELINED_SETS -> Stream.generate(() -> set(random)).limit(PIPELINE_DEPTH).toList();
      case MSETS -> List.of(mset(random));
      case PIPELINED_MSETS -> Stream.generate(() -> mset(random)).limit(PIPELINE_DEPTH).toList();
      case SCRIPTS -> List.of(List.of("EVAL", SCRIPT, "2", counter(random), counter(random)));
      case HOT_SCRIPTS -> List.of(script(random));
      case PIPELINED_HOT_SCRIPTS -> Stream.generate(() -> script(random)).limit(PIPELINE_DEPTH).toList();
    };
  }

  private static String key(RandomGenerator random) { return "key:" + random.nextInt(KEYS); }

  private static String counter(RandomGenerator random) { return "counter:" + random.nextInt(COUNTERS); }

  private static List<String> set(RandomGenerator random) { return List.of("SET", key(random), VALUE); }

  private static List<String> mset(RandomGenerator random) {
    List<String> words = new ArrayList<>(List.of("MSET"));
    for (int i = 0; i < MSET_KEYS; i++) words.addAll(List.of(key(random), VALUE));
    return words;
  }

  private static List<String> script(RandomGenerator random) {
    int first = random.nextInt(HOT_KEYS);
    int second = (first + 1 + random.nextInt(HOT_KEYS - 1)) % HOT_KEYS;
    return List.of("EVAL", SCRIPT, "2", "hot:" + first, "hot:" + second);
  }
}
