package io.vertikv.proof.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The planner's commands in a small repository with the modules a, b and the simulator. */
class PlannerTest {
  // In two pieces, or the planner would take this class for a slow one.
  private static final String SLOW = "@Tag" + "(\"slow\")\n";
  private static final String LONG = "@Tag" + "(\"long\")\n";
  private static final String MUTATIONS = Catalog.MUTATIONS_FOLDER + "Mutation.java";
  private static final String SIMULATED = "testing/simulator/src/test/java/io/vertikv/proof/sim/";

  @TempDir
  private Path root;
  @TempDir
  private Path cache;

  @BeforeEach
  void makeRepository() throws Exception {
    write("pom.xml", "    <module>a</module>\r\n    <module>b</module>\n    <module>testing/simulator</module>\n");
    write(".gitignore", "target/\n");
    write(".ci/change-table", "# rows\r\ncore: CoreTest\r\n\r\na/ slow seeds\nb/ Far*\n");
    write(".ci/costs", "# seconds\r\ntier:quick 100\r\n");
    write("a/src/main/java/A.java", "");
    write("b/src/main/java/B.java", "");
    write("a/src/test/java/ATest.java", SLOW);
    write("a/src/test/java/QuickTest.java", "");
    write("b/src/test/java/CoreTest.java", SLOW);
    write("b/src/test/java/FarTest.java", SLOW);
    write(SIMULATED + "FixedSeedsTest.java", "  " + SLOW + "  " + LONG);
    write(SIMULATED + "MutationTest.java", SLOW);
    write(MUTATIONS, mutations("1"));
    shell("git init -q -b main; GIT_COMMITTER_DATE=2020-01-01T00:00Z commit");
  }

  private static String mutations(String argument) {
    return "enum Mutation {\n  NONE,\n  EARLY(X),\n" + "\n".repeat(10) + "  LATE {\n    f(" + argument
        + ");\n  };\n}\n";
  }

  @Test
  void aRunHasTheQuickTierTheCoreAndTheChecksOfTheChange() throws IOException {
    write("a/src/main/java/A.java", "changed");
    String printed = plan("budget", "");
    assertEquals("tier:quick", group("always", printed));
    assertEquals("CoreTest", group("the core", printed));
    assertTrue(group("the change", printed).matches("lint:a/src/main/java/A.java seeds:\\d ATest"), printed);
  }

  @Test
  void theSlowTestsNearAChangeAreNotRequired() throws IOException {
    assertEquals("FarTest", group("near the change", plan("budget", "", "b/src/main")));
    assertEquals("quick:CoreTest quick:FarTest lint:b/src/main/java/B.java",
        group("the change", plan("change", "", "b/src/main")));
  }

  @Test
  void aChangeIsWhatDiffersFromTheMergeBaseWhetherCommittedOrNot() throws Exception {
    shell("""
        git branch work; echo >testing/simulator/Main.java; commit; git checkout -q work
        git rm -q a/src/main/java/A.java; commit
        echo >b/src/main/java/B.java; touch 'b/src/test/java/NewTest.java'""");
    assertEquals("quick:ATest quick:CoreTest quick:FarTest quick:NewTest quick:QuickTest lint:b/src/main/java/B.java "
        + "lint:b/src/test/java/NewTest.java seeds ATest",
        group("the change", plan("change", "")).replaceAll("seeds:\\d", "seeds"));
  }

  @Test
  void theChangeOfARunBeginsAtTheLastCommitThatNeedsNoCheck() throws Exception {
    shell("for name in 1 2 3; do touch $name; commit; done");
    assertTrue(plan("budget", "").contains(": 3\n"), "one sitting");
    shell("git update-ref refs/remotes/origin/main HEAD");
    assertTrue(plan("budget", "").contains(": 3\n"), "a fresh clone");
    write("run.log", "");
    assertTrue(plan("budget", "").contains(": 4\n"), "a fresh clone with a further file");
    Files.delete(root.resolve("run.log"));
    shell("git update-ref refs/remotes/origin/main HEAD~2");
    assertTrue(plan("budget", "").contains(": 2\n"), "commits that origin lacks");
    plan("commit-passed", new Repository(root).commit("HEAD~1"));
    assertTrue(plan("budget", "").contains(": 1\n"), "a commit that has passed");
    assertTrue(plan("budget", "HEAD~3").contains(": 3\n"), "a named base");
  }

  @Test
  void aChangedMutationIsRequired() throws IOException {
    write(MUTATIONS, mutations("2"));
    String printed = plan("budget", "");
    assertEquals("lint:" + MUTATIONS + " mutation:LATE", group("the change", printed));
    assertEquals("mutation:EARLY", group("near the change", printed));
    assertTrue(group("the change", plan("budget", "", SIMULATED + "MutationTest.java")).endsWith("mutation:EARLY"));
  }

