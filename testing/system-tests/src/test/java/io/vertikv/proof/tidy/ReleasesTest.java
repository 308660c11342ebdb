package io.vertikv.proof.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.version.Feature;
import io.vertikv.store.version.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A version names one program: the root POM, the table of releases, the changelog and every copy of the number agree. */
class ReleasesTest {
  private static final Path ROOT = Path.of("../..");

  @Test
  void theClusterVersionDoesNotRiseUnderTheNumberOfARelease() throws IOException {
    ProjectVersion.release().ifPresent(release -> assertEquals(release.clusterVersion(), Feature.NEWEST,
        release.number() + " is released with another cluster version: raise the revision in pom.xml"));
  }

  @Test
  void theChangelogHasThisVersionAndTheReleasesOfTheTable() throws IOException {
    List<String> wanted = new ArrayList<>();
    if (ProjectVersion.release().isEmpty()) wanted.add("## " + ProjectVersion.number() + " (unreleased)");
    for (Release release : Release.ALL.reversed()) wanted.add(heading(release));
    wanted.add("## Builds before " + Release.ALL.getFirst().number());
    assertEquals(wanted,
        Files.readAllLines(ROOT.resolve("CHANGELOG.md")).stream().filter(line -> line.startsWith("## ")).toList(),
        "the headings of CHANGELOG.md must follow the revision in pom.xml and Release.ALL");
  }

  private static String heading(Release release) {
    String commit = release.commit().isEmpty() ? "" : ", commit " + release.commit();
    return "## " + release.number() + " (cluster version " + release.clusterVersion() + commit + ")";
  }

  @Test
  void everyEarlierReleaseHasALowerNumberAndACommitToUpgradeFrom() throws IOException {
    String number = ProjectVersion.number();
    for (Release release : Release.ALL) {
      if (release.number().equals(number)) continue;
      assertTrue(Arrays.compare(parts(release.number()), parts(number)) < 0, release + " is newer than " + number);
      assertFalse(release.commit().isEmpty(), release + " needs its commit");
    }
  }

  private static int[] parts(String number) {
    return Arrays.stream(number.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }

  /** The steps of an upgrade, and whether it can be rolled back, depend on these cluster versions. */
  @Test
  void thePageOnUpgradesHasTheClusterVersionOfEveryRelease() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/operate/upgrades.md"));
    List<Release> programs = new ArrayList<>(Release.ALL);
    programs.add(new Release(ProjectVersion.number(), Feature.NEWEST, ""));
    for (Release program : programs) {
      String row = "| " + program.number() + " | " + program.clusterVersion() + " |";
      assertTrue(page.contains("\n" + row), "upgrades.md needs the row " + row + " and the steps to that version");
    }
  }

  /** These files are used without the root POM, so they need the number itself. */
  @Test
  void theCopiesOfTheNumberAreThatOfTheRootPom() throws IOException {
    assertCopy("deploy/helm/vertikv/Chart.yaml", "(?m)(?<=^version: ).+");
    assertCopy("deploy/helm/vertikv/Chart.yaml", "(?m)(?<=^appVersion: ).+");
    assertCopy("clients/shaded/spring-boot/pom.xml", "(?m)(?<=^  <version>)[^<]+");
    assertCopy("docs/use/java-client.md", "(?<=<artifactId>client</artifactId><version>)[^<]+");
  }

  private static void assertCopy(String name, String place) throws IOException {
    Path file = ROOT.resolve(name);
    Matcher number = Pattern.compile(place).matcher(Files.readString(file));
    assertTrue(number.find(), name + " has no version at " + place);
    String wanted = number.replaceAll(ProjectVersion.number());
    if (Boolean.getBoolean("rewrite")) Files.writeString(file, wanted);
    assertEquals(wanted, Files.readString(file), name + " is stale: run this test with -Drewrite=true");
  }
}
