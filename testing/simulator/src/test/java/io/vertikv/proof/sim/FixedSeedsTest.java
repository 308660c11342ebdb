package io.vertikv.proof.sim;

import static io.vertikv.proof.sim.SeedRuns.mustHold;
import static io.vertikv.proof.sim.SeedRuns.search;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.check.range.RangeTally;
import io.vertikv.proof.sim.kernel.Probe;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.rpc.RequestKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulator's first seeds. A share has those with one last digit; {@code -Dsim.shares=3,7} selects shares. */
class FixedSeedsTest {
  private static final int SEEDS = 420;
  private static final int SHARES = 10;
  private static final int SEEDS_PER_LOOK = 20;
  /** Pairs and probes that the first seeds have not met are looked for up to here. */
  private static final int PAIR_SEEDS_MAX = 3_000;
  private static final int QUICK_SEEDS = 6;

  /** What must have happened in the fixed set, for the set to be worth anything. */
  private static final Set<String> HAPPENS = Set.of("acknowledges", "answers a read", "is at snapshot",
      "gives leadership away", "is going to fail a sync", "evicts a key", "moves its ballast",
      "is killed", "loses power", "membership changes", "sleeps",
      "starts", "does not know",
      "runs a slow script over several regions", "refuses, TRYAGAIN", "has a full disk",
      "has its clock set back",
      "has its clock set forward",
      "has no room for its log", "is going to fail a write", "finds no room to start", "refuses its damaged log",
      "applies the merge of", "asks CANCEL of a merge and hears Cancelled", "gets a snapshot from after a merge",
      RangeTally.COMMITTED.label(), RangeTally.CONFLICTED.label(),
      "splits a region", "moves a replica", "has destroyed its replica of",
      "gives timestamps to others", "hands placement to", "sends a snapshot of placement to", "is lost",
      "obeys placement: AddLearner", "obeys placement: EnterJoint", "obeys placement: Split",
      "runs the earlier program", "runs the newer program", "refuses earlier programs",
      "knows of a newer cluster version", "moves to another loop its replica of", "has 1 loops", "has 4 loops",
      "returns empty under the name of", "is ready in place of", "has handed over its leaders",
      "has checked a streamed reply", "compares a generated command", "has compared a whole copy",
      "becomes a cluster", "lowers the replicas", "has collected all of TiKV's garbage",
      "TiKV client commits in two phases", "TiKV client commits in one phase", "TiKV client commits async",
      "TiKV client commits another client's lock", "TiKV client is refused an old snapshot",
      "TiKV client reads commits at a resolved timestamp",
      "etcd client owns the election", "etcd client sees a lease expire", "etcd client resumes its watches",
      "finds an index damaged", "cannot write an index", "resumes an index from its commit",
      "has compared an index with its rows", "applies a part in doubt in region", "gives up a joint commit in region",
      "copies values from a record in region");

  @Test
  void theFirstSeedsHold() throws InterruptedException { allHold(LongStream.rangeClosed(1, QUICK_SEEDS)); }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("shares")
  void aShareOfTheSeedsHolds(int share) throws InterruptedException {
    allHold(slowSeeds().filter(seed -> seed % SHARES == share));
  }

  static IntStream shares() {
    String selected = System.getProperty("sim.shares", "");
    return selected.isEmpty() ? IntStream.range(0, SHARES) : Stream.of(selected.split(",")).mapToInt(Integer::parseInt);
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aFixedSetOfSeedsHoldsAndCombinesEveryPairOfFeatures() throws InterruptedException {
    SimTotals totals = allHold(slowSeeds());
    // Any change of the product changes what acts in a seed, so later seeds that draw a missing pair may stand in.
    for (long seed = SEEDS + 1; seed <= PAIR_SEEDS_MAX && !totals.pairs().empty().isEmpty(); seed++) {
      Set<SimFeature> drawn = SimPlan.of(seed).featuresOfLastRun();
      if (totals.pairs().empty().stream().anyMatch(pair -> pair.isIn(drawn))) totals.add(allHold(LongStream.of(seed)));
    }
    // A commit goes unrecorded only in a seed with little memory for changes, and with a large value.
    addSeeds(totals, () -> totals.happened().containsKey(Probe.UNRECORDED_CHANGES.label()),
        Set.of(SimFeature.CHANGE_FEED, SimFeature.GENERATED_COMMANDS), EnumSet.allOf(SimFeature.class));
    // The rarest events need merges and crashes, which are cheap without a front end.
    addSeeds(totals, () -> totals.happened().keySet().containsAll(HAPPENS),
        Set.of(SimFeature.MERGES, SimFeature.CRASHES), Set.of(SimFeature.FRONT_END, SimFeature.PLACEMENT));
    // A seed changes few definitions of indexes, and there are many commands for that.
    addSeeds(totals, () -> unsent(totals).stream().noneMatch(name -> name.startsWith("FT.")),
        Set.of(SimFeature.SEARCH), EnumSet.allOf(SimFeature.class));
    for (long seed = SEEDS + 1; seed <= PAIR_SEEDS_MAX
        && !Probe.unmet(totals.happened()).isEmpty(); seed += SEEDS_PER_LOOK)
      totals.add(allHold(LongStream.range(seed, seed + SEEDS_PER_LOOK)));
    SeedSearch fenced = SeedRuns.withWriteFences();
    mustHold(fenced);
    totals.add(fenced.totals());
    System.out.println(totals.text());
    assertEquals(List.of(), totals.pairs().empty());
    assertEquals(List.of(), unsent(totals));
    assertEquals(List.of(), Probe.unmet(totals.happened()));
    Set<String> happened = totals.happened().keySet();
    assertEquals(List.of(), HAPPENS.stream().filter(event -> !happened.contains(event)).toList(), "in no seed");
    for (RequestKind kind : RequestKind.values())
      assertTrue(happened.contains("gets a request of kind " + kind), () -> "no seed sent " + kind);
  }

  /** Runs seeds with these features until the totals have what they lacked. */
  private static void addSeeds(SimTotals totals, BooleanSupplier reached, Set<SimFeature> with, Set<SimFeature> without)
      throws InterruptedException {
    for (long seed = 1; seed <= SEEDS && !reached.getAsBoolean(); seed++) {
      SeedSearch more = search(Stream.of(new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, with, without)));
      mustHold(more);
      totals.add(more.totals());
    }
  }

  private static List<String> unsent(SimTotals totals) {
    return SimulatedCommandsTest.OF_OTHER_WORKLOADS.stream()
        .filter(name -> totals.commands().stream().map(SimulatedCommandsTest::container).noneMatch(name::equals))
        .toList();
  }

  private static LongStream slowSeeds() { return LongStream.rangeClosed(1 + QUICK_SEEDS, SEEDS); }

  private static SimTotals allHold(LongStream stream) throws InterruptedException {
    long[] seeds = stream.toArray();
    assertTrue(seeds.length > 0, "no seed is selected");
    SeedSearch search = search(LongStream.of(seeds).mapToObj(SimPlan::of));
    mustHold(search);
    assertEquals(seeds.length, search.totals().seeds(), "seeds that ran in " + SeedRuns.SECONDS_MAX + " s");
    return search.totals();
  }
}
