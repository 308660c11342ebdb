package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.standby.StandbyStatus.State;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The course of a run with a second copy. It has a few rounds, in which clients write at the primary while faults strike, backups
 * run and the standby is read. A round may have a loss of commits. It ends with the faults, and then the standby, a new backup and a
 * consumer are compared with the primary. All of this runs on the simulator's own thread, whose waits let virtual time pass.
 */
public final class CopyScenario {
  private static final int ROUNDS = 2;
  /** A copy that a fault interrupts may take the whole round, and the standby would then never follow. */
  private static final int ROUNDS_PER_TROUBLED_COPY = 3;
  private static final int RUNS_PER_SHARED_STORAGE = 3;
  private static final int EVENTS_MAX = 4;
  private static final int EVENT_MILLIS_MAX = 100;

  private enum Event {
    TROUBLE_AT_PRIMARY, TROUBLE_AT_STANDBY, PEACE, LINK, OWNER_KILLED, STANDBY_FOLDERS, BACKUP, BACKUP_KILLED, CONSUMER
  }

  private final CopyWorld world;
  private final RandomGenerator random;
  private final Histories histories = new Histories();
  private final CopiedBank bank;
  private Site primary;
  private CheckedStandby standby;
  private CheckedBackups backups;
  private CheckedConsumer consumer;
  private CommitLosses losses;

  public CopyScenario(CopyWorld world) {
    this.world = world;
    random = world.random.of("scenario");
    bank = new CopiedBank(world, histories);
  }

  public long acknowledged() { return histories.acknowledged(); }

  public long unknown() { return histories.transfers() - histories.acknowledged(); }

  public long reads() { return bank.reads(); }

  public void run() throws IOException {
    boolean unsynced = world.swarm.has(SimFeature.UNSYNCED_WRITES);
    boolean single = unsynced || (!world.swarm.has(SimFeature.LOST_MAJORITY) && drawsSingleNode());
    takeRoles(site("first", single, unsynced), site("second", drawsSingleNode(), false), false);
    primary.trouble();
    bank.start(primary);
    world.pass(random.nextInt(EVENT_MILLIS_MAX));
    primary.heal();
    standby.follow(false);
    for (int round = 0; round < ROUNDS; round++) {
      playRound();
      compare();
      if (world.swarm.has(SimFeature.SWITCHOVERS) && random.nextBoolean()) switchOver();
    }
    boolean follows = standby.catchUp(rest());
    if (random.nextInt(RUNS_PER_SHARED_STORAGE) == 0) shareStorage(follows);
    world.swarm.acts(SimFeature.SECOND_COPY);
  }

  private void shareStorage(boolean standbyFollows) throws IOException {
    SharedStorage shared = new SharedStorage(world, histories, bank, primary, backups);
    if (standbyFollows && random.nextBoolean()) shared.withDrill(standby);
    else if (primary.size() == 1 || primary.hasThreeNodes()) shared.withCopy();
  }

  /** @param unsynced the site has {@code sync = never}, whose power fails only in {@link CommitLosses} */
  private Site site(String name, boolean single, boolean unsynced) {
    Set<SimFeature> features = EnumSet.copyOf(world.swarm.present());
    features.retainAll(SimFeature.AT_COPY_SITES);
    if (unsynced) features.remove(SimFeature.POWER_CUTS);
    if (unsynced) features.add(SimFeature.UNSYNCED_WRITES);
    return new Site(world, name, single, features);
  }

  /** Mostly, because one node costs a fraction of three. */
  private boolean drawsSingleNode() {
    return random.nextInt(3) > 0 || world.swarm.has(SimFeature.SINGLE_NODE);
  }

  private void takeRoles(Site source, Site copy, boolean follows) throws IOException {
    primary = source;
    standby = new CheckedStandby(world, histories, bank, copy, source, follows);
    backups = new CheckedBackups(world, histories, bank, source);
    losses = new CommitLosses(world, histories, bank, source, standby);
    rest();
    // A standby takes a primary that has lost its id for another cluster. The consumer's first position makes the id durable.
    try (ClusterLink link = new ClusterLink(new SimProcess(world, random.nextLong()).to(source))) {
      BackupMarks.clusterId(link);
    }
    consumer = new CheckedConsumer(world, histories, bank, source);
  }