  @Test
  void aTestIsSlowByItsSuperclassItsInterfaceOrItsAnnotation() throws IOException {
    write("a/src/test/java/BaseTest.java", SLOW + "abstract class BaseTest {}");
    write("a/src/test/java/Marked.java", SLOW + "@interface Marked {}");
    write("a/src/test/java/Middle.java", "interface Middle<T> extends Other, BaseTest {}");
    write("a/src/test/java/ByClassTest.java", "class ByClassTest\n    extends BaseTest {}");
    write("a/src/test/java/ByInterfaceTest.java", "class ByInterfaceTest implements Other, Middle<A> {}");
    write("a/src/test/java/ByAnnotationTest.java", "class ByAnnotationTest { @Marked void f() {} }");
    write("a/src/test/java/OnlyLongTest.java", SLOW + LONG);
    Catalog catalog = new Catalog(root);
    assertEquals("ATest ByAnnotationTest ByClassTest ByInterfaceTest CoreTest FarTest",
        RunPlan.text(catalog.ofKind(CiCheck.Kind.SLOW)));
    assertEquals("long:FixedSeedsTest long:OnlyLongTest", RunPlan.text(catalog.ofKind(CiCheck.Kind.LONG)));
  }

  @Test
  void aPrintedSelectionGivesTheSameBuildsAgain() throws IOException {
    plan("budget", "", "a/src/main/java/A.java");
    List<String> builds = Files.readAllLines(root.resolve("target/ci/plan"));
    assertTrue(builds.containsAll(List.of("mutations EARLY,LATE", "slow_real_classes ATest,CoreTest,FarTest",
        "slow_real_modules a,b", "slow_virtual_classes FixedSeedsTest,MutationTest", "long_virtual_classes ")),
        builds::toString);
    String selection = builds.stream().filter(line -> line.startsWith("selection ")).findFirst().orElseThrow();
    plan(selection.replace("selection", "named").split(" "));
    assertEquals(builds, Files.readAllLines(root.resolve("target/ci/plan")));
  }

  @Test
  void aBuildThatHasPassedIsSharedAmongItsChecksAndTheOthersKeepWaiting() throws IOException {
    write("target/test-times.tsv",
        "9\tquick\ta\tx.ATest\n1\tslow\ta\tx.ATest\n1\tslow\ta\tx.ATest$Inner\n6\tslow\tb\tx.FarTest\n");
    plan("passed", "ATest FarTest mutation:EARLY", "slow_real", "40");
    assertEquals(List.of("ATest\t1\t10.0", "FarTest\t1\t30.0"), Files.readAllLines(cache.resolve("history")));
  }

  @Test
  void aCheckThatHasFailedIsSelectedAgainWhateverTheCommit() throws Exception {
    write(".ci/costs", "tier:quick 9000\n");
    plan("failed", "ATest FarTest lint:a", "FarTest", "lint");
    for (int i = 0; i < 3; i++) {
      shell("touch " + i + "; commit");
      assertEquals("lint:a FarTest", group("waited longest", plan("budget", "HEAD")));
    }
  }

  @Test
  void aDryRunLeavesTheHistoryAlone() throws IOException {
    assertTrue(plan("forecast", "").contains("Run 10:"));
    assertFalse(Files.exists(cache.resolve("history")));
  }

  @Test
  void whatDoesNotExistIsRefusedByName() throws IOException {
    assertRefused("no such check: NoTest QuickTest seeds:10 mutation:NONE lint:c", "named", "NoTest", "QuickTest",
        "seeds:10", "ATest", "mutation:NONE", "lint:c");
    assertRefused("nowhere is not a commit", "budget", "nowhere");
    assertRefused("c does not exist", "change", "", "c");
    assertRefused("there is no part slow-9", "part", "slow-9");
    write(".ci/change-table", "b/ GoneTest\n");
    assertRefused("the word GoneTest", "budget", "");
    write(".ci/costs", "ATest soon\n");
    assertRefused("ATest soon", "parts");
  }

  private void assertRefused(String text, String... words) {
    String message = assertThrows(SelectionRefused.class, () -> plan(words)).getMessage();
    assertTrue(message.contains(text), message);
  }

  private String plan(String... words) throws IOException {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    new Planner(root, cache.resolve("history"), new PrintStream(printed, true, StandardCharsets.UTF_8)).run(words[0],
        List.of(words).subList(1, words.length));
    return printed.toString(StandardCharsets.UTF_8);
  }

  private static String group(String reason, String printed) {
    String start = "  " + reason + ": ";
    return printed.lines().filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()))
        .findFirst()
        .orElse("");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  /** In an empty environment: under a git hook, GIT_DIR would name the project's own repository. */
  private void shell(String script) throws IOException, InterruptedException {
    String commit = "commit() { git add -A; git -c user.name=test -c user.email=test@example.com commit -qm next; }\n";
    Process shell = new ProcessBuilder("env", "-i", "PATH=" + System.getenv("PATH"), "bash", "-ec", commit + script)
        .directory(root.toFile()).redirectErrorStream(true).start();
    String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shell.waitFor(), printed);
  }
}
