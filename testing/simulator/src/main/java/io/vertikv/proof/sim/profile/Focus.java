package io.vertikv.proof.sim.profile;

import static io.vertikv.proof.sim.profile.SimFeature.BLACKOUTS;
import static io.vertikv.proof.sim.profile.SimFeature.CRASHES;
import static io.vertikv.proof.sim.profile.SimFeature.DEMOTIONS;
import static io.vertikv.proof.sim.profile.SimFeature.FALSE_SUSPICIONS;
import static io.vertikv.proof.sim.profile.SimFeature.FRONT_END;
import static io.vertikv.proof.sim.profile.SimFeature.FULL_LOGS;
import static io.vertikv.proof.sim.profile.SimFeature.LEADER_TRANSFERS;
import static io.vertikv.proof.sim.profile.SimFeature.LOOP_MOVES;
import static io.vertikv.proof.sim.profile.SimFeature.LOST_STORE;
import static io.vertikv.proof.sim.profile.SimFeature.MERGES;
import static io.vertikv.proof.sim.profile.SimFeature.MESSAGE_LOSS;
import static io.vertikv.proof.sim.profile.SimFeature.PARTITIONS;
import static io.vertikv.proof.sim.profile.SimFeature.PAUSES;
import static io.vertikv.proof.sim.profile.SimFeature.RANGES;
import static io.vertikv.proof.sim.profile.SimFeature.REGIONS;
import static io.vertikv.proof.sim.profile.SimFeature.SLOW_NETWORK;
import static io.vertikv.proof.sim.profile.SimFeature.SNAPSHOTS;
import static io.vertikv.proof.sim.profile.SimFeature.STORMS;
import static io.vertikv.proof.sim.profile.SimFeature.SYNC_FAILURES;
import static io.vertikv.proof.sim.profile.SimFeature.WRITE_FAILURES;

import java.util.Set;

/** Settings that lead a run to the states which some mutations need. {@link FaultProfile} has their rates. */
@SuppressWarnings("ImmutableEnumChecker") // Set.of
public enum Focus {
  NONE(Set.of(), Set.of()),
  /** One store and no faults: the reference with which some workloads compare. */
  PLAIN(Set.of(FRONT_END), Set.of()),
  /** One of the clusters of a run with a second copy: at most three stores, on a fast network. */
  COPY_SITE(Set.of(FRONT_END, SimFeature.PLACEMENT, SimFeature.USERS, SimFeature.STORED_CONFIG, SimFeature.CHANGE_FEED),
      Set.of()),
  /** No faults, a server's limits, a fast network, and timers so slow that a request which waits for one is noticed. */
  IDLE(Set.of(SimFeature.IDLE_CLUSTER, SimFeature.TIKV), Set.of()),
  /** Given numbers of stores and regions, a server's intervals, and one fault: a zone fails and returns. */
  SIZED(Set.of(SimFeature.PLACEMENT, SimFeature.REGISTERS, SimFeature.COUNTERS, SimFeature.BANK), Set.of()),
  /** Storms, and entries that travel one by one. */
  ELECTIONS(Set.of(STORMS), Set.of()),
  /** Each leader is cut off soon after its election, so the logs end in uncommitted entries of many terms. */
  SHORT_TERMS(Set.of(PARTITIONS), Set.of(CRASHES, PAUSES, MESSAGE_LOSS, SLOW_NETWORK, SYNC_FAILURES, WRITE_FAILURES,
      FULL_LOGS)),
  /** Few requests are remembered. */
  FORGETTING(Set.of(CRASHES), Set.of(STORMS, SLOW_NETWORK)),
  /** Leaders are cut off, also while they hand over, and little else happens. */
  ISOLATED_LEADERS(Set.of(PARTITIONS, LEADER_TRANSFERS, FALSE_SUSPICIONS),
      Set.of(CRASHES, PAUSES, MESSAGE_LOSS, SLOW_NETWORK)),
  /** Stores stand still for longer than an election takes, and little else happens. */
  LONG_PAUSES(Set.of(PAUSES), Set.of(CRASHES, MESSAGE_LOSS, SLOW_NETWORK, LOST_STORE)),
  /** Groups fall asleep, and stores stay dead for a while. */
  SLEEP(Set.of(CRASHES), Set.of(STORMS, BLACKOUTS, LEADER_TRANSFERS, LOOP_MOVES, DEMOTIONS)),
  /** Transactions over ranges of raw keys with one other client, on a fast network, while regions split and merge. */
  RANGE_TRANSACTIONS(Set.of(RANGES, REGIONS, MERGES), Set.of(STORMS, SLOW_NETWORK)),
  /** Many splits, frequent crashes of single stores, and logs that are cut without waiting for them. */
  CRASHED_SPLITS(Set.of(REGIONS, CRASHES), Set.of(BLACKOUTS, STORMS)),
  /** Regions split and merge all the time. */
  CONSTANT_MERGES(Set.of(MERGES), Set.of(STORMS)),
  /** Read-only transactions over several regions, with only such faults as they must survive. */
  SNAPSHOTS(Set.of(SimFeature.SNAPSHOTS, MERGES), Set.of()),
  /** No node stalls and no leader is lost, so a cluster keeps messages in the order of their commits. */
  STEADY_NODES(Set.of(), Set.of(CRASHES, PARTITIONS, PAUSES, MESSAGE_LOSS, SLOW_NETWORK, FALSE_SUSPICIONS, DEMOTIONS,
      SYNC_FAILURES, WRITE_FAILURES, FULL_LOGS, SimFeature.REORDERING, SimFeature.SLOW_DISKS, SimFeature.ORACLE_OUTAGES,
      SimFeature.OLDER_COPIES)),
  /** Leaders stay, on a fast network in which many messages are late, so that a chain of messages may overtake a single one. */
  LATE_MESSAGES(Set.of(SimFeature.REORDERING), Set.of(CRASHES, PARTITIONS, PAUSES, MESSAGE_LOSS, SLOW_NETWORK,
      FALSE_SUSPICIONS, DEMOTIONS, LEADER_TRANSFERS, LOOP_MOVES, SYNC_FAILURES, WRITE_FAILURES, FULL_LOGS,
      SimFeature.SLOW_DISKS, SimFeature.FULL_DISKS, SimFeature.OLDER_COPIES)),
  /** One store commits jointly on a fast network, and single regions lose their messages or their leader. */
  BROKEN_JOINT_COMMITS(Set.of(SimFeature.JOINT_COMMITS, MESSAGE_LOSS, FALSE_SUSPICIONS),
      Set.of(CRASHES, PARTITIONS, PAUSES,
          STORMS, SLOW_NETWORK, DEMOTIONS, SYNC_FAILURES, WRITE_FAILURES, FULL_LOGS, SimFeature.ORACLE_OUTAGES)),
  /** Leaders are deposed with entries that their successors commit, and no connection fails. */
  DEPOSED_LEADERS(Set.of(FALSE_SUSPICIONS),
      Set.of(CRASHES, PARTITIONS, PAUSES, MESSAGE_LOSS, SYNC_FAILURES, WRITE_FAILURES, FULL_LOGS, SLOW_NETWORK));

  private final Set<SimFeature> with;
  private final Set<SimFeature> without;

  Focus(Set<SimFeature> with, Set<SimFeature> without) {
    this.with = with;
    this.without = without;
  }

  Set<SimFeature> with() { return with; }

  Set<SimFeature> without() { return without; }
}