  private void playRound() throws IOException {
    bank.start(primary);
    backups.begin();
    if (random.nextInt(ROUNDS_PER_TROUBLED_COPY) > 0) standby.awaitCopy();
    playEvents();
    losses.prepare();
    playEvents();
    losses.strike();
    bank.start(primary);
    playEvents();
  }

  private void playEvents() throws IOException {
    for (int left = 1 + random.nextInt(EVENTS_MAX); left > 0; left--) {
      play(Event.values()[random.nextInt(Event.values().length)]);
      world.pass(random.nextInt(EVENT_MILLIS_MAX));
      standby.look();
    }
  }

  private void play(Event event) throws IOException {
    switch (event) {
      case TROUBLE_AT_PRIMARY -> primary.trouble();
      case TROUBLE_AT_STANDBY -> standby.site().trouble();
      case PEACE -> heal();
      case LINK -> world.cutLink(losses.holdsLink() || !world.isLinkCut());
      case OWNER_KILLED -> {
        if (world.swarm.has(SimFeature.CRASHES)) standby.killOwner();
      }
      case STANDBY_FOLDERS -> {
        if (world.swarm.has(SimFeature.FOLDERS_PUT_BACK)) standby.saveOrPutBack();
      }
      case BACKUP -> {
        // The check waits for the last backup, which may fail if its cluster is never left in peace.
        primary.heal();
        backups.check();
        backups.begin();
      }
      case BACKUP_KILLED -> backups.kill();
      case CONSUMER -> consumer.tryRead();
    }
  }

  private void heal() {
    primary.heal();
    standby.site().heal();
  }

  /** Ends the faults and the writes. Returns the primary's data, with a last transfer that no copy can have had before. */
  private BankState rest() {
    heal();
    world.cutLink(false);
    bank.stop();
    bank.transferAt(primary);
    long now = histories.now();
    BankState state = bank.read(primary);
    histories.require("the primary", state, histories.present(), now);
    return state;
  }

  private void compare() throws IOException {
    BankState state = rest();
    backups.check();
    backups.begin();
    backups.check();
    if (!consumer.catchUp(state)) consumer = new CheckedConsumer(world, histories, bank, primary);
    if (!standby.catchUp(state)) standby.follow(true);
  }

  /** Clients write and faults strike meanwhile. The switchover may be cancelled, but it must end, and must lose nothing. */
  private void switchOver() throws IOException {
    if (!standby.mustGoOn()) return;
    Site other = standby.site();
    bank.start(primary);
    standby.order(orders -> orders.switchOver(""));
    List<Site> troubled = Stream.of(primary, other).filter(_ -> random.nextBoolean()).toList();
    troubled.forEach(Site::trouble);
    world.pass(random.nextInt(2 * EVENT_MILLIS_MAX));
    heal();
    bank.stop();
    // A node that has just started shows an old role.
    bank.read(primary);
    bank.read(other);
    world.pass(EVENT_MILLIS_MAX);
    SimViolation.check(world.poll(20, () -> isStandby(primary, other) || isStandby(other, primary)),
        "a switchover does not end");
    boolean switched = isStandby(primary, other);
    SimViolation.check(switched || !troubled.isEmpty(), "a switchover is cancelled, though no fault has struck");
    world.note(switched ? "the sites have switched over" : "a switchover is cancelled", 0);
    world.swarm.acts(SimFeature.SWITCHOVERS);
    if (!switched) return;
    backups.kill();
    takeRoles(other, primary, true);
  }

  private static boolean isStandby(Site copy, Site source) {
    return shows(copy, State.FOLLOWING) && shows(source, State.PRIMARY);
  }

  private static boolean shows(Site site, State state) {
    return !site.running().isEmpty() && site.running().stream().allMatch(node -> node.status().state() == state);
  }
}
