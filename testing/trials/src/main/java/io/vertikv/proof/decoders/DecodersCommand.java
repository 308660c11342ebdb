package io.vertikv.proof.decoders;

import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial decoders}. */
@Command(name = "decoders", header = "Give damaged bytes to each decoder.",
    description = "Calls the decoders in this process, without a node. Fails when one throws an error that is not of its own kind, allocates more than its bound, or does not end.")
public final class DecodersCommand extends TrialCommand {
  private static final Duration INPUT_TIME_MAX = Duration.ofSeconds(10);
  private static final int SHOWN_BYTES_MAX = 400;
  private static final int MINUTES_MAX = 525_600;

  /** The values of {@code --only}. */
  static final class DecoderNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() { return TestedDecoders.names().iterator(); }
  }

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "1",
      description = "The time for all decoders together; each gets an equal share. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(names = "--inputs", paramLabel = "N",
      description = "At most so many inputs for each decoder. Default: as many as there is time for.")
  private Long inputs;

  @Option(names = "--only", paramLabel = "NAME", split = ",", completionCandidates = DecoderNames.class,
      description = "Only these decoders: ${COMPLETION-CANDIDATES}.")
  private List<String> only;

  @Option(names = "--seed", paramLabel = "SEED",
      description = "The seed of each decoder's first input; the next one has the next seed. Default: a new one.")
  private Long seed;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(minutes > 0 && minutes <= MINUTES_MAX,
        "--minutes = " + minutes + ": must be more than 0, and at most " + MINUTES_MAX);
    checkAtLeast("--inputs", inputs, 1);
    List<String> names = only == null ? TestedDecoders.names() : only;
    check(!names.isEmpty() && TestedDecoders.names().containsAll(names),
        "--only = " + String.join(",", names) + ": must be some of " + String.join(", ", TestedDecoders.names()));
    DecoderJudge.Plan plan = new DecoderJudge.Plan(seedOrNew(seed), inputs == null ? Long.MAX_VALUE : inputs,
        Duration.ofMillis((long) (minutes * 60_000)).dividedBy(names.size()), INPUT_TIME_MAX);
    out.println("seed " + plan.firstSeed());
    out.printf(Locale.ROOT, "%-18s %10s %10s %7s %7s %7s%n", "decoder", "accepted", "refused", "errors", "memory",
        "failed");
    boolean passed = true;
    for (String name : names) passed &= report(name, DecoderJudge.judge(TestedDecoders.named(name), plan), out);
    out.println(passed ? "every input was accepted or refused" : "FAILED");
    return passed;
  }

  /** Returns true if no input has failed. */
  static boolean report(String name, DecoderTally tally, PrintWriter out) {
    out.printf(Locale.ROOT, "%-18s %,10d %,10d %7d %5.0f %% %7d%n", name, tally.accepted(), tally.refused(),
        tally.distinctErrors(), 100 * tally.boundShareMax(), tally.failed());
    for (DecoderTally.Fault fault : tally.faults()) {
      SampleDamage.Damaged damaged = fault.damaged();
      out.println("FAILED: " + name + " (" + damaged.sample().variant() + ") " + fault.description());
      out.println("  input of " + damaged.input().bytes().length + " bytes: " + shown(damaged.input().bytes()));
      out.println("  replay: bin/vertikv trial decoders --only " + name + " --seed " + damaged.seed() + " --inputs 1");
    }
    return tally.failed() == 0;
  }

  private static String shown(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (byte each : Arrays.copyOf(bytes, Math.min(bytes.length, SHOWN_BYTES_MAX)))
      text.append(each >= ' ' && each <= '~' && each != '\\' ? (char) each : "\\x" + HexFormat.of().toHexDigits(each));
    return bytes.length > SHOWN_BYTES_MAX ? text + "..." : text.toString();
  }
}
