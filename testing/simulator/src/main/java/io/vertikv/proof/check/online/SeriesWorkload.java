package io.vertikv.proof.check.online;

import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Each client adds samples, some of them late, to a series of its own. Two rules keep the sums and the counts of its
 * buckets in keys of other slots. No timestamp is sent twice, duplicates are summed, and each place in a bucket has its
 * own bit as its value, so a sum shows which samples it has, and whether one was applied twice.
 *
 * <p>The source must have every acknowledged sample and no refused one. At one moment, both destinations must equal
 * what the source's samples give. A read of a destination must see the TS.ADD that was pipelined before it.
 *
 * <p>Each client also changes the retention of another series, which hides its samples and shows them again. Under a lease, such a small
 * write has long changes.
 */
public final class SeriesWorkload extends CheckingWorkload {
  private static final int CLIENTS = 3;
  private static final int BUCKET = 8;
  /** Of the timestamps of one read, whose reply must stay below the simulator's limit. */
  private static final int WINDOW = 8 * BUCKET;
  private static final int BATCH_MAX = 40;
  private static final String CREATE = """
      if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end
      redis.call('TS.CREATE', KEYS[1], 'DUPLICATE_POLICY', 'SUM', 'CHUNK_SIZE', 48)
      for i, aggregation in ipairs({'sum', 'count'}) do
        redis.call('TS.CREATE', KEYS[i + 1])
        redis.call('TS.CREATERULE', KEYS[1], KEYS[i + 1], 'AGGREGATION', aggregation, ARGV[1])
      end
      return 1""";
  private static final String READ = """
      return {redis.call('TS.GET', KEYS[1]), redis.call('TS.RANGE', KEYS[1], ARGV[1], ARGV[2]),
        redis.call('TS.RANGE', KEYS[2], ARGV[1], ARGV[2]),
        redis.call('TS.RANGE', KEYS[3], ARGV[1], ARGV[2], 'LATEST')}""";
  /** Names only the source. */
  private static final String ADD = "return redis.call('TS.ADD', KEYS[1], ARGV[1], ARGV[2])";

  /** Adds samples without a retention, so none is deleted. Returns their number, and the number that the series then shows. */
  private static final String CHANGE_RETENTION = """
      local last = redis.call('EXISTS', KEYS[1]) == 1 and redis.call('TS.GET', KEYS[1])[1] or 0
      if last == 0 or last >= 1200 then
        redis.call('DEL', KEYS[1])
        redis.call('TS.CREATE', KEYS[1])
        last = 0
      end
      redis.call('TS.ALTER', KEYS[1], 'RETENTION', 0)
      for time = last + 1, last + 60 do redis.call('TS.ADD', KEYS[1], time, time % 7) end
      redis.call('TS.ALTER', KEYS[1], 'RETENTION', ARGV[1])
      return {last + 60, redis.call('TS.RANGE', KEYS[1], '-', '+', 'AGGREGATION', 'count', 10000)}""";

  private final List<Series> series = IntStream.range(0, CLIENTS).mapToObj(Series::new).toList();
  private long reads;

