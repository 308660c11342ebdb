package io.vertikv.proof.volume;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.run.ShapeOption;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.Main;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vertikv trial catch-up}. */
@Command(name = "catch-up", header = "Measure what a returning node and a new node receive and write.",
    description = "One of three nodes is away while keys are overwritten, and returns; then a fourth node is filled. "
        + "The model also keeps a node away beyond the bound of the others' logs. "
        + "Fails when a count of bytes misses its floor, or replicas differ.")
public final class CatchUpCommand extends TrialCommand {
  private static final int GIGABYTES_MAX = 1000;

  @Option(names = "--gigabytes", paramLabel = "N", defaultValue = "0",
      description = "The data, of which the node misses a tenth. Default: a model at 1:64, with 100 MB, 17 MB missed and a log of 16 MiB.")
  private int gigabytes;

  @Option(names = "--only", paramLabel = "PART", split = ",",
      description = "The parts to run: return, fill, and in the model absence. Default: all.")
  private List<String> only;

  @Mixin
  private ShapeOption shape;

  @Option(names = "--folder", paramLabel = "FOLDER",
      description = "Where to put data and output; must be new. Default: a temporary folder, removed when all is well.")
  private Path folder;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkRange("--gigabytes", gigabytes, 0, GIGABYTES_MAX);
    CatchUpTrial.Plan plan = gigabytes == 0 ? CatchUpTrial.Plan.MODEL : CatchUpTrial.Plan.of(gigabytes);
    Set<CatchUpTrial.Part> parts = parts();
    Path place = newFolder(folder, "vertikv-catch-up");
    List<String> problems;
    try (ChaosCluster cluster = ChaosCluster.of(shape.shape(), CatchUpTrial.FOUNDERS, 1, Main.class, place,
        plan.settings())) {
      problems = new CatchUpTrial(cluster, plan, out).run(parts);
    } catch (TrialFailed failed) {
      problems = List.of(String.valueOf(failed.getMessage()));
    }
    problems.forEach(out::println);
    out.println(problems.isEmpty() ? "all counts held" : "FAILED; data and output of the nodes are in " + place);
    if (problems.isEmpty() && folder == null) Folders.delete(place);
    return problems.isEmpty();
  }

  private Set<CatchUpTrial.Part> parts() {
    Set<CatchUpTrial.Part> parts = EnumSet.allOf(CatchUpTrial.Part.class);
    if (only == null) return parts;
    List<String> known = parts.stream().map(CatchUpCommand::nameOf).toList();
    for (String name : only)
      check(known.contains(name), "--only " + name + ": must be one of " + String.join(", ", known));
    parts.removeIf(part -> !only.contains(nameOf(part)));
    return parts;
  }

  private static String nameOf(CatchUpTrial.Part part) { return part.name().toLowerCase(Locale.ROOT); }
}
