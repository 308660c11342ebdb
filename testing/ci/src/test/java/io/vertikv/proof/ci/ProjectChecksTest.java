package io.vertikv.proof.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.ci.ChangeTable.Demand;
import io.vertikv.proof.ci.CiCheck.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Whether the files in .ci still fit the project's modules and tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProjectChecksTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final String SYSTEM_TESTS = "testing/system-tests";

  private final Catalog catalog = new Catalog(ROOT);
  private final ChangeTable table = new ChangeTable(ROOT, catalog);

  ProjectChecksTest() throws IOException {}

  private Demand demandOf(List<String> paths) {
    for (String path : paths) assertTrue(Files.exists(ROOT.resolve(path)), path);
    return table.demandOf(new Change("", paths, ""));
  }

  @Test
  void everyModuleHasARow() {
    assertEquals(List.of(SYSTEM_TESTS),
        catalog.modules().stream().filter(module -> !table.paths().contains(module + "/")).toList());
  }

  @Test
  void theTableReachesEveryPackageOfTheSystemTests() {
    Set<CiCheck> required = demandOf(table.paths()).required();
    Set<Path> missing = new TreeSet<>();
    Set<Path> reached = new TreeSet<>();
    for (TestClass test : catalog.tests()) {
      if (test.module().equals(SYSTEM_TESTS) && test.name().endsWith("Test"))
        (required.contains(Kind.QUICK.of(test.name())) ? reached : missing).add(Path.of(test.file()).getParent());
    }
    missing.removeAll(reached);
    assertEquals(Set.of(), missing, "add a test of each package to .ci/change-table");
  }

  @Test
  void seedsAreRequiredOnlyForCodeThatTheSimulatorRuns() {
    assertTrue(demandOf(List.of("txn-layer/region/src/main/java")).needsSeeds());
    assertFalse(demandOf(List.of("sql-frontend/src/main/java", "txn-layer/region/src/test/java")).needsSeeds());
  }

  @Test
  void theCoreHasOnlySlowTests() {
    assertFalse(table.core().isEmpty());
    assertEquals(List.of(), table.core().stream().filter(check -> !catalog.has(check)).toList());
  }

  /** The other costs are scaled by that of the quick tier. */
  @Test
  void theTableOfCostsHasTheQuickTier() throws IOException {
    assertTrue(Files.readString(ROOT.resolve(".ci/costs")).contains("\n" + CiCheck.QUICK_TIER + " "));
  }

  @Test
  void thePartsOfAFullRunHaveEveryCheckOnce() {
    List<CiCheck> all = new ArrayList<>(List.of(CiCheck.QUICK_TIER));
    all.addAll(catalog.rotating());
    all.addAll(catalog.ofKind(Kind.LONG));
    assertEquals(all.stream().sorted().toList(),
        RunPlan.PARTS.stream().flatMap(part -> RunPlan.ofPart(catalog, part).checks().stream()).sorted().toList());
  }

  @Test
  void theNightlyWorkflowRunsEveryPart() throws IOException {
    String workflow = Files.readString(ROOT.resolve(".github/workflows/nightly.yml"));
    assertTrue(workflow.contains("part: " + RunPlan.PARTS), RunPlan.PARTS::toString);
  }

  /** The planner runs before the simulator is compiled, so these two facts come from its sources. */
  @Test
  void theSharesOfSeedsAndTheMutationsAreThoseOfTheSimulator() throws IOException {
    String seeds = Files.readString(ROOT.resolve(catalog.classOf(Kind.SEEDS.of("0")).orElseThrow().file()));
    assertTrue(seeds.contains(" SHARES = " + catalog.ofKind(Kind.SEEDS).size() + ";"));
    String source = Files.readString(ROOT.resolve(Catalog.MUTATIONS_FOLDER + "Mutation.java"));
    Set<String> constants = source.lines().filter(line -> line.matches("  [A-Z]{2}.*"))
        .map(line -> line.strip().split("\\W")[0]).filter(name -> !name.equals("NONE")).collect(Collectors.toSet());
    assertEquals(constants, catalog.ofKind(Kind.MUTATION).stream().map(CiCheck::name).collect(Collectors.toSet()));
  }
}
