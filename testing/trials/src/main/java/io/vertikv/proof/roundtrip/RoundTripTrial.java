package io.vertikv.proof.roundtrip;

import io.vertikv.proof.roundtrip.SampledWrites.Effect;
import io.vertikv.proof.run.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Writes to a node with a small heap, copies it in every way, and compares each copy with the original. */
public final class RoundTripTrial {
  /**
   * A count of 0 leaves that part out.
   *
   * @param rounds        of the differential test's generator, with small values
   * @param values        the kinds of value for samples, large values and blocks
   * @param variants      of each command on the samples of each kind
   * @param megabytes     to which large values grow, in MiB
   * @param blockCommands in a block, each with an effect of about a megabyte
   * @param costly        how many of the commands with a large effect are sent to each large value, and in blocks
   */
  public record Plan(long seed, int heapMegabytes, int rounds, List<GrownValue> values, int variants, int megabytes,
      int blockCommands, int costly) {
    /** Only then must every writing command take effect. */
    boolean isComplete() {
      return rounds > 0 && variants > 0 && values.containsAll(GrownValue.ALL);
    }
  }

  /** A node that is out of memory writes a heap dump before it ends. */
  private static final Duration ENDING = Duration.ofSeconds(3);

  private RoundTripTrial() {}

  /** Returns the faults. It stops at the first one that ends a node or a connection. */
  public static List<String> run(Program program, Plan plan, Path folder, PrintWriter out)
      throws IOException, InterruptedException {
    TripLog log = new TripLog(out);
    try (Copies copies = new Copies(program, plan.heapMegabytes, folder, log)) {
      copies.start();
      try {
        write(plan, copies, log);
      } catch (IOException failure) {
        log.step(log.stepName());
        log.fault(failure.getMessage());
        for (SmallNode node : copies.nodes())
          if (node.endsWithin(ENDING)) log.fault(node + " has ended: " + Files.readAllLines(node.log()).getLast());
      }
    }
    return log.faults();
  }

  private static void write(Plan plan, Copies copies, TripLog log) throws IOException, InterruptedException {
    WriteCoverage coverage = new WriteCoverage();
    log.announce("commands that the generator cannot draw");
    new UndrawnWrites(copies, coverage).run();
    SampledWrites samples = new SampledWrites(copies, coverage, log);
    Map<GrownValue, List<Effect>> effects = plan.variants == 0
        ? Map.of()
        : samples.run(plan.seed, plan.values, plan.variants);
    if (plan.rounds > 0) {
      Set<String> types = new TreeSet<>(new SmallWrites(copies, coverage, log).run(plan.seed, plan.rounds));
      GrownValue.ALL.stream().map(GrownValue::type).forEach(types::remove);
      if (!types.isEmpty()) log.fault("GrownValue has no way to grow a value of the types " + types);
    }
    if (plan.isComplete()) {
      samples.retryMissing(effects.keySet());
      log.step("the command table");
      if (!coverage.missing().isEmpty()) log.fault("these writing commands never took effect: " + coverage.missing());
    }
    LargeWrites large = new LargeWrites(copies, log, effects, plan.seed, plan.costly);
    if (plan.blockCommands > 0) large.sendBlocks(plan.values, plan.blockCommands);
    if (plan.megabytes > 0) large.growAndChange(plan.values, plan.megabytes);
    copies.checkInEveryWay();
    if (plan.megabytes > 0 && plan.variants > 0) large.replace(plan.values);
  }
}
