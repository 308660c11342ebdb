package io.vertikv.resp.evict;

import io.vertikv.resp.evict.RoundAnswer.Candidate;
import io.vertikv.resp.evict.RoundAnswer.Measured;
import io.vertikv.resp.evict.RoundRequest.Grant;
import io.vertikv.store.bytes.Bytes;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns the answers of one round into the request of the next, for one limit. No I/O; one thread.
 *
 * <p>Regions are measured at different moments, so the sum of their sizes may exceed the limit although the data never did. But the moment between
 * two rounds lies between the two measurements of every region, and each region reports a lower bound for that whole interval. Only the excess of
 * these bounds is evicted, or makes writers get an error at once. A region that has missed either round counts as empty, so
 * failures delay evictions and cause none. A store adds up its idle regions, and proves one lower bound for them all.
 */
final class EvictionPlanner {
  /** For so long writers are slowed down while a size is missing, or while nothing is evicted. */
  static final long PATIENCE_MILLIS = 10_000;
  /** Writers wait when the size is so far above the limit. */
  private static final int MARGIN_PERCENT = 6;
  private static final long CREDIT_BYTES_MAX = 1L << 40;
  private static final int SAMPLE_KEYS_MIN = 64;
  private static final int SAMPLE_KEYS_MAX = 32_768;
  private static final long BUSY_BYTES = 128 << 10;
  private static final long BUSY_PAUSE_MILLIS = 5;
  private static final long IDLE_PAUSE_MILLIS = 100;
  private static final int REGIONS_PER_PAUSE_MILLI = 4;
  /** A store stops enforcing the limit if it hears of no round for long. */
  private static final long PAUSE_MILLIS_MAX = PATIENCE_MILLIS / 2;
  /** A region drops an order that rests on a sample of more than a few seconds ago. */
  private static final long EVICTING_PAUSE_MILLIS_MAX = 1_000;

  private record Leader(long store, long region) {}

  private record Offer(long region, Candidate candidate) {}

  private final SizeLimit limit;
  private RoundRequest request;
  private Set<Leader> measuredBefore = Set.of();
  private Set<Long> answeredBefore = Set.of();
  private long completeMillis;
  private long progressMillis;
  private long pauseMillis;
  /** An excess was proven beyond what is evicted, and no sum of all regions has been within the limit since. */
  private boolean exceeded;
  /** The smallest size since it has exceeded the margin. */
  private long lowestBytes = Long.MAX_VALUE;
  /** The mean of the last victims, which may be far below that of all keys. */
  private long victimBytes = Long.MAX_VALUE;

  /** @param firstNumber of its rounds, which must differ from those of other planners */
  EvictionPlanner(SizeLimit limit, long firstNumber, long nowMillis) {
    this.limit = limit;
    request = new RoundRequest(firstNumber, limit, null, 0, 0, Map.of());
    completeMillis = nowMillis;
    progressMillis = nowMillis;
  }

  RoundRequest request() { return request; }

  /** Before {@link #request} is sent. */
  long pauseMillis() { return pauseMillis; }

  /** The answers to the request cannot be used. */
  void skip() {
    request = new RoundRequest(request.number() + 1, limit, null, 0, 0, Map.of());
    measuredBefore = Set.of();
    answeredBefore = Set.of();
    pauseMillis = IDLE_PAUSE_MILLIS;
  }

