package io.vertikv.proof.power;

import io.vertikv.proof.power.disk.DiskWork;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One cut under load, drawn from the seed. Cuts hit all nodes and one node in turns, and aim at each kind of work in turns.
 *
 * @param nodes the indexes of those that lose power
 * @param aim after the acknowledgements, the power fails before a sync of this work. Empty: it fails at once
 * @param syncs which of those syncs
 * @param startSyncs the power fails again before this sync of the next start. 0: it does not
 */
record PowerCut(List<Integer> nodes, int acknowledgements, Optional<DiskWork> aim, int syncs, int startSyncs) {
  static final int NODES = 3;
  /** With the cut that has no aim these are eleven, so each meets one node and all, with and without a cut of the start. */
  private static final List<DiskWork> AIMS = List.of(DiskWork.LOG_APPEND, DiskWork.INDEX_COMMIT, DiskWork.MANIFEST,
      DiskWork.ROCKSDB_LOG, DiskWork.FLUSH, DiskWork.COMPACTION, DiskWork.LOG_ROLL, DiskWork.OTHERS,
      DiskWork.LOG_APPEND, DiskWork.INDEX_COMMIT);
  private static final Set<DiskWork> AFTER_MANY_BYTES = Set.of(DiskWork.LOG_ROLL, DiskWork.FLUSH, DiskWork.COMPACTION,
      DiskWork.MANIFEST, DiskWork.OTHERS);
  private static final int ACKNOWLEDGEMENTS_MIN = 100;
  private static final int ACKNOWLEDGEMENTS_MAX = 600;
  private static final int START_SYNCS_MAX = 16;
  private static final int START_CUT_EVERY = 3;

  static PowerCut draw(int number, RandomGenerator random) {
    List<Integer> nodes = number % 2 == 0 ? List.of(0, 1, 2) : List.of(random.nextInt(NODES));
    // The first cut has no aim, since a node that has just synced its log could make up for the others even under sync = never.
    Optional<DiskWork> aim = AIMS.stream().skip(Math.floorMod(number - 1, AIMS.size() + 1)).findFirst();
    int syncs = 1 + random.nextInt(aim.map(PowerCut::syncsMax).orElse(1));
    int startSyncs = number % START_CUT_EVERY == 1 ? 1 + random.nextInt(START_SYNCS_MAX * nodes.size()) : 0;
    return new PowerCut(nodes, random.nextInt(ACKNOWLEDGEMENTS_MIN, ACKNOWLEDGEMENTS_MAX), aim, syncs, startSyncs);
  }

  /** About the syncs of one such piece of work. A later sync would be of the same kind, after a longer wait. */
  private static int syncsMax(DiskWork work) {
    return switch (work) {
      case INDEX_COMMIT -> 16;
      case LOG_APPEND, FLUSH, OTHERS -> 4;
      case LOG_ROLL, ROCKSDB_LOG, COMPACTION, MANIFEST -> 2;
    };
  }

  /** Whether the work that this cut aims at comes only after megabytes of writes. */
  boolean needsBulk() {
    return aim.filter(AFTER_MANY_BYTES::contains).isPresent();
  }

  String whom() { return nodes.size() == NODES ? "all nodes" : "node " + (nodes.getFirst() + 1); }
}
