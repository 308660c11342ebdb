package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Joins the figures of the parts in the production shape into rows. With {@link #measureEach} only one competitor runs at a
 * time, so its background work can neither slow down another one nor go unmeasured while another one has its turn.
 */
final class ProductionRun {
  /** A row of the table. */
  record Case(String section, String title, Unit unit) {}

  @FunctionalInterface
  interface Measurement {
    void of(Competitor competitor) throws IOException, InterruptedException;
  }

  /** The rows that need the lease take it later. */
  static final Shape SHAPE = Shape.PRODUCTION.withoutLease();
  static final String SET = "SET {key} {value}";

  private final BenchmarkSettings settings;
  private final List<Competitor> competitors;
  private final Contenders servers;
  private final BenchmarkTurns turns;
  private final BenchmarkTable table;
  private final PrintWriter out;
  /** By the competitor's name, in the order of their measurement. */
  private final Map<String, Map<Case, Figure>> figures = new HashMap<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  /** @param competitors this build is the first */
  ProductionRun(BenchmarkSettings settings, List<Competitor> competitors, Contenders servers, BenchmarkTurns turns,
      BenchmarkTable table, PrintWriter out) {
    this.settings = settings;
    this.competitors = competitors;
    this.servers = servers;
    this.turns = turns;
    this.table = table;
    this.out = out;
  }

  BenchmarkSettings settings() { return settings; }

  Contenders servers() { return servers; }

  BenchmarkTurns turns() { return turns; }

  SustainedTurns turnsOf(Contender contender) { return new SustainedTurns(settings, turns, contender); }

  BenchmarkLoad load(String request) { return new BenchmarkLoad(request, settings.keys()); }

  /** In the order of these kinds. */
  List<Competitor> competitors(Kind... kinds) {
    return Stream.of(kinds).flatMap(kind -> competitors.stream().filter(each -> each.kind() == kind)).toList();
  }

  /** The one peer that runs with two replicas: Valkey if there is one. Empty without Redis and Valkey. */
  List<Competitor> replicatedPeer() {
    return competitors(Kind.REDIS).stream().max(Comparator.comparing(each -> each.name().startsWith("Valkey"))).stream()
        .toList();
  }

  /** Stops the servers after each competitor. A failure keeps the figures so far, and is reported by {@link #report}. */
  void measureEach(List<Competitor> wanted, Measurement measurement) throws IOException, InterruptedException {
    for (Competitor each : wanted) {
      try {
        measurement.of(each);
      } catch (TrialFailed | IOException failed) {
        failures.add(each.name() + ": " + failed.getMessage());
      }
      servers.stopAll();
    }
  }

  void put(Case row, Figure figure) { figuresOf(figure.name()).put(row, figure); }

  /** For a figure without a CPU time. */
  void put(Case row, Contender contender, double value) {
    put(row, new Figure(contender.name(), value, Double.NaN));
  }

  boolean has(Case row, Competitor competitor) { return figuresOf(competitor.name()).containsKey(row); }

  /** A line that is printed below the rows, and is no part of the table. */
  void note(String line) { notes.add(line); }

  /**
   * Adds this build's new cases to the table, by their sections.
   *
   * @throws TrialFailed if a competitor has failed since the last report
   */
  void report() {
    Map<Case, Figure> ours = figuresOf(competitors.getFirst().name());
    for (String section : ours.keySet().stream().map(Case::section).distinct().toList()) {
      table.section(section);
      for (Case row : ours.keySet()) {
        if (row.section.equals(section))
          table.add(row.title, row.unit,
              competitors.stream().map(each -> figuresOf(each.name()).get(row)).filter(Objects::nonNull).toList());
      }
    }
    ours.clear();
    notes.forEach(out::println);
    notes.clear();
    String failed = String.join("; ", failures);
    failures.clear();
    if (!failed.isEmpty()) throw new TrialFailed(failed);
  }

  private Map<Case, Figure> figuresOf(String name) { return figures.computeIfAbsent(name, _ -> new LinkedHashMap<>()); }
}
