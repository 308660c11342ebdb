package io.vertikv.proof.ci;

import io.vertikv.proof.ci.CiCheck.Kind;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides a selection among the builds of {@code .ci/builds}, and the CPU time of each build among its checks. */
record Builds(Catalog catalog, Collection<CiCheck> selection) {
  /** A name in lower case is that of the build in the script. */
  enum Build {
    TIER, QUICK, LINT, SLOW_REAL, SLOW_VIRTUAL, LONG_REAL, LONG_VIRTUAL
  }

  List<CiCheck> checksOf(Build build) { return where(check -> buildOf(check) == build); }

  private Build buildOf(CiCheck check) {
    boolean virtual = catalog.classOf(check).filter(TestClass::runsInVirtualTime).isPresent();
    return switch (check.kind()) {
      case TIER -> Build.TIER;
      case QUICK -> Build.QUICK;
      case LINT -> Build.LINT;
      case SEEDS, MUTATION, SLOW -> virtual ? Build.SLOW_VIRTUAL : Build.SLOW_REAL;
      case LONG -> virtual ? Build.LONG_VIRTUAL : Build.LONG_REAL;
    };
  }

  private List<CiCheck> where(Predicate<CiCheck> wanted) { return selection.stream().filter(wanted).toList(); }

  /** Lines of a name and a value. A build without checks has empty values. */
  List<String> arguments() {
    Map<String, String> values = new HashMap<>();
    for (Build build : List.of(Build.QUICK, Build.SLOW_REAL, Build.SLOW_VIRTUAL, Build.LONG_REAL, Build.LONG_VIRTUAL)) {
      String name = build.name().toLowerCase(Locale.ROOT);
      values.put(name + "_classes", joined(checksOf(build), check -> catalog.classOf(check).orElseThrow().name()));
      values.put(name + "_modules", joined(checksOf(build), check -> catalog.classOf(check).orElseThrow().module()));
    }
    List<CiCheck> lints = checksOf(Build.LINT);
    values.put("tier", joined(checksOf(Build.TIER), CiCheck::name));
    values.put("lint_modules", joined(lints, check -> catalog.moduleOf(check.name()).orElseThrow()));
    values.put("lint_patterns", joined(lints, Builds::pattern));
    values.put("seed_shares", joined(where(check -> check.is(Kind.SEEDS)), CiCheck::name));
    values.put("mutations", joined(where(check -> check.is(Kind.MUTATION)), CiCheck::name));
    values.put("selection", RunPlan.text(selection));
    return values.entrySet().stream().map(value -> value.getKey() + " " + value.getValue()).sorted().toList();
  }

  private static String pattern(CiCheck lint) {
    return lint.name().endsWith(".java") ? lint.name().replace(".", "\\.") : lint.name() + "/src/\\w+/java/.*\\.java";
  }

  private static String joined(List<CiCheck> checks, Function<CiCheck, String> word) {
    return checks.stream().map(word).distinct().collect(Collectors.joining(","));
  }

  /**
   * Classes run side by side, and start other processes, so only a whole build's CPU time is known. A test gets a share by its
   * duration, and a check of the linter by the size of its sources.
   *
   * @param durations the lines of {@code target/test-times.tsv} for this build's tier: seconds, tier, module, class
   */
  Map<CiCheck, Double> cpuSeconds(Build build, double total, List<String> durations) throws IOException {
    Map<String, Double> classSeconds = new HashMap<>();
    for (String line : durations) {
      String[] fields = line.split("\t");
      classSeconds.merge(fields[3].replaceAll(".*\\.|\\$.*", ""), Double.valueOf(fields[0]), Double::sum);
    }
    List<CiCheck> checks = checksOf(build);
    Map<String, Long> checksInClass = checks.stream().flatMap(check -> catalog.classOf(check).stream())
        .collect(Collectors.groupingBy(TestClass::name, Collectors.counting()));
    Map<CiCheck, Double> weights = new HashMap<>();
    for (CiCheck check : checks) {
      double weight = check.is(Kind.LINT)
          ? catalog.sourceBytes(check)
          : catalog.classOf(check).map(TestClass::name)
              .map(name -> classSeconds.getOrDefault(name, 0.0) / checksInClass.get(name)).orElse(1.0);
      weights.put(check, weight);
    }
    double sum = weights.values().stream().mapToDouble(Double::doubleValue).sum();
    weights.replaceAll((_, weight) -> sum == 0 ? 0 : total * weight / sum);
    return weights;
  }

  static Build named(String name) {
    return Stream.of(Build.values()).filter(build -> build.name().equalsIgnoreCase(name)).findFirst()
        .orElseThrow(() -> new SelectionRefused("there is no build " + name));
  }
}
