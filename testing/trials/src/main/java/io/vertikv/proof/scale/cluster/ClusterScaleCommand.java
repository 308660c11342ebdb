package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.load.WrittenKeys;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** What the subcommands of {@code trial scale} share: the options of the load, and how the results are reported. */
abstract class ClusterScaleCommand extends TrialCommand {
  static final String OUTCOME = "A wrong reply or a lost write fails the trial; a missed floor does not. Needs Linux.";
  private static final int KEYS_MIN = 1_000;
  private static final int KEYS_MAX = 1_000_000;
  private static final int CLIENTS_MAX = 100;

  /** Measures both sizes, and enters the figures into the table. */
  interface Measurement {
    void run(Path folder) throws IOException, InterruptedException;
  }

  @CommandLine.Spec
  private CommandSpec command;

  @Option(names = "--keys", paramLabel = "N", defaultValue = "30000",
      description = "Number of keys, the same at both sizes. Default: ${DEFAULT-VALUE}.")
  private int keys;
  @Option(names = "--clients", paramLabel = "N", defaultValue = "16",
      description = "Clients for each node. Default: ${DEFAULT-VALUE}.")
  private int clients;
  @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "60",
      description = "Time that each load runs before it is measured. Default: ${DEFAULT-VALUE}.")
  private int warmUpSeconds;
  @Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
      description = "Measurements of each cost at each size. Default: ${DEFAULT-VALUE}.")
  private int rounds;
  @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
      description = "Length of a round. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  /** Checks the shared options. @param nodes of the larger cluster */
  final ScalePlan plan(int nodes) {
    // Some options have the same names as those of the parent command, which would accept and ignore them.
    List<OptionSpec> misplaced = command.parent().commandLine().getParseResult().matchedOptions();
    check(misplaced.isEmpty(), "options must follow the word " + command.name());
    checkRange("--keys", keys, KEYS_MIN, KEYS_MAX);
    checkRange("--clients", clients, 1, CLIENTS_MAX);
    check(keys >= clients * nodes,
        "--keys = " + keys + ": must be at least " + clients * nodes + ", one for each client");
    checkAtLeast("--warm-up", warmUpSeconds, 1);
    checkAtLeast("--rounds", rounds, 1);
    checkAtLeast("--seconds", seconds, 1);
    return new ScalePlan(keys, clients, warmUpSeconds, seconds, rounds);
  }

  /** Prints the tables also if the measurement fails. Returns true if it has not failed. */
  final boolean report(List<CostTable> tables, PrintWriter out, Measurement measurement)
      throws IOException, InterruptedException {
    out.printf(Locale.ROOT,
        "%d processors, %,d keys of %d bytes, %d clients for each node; medians of %d rounds of %d s after %d s of warm-up%n",
        Runtime.getRuntime().availableProcessors(), keys, WrittenKeys.VALUE_BYTES, clients, rounds, seconds,
        warmUpSeconds);
    return ScratchFolder.use("vertikv-scale", out, folder -> {
      try {
        measurement.run(folder);
        return true;
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      } catch (IOException unanswered) {
        out.println("FAILED: " + unanswered);
        return false;
      } finally {
        for (CostTable table : tables) {
          out.println();
          table.lines().forEach(out::println);
        }
      }
    });
  }
}
