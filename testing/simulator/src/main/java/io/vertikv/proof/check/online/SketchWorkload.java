package io.vertikv.proof.check.online;

import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A script counts an item in one of two count-min sketches, a Top-K list and a t-digest, whose keys lie in any regions. Another script merges them.
 * Every check must find the same total in all types, and that total must count each acknowledged script once.
 * The Top-K list is too small for its items, so its copies differ unless its decay is the same everywhere.
 */
public final class SketchWorkload extends CheckingWorkload {
  private static final List<String> KEYS = List.of("sketch:left", "sketch:right", "sketch:top", "sketch:digest",
      "sketch:sum", "sketch:merged");
  private static final String CREATE = """
      if redis.call('EXISTS', KEYS[1]) == 0 then
        for _, key in ipairs{KEYS[1], KEYS[2], KEYS[5]} do redis.call('CMS.INITBYDIM', key, 100, 3) end
        redis.call('TOPK.RESERVE', KEYS[3], 3, 4, 2, 0.9)
        redis.call('TDIGEST.CREATE', KEYS[4], 'COMPRESSION', 3)
      end
      """;
  private static final String ADD = CREATE + """
      redis.call('CMS.INCRBY', KEYS[1 + ARGV[1] % 2], 'all', 1)
      redis.call('TOPK.ADD', KEYS[3], 'heavy', 'heavy', 'heavy', ARGV[1])
      return redis.call('TDIGEST.ADD', KEYS[4], ARGV[1])""";
  /** Returns the total by the merged counters, their count and the merged digest, then the heavy item's count. */
  private static final String CHECK = CREATE + """
      redis.call('CMS.MERGE', KEYS[5], 2, KEYS[1], KEYS[2])
      redis.call('TDIGEST.MERGE', KEYS[6], 1, KEYS[4], 'OVERRIDE')
      return {redis.call('CMS.QUERY', KEYS[5], 'all')[1], redis.call('CMS.INFO', KEYS[5])[6],
        redis.call('TDIGEST.INFO', KEYS[6])[14], redis.call('TOPK.COUNT', KEYS[3], 'heavy')[1]}""";
  private static final int ITEMS = 50;

  private long acknowledged;
  /** Additions that were sent, and are not known to have failed. */
  private long possible;
  private int writing;
  private boolean over;

  public SketchWorkload(Consumer<String> violation) { super(violation, 2); }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (stopped) return client == 0 && writing == 0 && !over ? check(true) : null;
    if (random.nextInt(4) == 0) return check(false);
    writing++;
    possible++;
    return new Question(script(ADD, random.nextInt(ITEMS)), reply -> {
      writing--;
      acknowledged++;
      if (reply instanceof WireReply.Failure(String message)) violation.accept("a sketch has refused: " + message);
    }, mayHappen -> {
      writing--;
      if (!mayHappen) possible--;
    });
  }

  private Question check(boolean last) {
    long least = acknowledged;
    return new Question(script(CHECK, 0), reply -> {
      if (!(reply instanceof WireReply.Items(List<WireReply> totals)) || !agree(totals, least))
        violation.accept("the sketches answer " + reply + " after " + least + " additions; " + summary());
      over |= last;
    }, _ -> {});
  }

  private boolean agree(List<WireReply> totals, long least) {
    long[] found = totals.stream().mapToLong(each -> ((WireReply.Number) each).value()).toArray();
    long total = found[0];
    // Each script gives the heavy item three counts, of which the other item takes at most one.
    return total >= least && total <= possible && found[1] == total && found[2] == total
        && found[3] >= 2 * total && found[3] <= 3 * total;
  }

  private static List<String> script(String text, int item) {
    return Stream.of(List.of("EVAL", text, "" + KEYS.size()), KEYS, List.of("" + item)).flatMap(List::stream).toList();
  }

  @Override
  public boolean isOver() { return over; }

  @Override
  public String summary() {
    return "sketches: %,d additions and %,d uncertain".formatted(acknowledged, possible - acknowledged);
  }
}
