package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.resp.replication.RedisReplication.MasterLogin;
import io.vertikv.transfer.standby.StandbyStatus;
import io.vertikv.transfer.standby.StandbyStatus.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The operator of a standby, and the checks of it. Whatever the standby shows must be a state of the primary, and must never lack
 * what it has shown before. In the end it equals the primary, or has stopped and says why. It may stop only if the primary has lost
 * commits that it may have read.
 */
final class CheckedStandby {
  /** The advice in every problem that does not end by itself. */
  private static final String COPY_ANEW = "--force";
  static final MasterLogin NO_LOGIN = new MasterLogin("", "");

  /** Copies of the standby's folders, with what was known when they were made. */
  private record Saved(List<SimNode.Folder> folders, int history) {}

  private final CopyWorld world;
  private final Histories histories;
  private final CopiedBank bank;
  private final Site site;
  private final Site primary;
  private final RandomGenerator random;
  /** The earliest history of which the standby may have a state. */
  private int history;
  /** A copy has all that was acknowledged before its order. */
  private long orderedAt;
  private boolean mayStop;
  /** False from an order to follow until the first copy is complete. */
  private boolean copied;
  /** Null: nothing was read since the data was replaced. */
  private BankState shown;
  /** Null: there are none. */
  private Saved saved;

  /** @param follows the site is the standby already */
  CheckedStandby(CopyWorld world, Histories histories, CopiedBank bank, Site site, Site primary, boolean follows) {
    this.world = world;
    this.histories = histories;
    this.bank = bank;
    this.site = site;
    this.primary = primary;
    random = world.random.of("operator of " + site.name());
    history = histories.present();
    copied = follows;
  }

  Site site() { return site; }

  /** Orders a first copy, and does not wait for it. */
  void follow(boolean force) {
    orderedAt = histories.now();
    order(orders -> orders.follow(primary.addresses(), NO_LOGIN, false, force));
    world.note("the standby begins a copy", force ? 1 : 0);
    history = histories.present();
    mayStop = false;
    copied = false;
    shown = null;
    // The primary releases the changes that an earlier position needs.
    saved = null;
    SimViolation.check(world.eventually(() -> statuses().stream().noneMatch(CheckedStandby::saysStopped)),
        "the standby stays stopped after the order to copy anew");
  }

  /** Only while the sites are left in peace. */
  void awaitCopy() {
    boolean ends = world.poll(20, () -> look().isPresent() && copied);
    SimViolation.check(ends, "the standby's copy does not end: %s", statuses());
  }

  /** Repeats the order until it is taken. Only while the sites are left in peace. */
  void order(SiteNode.Order order) {
    SimViolation.check(world.poll(50, () -> {
      try {
        site.anyNode(random).order(order);
        return true;
      } catch (IOException refused) {
        world.trace.remark("an order is refused: " + refused.getMessage());
        return false;
      }
    }), "the standby takes no order");
  }

  private List<StandbyStatus> statuses() { return site.running().stream().map(SiteNode::status).toList(); }

  private static boolean saysStopped(StandbyStatus status) { return status.problem().contains(COPY_ANEW); }

  /** True if all running nodes say that the standby follows. */
  private boolean follows() {
    return !statuses().isEmpty() && statuses().stream().allMatch(status -> status.state() == State.FOLLOWING);
  }

  /** True if the standby has a complete copy, which no loss has made doubtful. */
  boolean mustGoOn() {
    return copied && !mayStop;
  }

  /** @param unseen the standby cannot have read anything since the moment to which the primary has returned */
  void primaryHasLost(boolean unseen) {
    mayStop |= !unseen;
  }

  /** Kills the node whose worker applies the commits. */
  void killOwner() {
    statuses().stream().map(StandbyStatus::store).filter(store -> store != 0).findFirst().ifPresent(site::kill);
  }

  /** Saves the standby's folders, or puts back those that were saved. It must go on from their position. */
  void saveOrPutBack() {
    if (saved == null) {
      if (mustGoOn() && site.syncs()) saved = new Saved(site.copyFolders(), histories.present());
      return;
    }
    world.note("the standby's folders are put back", site.size());
    site.putBack(saved.folders);
    mayStop |= saved.history != histories.present();
    shown = null;
  }

  /** Checks the standby's status and data. Empty: it does not answer, as it must not during a copy. */
  Optional<BankState> look() {
    for (StandbyStatus status : statuses())
      SimViolation.check(mayStop || !saysStopped(status),
          "the standby has stopped, though it has read no lost commit: %s",
          status.problem());
    copied |= follows();
    Optional<BankState> found = bank.tryRead(site);
    found.ifPresent(state -> {
      histories.require("the standby", state, history, orderedAt);
      SimViolation.check(shown == null || state.hasAllOf(shown), "the standby had %s, and now has %s", shown, state);
      shown = state;
    });
    return found;
  }

  /**
   * Waits until the standby has this state of the primary. It may have a later one, since a request can outlast its client.
   *
   * @return false: the standby has stopped, and still answers with its data
   */
  boolean catchUp(BankState wanted) {
    boolean[] stopped = {false};
    SimViolation.check(world.poll(20, () -> {
      stopped[0] = statuses().stream().anyMatch(CheckedStandby::saysStopped);
      return look().filter(state -> stopped[0] || (state.hasAllOf(wanted) && follows())).isPresent();
    }), "the standby neither stops nor catches up: it has %s, the primary has %s, and the status is %s", shown, wanted,
        statuses());
    world.note(stopped[0] ? "the standby has stopped and kept its data" : "the standby equals the primary", 0);
    if (stopped[0]) return false;
    histories.require("the standby", shown, histories.present(), 0);
    // The standby has read the present history, so earlier losses excuse no later stop.
    mayStop = false;
    return true;
  }
}
