package io.vertikv.proof.check.online;

import io.vertikv.proof.run.WireReply;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A sorted set and a list lose more elements than one write may delete, and get the same ones again while the
 * sweep is at work. Each script checks the value before and after its change, so it may run twice, or late.
 */
public final class LargeRemovalWorkload implements OnlineWorkload {
  /** Scripts begin with this. A second key may put them into two regions. */
  private static final String BEGIN = """
      local key, pad = KEYS[1], string.rep('-', ARGV[1])
      local function expect(what, found, wanted)
        if found ~= wanted then error(what .. ' is ' .. tostring(found) .. ', not ' .. tostring(wanted)) end
      end
      if KEYS[2] ~= key then redis.call('INCR', KEYS[2]) end
      """;
  /** The scores rotate, so each step removes other members. The last ten stay. */
  private static final String SORTED_SET = """
      local turn = tonumber(redis.call('ZSCORE', key, 'turn') or 100)
      local had = turn == 100 and 0 or 10
      local words = {}
      for i = 0, 39 do
        local score = (i + 7 * turn) % 40
        expect('a score', redis.call('ZSCORE', key, i .. pad), had > 0 and score >= 30 and tostring(score))
        table.insert(words, (score + 7) % 40)
        table.insert(words, i .. pad)
      end
      expect('ZADD', redis.call('ZADD', key, unpack(words)), 40 - had)
      for i = 1, #words, 2 do expect('a new score', redis.call('ZSCORE', key, words[i + 1]), tostring(words[i])) end
      redis.call('ZADD', key, turn + 1, 'turn')
      expect('ZREMRANGEBYSCORE', redis.call('ZREMRANGEBYSCORE', key, 0, 29), 30)
      expect('ZRANGE', #redis.call('ZRANGE', key, 0, -1), 11)
      """;
  private static final String LIST = """
      local had = redis.call('LRANGE', key, 0, -1)
      for i = 1, #had do expect('an element', had[i]:match('%d+'), tostring(i + 16)) end
      expect('the length', #had, #had == 0 and 0 or 4)
      for i = 1, 20 do redis.call('RPUSH', key, i .. pad .. pad, pad, pad) end
      expect('LREM', redis.call('LREM', key, 0, pad), 40)
      redis.call('LPUSH', key, pad)
      expect('the first element', redis.call('LINDEX', key, 0), pad)
      redis.call('LTRIM', key, -14, -1)
      expect('LPOP', #redis.call('LPOP', key, 10), 10)
      """;
  private static final List<String> NAMES = List.of("removals:zset", "removals:list");
  private static final List<String> SCRIPTS = List.of(SORTED_SET, LIST);
  private static final int STEPS_MIN = 2 * NAMES.size();

  private final Consumer<String> violation;
  private final int elementBytes;
  private int sent;
  private int steps;
  private int underWay;
  private boolean stopped;

  /** @param workBytes the nodes' memory for commands */
  public LargeRemovalWorkload(Consumer<String> violation, int workBytes) {
    this.violation = violation;
    elementBytes = workBytes / 512;
  }

  @Override
  public int clients() { return 1; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (stopped && steps >= STEPS_MIN) return null;
    int which = sent++ % NAMES.size();
    underWay++;
    return new Question(List.of("EVAL", BEGIN + SCRIPTS.get(which), "2", NAMES.get(which),
        random.nextBoolean() ? "removals:count" : NAMES.get(which), "" + elementBytes), reply -> {
          underWay--;
          steps++;
          if (reply instanceof WireReply.Failure(String message)) violation.accept("large removal: " + message);
        }, _ -> underWay--);
  }

  @Override
  public void stop() { stopped = true; }

  @Override
  public boolean isOver() { return stopped && steps >= STEPS_MIN && underWay == 0; }

  @Override
  public String summary() { return "large removals: %,d steps".formatted(steps); }
}
