package io.vertikv.proof.roundtrip;

import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** {@code vertikv trial round-trip}. */
@Command(name = "round-trip", header = "Copy all that a node accepts: by its change feed, backups and a replica.",
    description = "Sends every writing command of the command table to small values, to samples of every kind of "
        + "value, to very large values, and in blocks. Fails if a node ends, a copy differs from the original, or a "
        + "writing command never took effect. "
        + "A count of 0 leaves that part out. Without small values, samples or some kind of value, commands may stay unused.")
public final class RoundTripCommand extends TrialCommand {
  private static final int HEAP_MIN = 128;
  private static final int MEGABYTES_MAX = 1_024;

  @Option(names = "--seed", paramLabel = "N", description = "Default: a new one.")
  private Long seed;

  @Option(names = "--heap", paramLabel = "MB", defaultValue = "375",
      description = "Of each node and tool. Default: ${DEFAULT-VALUE}.")
  private int heapMegabytes;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "400",
      description = "Rounds of generated commands on small values. Default: ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(names = "--values", split = ",", paramLabel = "KIND", converter = Kinds.class,
      completionCandidates = Kinds.class,
      description = "Only these kinds of value: ${COMPLETION-CANDIDATES}.")
  private List<GrownValue> values = GrownValue.ALL;

  @Option(names = "--variants", paramLabel = "N", defaultValue = "3",
      description = "Variants of each command for each kind of value. Default: ${DEFAULT-VALUE}.")
  private int variants;

  @Option(names = "--megabytes", paramLabel = "MIB", defaultValue = "20",
      description = "Size of a large value, unless the node refuses to grow it. Default: ${DEFAULT-VALUE}.")
  private int megabytes;

  @Option(names = "--block", paramLabel = "N", defaultValue = "200",
      description = "Commands in a block, each with an effect of a megabyte. Default: ${DEFAULT-VALUE}.")
  private int blockCommands;

  @Option(names = "--costly", paramLabel = "N", defaultValue = "3",
      description = "Commands with a large effect for each large value, and blocks for each kind of value. "
          + "Default: ${DEFAULT-VALUE}.")
  private int costly;

  @Option(names = "--build", paramLabel = "FOLDER",
      description = "Test the nodes and tools of this unpacked archive instead of this build's.")
  private Path build;

  /** Between the kinds of value and their names. */
  static final class Kinds implements ITypeConverter<GrownValue>, Iterable<String> {
    @Override
    public GrownValue convert(String name) { return GrownValue.named(name); }

    @Override
    public Iterator<String> iterator() { return GrownValue.ALL.stream().map(GrownValue::toString).iterator(); }
  }

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--heap", heapMegabytes, HEAP_MIN);
    checkAtLeast("--rounds", rounds, 0);
    checkAtLeast("--variants", variants, 0);
    checkRange("--megabytes", megabytes, 0, MEGABYTES_MAX);
    checkAtLeast("--block", blockCommands, 0);
    checkAtLeast("--costly", costly, 0);
    check(blockCommands == 0 || variants > 0, "blocks need samples: give --block 0, or --variants of at least 1");
    RoundTripTrial.Plan plan = new RoundTripTrial.Plan(seedOrNew(seed), heapMegabytes, rounds, values, variants,
        megabytes, blockCommands, costly);
    Program program = build == null ? Program.own(Main.class) : Program.of(build);
    out.println("seed " + plan.seed());
    return ScratchFolder.use("vertikv-round-trip", out, folder -> {
      List<String> faults = RoundTripTrial.run(program, plan, folder, out);
      out.println(faults.isEmpty() ? "every copy equals the original" : faults.size() + " faults");
      return faults.isEmpty();
    });
  }
}
