package io.vertikv.proof.sim;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.sized.CostComparison;
import io.vertikv.proof.sim.sized.CostReport;
import io.vertikv.proof.sim.sized.SizedCosts;
import io.vertikv.proof.trial.TrialCommand;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial sim}: runs seeds, and does one again. */
@Command(name = "sim", header = "Simulate a cluster in virtual time and check what must hold.",
    description = "Runs the code that ships on one thread, with a lossy network, disks that forget, drifting clocks and crashes, "
        + "all drawn from a seed. The same seed does the same again.")
public final class SimCommand extends TrialCommand {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final long FOREVER_DAYS = 3_650;
  private static final int MUTATION_SEEDS = 2_000;
  private static final int SIZED_MUTATION_SEEDS = 3;
  private static final int SEEDS_PER_PROGRESS_LINE = 250;

  @Option(names = "--seed", paramLabel = "N", description = "The first seed. Default: a new one.")
  private Long seed;

  @Option(names = "--seeds", paramLabel = "COUNT",
      description = "How many seeds, one after the other. Default: 1; with --minutes as many as there is time for.")
  private Integer seeds;

  @Option(names = "--minutes", paramLabel = "M", description = "Begin no seed after so many minutes.")
  private Double minutes;

  @Option(names = "--threads", paramLabel = "N", defaultValue = "1",
      description = "How many seeds at the same time. Default: ${DEFAULT-VALUE}.")
  private int threads;

  @Option(names = "--steps", paramLabel = "N",
      description = "Events before everything heals. Default: " + SimPlan.STEPS + ".")
  private Long steps;

  @Option(names = "--stores", paramLabel = "N",
      description = "With --regions: run so many stores, from " + ClusterSize.STORES_MIN + " to "
          + ClusterSize.STORES_MAX
          + ", while a zone fails and returns, and count the messages and visited objects of each phase.")
  private Integer stores;

  @Option(names = "--regions", paramLabel = "M",
      description = "With --stores: the number of regions, each with three replicas.")
  private Integer regions;

  @Option(names = "--baseline", paramLabel = "N",
      description = "With --stores: first run so many stores, with as many regions for each store, and print the costs of both runs. "
          + "Fails if a request costs more than twice the messages of the baseline.")
  private Integer baseline;

  @Option(names = "--trace", description = "Show the last lines of the trace, whatever happens.")
  private boolean text;

  @Option(names = "--ranges",
      description = "In every seed, run transactions over ranges while regions split, merge and move.")
  private boolean ranges;

  @Option(names = "--with", paramLabel = "FEATURE", split = ",",
      description = "Features that every seed has, by their names in the report.")
  private List<String> with = List.of();

  @Option(names = "--without", paramLabel = "FEATURE", split = ",", description = "Features that no seed draws.")
  private List<String> without = List.of();

  @Option(names = "--only", paramLabel = "FEATURE", split = ",",
      description = "Of the seeds, run only those that draw one of these features. Each runs as without this option.")
  private List<String> only = List.of();

  @Option(names = "--skip", paramLabel = "FEATURE", split = ",",
      description = "Of the seeds, skip those that draw one of these features.")
  private List<String> skip = List.of();

  @Option(names = "--go-on", description = "Do not stop at a seed that fails; print one line for each.")
  private boolean keepGoing;

  @Option(names = "--mutation", paramLabel = "NAME",
      description = "Break the code in a named way and count the seeds until it is noticed; "
          + "\"all\": each in turn, \"list\": show them.")
  private String mutation;

  @Override
  protected boolean run(PrintWriter out) throws InterruptedException {
    checkAtLeast("--seeds", seeds, 1);
    check(minutes == null || minutes > 0, "--minutes = " + minutes + ": must be more than 0");
    checkAtLeast("--threads", threads, 1);
    checkAtLeast("--steps", steps, 1);
    features("--with", with);
    features("--without", without);
    if (!only.isEmpty() || !skip.isEmpty()) checkSelection();
    if (isSized()) checkSize();
    if (baseline != null) checkBaseline();
    long first = seedOrNew(seed);
    if (baseline != null) return compare(first, out);
    return mutation == null ? explore(first, out) : sabotage(first, out);
  }

  private boolean isSized() { return stores != null || regions != null; }

  private void checkSelection() {
    check(seeds != null && seeds > 1, "--only and --skip need --seeds above 1");
    check(mutation == null && !isSized(), "--only and --skip cannot be combined with --mutation or --stores");
  }

  private void checkSize() {
    check(stores != null && regions != null, "--stores and --regions must be given together");
    checkRange("--stores", stores, ClusterSize.STORES_MIN, ClusterSize.STORES_MAX);
    checkRange("--regions", regions, 1, ClusterSize.REGIONS_MAX);
    check(steps == null && !ranges && with.isEmpty() && without.isEmpty(),
        "--stores cannot be combined with --steps, --ranges, --with or --without: a sized run has fixed phases");
  }

  private void checkBaseline() {
    check(isSized(), "--baseline needs --stores and --regions");
    checkRange("--baseline", baseline, ClusterSize.STORES_MIN, stores);
    check(seeds == null && minutes == null && mutation == null,
        "--baseline cannot be combined with --seeds, --minutes or --mutation: it compares two runs of one seed");
  }

