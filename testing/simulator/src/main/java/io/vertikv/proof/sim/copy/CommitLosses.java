package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.SimFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The faults by which a primary loses commits that were visible. Each begins a new history. */
final class CommitLosses {
  private static final int ROUNDS_PER_UNSEEN_LOSS = 5;

  /** In a run that has another kind of loss too. */
  private static final int LOSSES_PER_PUT_BACK = 3;
  private static final int COPIES_PER_LEAP = 2;
  /** More than the oracle's window, and less than the time for which a primary keeps what its standby has applied. */
  private static final long LEAP_MILLIS = 10_000;
  private static final int WRONG_CLOCK_MILLIS_MAX = 1_000;

  /** @param at on the clock of {@link Histories#now} */
  private record CopiedFolders(long at, List<SimNode.Folder> folders) {}

  private final CopyWorld world;
  private final Histories histories;
  private final CopiedBank bank;
  private final Site primary;
  private final CheckedStandby standby;
  private final RandomGenerator random;
  /** Any of them may come back, also one from a history that was left. */
  private final List<CopiedFolders> copies = new ArrayList<>();
  /** The link between the sites has been cut since before the last copy was made. */
  private boolean unseen;
  /** The clocks have leapt forward since the last copy was made. */
  private boolean leapt;

  CommitLosses(CopyWorld world, Histories histories, CopiedBank bank, Site primary, CheckedStandby standby) {
    this.world = world;
    this.histories = histories;
    this.bank = bank;
    this.primary = primary;
    this.standby = standby;
    random = world.random.of("losses of " + primary.name());
  }

  /** True while the link must stay cut, so that the standby reads nothing that will be lost. */
  boolean holdsLink() {
    return unseen;
  }

  /** Prepares {@link #strike}. */
  void prepare() {
    if (!world.swarm.has(SimFeature.FOLDERS_PUT_BACK)) return;
    unseen = primary.syncs() && standby.mustGoOn() && random.nextInt(ROUNDS_PER_UNSEEN_LOSS) == 0;
    if (unseen) world.cutLink(true);
    copies.add(new CopiedFolders(histories.now(), primary.copyFolders()));
    // This stands for the time that passes before a copy is put back.
    leapt = random.nextInt(COPIES_PER_LEAP) == 0;
    if (leapt) primary.shiftClocks(LEAP_MILLIS);
  }

  /** Strikes, if the run has such a fault. Returns when the primary answers again; its clients are then stopped. */
  void strike() throws IOException {
    boolean sparesFolders = !unseen && (copies.isEmpty() || random.nextInt(LOSSES_PER_PUT_BACK) > 0);
    if (sparesFolders && !primary.syncs()) {
      note(SimFeature.UNSYNCED_WRITES, "the primary loses power without a sync");
      bank.stop();
      primary.cutPower();
      histories.begin(bank.readAfterUnevenLoss(primary));
    } else if (sparesFolders && world.swarm.has(SimFeature.LOST_MAJORITY) && primary.hasThreeNodes()) {
      note(SimFeature.LOST_MAJORITY, "the primary loses its majority");
      primary.loseMajority(bank::stop);
      copies.clear();
      histories.begin(bank.readAfterUnevenLoss(primary));
    } else if (!copies.isEmpty()) {
      note(SimFeature.FOLDERS_PUT_BACK, "the primary's folders are put back" + (unseen ? " unseen" : ""));
      bank.stop();
      if (leapt && random.nextBoolean()) setClocksBack();
      putBack(unseen || random.nextBoolean() ? copies.getLast() : copies.get(random.nextInt(copies.size())));
    } else {
      return;
    }
    standby.primaryHasLost(unseen);
    unseen = false;
  }

  private void putBack(CopiedFolders copy) {
    primary.putBack(copy.folders);
    if (primary.syncs()) histories.beginWithCopy(bank.read(primary), copy.at);
    else histories.begin(bank.readAfterUnevenLoss(primary));
  }

  /** As in a virtual machine that is restored with its clock, until that is corrected. The lost history's timestamps come again. */
  private void setClocksBack() {
    world.note("the primary's clocks go back with its folders", 0);
    primary.shiftClocks(-LEAP_MILLIS);
    world.time.after(random.nextInt(WRONG_CLOCK_MILLIS_MAX) * SimScheduler.MILLI,
        () -> primary.shiftClocks(LEAP_MILLIS));
  }

  private void note(SimFeature feature, String what) {
    world.note(what, primary.size());
    world.swarm.acts(feature);
  }
}
