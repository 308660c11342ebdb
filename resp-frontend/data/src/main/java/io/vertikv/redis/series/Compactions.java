package io.vertikv.redis.series;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;

/**
 * Keeps the destinations of a series in step with it, in the same transaction. A destination may lie in another region, and reading it then sends the
 * command to a coordinator. So a destination is read only when it has to change. These methods save the partners, and the caller saves the series.
 *
 * <p>Each step is that of Redis, also where another would be more exact, because a node that follows a Redis is sent only the source's commands.
 */
final class Compactions {
  private static final CommandError BEYOND_RETENTION = SeriesArgs.error("When a series has compactions, deleting "
      + "samples or compaction buckets beyond the series retention period is not possible");

  /** A bucket that was computed from the stored samples. */
  private record Computed(BucketState state, boolean isEmpty) {}

  private Compactions() {}

  /** Null: the rule is stale. */
  static Series destinationOf(Series source, Rule rule) {
    return destinationOf(source, rule, source.name());
  }

  private static Series destinationOf(Series source, Rule rule, Slice knownAs) {
    Series destination = partner(source, rule.destination);
    return destination != null && knownAs.equals(destination.links.source) ? destination : null;
  }

  /** Null: there is none, or the link is stale. */
  static Series sourceOf(Series destination) {
    return sourceOf(destination, destination.name());
  }

  private static Series sourceOf(Series destination, Slice knownAs) {
    Series source = destination.links.source == null ? null : partner(destination, destination.links.source);
    return source != null && source.links.ruleTo(knownAs) != null ? source : null;
  }

  /** The client has not named a partner, so it counts neither as a hit nor as a miss. */
  private static Series partner(Series series, Slice name) {
    if (name.equals(series.name())) return null;
    Key key = series.partnerKey(name);
    return Series.find(series.tx, KeyEntry.unnoticed(series.tx, key));
  }

  /** Announces that all destinations are about to be read. */
  private static void prefetch(Series source) {
    source.tx.prefetch(
        () -> source.links.rules.stream().map(rule -> source.partnerKey(rule.destination).header()).iterator());
  }

  static void dropStaleLinks(Series series) {
    if (sourceOf(series) == null) series.links.source = null;
    dropStaleRules(series);
  }

  static void dropStaleRules(Series series) {
    if (series.links.rules.isEmpty()) return;
    prefetch(series);
    series.links.rules.removeIf(rule -> destinationOf(series, rule) == null);
  }

  /**
   * Precedes a client's write of samples to a destination. Reading the source puts that write behind the connection's earlier writes to the source,
   * even in another region. Replayed commands run in order anyway.
   */
  static void followSource(Series series) {
    if (series.links.source != null && series.tx.expiryMillis() != 0 && partner(series, series.links.source) == null)
      series.links.source = null;
  }

  /** Null: the series is no destination, or its rule has no open bucket. */
  static Sample openBucket(Series destination) {
    Series source = sourceOf(destination);
    if (source == null || source.samples.isEmpty()) return null;
    Rule rule = source.links.ruleTo(destination.name());
    return rule.openBucket == Rule.NONE ? null : new Sample(rule.openBucket, rule.state.result());
  }

  static void appended(Series source, long time, double value) {
    for (Iterator<Rule> rules = source.links.rules.iterator(); rules.hasNext();) {
      Rule rule = rules.next();
      Sample closed = rule.append(time, value);
      if (closed == null) continue;
      Series destination = destinationOf(source, rule);
      if (destination == null) {
        rules.remove();
        continue;
      }
      destination.add(closed.time(), closed.value(), DuplicatePolicy.LAST);
      destination.save();
      destination.tell("ts.add:dest");
    }
  }

  /** After a sample was inserted or replaced. */
  static void inserted(Series source, long time) {
    long lastTime = source.samples.lastTime();
    for (Iterator<Rule> rules = source.links.rules.iterator(); rules.hasNext();) {
      Rule rule = rules.next();
      if (time >= rule.buckets.firstOf(lastTime)) {
        rule.state = compute(source, rule, lastTime).state;
      } else if (destinationOf(source, rule) instanceof Series destination) {
        renew(source, rule, time, destination);
        destination.save();
      } else {
        rules.remove();
      }
    }
  }

  /** @throws CommandError a bucket from the time on could not be computed again */
  static void checkRemoval(Series source, long from) {
    for (Rule rule : source.links.rules) if (rule.buckets.firstOf(from) < source.keptFrom()) throw BEYOND_RETENTION;
  }