  /** @param answers by store */
  void plan(Map<Long, RoundAnswer> answers, int samples, long nowMillis) {
    List<Measured> regions = answers.values().stream().flatMap(answer -> answer.regions().stream())
        .sorted(Comparator.comparing(each -> Bytes.of(each.range().start()))).toList();
    if (overlap(regions)) {
      skip();
      return;
    }
    Map<Long, Integer> orders = new TreeMap<>();
    long provenExcess = provenBytes(answers) - limit.bytes();
    long orderedBytes = choose(regions, Math.min(provenExcess, request.wantedBytes()), samples, orders);
    if (!orders.isEmpty()) victimBytes = orderedBytes / sum(orders.values(), Integer::longValue);
    SizeSum total = Stream.concat(regions.stream().map(SizeSum::of), answers.values().stream().map(RoundAnswer::idle))
        .reduce(SizeSum.NONE, SizeSum::plus);
    boolean complete = total.coversAllKeys();
    long bytes = total.bytes();
    long excess = bytes - limit.bytes();
    long keys = limit.evicts() ? total.evictableKeys() : 0;
    exceeded = provenExcess > orderedBytes || exceeded && (excess > 0 || !complete);
    // Without evictable keys the sample is empty, and is wanted only for the lower bounds that come with it.
    long wantedBytes = keys == 0 && exceeded ? 0 : Math.max(0, excess - orderedBytes);
    double share = wantedBytes == 0 || keys == 0 ? 0 : sampleKeys(wantedBytes, bytes / keys, samples) / keys;
    if (complete) completeMillis = nowMillis;
    boolean grants = complete || nowMillis - completeMillis > PATIENCE_MILLIS;
    if (!grants) progressMillis = nowMillis;
    Grant grant = grants ? grant(answers.values(), bytes, keys > 0, nowMillis) : null;
    request = new RoundRequest(request.number() + 1, limit, grant, wantedBytes, Math.min(1, share), orders);
    long demand = sum(answers.values(), RoundAnswer::demandBytes) + (keys == 0 ? 0 : Math.max(0, excess));
    boolean busy = (grant == null || !grant.full()) && demand > Math.min(limit.percent(1) / 2, BUSY_BYTES);
    // A longer pause lets more writes share the measurement of their region, but must not leave writers without credit.
    double marginLeft = busy ? Math.max(0, 1 - (double) demand / Math.max(1, limit.percent(MARGIN_PERCENT))) : 1;
    long sharingMillis = (long) (marginLeft * regions.size() / REGIONS_PER_PAUSE_MILLI);
    pauseMillis = Math.min((busy ? BUSY_PAUSE_MILLIS : IDLE_PAUSE_MILLIS) + sharingMillis,
        wantedBytes > 0 || !orders.isEmpty() ? EVICTING_PAUSE_MILLIS_MAX : PAUSE_MILLIS_MAX);
  }

  private double sampleKeys(long wantedBytes, long meanBytes, int samples) {
    double victims = (double) wantedBytes / Math.min(victimBytes, meanBytes);
    return Math.clamp(samples * victims, SAMPLE_KEYS_MIN, SAMPLE_KEYS_MAX);
  }

  private long provenBytes(Map<Long, RoundAnswer> answers) {
    Set<Leader> measured = new HashSet<>();
    long bytes = 0;
    for (Map.Entry<Long, RoundAnswer> answer : answers.entrySet()) {
      OptionalLong idleBytes = answer.getValue().idleLeastBytes();
      boolean vouches = idleBytes.isPresent() && answeredBefore.contains(answer.getKey());
      if (vouches) bytes += idleBytes.getAsLong();
      for (Measured region : answer.getValue().regions()) {
        Leader leader = new Leader(answer.getKey(), region.region());
        measured.add(leader);
        if (vouches || measuredBefore.contains(leader)) bytes += region.leastBytes();
      }
    }
    measuredBefore = measured;
    answeredBefore = Set.copyOf(answers.keySet());
    return bytes;
  }

  /** Orders the best candidates of all regions, at most one for every {@code samples} sampled keys. Returns their bytes. */
  private static long choose(List<Measured> regions, long excessBytes, int samples, Map<Long, Integer> orders) {
    List<Offer> best = regions.stream()
        .flatMap(region -> region.candidates().stream().map(candidate -> new Offer(region.region(), candidate)))
        .sorted(Comparator.comparingLong(offer -> -offer.candidate.rank()))
        .limit(Math.ceilDiv(sum(regions, Measured::sampledKeys), samples)).toList();
    long bytes = 0;
    for (int i = 0; i < best.size() && bytes < excessBytes; i++) {
      orders.merge(best.get(i).region, 1, Integer::sum);
      bytes += best.get(i).candidate.bytes();
    }
    return bytes;
  }

  private Grant grant(Collection<RoundAnswer> answers, long bytes, boolean canEvict, long nowMillis) {
    long free = Math.min(limit.bytes() - bytes, CREDIT_BYTES_MAX);
    long room = free < 0 && !canEvict ? free : free + Math.max(1, limit.percent(canEvict ? MARGIN_PERCENT : 1));
    long evicted = sum(answers, RoundAnswer::evictedBytes);
    if (room > 0 || evicted > 0) progressMillis = nowMillis;
    boolean full = free < 0 && (exceeded && !canEvict || nowMillis - progressMillis > PATIENCE_MILLIS);
    // Far above the limit, as after it was lowered, writers get a part of what is evicted while the size falls.
    long credit = Math.max(room, bytes < lowestBytes ? Math.min(evicted / 2, limit.percent(1)) : 0);
    lowestBytes = room > 0 ? Long.MAX_VALUE : Math.min(lowestBytes, bytes);
    return new Grant(bytes, Math.ceilDiv(credit, answers.size()), full);
  }

  /** Then one of them is out of date. */
  private static boolean overlap(List<Measured> sorted) {
    return IntStream.range(1, sorted.size()).anyMatch(i -> sorted.get(i - 1).range().overlaps(sorted.get(i).range()));
  }

  private static <T> long sum(Collection<T> items, ToLongFunction<T> value) {
    return items.stream().mapToLong(value).sum();
  }
}
