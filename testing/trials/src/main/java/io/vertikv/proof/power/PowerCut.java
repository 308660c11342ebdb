package io.vertikv.proof.power;

import io.vertikv.proof.power.disk.FileKind;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One cut under load, drawn from the seed. Cuts hit all nodes and one node in turns, and aim at each kind of file in turns.
 *
 * @param nodes the indexes of those that lose power
 * @param aim after the acknowledgements, the power fails before a sync of this kind of file. Empty: it fails at once
 * @param syncs which of those syncs
 * @param startSyncs the power fails again before this sync of the next start. 0: it does not
 */
record PowerCut(List<Integer> nodes, int acknowledgements, Optional<FileKind> aim, int syncs, int startSyncs) {
  static final int NODES = 3;
  private static final List<FileKind> AIMS = List.of(FileKind.RAFT_LOG, FileKind.LUCENE, FileKind.MANIFEST,
      FileKind.ROCKSDB_LOG, FileKind.TABLES, FileKind.OTHERS);
  private static final int ACKNOWLEDGEMENTS_MIN = 100;
  private static final int ACKNOWLEDGEMENTS_MAX = 2_000;
  private static final int SYNCS_MAX = 4;
  /** A commit of an index syncs many files. */
  private static final int LUCENE_SYNCS_MAX = 16;
  private static final int START_SYNCS_MAX = 16;
  private static final int START_CUT_EVERY = 3;

  static PowerCut draw(int number, RandomGenerator random) {
    List<Integer> nodes = number % 2 == 0 ? List.of(0, 1, 2) : List.of(random.nextInt(NODES));
    // The first cut has no aim, since a node that has just synced its log could make up for the others even under sync = never.
    Optional<FileKind> aim = AIMS.stream().skip(Math.floorMod(number - 1, AIMS.size() + 1)).findFirst();
    int syncs = 1 + random.nextInt(aim.equals(Optional.of(FileKind.LUCENE)) ? LUCENE_SYNCS_MAX : SYNCS_MAX);
    int startSyncs = number % START_CUT_EVERY == 1 ? 1 + random.nextInt(START_SYNCS_MAX * nodes.size()) : 0;
    return new PowerCut(nodes, random.nextInt(ACKNOWLEDGEMENTS_MIN, ACKNOWLEDGEMENTS_MAX), aim, syncs, startSyncs);
  }

  String whom() { return nodes.size() == NODES ? "all nodes" : "node " + (nodes.getFirst() + 1); }
}
