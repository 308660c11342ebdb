package io.vertikv.server.insight;

import io.vertikv.resp.session.stats.HotKey;
import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What all nodes said of themselves when they were last asked. Immutable.
 *
 * @param nodes   by store: the last pulse of each that has ever answered, also if it is missing
 * @param down    stores that are not connected, or have been silent for more than a moment
 * @param rates   the sum of those that answered
 * @param hotKeys the hottest first
 */
record ClusterPulse(SortedMap<Long, Heard> nodes, NodeQuestions.Answers answers, Set<Long> down, Rates rates,
    List<HotKey> hotKeys) {
  static final long INTERVAL_MILLIS = 2_000;
  static final int HOT_KEYS_MAX = 20;
  /** The other nodes that a round asks while no console is open. */
  static final int UNWATCHED_NODES_MAX = 4;
  static final ClusterPulse NONE = new ClusterPulse(new TreeMap<>(),
      new NodeQuestions.Answers(new TreeMap<>(), new TreeMap<>()), Set.of(), Rates.NONE, List.of());

  /** @param rates since its pulse before */
  record Heard(NodePulse pulse, long atNanos, Rates rates) {}

  /**
   * The nodes that a round leaves out while no console is open: all that answer, except those whose pulses are oldest. Counters are totals, so
   * the history of load loses nothing but detail.
   */
  Set<Long> skippable(Set<Long> connected) {
    return answers.given().keySet().stream().filter(connected::contains)
        .sorted(Comparator.comparingLong(store -> nodes.get(store).atNanos))
        .skip(UNWATCHED_NODES_MAX).collect(Collectors.toSet());
  }

  /** @param skipped the nodes that were not asked, and keep their last answer */
  ClusterPulse next(NodeQuestions.Answers asked, Set<Long> skipped, long nowNanos) {
    SortedMap<Long, JsonObject> given = new TreeMap<>(answers.given());
    given.keySet().retainAll(skipped);
    given.putAll(asked.given());
    NodeQuestions.Answers round = new NodeQuestions.Answers(given, asked.missing());
    NavigableMap<Long, Heard> known = new TreeMap<>(nodes);
    known.keySet().removeIf(store -> !skipped.contains(store) && !round.missing().containsKey(store));
    asked.given().forEach((store, json) -> known.put(store, heard(nodes.get(store), new NodePulse(json), nowNanos)));
    List<Heard> answering = round.given().keySet().stream().map(known::get).toList();
    Set<Long> lost = new TreeSet<>();
    round.missing().forEach((store, why) -> {
      boolean again = why == NodeQuestions.Absence.SILENT && answers.missing().containsKey(store);
      if (again || why == NodeQuestions.Absence.NOT_CONNECTED) lost.add(store);
    });
    return new ClusterPulse(known, round, lost, answering.stream().map(Heard::rates).reduce(Rates.NONE, Rates::plus),
        HotKey.hottest(answering.stream().flatMap(each -> each.pulse.hotKeys()), HOT_KEYS_MAX));
  }

  private static Heard heard(Heard before, NodePulse pulse, long nowNanos) {
    boolean sameRun = before != null && before.pulse.startedAt() == pulse.startedAt();
    return new Heard(pulse, nowNanos, sameRun ? Rates.between(before.pulse, pulse) : Rates.NONE);
  }

  /** By store: the pulses of the nodes that answer. */
  SortedMap<Long, NodePulse> answering() {
    SortedMap<Long, NodePulse> all = new TreeMap<>();
    answers.given().keySet().forEach(store -> all.put(store, nodes.get(store).pulse));
    return all;
  }

  /** Of all accesses to keys, from 0 to 1. */
  double share(HotKey key) {
    long all = answering().values().stream().mapToLong(pulse -> pulse.number("accesses")).sum();
    return key.accesses() / Math.max(key.accesses(), (double) all);
  }

  long clients() { return answering().values().stream().mapToLong(pulse -> pulse.number("clients")).sum(); }

  /** 0: no node knows of a backup. */
  long lastBackupAt() {
    return nodes.values().stream().mapToLong(each -> each.pulse.number("lastBackupAt")).max().orElse(0);
  }
}
