package io.vertikv.proof.power;

import io.vertikv.proof.power.disk.VolatileDisk;
import io.vertikv.proof.run.ShapeOption;
import io.vertikv.proof.run.SignalCleanup;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vertikv trial power-cuts}. */
@Command(name = "power-cuts", header = "Cut the power of real nodes under load, and check that nothing is lost.",
    description = "Three nodes run on a file system of the trial's own. A cut kills one node or all, and drops a random part of "
        + "their unsynced sectors and folder changes. Every node must start again by itself, have every acknowledged write, "
        + "and answer from its indexes as the rows do. Needs Linux with FUSE, and the right to mount.")
public final class PowerCutsCommand extends TrialCommand {
  @Option(names = "--cuts", paramLabel = "N", defaultValue = "200",
      description = "How many cuts under load. Default: ${DEFAULT-VALUE}.")
  private int cuts;

  @Option(names = "--seed", paramLabel = "SEED", description = "What all is drawn from. Default: a new one.")
  private Long seed;

  @Option(names = "--sync", paramLabel = "MODE", defaultValue = "always",
      description = "always, interval or never; the last two lose writes, and fail. Default: ${DEFAULT-VALUE}.")
  private String sync;

  @Option(names = "--folder", paramLabel = "FOLDER",
      description = "Where to put the mounts and the output; must be new. Default: a temporary folder, removed when all is well.")
  private Path folder;

  @Mixin
  private ShapeOption shape;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--cuts", cuts, 1);
    checkSync(sync);
    Path place = newFolder(folder, "vertikv-power");
    if (!VolatileDisk.isPossible(place)) {
      Folders.delete(place);
      out.println("FAILED: this trial needs /dev/fuse and the right to mount");
      return false;
    }
    long drawn = seedOrNew(seed);
    out.println("power cuts, seed " + drawn + ": " + cuts + " cuts, sync = " + sync + ", in " + place);
    boolean passed;
    try (SignalCleanup cleanup = SignalCleanup.ofThisThread()) {
      passed = new PowerCutsTrial(shape.shape(), sync, drawn, place, out, cleanup::isSignalled).run(cuts);
    }
    if (!passed) {
      out.println("FAILED; data and output are in " + place + "; once more: vertikv trial power-cuts --cuts " + cuts
          + " --seed "
          + drawn + " --sync " + sync + " " + shape.words());
    } else if (folder == null) Folders.delete(place);
    return passed;
  }
}
