package io.vertikv.proof.volume;

import io.vertikv.proof.chaos.cluster.FaultLibrary;
import io.vertikv.proof.chaos.cluster.FaultSwitches;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes one program after the other through the parts of its plan. A program's data is deleted before the next one begins. */
final class VolumeTrial {
  /** @param settings of its node, by their names in the configuration file */
  record Candidate(Program program, Map<String, String> settings, VolumePlan plan, VolumeResults results) {}

  private final Candidate own;
  private final Path folder;
  private final PrintWriter out;
  /** Empty if the plan has no slow disk. */
  private final Optional<FaultSwitches> disk;

  VolumeTrial(Candidate own, Path folder, PrintWriter out) throws IOException, InterruptedException {
    this.own = own;
    this.folder = folder;
    this.out = out;
    disk = has(VolumePart.SLOW_DISK) ? Optional.of(slowDisk(folder)) : Optional.empty();
  }

  private static FaultSwitches slowDisk(Path folder) throws InterruptedException {
    try {
      return new FaultSwitches(FaultLibrary.compile(folder), folder.resolve("switches"));
    } catch (IOException failed) {
      throw new TrialFailed("the part slow-disk needs a C compiler named cc, and glibc; leave it out with --only",
          failed);
    }
  }

  private boolean has(VolumePart part) { return own.plan().parts().contains(part); }

  void runBaseline(Candidate baseline) throws IOException, InterruptedException {
    run(baseline, "baseline", has(VolumePart.REOPEN), false);
  }

  void runOwn() throws IOException, InterruptedException { run(own, "own", false, has(VolumePart.READ_BACK)); }

  private void run(Candidate candidate, String name, boolean reopened, boolean readsBack)
      throws IOException, InterruptedException {
    VolumePlan plan = candidate.plan();
    VolumeResults results = candidate.results();
    try (VolumeNode node = node(candidate, name)) {
      node.create();
      long keys = 0;
      for (long size : plan.sizes()) {
        out.println(results.program() + " (process " + node.pid() + ") is loaded to " + VolumeReport.gigabytes(size));
        results.loads().put(size, LoadStep.run(node, plan, keys, size, out));
        VolumeReport.loadTable(results).forEach(out::println);
        out.println();
        keys = plan.keys().countFor(size);
        if (size == plan.probeBytes()) probe(node, new VolumeProbes(node, plan, size, results, out), size);
      }
      long largest = plan.sizes().getLast();
      VolumeProbes last = new VolumeProbes(node, plan, largest, results, out);
      if (reopened) reopen(node, largest);
      if (readsBack) last.readBack();
      if (has(VolumePart.FLUSH)) last.flushAll();
      node.stop();
      Folders.delete(node.data());
    }
  }

  private VolumeNode node(Candidate candidate, String name) throws IOException {
    return new VolumeNode(candidate.program(), candidate.settings(), candidate.plan(), folder.resolve(name), out);
  }

  /** Leaves the node running with its own settings, and with the keys that it had. */
  private void probe(VolumeNode node, VolumeProbes probes, long size) throws IOException, InterruptedException {
    if (has(VolumePart.RESTART)) probes.restart();
    if (has(VolumePart.SCAN) || has(VolumePart.COLD_GET) || has(VolumePart.SLOW_DISK)) {
      node.stop();
      node.open(probes.smallCache(), disk.map(FaultSwitches::commandPrefix).orElse(List.of()));
      node.settle(size);
      if (has(VolumePart.SCAN)) probes.scan();
      if (has(VolumePart.COLD_GET)) probes.coldGet();
      if (disk.isPresent()) probes.slowDisk(disk.get());
      node.stop();
      node.open();
      if (has(VolumePart.SCAN)) probes.scanAfterDeletes();
    }
    node.settle(size);
  }

  /** This build opens a copy, because the baseline could not use its folder afterwards. */
  private void reopen(VolumeNode baseline, long size) throws IOException, InterruptedException {
    baseline.stop();
    try (VolumeNode node = node(own, "reopened")) {
      copyWithLinks(baseline.data(), node.data());
      new VolumeProbes(node, own.plan(), size, own.results(), out).reopen();
      node.stop();
      Folders.delete(node.data());
    }
    baseline.open();
  }

  private static void copyWithLinks(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(from.relativize(file));
        if (FolderUse.isImmutable(file.getFileName().toString())) Files.createLink(copy, file);
        else Files.copy(file, copy);
      }
    }
  }
}
