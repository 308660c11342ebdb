package io.vertikv.proof.sim;

import io.vertikv.proof.check.range.RangeWorkload;
import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.sim.kernel.Probe;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What many runs together came to. */
final class SimTotals {
  private static final double NANOS_PER_HOUR = 3.6e12;
  private static final double NANOS_PER_SECOND = 1e9;

  private final Map<String, Long> happened = new TreeMap<>();
  private final FeaturePairs pairs = new FeaturePairs();
  private final FeaturePairs pairsUnderFaults = new FeaturePairs();
  private final Set<String> commands = new TreeSet<>();
  private long seeds;
  private long steps;
  private long nanos;
  private long committed;
  private long acknowledged;
  private long reads;
  private long unknown;
  private long cpuNanos;

  void add(SimResult result) {
    seeds++;
    pairs.add(result.acted());
    pairsUnderFaults.add(result.actedUnderFaults());
    commands.addAll(result.commands());
    steps += result.steps();
    nanos += result.virtualNanos();
    committed += result.committed();
    acknowledged += result.acknowledged();
    reads += result.reads();
    unknown += result.unknown();
    result.happened().forEach((what, count) -> happened.merge(what, count, Long::sum));
  }

  void add(SimTotals other) {
    seeds += other.seeds;
    pairs.add(other.pairs);
    pairsUnderFaults.add(other.pairsUnderFaults);
    commands.addAll(other.commands);
    steps += other.steps;
    nanos += other.nanos;
    committed += other.committed;
    acknowledged += other.acknowledged;
    reads += other.reads;
    unknown += other.unknown;
    cpuNanos += other.cpuNanos;
    other.happened.forEach((what, count) -> happened.merge(what, count, Long::sum));
  }

  long seeds() { return seeds; }

  FeaturePairs pairs() { return pairs; }

  /** Those that have succeeded in some run. */
  Set<String> commands() {
    return commands;
  }

  private String commandsText() {
    List<String> all = new CommandLines().all().stream().map(CommandLines.CommandLine::name).toList();
    List<String> notRun = all.stream().filter(name -> !commands.contains(name)).toList();
    return "commands that succeeded: %d of %d; with subcommands counted apart, %d of %d%ncommands that did not: %s"
        .formatted(containers(all.stream().filter(commands::contains)), containers(all.stream()),
            all.size() - notRun.size(), all.size(), String.join(" ", notRun));
  }

  private static long containers(Stream<String> names) {
    return names.map(name -> name.split("\\|", -1)[0]).distinct().count();
  }

  /** How often, by what traces call it. */
  Map<String, Long> happened() {
    return happened;
  }

  private List<String> seldomFeatures() {
    return Stream.of(SimFeature.values())
        .filter(each -> each.isDrawn() && 100 * pairs.seedsOf(each) < SimFeature.ACTING_PERCENT_MIN * seeds)
        .map(SimFeature::option).toList();
  }

  private static String listed(List<?> names) {
    return names.isEmpty() ? "none" : names.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  void took(long nanosOfCpu) { cpuNanos += nanosOfCpu; }

  String text() {
    double minutes = cpuNanos / NANOS_PER_SECOND / 60;
    return String.format(Locale.ROOT,
        "%d seeds held: %d steps, %.2f virtual hours, %d commits, %d writes acknowledged, "
            + "%d reads, %d of unknown outcome; %.1f s of CPU: %.0f seeds and %.2f virtual hours a CPU minute%n"
            + "%s%nwhat happened: %s%n%s%npairs that acted before the faults ended: %s%n%s%n"
            + "features that acted in less than a tenth of the seeds: %s%nprobes not met: %s",
        seeds, steps, nanos / NANOS_PER_HOUR, committed, acknowledged, reads, unknown,
        cpuNanos / NANOS_PER_SECOND, seeds / minutes, nanos / NANOS_PER_HOUR / minutes,
        RangeWorkload.summary(what -> happened.getOrDefault(what.label(), 0L)), happened, commandsText(),
        pairsUnderFaults.share(), pairs.text(), listed(seldomFeatures()), listed(Probe.unmet(happened)));
  }
}