  private boolean compare(long seed, PrintWriter out) {
    ClusterSize size = new ClusterSize(stores, regions);
    List<SizedCosts> costs = new ArrayList<>();
    for (ClusterSize each : List.of(size.scaledTo(baseline), size)) {
      out.printf(Locale.ROOT, "%d stores in %d zones, %,d regions%n", each.stores(), ClusterSize.ZONES, each.regions());
      out.flush();
      SimPlan plan = plan(seed, Mutation.NONE).withSize(each);
      SimResult result = SimRun.run(plan);
      report(plan, result, out);
      if (!result.held()) return false;
      out.println();
      costs.add(new SizedCosts(each, result.phases()));
    }
    CostComparison comparison = new CostComparison(costs.getFirst(), costs.getLast());
    comparison.lines().forEach(out::println);
    return comparison.holds();
  }

  private boolean explore(long first, PrintWriter out) throws InterruptedException {
    long count = seeds != null ? seeds : minutes == null ? 1 : Integer.MAX_VALUE;
    if (count == 1) return once(first, out);
    Iterator<SimPlan> selected = plans(Mutation.NONE, first, count).filter(selection()).iterator();
    check(selected.hasNext(), "--only and --skip leave none of the seeds");
    out.printf("from seed %d on%n", first);
    out.flush();
    SeedSearch search = search(selected);
    if (keepGoing) search.keepGoing(broken -> {
      out.printf("seed %d: VIOLATION: %s%n", broken.plan().seed(), broken.result().violation());
      out.flush();
    });
    search.reportProgress(ended -> {
      if (ended % SEEDS_PER_PROGRESS_LINE != 0) return;
      out.printf("%d seeds have ended%n", ended);
      out.flush();
    });
    Optional<SeedSearch.Failure> failure = search.run(threads);
    if (!keepGoing) failure.ifPresent(broken -> report(broken.plan(), broken.result(), out));
    out.println(search.totals().text());
    return failure.isEmpty();
  }

  private boolean once(long seed, PrintWriter out) {
    SimPlan plan = plan(seed, Mutation.NONE);
    SimResult result = SimRun.run(plan);
    report(plan, result, out);
    return result.held();
  }

  private Predicate<SimPlan> selection() {
    Set<SimFeature> wanted = features("--only", only);
    Set<SimFeature> skipped = features("--skip", skip);
    return plan -> (wanted.isEmpty() || plan.drawsAny(wanted)) && !plan.drawsAny(skipped);
  }

  private Stream<SimPlan> plans(Mutation broken, long first, long count) {
    return LongStream.range(first, first + count).mapToObj(seed -> plan(seed, broken));
  }

  private SeedSearch search(Iterator<SimPlan> plans) {
    long nanos = minutes == null ? TimeUnit.DAYS.toNanos(FOREVER_DAYS) : (long) (minutes * 60 * NANOS_PER_SECOND);
    return new SeedSearch(plans, System.nanoTime() + nanos);
  }

  private SimPlan plan(long seed, Mutation broken) {
    return new SimPlan(seed, steps == null ? SimPlan.STEPS : steps, broken, text, ranges, features("--with", with),
        features("--without", without), isSized() ? Optional.of(new ClusterSize(stores, regions)) : Optional.empty());
  }

  private Set<SimFeature> features(String option, List<String> names) {
    Set<SimFeature> all = EnumSet.allOf(SimFeature.class);
    Set<SimFeature> named = all.stream().filter(each -> names.contains(each.option())).collect(Collectors.toSet());
    check(named.size() == Set.copyOf(names).size(),
        option + " = " + String.join(",", names) + ": must be among " + SimFeature.options(all));
    return named;
  }

  private void report(SimPlan plan, SimResult result, PrintWriter out) {
    if (baseline == null) new CostReport(result.phases()).lines().forEach(out::println);
    if (text || !result.held()) result.trace().forEach(out::println);
    out.printf(Locale.ROOT, "seed %d: %s; trace %016x, %d steps, %.2f virtual seconds, %d commits, %d acknowledged%n",
        plan.seed(), result.held() ? "everything held" : "VIOLATION: " + result.violation(), result.traceHash(),
        result.steps(), result.virtualNanos() / NANOS_PER_SECOND, result.committed(), result.acknowledged());
    out.println("features: " + SimFeature.options(plan.profile().swarm().present()));
    plan.afterSecondCopy()
        .ifPresent(
            next -> out.println("features of the run after it: " + SimFeature.options(next.featuresOfLastRun())));
    if (!result.held()) out.println("again: " + plan.command());
  }

  private boolean sabotage(long first, PrintWriter out) throws InterruptedException {
    List<Mutation> ofSeeds = Arrays.stream(Mutation.values()).filter(each -> !each.needsCrowd()).toList();
    if (mutation.equals("list")) {
      for (Mutation each : ofSeeds) out.println(each.option());
      return true;
    }
    boolean all = mutation.equals("all");
    boolean known = all || ofSeeds.stream().anyMatch(each -> each.option().equals(mutation));
    check(known, "--mutation = " + mutation + ": not one of those that --mutation list shows");
    boolean caught = true;
    for (Mutation each : ofSeeds) {
      if (each != Mutation.NONE && (all || each.option().equals(mutation))) caught &= catches(each, first, out);
    }
    return caught;
  }

  private boolean catches(Mutation each, long first, PrintWriter out) throws InterruptedException {
    int most = seeds != null ? seeds : isSized() ? SIZED_MUTATION_SEEDS : MUTATION_SEEDS;
    Optional<SeedSearch.Failure> noticed = search(plans(each, first, most).iterator()).run(threads);
    if (noticed.isPresent()) {
      SimResult result = noticed.get().result();
      if (text) result.trace().forEach(out::println);
      out.printf("%s: noticed after %d seeds: %s%n", each.option(), noticed.get().plan().seed() - first + 1,
          result.violation().lines().findFirst().orElse(""));
    } else {
      out.printf("%s: NOT noticed in %d seeds%n", each.option(), most);
    }
    out.flush();
    return noticed.isPresent();
  }
}
