package io.vertikv.proof.ci;

import io.vertikv.proof.ci.ChangeTable.Demand;
import io.vertikv.proof.ci.CiCheck.Kind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The checks of one run, grouped by the reason for which they were selected. */
final class RunPlan {
  /** The slow tests in real time are divided among these parts of a full run. Each part also has work that only computes. */
  private static final List<Kind> BESIDE_SLOW_PARTS = List.of(Kind.LINT, Kind.SEEDS, Kind.MUTATION, Kind.SLOW);
  static final List<String> PARTS = List.of("quick", "slow-1", "slow-2", "slow-3", "slow-4", "long");

  private final Map<String, Set<CiCheck>> byReason = new LinkedHashMap<>();

  /** The plan of {@code .ci/run}. */
  static RunPlan withinBudget(Catalog catalog, List<CiCheck> core, Demand demand, Budget budget) {
    RunPlan plan = new RunPlan().add("always", List.of(CiCheck.QUICK_TIER)).add("the core", core);
    plan.add("the change", demand.required().stream().filter(check -> !check.is(Kind.QUICK)).toList());
    plan.addSeeds(catalog, demand, budget);
    Set<CiCheck> added = budget.fill(plan.checks(), demand.related());
    return plan.add("near the change", added.stream().filter(demand.related()::contains).toList())
        .add("waited longest", added);
  }

  /** The plan of {@code .ci/change}. */
  static RunPlan ofChange(Catalog catalog, Demand demand, Budget budget) {
    List<CiCheck> style = catalog.tests().stream().filter(test -> test.file().contains("/proof/tidy/"))
        .map(test -> Kind.QUICK.of(test.name())).toList();
    return new RunPlan().add("always", style).add("the change", demand.required()).addSeeds(catalog, demand, budget);
  }

  static RunPlan named(Catalog catalog, List<String> words) {
    List<CiCheck> checks = words.stream().map(CiCheck::parse).toList();
    List<CiCheck> unknown = checks.stream().filter(check -> !catalog.has(check)).toList();
    if (!unknown.isEmpty()) throw new SelectionRefused("no such check: " + text(unknown));
    return new RunPlan().add("named", checks);
  }

  /** A part of {@code .ci/run --all}. */
  static RunPlan ofPart(Catalog catalog, String part) {
    if (!PARTS.contains(part))
      throw new SelectionRefused("there is no part " + part + ", only " + String.join(" ", PARTS));
    return new RunPlan().add("part " + part, switch (part) {
      case "quick" -> List.of(CiCheck.QUICK_TIER);
      case "long" -> catalog.ofKind(Kind.LONG);
      default -> catalog.rotating().stream().filter(check -> slowPartOf(check, catalog).equals(part)).toList();
    });
  }

  /** A class keeps its part when other classes are added. */
  private static String slowPartOf(CiCheck check, Catalog catalog) {
    boolean inRealTime = catalog.classOf(check).filter(test -> !test.runsInVirtualTime()).isPresent();
    return "slow-" + (1 + (inRealTime
        ? Math.floorMod(check.name().hashCode(), BESIDE_SLOW_PARTS.size())
        : BESIDE_SLOW_PARTS.indexOf(check.kind())));
  }

  private RunPlan addSeeds(Catalog catalog, Demand demand, Budget budget) {
    return demand.needsSeeds() ? add("the change", budget.byAge(catalog.ofKind(Kind.SEEDS)).subList(0, 1)) : this;
  }

  /** A check keeps its first reason. */
  private RunPlan add(String reason, Collection<CiCheck> checks) {
    Set<CiCheck> added = new TreeSet<>(checks);
    added.removeAll(checks());
    if (!added.isEmpty()) byReason.computeIfAbsent(reason, _ -> new TreeSet<>()).addAll(added);
    return this;
  }

  Set<CiCheck> checks() {
    return byReason.values().stream().flatMap(Collection::stream).collect(Collectors.toCollection(TreeSet::new));
  }

  List<String> lines() {
    return byReason.entrySet().stream().map(group -> "  " + group.getKey() + ": " + text(group.getValue())).toList();
  }

  static String text(Collection<CiCheck> checks) {
    return checks.stream().map(CiCheck::toString).collect(Collectors.joining(" "));
  }
}
