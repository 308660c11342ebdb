package io.vertikv.proof.ci;

import io.vertikv.proof.ci.ChangeTable.Demand;
import io.vertikv.proof.ci.CiCheck.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The commands that the scripts in {@code .ci} call in the root of a checkout. A command that selects prints its checks, and
 * writes the arguments of their builds to {@code target/ci/plan}. The first argument is the file of the {@link PassHistory}.
 *
 * <pre>
 * budget BASE [PATH...]    the selection of .ci/run; an empty BASE is the last commit that needs no check
 * forecast BASE [PATH...]  the same, and what further runs with such a change would select
 * change BASE [PATH...]    the selection of .ci/change; an empty BASE is the merge base with main
 * named CHECK...
 * part PART
 * parts                    prints the parts of a full run
 * passed SELECTION BUILD SECONDS...  the checks of these builds have passed, with this CPU time
 * failed SELECTION NAME...           the checks of these test classes, or of "lint", have failed
 * commit-passed COMMIT
 * write-costs
 * </pre>
 */
public final class Planner {
  private static final String PLAN = "target/ci/plan";

  private final Path root;
  private final Path historyFile;
  private final PrintStream out;
  private final Repository repository;
  private final Catalog catalog;
  private final PassHistory history;
  private final CheckCosts costs;

  Planner(Path root, Path historyFile, PrintStream out) throws IOException {
    this.root = root;
    this.historyFile = historyFile;
    this.out = out;
    repository = new Repository(root);
    catalog = new Catalog(root);
    history = PassHistory.read(historyFile);
    costs = CheckCosts.read(root, history);
  }

  public static void main(String[] words) throws IOException {
    try {
      new Planner(Path.of("").toAbsolutePath(), Path.of(words[0]).toAbsolutePath(), System.out).run(words[1],
          List.of(words).subList(2, words.length));
    } catch (SelectionRefused e) {
      System.err.println("ci: " + e.getMessage());
      System.exit(2);
    }
  }

  void run(String command, List<String> arguments) throws IOException {
    switch (command) {
      case "budget" -> planWithinBudget(arguments, 1);
      case "forecast" -> planWithinBudget(arguments, Budget.RUNS_MAX);
      case "change" -> planChange(arguments);
      case "named" -> publish(RunPlan.named(catalog, arguments));
      case "part" -> publish(RunPlan.ofPart(catalog, arguments.getFirst()));
      case "parts" -> out.println(String.join(" ", RunPlan.PARTS));
      case "passed" -> passed(buildsOf(arguments.getFirst()), arguments.subList(1, arguments.size()));
      case "failed" -> failed(buildsOf(arguments.getFirst()), arguments.subList(1, arguments.size()));
      case "commit-passed" -> {
        history.commitPassed(arguments.getFirst());
        history.write(historyFile);
      }
      case "write-costs" -> costs.write(root, checksWithCosts());
      default -> throw new SelectionRefused("there is no command " + command);
    }
  }

  private void planWithinBudget(List<String> arguments, int runs) throws IOException {
    ChangeTable table = new ChangeTable(root, catalog);
    String base = arguments.getFirst().isEmpty() ? repository.lastChecked(history.commits()) : arguments.getFirst();
    Demand demand = demand(table, base, arguments.subList(1, arguments.size()));
    Budget budget = budget();
    Set<CiCheck> waiting = new TreeSet<>(catalog.rotating());
    for (int run = 1; run <= runs; run++) {
      RunPlan plan = RunPlan.withinBudget(catalog, table.core(), demand, budget);
      if (run == 1) publish(plan);
      waiting.removeAll(plan.checks());
      out.printf("Run %d: %d checks, about %d of %d CPU seconds. %d of %d checks have not run.%n", run,
          plan.checks().size(), Math.round(costs.of(plan.checks())), Budget.CPU_SECONDS, waiting.size(),
          catalog.rotating().size());
      // Only in memory.
      history.passed(plan.checks());
    }
    if (runs == 1) return;
    out.println(waiting.isEmpty()
        ? "These runs select every slow test, fixed seed and mutation, and lint every file."
        : "These runs never select: " + RunPlan.text(waiting));
    out.println("Only .ci/run --all has: " + RunPlan.text(catalog.ofKind(Kind.LONG)));
  }

  private void planChange(List<String> arguments) throws IOException {
    List<String> paths = arguments.subList(1, arguments.size());
    String base = arguments.getFirst().isEmpty() && paths.isEmpty() ? mergeBaseWithMain() : arguments.getFirst();
    publish(RunPlan.ofChange(catalog, demand(new ChangeTable(root, catalog), base, paths), budget()));
  }

  private String mergeBaseWithMain() throws IOException {
    Optional<String> base = repository.mergeBase("main");
    if (base.isEmpty()) base = repository.mergeBase("origin/main");
    return base.orElseThrow(() -> new SelectionRefused("there is no branch main: name the base with --base"));
  }

  private Demand demand(ChangeTable table, String base, List<String> paths) throws IOException {
    Change change = paths.isEmpty()
        ? Change.since(repository.commit(base), repository)
        : Change.named(paths, repository);
    out.println("The change is " + change.description());
    return table.demandOf(change);
  }

  private Budget budget() throws IOException {
    return new Budget(catalog.rotating(), costs, history, repository.head());
  }

  private void publish(RunPlan plan) throws IOException {
    out.println("The selection:");
    plan.lines().forEach(out::println);
    Files.createDirectories(root.resolve(PLAN).getParent());
    Files.write(root.resolve(PLAN), new Builds(catalog, plan.checks()).arguments());
  }

  private void passed(Builds builds, List<String> buildsAndSeconds) throws IOException {
    List<String> durations = Files.readAllLines(root.resolve("target/test-times.tsv")).stream()
        .filter(line -> line.contains("\tslow\t")).toList();
    Map<CiCheck, Double> cpuSeconds = new TreeMap<>();
    for (int i = 0; i < buildsAndSeconds.size(); i += 2) {
      cpuSeconds.putAll(builds.cpuSeconds(Builds.named(buildsAndSeconds.get(i)),
          Double.parseDouble(buildsAndSeconds.get(i + 1)), durations));
    }
    cpuSeconds.keySet().retainAll(checksWithCosts());
    cpuSeconds.forEach(history::measured);
    history.passed(cpuSeconds.keySet());
    history.write(historyFile);
  }

  private void failed(Builds builds, List<String> names) throws IOException {
    for (CiCheck check : checksWithCosts()) {
      String name = check.is(Kind.LINT) ? "lint" : catalog.classOf(check).map(TestClass::name).orElse("");
      if (builds.selection().contains(check) && names.contains(name)) history.failed(check);
    }
    history.write(historyFile);
  }

  private Builds buildsOf(String selection) {
    return new Builds(catalog, Stream.of(selection.split(" ")).map(CiCheck::parse).toList());
  }

  private Set<CiCheck> checksWithCosts() {
    Set<CiCheck> checks = new TreeSet<>(catalog.rotating());
    checks.add(CiCheck.QUICK_TIER);
    return checks;
  }
}