  public SeriesWorkload(Consumer<String> violation) { super(violation, CLIENTS); }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    return series.get(client).next(random);
  }

  @Override
  public boolean isOver() { return stopped && series.stream().allMatch(Series::isChecked); }

  @Override
  public String summary() {
    int acknowledged = series.stream().mapToInt(each -> each.acknowledged.cardinality()).sum();
    return "series with rules: %,d samples acknowledged and %,d uncertain, %,d reads checked".formatted(acknowledged,
        series.stream().mapToInt(each -> each.possible.cardinality()).sum() - acknowledged, reads);
  }

  private static long valueAt(int timestamp) { return 1L << timestamp % BUCKET; }

  private static int bucketOf(int timestamp) { return timestamp - timestamp % BUCKET; }

  private static Map<Integer, Long> samples(WireReply range) {
    Map<Integer, Long> samples = new TreeMap<>();
    for (WireReply sample : WireReply.items(range)) {
      List<WireReply> pair = WireReply.items(sample);
      samples.merge((int) WireReply.number(pair.getFirst()), Long.parseLong(WireReply.text(pair.getLast())), Long::sum);
    }
    return samples;
  }

  private final class Series {
    private final String source;
    private final String sums;
    private final String counts;
    private final String history;
    /** By timestamp. A sample that a read has shown counts as acknowledged. */
    private final BitSet acknowledged = new BitSet();
    /** Sent, and not refused. */
    private final BitSet possible = new BitSet();
    /** Timestamps that were left out, for late samples. */
    private final List<Integer> gaps = new ArrayList<>();
    private boolean created;
    private int next;
    private int checkedUntil;

    Series(int client) {
      source = "series:source" + client;
      sums = "series:sums" + client;
      counts = "series:counts" + client;
      history = "series:history" + client;
    }

    boolean isChecked() { return checkedUntil >= next; }

    Question next(RandomGenerator random) {
      if (stopped) return isChecked() ? null : readAll(checkedUntil, () -> checkedUntil += WINDOW);
      if (!created) return ask(List.of("EVAL", CREATE, "3", source, sums, counts, "" + BUCKET), _ -> created = true);
      int choice = random.nextInt(11);
      if (choice == 10) return changeRetention(random.nextBoolean() ? 0 : 1 + random.nextInt(20));
      if (choice == 0) return readAll(bucketOf(random.nextInt(next + 1)), () -> {});
      if (choice == 1) return readAll(bucketOf(Math.max(0, next - WINDOW / 2)), () -> {});
      if (choice == 2) return addMany(random);
      boolean late = !gaps.isEmpty() && random.nextInt(4) == 0;
      int timestamp = late ? gaps.remove(/* index */ random.nextInt(gaps.size())) : advance(random);
      List<String> sample = List.of(source, "" + timestamp, "" + valueAt(timestamp));
      List<String> command = new ArrayList<>(choice == 3 ? List.of("EVAL", ADD, "1") : List.of("TS.ADD"));
      command.addAll(sample);
      Question add = write(command, List.of(timestamp));
      return choice < 6 ? add : add.pipelinedWith(readSums(bucketOf(Math.max(0, timestamp - 2 * BUCKET))));
    }

    private Question changeRetention(int retention) {
      return ask(List.of("EVAL", CHANGE_RETENTION, "1", history, "" + retention), reply -> {
        List<WireReply> parts = WireReply.items(reply);
        long expected = retention == 0 ? WireReply.number(parts.getFirst()) : retention + 1;
        Map<Integer, Long> shown = samples(parts.getLast());
        if (!shown.equals(Map.of(0, expected)))
          violation.accept(
              "%s shows %s samples with the retention %d, not %d".formatted(history, shown, retention, expected));
      });
    }

    private int advance(RandomGenerator random) {
      for (int left = random.nextInt(4); left > 0; left--) gaps.add(next++);
      return next++;
    }

    private Question addMany(RandomGenerator random) {
      List<Integer> timestamps = new ArrayList<>();
      List<String> command = new ArrayList<>(List.of("TS.MADD"));
      for (int left = 1 + random.nextInt(BATCH_MAX); left > 0; left--) {
        timestamps.add(advance(random));
        command.addAll(List.of(source, "" + timestamps.getLast(), "" + valueAt(timestamps.getLast())));
      }
      return write(command, timestamps);
    }

    private Question write(List<String> command, List<Integer> timestamps) {
      timestamps.forEach(possible::set);
      return new Question(command, reply -> {
        List<WireReply> replies = reply instanceof WireReply.Items(List<WireReply> items) ? items : List.of(reply);
        if (replies.equals(timestamps.stream().map(WireReply.Number::new).toList()))
          timestamps.forEach(acknowledged::set);
        else violation.accept(command + " was answered " + reply);
      }, mayHappen -> timestamps.forEach(timestamp -> possible.set(timestamp, mayHappen)));
    }

    private Question ask(List<String> command, Consumer<WireReply> answered) {
      return new Question(command, reply -> {
        if (reply instanceof WireReply.Failure(String message)) violation.accept(command + " was answered " + message);
        else answered.accept(reply);
      }, _ -> {});
    }

    private Question readSums(int from) {
      return ask(List.of("TS.RANGE", sums, "" + from, "" + (from + WINDOW - 1)), reply -> {
        reads++;
        Map<Integer, Long> found = samples(reply);
        int open = bucketOf(Math.max(0, acknowledged.length() - 1));
        for (int bucket = from; bucket < from + WINDOW; bucket += BUCKET) {
          long sum = found.getOrDefault(bucket, 0L);
          long least = bucket < open ? bits(acknowledged, bucket) : 0;
          if ((least & ~sum) != 0 || (sum & ~bits(possible, bucket)) != 0)
            violation.accept("%s has %d at %d, but the acknowledged samples give %d, and all that were sent %d"
                .formatted(sums, sum, bucket, least, bits(possible, bucket)));
        }
      });
    }

    private static long bits(BitSet timestamps, int bucket) {
      return timestamps.get(bucket, bucket + BUCKET).stream().mapToLong(SeriesWorkload::valueAt).sum();
    }

    private Question readAll(int from, Runnable checked) {
      return ask(List.of("EVAL_RO", READ, "3", source, sums, counts, "" + from, "" + (from + WINDOW - 1)), reply -> {
        reads++;
        List<WireReply> parts = WireReply.items(reply);
        List<WireReply> newest = WireReply.items(parts.getFirst());
        Map<Integer, Long> samples = samples(parts.get(1));
        checkSource(from, samples);
        int open = newest.isEmpty() ? 0 : bucketOf((int) WireReply.number(newest.getFirst()));
        Map<Integer, Long> expectedSums = new TreeMap<>();
        Map<Integer, Long> expectedCounts = new TreeMap<>();
        samples.forEach((timestamp, value) -> {
          if (timestamp < open) expectedSums.merge(bucketOf(timestamp), value, Long::sum);
          expectedCounts.merge(bucketOf(timestamp), 1L, Long::sum);
        });
        expect(sums, expectedSums, samples(parts.get(2)));
        expect(counts, expectedCounts, samples(parts.get(3)));
        checked.run();
      });
    }

    private void checkSource(int from, Map<Integer, Long> samples) {
      samples.forEach((timestamp, value) -> {
        if (!possible.get(timestamp) || value != valueAt(timestamp))
          violation.accept(source + " has " + value + " at " + timestamp + ": refused, or applied twice");
        acknowledged.set(timestamp);
      });
      for (int timestamp = from; timestamp < from + WINDOW; timestamp++)
        if (acknowledged.get(timestamp) && !samples.containsKey(timestamp))
          violation.accept(source + " has lost its sample at " + timestamp);
    }

    private void expect(String destination, Map<Integer, Long> expected, Map<Integer, Long> found) {
      if (!found.equals(expected))
        violation.accept(destination + " has " + found + ", but the samples of " + source + " give " + expected);
    }
  }
}
