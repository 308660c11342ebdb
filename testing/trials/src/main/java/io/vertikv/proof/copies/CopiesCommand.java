package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.OlderBuild;
import io.vertikv.proof.run.ShapeOption;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vertikv trial copies}. */
@Command(name = "copies", header = "Measure imports, backups, restores and standbys, and run them through faults.",
    description = "Each part prints its figures with floor, goal and verdict. "
        + "A wrong result fails the trial; a missed floor does not.")
public final class CopiesCommand extends TrialCommand {
  private static final int MEGABYTES_MIN = 20;
  private static final int MEGABYTES_MAX = 1_000_000;
  /** With fewer regions, a backup has too few ranges to be interrupted three times. */
  private static final int REGIONS_MIN = 48;
  private static final int REGIONS_MAX = 16_384;

  /** In this order, each part that needs the data takes over the cluster of the one before it. */
  private enum CopiesPart {
    BULK, KILLS, STANDBY, MILLION, FAILURES, IDLE;

    String label() { return name().toLowerCase(Locale.ROOT); }
  }

  @Option(names = "--only", paramLabel = "PART", split = ",",
      description = "The parts to run: bulk, kills, standby, million, failures, idle. Default: all.")
  private List<String> only;

  @Option(names = "--megabytes", paramLabel = "N", defaultValue = "3000",
      description = "The data of bulk, kills and standby, by default ${DEFAULT-VALUE}.")
  private int megabytes;

  @Option(names = "--regions", paramLabel = "N", defaultValue = "1000",
      description = "The regions of those parts, by default ${DEFAULT-VALUE}.")
  private int regions;

  @Option(names = "--many-regions", paramLabel = "N", defaultValue = "10000",
      description = "The regions of the larger cluster of idle, by default ${DEFAULT-VALUE}.")
  private int manyRegions;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "30",
      description = "The length of each timed load, by default ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
      description = "The rounds of million, by default ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(names = "--baseline", paramLabel = "COMMIT",
      description = "Compare the CPU time of bulk with that of this commit, which is built from git the first time.")
  private String baseline;

  @Mixin
  private ShapeOption shape;

  @Option(names = "--folder", paramLabel = "FOLDER",
      description = "Keeps the RDB files and the baseline's figures for later runs. "
          + "Default: a temporary folder, removed when all is well.")
  private Path folder;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkRange("--megabytes", megabytes, MEGABYTES_MIN, MEGABYTES_MAX);
    checkRange("--regions", regions, REGIONS_MIN, REGIONS_MAX);
    checkRange("--many-regions", manyRegions, REGIONS_MIN, REGIONS_MAX);
    checkAtLeast("--seconds", seconds, 1);
    checkAtLeast("--rounds", rounds, 1);
    List<CopiesPart> parts = parts();
    Path kept = folder == null ? newFolder(null, "vertikv-copies") : Files.createDirectories(folder).toAbsolutePath();
    Path scratch = Files.createTempDirectory(kept, "run");
    CopiesReport report = new CopiesReport(out);
    List<String> failed = new ArrayList<>();
    try (CopyFixtures fixtures = new CopyFixtures(new CopiesPlan(shape.shape(), megabytes, regions, seconds), kept,
        scratch,
        report)) {
      for (CopiesPart part : parts) if (!passes(part, fixtures, out)) failed.add(part.label());
    }
    report.repeatFigures();
    if (failed.isEmpty()) Folders.delete(folder == null ? kept : scratch);
    out.println(
        failed.isEmpty() ? "PASSED" : "FAILED: " + String.join(", ", failed) + "; data and output are in " + scratch);
    return failed.isEmpty();
  }

  private List<CopiesPart> parts() {
    if (only == null) return List.of(CopiesPart.values());
    List<String> known = Stream.of(CopiesPart.values()).map(CopiesPart::label).toList();
    for (String name : only)
      check(known.contains(name), "--only " + name + ": must be one of " + String.join(", ", known));
    return Stream.of(CopiesPart.values()).filter(part -> only.contains(part.label())).toList();
  }

  /** A failed part does not end the run, because the other parts start clusters of their own. */
  private boolean passes(CopiesPart part, CopyFixtures fixtures, PrintWriter out)
      throws IOException, InterruptedException {
    out.println("== " + part.label());
    try {
      switch (part) {
        case BULK -> new BulkCosts(fixtures).run(baseline == null ? null : OlderBuild.of(baseline, out));
        case KILLS -> new KilledJobs(fixtures).run();
        case STANDBY -> new StandbyCosts(fixtures).run();
        case MILLION -> new MillionKeys(fixtures).run(rounds);
        case FAILURES -> new FailingJobs(fixtures).run();
        case IDLE -> new IdleCosts(fixtures).run(manyRegions);
      }
      return true;
    } catch (IOException | RuntimeException failure) {
      out.print(part.label() + " has FAILED: ");
      failure.printStackTrace(out);
      fixtures.close();
      return false;
    }
  }
}