  /**
   * After a range was removed. The source must have no stale rules.
   *
   * @param lastTime of the source before the removal
   */
  static void removed(Series source, long from, long to, long lastTime) {
    for (Rule rule : source.links.rules) {
      Series destination = destinationOf(source, rule);
      long open = rule.buckets.firstOf(lastTime);
      boolean emptied = false;
      if (from < open) removeClosed(source, rule, from, to, open, destination);
      if (from >= open || to >= open) {
        Computed rest = compute(source, rule, lastTime);
        rule.state = rest.state;
        emptied = rest.isEmpty;
      }
      if (emptied) reopen(source, rule, lastTime, destination);
      if (emptied || from < open) destination.save();
    }
  }

  /** The buckets at the ends of the range are computed again, and those between are removed. */
  private static void removeClosed(Series source, Rule rule, long from, long to, long open, Series destination) {
    Buckets buckets = rule.buckets;
    long first = renew(source, rule, from, destination) ? buckets.endOf(from) : buckets.firstOf(from);
    boolean keepsLast = to >= open || renew(source, rule, to, destination);
    long last = keepsLast ? Math.max(0, buckets.firstOf(to) - buckets.duration()) : buckets.firstOf(to);
    destination.samples.remove(first, last);
  }

  /** The open bucket has lost all its samples, so the destination's last bucket is open again. */
  private static void reopen(Series source, Rule rule, long lastTime, Series destination) {
    long time = lastTime == 0 ? 0 : destination.samples.lastTime();
    if (lastTime != 0) destination.samples.remove(time, time);
    long first = rule.buckets.firstOf(time);
    Computed bucket = compute(source, rule, first, Buckets.plus(first, rule.buckets.duration() - 1));
    rule.state = bucket.state;
    rule.openBucket = bucket.isEmpty ? Rule.NONE : first;
  }

  /** Writes the bucket that has the time. False: the bucket is empty, and nothing was written. */
  private static boolean renew(Series source, Rule rule, long time, Series destination) {
    Computed bucket = compute(source, rule, time);
    if (!bucket.isEmpty)
      destination.samples.put(rule.buckets.firstOf(time), bucket.state.result(), DuplicatePolicy.LAST);
    return !bucket.isEmpty;
  }

  private static Computed compute(Series source, Rule rule, long time) {
    return compute(source, rule, rule.buckets.firstOf(time), rule.buckets.lastOf(time));
  }

  /** Here Redis skips no NaN, unlike in an append. */
  private static Computed compute(Series source, Rule rule, long from, long to) {
    BucketState state = rule.aggregator.newState();
    boolean interpolates = rule.aggregator == Aggregator.TWA;
    state.bound(from, Buckets.plus(to, 1));
    Samples before = source.before(from, interpolates ? 1 : 0, false);
    if (before.size > 0) state.enterFrom(before.times[0], before.values[0]);
    boolean isEmpty = true;
    SampleCursor cursor = source.cursor(from, to, false);
    for (Samples batch; (batch = cursor.next()) != null; isEmpty = false)
      for (int i = 0; i < batch.size; i++) state.add(batch.times[i], batch.values[i]);
    Samples after = source.after(to, interpolates ? 1 : 0, false);
    if (after.size > 0) state.leaveTo(after.times[0], after.values[0]);
    return new Computed(state, isEmpty);
  }

  /** Tells the partners of the series' new name. */
  static void renamed(Series series, Slice oldName) {
    // The partners of a restored value know its final name, and may be restored later.
    if (new String(oldName.toByteArray(), StandardCharsets.ISO_8859_1).startsWith(KeyPart.DRAFT_PREFIX + "-")
        && sourceOf(series, oldName) == null
        && series.links.rules.stream().allMatch(rule -> destinationOf(series, rule, oldName) == null))
      return;
    Series source = sourceOf(series, oldName);
    if (source == null) {
      series.links.source = null;
    } else {
      source.links.rules.removeIf(stale -> stale.destination.equals(series.name()));
      Rule rule = source.links.ruleTo(oldName);
      rule.destination = series.name();
      rule.id = series.tx.uniqueId();
      source.save();
    }
    prefetch(series);
    for (Iterator<Rule> rules = series.links.rules.iterator(); rules.hasNext();) {
      if (destinationOf(series, rules.next(), oldName) instanceof Series destination) {
        destination.links.source = series.name();
        destination.save();
      } else {
        rules.remove();
      }
    }
  }
}
