package io.vertikv.redis.series;

import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Describes a commit's change of one series as commands.
 *
 * <p>A source and its destinations are described apart, perhaps by different regions, and a commit has only the net result of its writes. A copy that ran
 * the rules on these commands could therefore end differently. So unless the commit only appends to the open buckets, the source's commands stand between
 * two {@link SeriesDefinitions#SET_LINKS}: the first takes the rules away, and the second puts them back with their open buckets. Redis ignores both;
 * see {@link ReplicaRules}.
 */
final class SeriesChanges implements SampleDiff.Listener {
  /** What a sample takes in the change log, about. */
  static final int SAMPLE_BYTES = 32;
  private static final int BATCH_SAMPLES_MAX = 256;

  private final KeyChange change;
  private final byte[] name;
  /** Null: the copy has no such series. */
  private final Series before;
  private final Series after;
  private final RuleLinks linksBefore;
  /** Added samples that wait for one TS.MADD. */
  private final Samples batch = new Samples();

  private SeriesChanges(KeyChange change) {
    this.change = change;
    name = change.key().name();
    before = change.hasSameParts() ? Series.of(change.was(), change.key(), change.before()) : null;
    after = Series.of(change.is(), change.key(), change.after());
    linksBefore = before == null ? new RuleLinks() : before.links;
  }

  static void describe(KeyChange change) {
    change.removeUnlessContinued();
    new SeriesChanges(change).describe();
    change.emitExpiry();
  }

  private void describe() {
    describeDefinition();
    boolean setsLinks = !linksFollowFromSamples();
    // Redis would apply the removal of hidden samples to the destinations, so there the rules are created anew.
    boolean revealsSamples = before != null && after.keptFrom() < before.keptFrom();
    if (setsLinks && !linksBefore.rules.isEmpty())
      setLinks(new RuleLinks(), ReplicaRules.deletions(linksBefore, revealsSamples ? new RuleLinks() : after.links));
    SampleDiff.run(before, after, row -> change.elements().containsKey(row), this);
    flush();
    if (setsLinks)
      setLinks(after.links, ReplicaRules.creations(revealsSamples ? new RuleLinks() : linksBefore, after.links));
  }

  private void describeDefinition() {
    boolean relabels = before == null || after.hasOtherLabelsThan(before);
    if (!relabels && before.options.equals(after.options)) return;
    List<Object> labels = new ArrayList<>();
    if (relabels) for (Label label : after.labels()) Collections.addAll(labels, label.name(), label.value());
    if (relabels && (before != null || !labels.isEmpty())) labels.addFirst("LABELS");
    change.emit(before == null ? SeriesCommands.CREATE : SeriesCommands.ALTER, name, after.options.words(), labels);
  }

  private void setLinks(RuleLinks links, List<byte[]> forRedis) {
    change.emit(SeriesCommands.ALTER, name, SeriesDefinitions.SET_LINKS, links.encode(), forRedis);
  }

  /** True if the copy gets the right links by the commands on samples alone, and writes no destination. */
  private boolean linksFollowFromSamples() {
    if (linksBefore.isEmpty() && after.links.isEmpty()) return true;
    RuleLinks expected = RuleLinks.decode(linksBefore.encode());
    if (!expected.rules.isEmpty()) {
      if (!onlyAppendsToTail()) return false;
      Samples tail = after.samples.tail().decode(new Samples());
      for (int i = before.samples.tail().size(); i < tail.size; i++) {
        if (tail.times[i] < after.keptFrom() || Double.isInfinite(tail.values[i])) return false;
        for (Rule rule : expected.rules) {
          if (rule.isClosedBy(tail.times[i])) return false;
          rule.append(tail.times[i], tail.values[i]);
        }
      }
    }
    return Arrays.equals(expected.encode(), after.links.encode());
  }

  private boolean onlyAppendsToTail() {
    return change.elements().isEmpty() && Objects.equals(before.samples.tree().root(), after.samples.tree().root())
        && after.samples.tail().startsWith(before.samples.tail()) && after.keptFrom() >= before.keptFrom();
  }

  @Override
  public void removed(long from, long to) {
    flush();
    change.emit(SeriesCommands.DELETE, name, from, to);
  }

  @Override
  public void added(long time, double value) {
    // TS.MADD applies the series' policy, which matters where a Redis has run the rule already.
    if (Double.isInfinite(value) || after.options.ignores() || after.links.source != null
        || linksBefore.source != null) {
      flush();
      // IGNORE applies only with LAST.
      add(time, value, after.options.ignores() ? DuplicatePolicy.FIRST : DuplicatePolicy.LAST);
      return;
    }
    if (batch.size > 0 && entersOpenBucket(batch.lastTime(), time)) flush();
    batch.add(time, value);
    if (batch.size == BATCH_SAMPLES_MAX) flush();
  }

  /** There {@link ReplicaRules} may have to create a rule, between two commands. */
  private boolean entersOpenBucket(long previous, long time) {
    for (Rule rule : after.links.rules) if (previous < rule.openBucket && rule.openBucket <= time) return true;
    return false;
  }

  @Override
  public void replaced(long time, double old, double value) {
    flush();
    // With LAST, NaN replaces no number, and IGNORE may drop the sample; even IGNORE 0 0 drops -0 after 0.
    if (Double.isNaN(value) || old == value || after.options.ignores()) {
      removed(time, time);
      added(time, value);
    } else {
      add(time, value, DuplicatePolicy.LAST);
    }
  }

  private void add(long time, double value, DuplicatePolicy policy) {
    // TS.ADD takes no infinity, but a sum overflows to it.
    double finite = Double.isInfinite(value) ? Math.copySign(Double.MAX_VALUE, value) : value;
    change.emit(SeriesCommands.ADD, name, time, Numbers.text(finite), "ON_DUPLICATE", policy);
    if (Double.isInfinite(value)) add(time, finite, DuplicatePolicy.SUM);
  }

  private void flush() {
    if (batch.size == 1) add(batch.times[0], batch.values[0], DuplicatePolicy.LAST);
    if (batch.size > 1) {
      change.emit(SeriesCommands.ADD_MANY, IntStream.range(0, batch.size)
          .mapToObj(i -> List.<Object>of(name, batch.times[i], Numbers.text(batch.values[i]))).toList());
    }
    batch.size = 0;
  }
}
