package io.vertikv.proof.volume;

import io.vertikv.proof.chaos.OlderBuild;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.ShapeOption;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.Main;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code vertikv trial volume}. */
@Command(name = "volume", header = "Measure one node that has much more data than memory.",
    description = "Loads a node with 1.5 GiB of memory to each size, with values of 1,000 random bytes and half as many small keys. "
        + "Prints each cost with its growth, and then measures a restart, reads with a small cache, a slow disk and FLUSHALL. "
        + "Fails on a wrong value or a missed floor; floors are judged at 10 GB. Needs Linux, and cc for the slow disk.",
    defaultValueProvider = VolumeCommand.SimpleShapeByDefault.class)
public final class VolumeCommand extends TrialCommand {
  private static final double GB_MIN = 0.001;
  private static final double GB_MAX = 100_000;
  /** Compactions need room for their results. */
  private static final double DISK_FACTOR = 1.3;
  private static final int CONNECTIONS_MAX = 256;
  private static final int BATCH_MAX = 2_000;

  /** A lease would keep every change of the load, and pinned regions would hide the cost of splits. */
  static final class SimpleShapeByDefault implements IDefaultValueProvider {
    @Override
    public String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option && option.longestName().equals("--shape") ? "simple" : null;
    }
  }

  @Option(names = "--sizes", paramLabel = "GB", split = ",", defaultValue = "1,10",
      description = "Sizes of the keys and values, ascending; fractions are allowed. Default: ${DEFAULT-VALUE}.")
  private List<Double> sizes;
  @Option(names = "--probe-at", paramLabel = "GB",
      description = "The size at which restart, scan, cold-get and slow-disk run. Default: the largest, where the other parts run.")
  private Double probeAt;
  @Option(names = "--only", paramLabel = "PART", split = ",",
      description = "Any of load, restart, scan, cold-get, slow-disk, reopen, read-back and flush. The load always runs. "
          + "Default: all but read-back.")
  private List<String> only;
  @Option(names = "--read-back", description = "Also read every key, and check its value.")
  private boolean readBack;
  @Option(names = "--baseline", paramLabel = "COMMIT",
      description = "First measure this commit, such as 91150464. In the part reopen, this build opens its folder.")
  private String baseline;
  @Option(names = "--baseline-up-to", paramLabel = "GB",
      description = "The baseline leaves out the sizes above this one.")
  private Double baselineUpTo;
  @Option(names = "--table-size", paramLabel = "SIZE",
      description = "engine.table-size of this build. With 160KiB, 10 GB have as many files as 2 TB.")
  private String tableSize;
  @Option(names = "--set", paramLabel = "NAME=VALUE",
      description = "A setting of this build's node, such as engine.blob-min=0.")
  private Map<String, String> settings = new HashMap<>();
  @Option(names = "--baseline-set", paramLabel = "NAME=VALUE", description = "A setting of the baseline's node.")
  private Map<String, String> baselineSettings = new HashMap<>();
  @Option(names = "--java-flag", paramLabel = "FLAG",
      description = "A further flag for the Java of both nodes, such as --java-flag=-XX:StartFlightRecording=filename=node-%%p.jfr.")
  private List<String> javaFlags = new ArrayList<>();
  @Option(names = "--connections", paramLabel = "N", defaultValue = "4",
      description = "Connections of the load. Default: ${DEFAULT-VALUE}.")
  private int connections;
  @Option(names = "--batch", paramLabel = "N", defaultValue = "300",
      description = "Commands that a connection sends before it reads their replies. Default: ${DEFAULT-VALUE}.")
  private int batch;
  @Option(names = "--seed", paramLabel = "N", defaultValue = "1",
      description = "Determines the keys and values. Default: ${DEFAULT-VALUE}.")
  private long seed;
  @Option(names = "--folder", paramLabel = "FOLDER",
      description = "A new folder for the nodes' data and output; the output stays there. Default: a temporary one.")
  private Path named;
  @Mixin
  private ShapeOption shape;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    VolumePlan plan = plan();
    Map<String, String> ownSettings = new HashMap<>(settings);
    if (tableSize != null) ownSettings.put("engine.table-size", tableSize);
    VolumeResults own = new VolumeResults("this build");
    VolumeResults earlier = new VolumeResults(baseline == null ? "the baseline" : baseline);
    Path folder = createFolder(plan.sizes().getLast());
    out.println("one node with 1.5 GiB of memory in " + folder + "; at first " + plan.shape());
    if (tableSize != null && baseline != null)
      out.println("--table-size is only for this build: the baseline keeps its own size");

    VolumeReport report = new VolumeReport(own, earlier);
    try {
      VolumeTrial trial = new VolumeTrial(new VolumeTrial.Candidate(Program.own(Main.class), ownSettings, plan, own),
          folder, out);
      if (baseline != null)
        trial.runBaseline(new VolumeTrial.Candidate(Program.of(OlderBuild.of(baseline, out)), baselineSettings,
            baselineUpTo == null ? plan : plan.upTo(bytes(baselineUpTo)), earlier));
      trial.runOwn();
    } finally {
      report.lines().forEach(out::println);
    }
    if (named == null) Folders.delete(folder);
    return report.meetsFloors();
  }

  private VolumePlan plan() {
    check(!sizes.isEmpty(), "--sizes: must name a size");
    for (int i = 0; i < sizes.size(); i++) {
      double size = sizes.get(i);
      check(size >= GB_MIN && size <= GB_MAX, "--sizes = " + size + ": must be from 0.001 to 100000");
      check(i == 0 || bytes(size) - bytes(sizes.get(i - 1)) >= bytes(GB_MIN),
          "--sizes = " + size + ": must be at least 0.001 more than the size before it");
    }
    List<Long> sizeBytes = sizes.stream().map(VolumeCommand::bytes).toList();
    long probeBytes = probeAt == null ? sizeBytes.getLast() : bytes(probeAt);
    check(sizeBytes.contains(probeBytes), "--probe-at = " + probeAt + ": must be one of the sizes");
    check(baselineUpTo == null || baselineUpTo >= sizes.getFirst(),
        "--baseline-up-to = " + baselineUpTo + ": must be at least the first size");
    check(baseline != null || (baselineUpTo == null && baselineSettings.isEmpty()),
        "--baseline-up-to and --baseline-set need --baseline");
    checkRange("--connections", connections, 1, CONNECTIONS_MAX);
    checkRange("--batch", batch, 1, BATCH_MAX);
    Set<VolumePart> parts = parts();
    check(Files.exists(Path.of("/proc/self/io")), "this trial reads /proc/PID/io, which only Linux has");
    return new VolumePlan(shape.shape(), sizeBytes, probeBytes, parts, seed,
        new KeyClients.Pipelining(connections, batch),
        javaFlags);
  }

  private Set<VolumePart> parts() {
    Set<VolumePart> parts = EnumSet.allOf(VolumePart.class);
    if (only == null) {
      parts.remove(VolumePart.READ_BACK);
    } else {
      List<String> words = Stream.of(VolumePart.values()).map(VolumePart::word).toList();
      for (String word : only)
        check(words.contains(word), "--only = " + word + ": must be one of " + String.join(", ", words));
      parts.removeIf(part -> !only.contains(part.word()));
      check(baseline != null || !parts.contains(VolumePart.REOPEN), "the part reopen needs --baseline");
    }
    if (readBack) parts.add(VolumePart.READ_BACK);
    return parts;
  }

  private Path createFolder(long dataBytes) throws IOException {
    Path folder = named == null
        ? Files.createTempDirectory(Folders.temporaryOnDisk(), "vertikv-volume")
        : newFolder(named, "vertikv-volume").toAbsolutePath();
    long freeBytes = Files.getFileStore(folder).getUsableSpace();
    boolean fits = freeBytes >= DISK_FACTOR * dataBytes;
    if (!fits) Files.delete(folder);
    check(fits, "--sizes: " + VolumeReport.gigabytes(dataBytes) + " need " + DISK_FACTOR + " times as much disk, but "
        + folder.getParent() + " has " + freeBytes / VolumeReport.GB + " GB free; choose another disk with --folder");
    return folder;
  }

  private static long bytes(double gigabytes) { return Math.round(gigabytes * VolumeReport.GB); }
}
