package io.vertikv.proof.power;

import io.vertikv.proof.power.disk.CutLosses;
import io.vertikv.proof.power.disk.DiskWork;
import io.vertikv.proof.power.disk.FileKind;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Counts what the cuts have met, so that a run whose cuts met too little does not pass. */
final class CutTally {
  /** From so many cuts on, each kind of file must have lost sectors, and each kind of work must have been cut. */
  private static final int CUTS_FOR_ALL_KINDS = 50;

  private final CutLosses losses = new CutLosses();
  private final Map<DiskWork, Integer> aimed = new EnumMap<>(DiskWork.class);
  private final Map<DiskWork, Integer> met = new EnumMap<>(DiskWork.class);
  private int cuts;
  private int cutsOfAll;
  private int startCuts;
  private int cutsWithUnsynced;
  private int cutsWithUnknown;
  private long acknowledged;

  int cuts() { return cuts; }

  /**
   * Adds a cut under load.
   *
   * @param interrupted the work whose sync never returned. Empty: the power failed at another moment
   */
  void addCut(PowerCut cut, Optional<DiskWork> interrupted, CutLosses lost) {
    cuts++;
    if (cut.nodes().size() == PowerCut.NODES) cutsOfAll++;
    cut.aim().ifPresent(work -> aimed.merge(work, 1, Integer::sum));
    interrupted.ifPresent(work -> met.merge(work, 1, Integer::sum));
    if (dataKinds().stream().map(lost::of).anyMatch(each -> each.droppedSectors() + each.keptSectors() > 0))
      cutsWithUnsynced++;
    losses.addAll(lost);
  }

  void addStartCut(CutLosses lost) {
    startCuts++;
    losses.addAll(lost);
  }

  void addWrites(int acknowledgedBefore, int unknown) {
    acknowledged += acknowledgedBefore;
    if (unknown > 0) cutsWithUnknown++;
  }

  void print(PrintWriter out) {
    out.printf(Locale.ROOT, "%-26s %10s %8s%n", "cuts during", "aimed at", "met");
    for (DiskWork work : DiskWork.values())
      out.printf(Locale.ROOT, "%-26s %10d %8d%n", work.title(), aimed.getOrDefault(work, 0), met.getOrDefault(work, 0));
    out.printf(Locale.ROOT, "%-14s %16s %13s %17s %22s%n", "unsynced", "sectors dropped", "sectors kept",
        "files with holes", "folder changes undone");
    for (FileKind kind : FileKind.values()) {
      CutLosses.Counts counts = losses.of(kind);
      out.printf(Locale.ROOT, "%-14s %,16d %,13d %,17d %,22d%n", kind.title(), counts.droppedSectors(),
          counts.keptSectors(), counts.holes(), counts.folderChanges());
    }
    out.printf(Locale.ROOT,
        "of %d cuts, %d met clients' writes in flight, and %d unsynced sectors outside \"others\"%n",
        cuts, cutsWithUnknown, cutsWithUnsynced);
  }

  String summary() {
    return String.format(Locale.ROOT,
        "%d cuts under load, %d of them of all nodes, %d more during a start; %,d writes acknowledged", cuts, cutsOfAll,
        startCuts, acknowledged);
  }

  /** Empty if the cuts have met enough. */
  List<String> shortcomings() {
    List<String> found = new ArrayList<>();
    List<String> spared = dataKinds().stream().filter(kind -> losses.of(kind).droppedSectors() == 0)
        .map(FileKind::title).toList();
    if (spared.size() == dataKinds().size() || (cuts >= CUTS_FOR_ALL_KINDS && !spared.isEmpty()))
      found.add("the cuts show too little, since they dropped nothing of " + spared);
    List<String> missed = EnumSet.allOf(DiskWork.class).stream().filter(work -> !met.containsKey(work))
        .map(DiskWork::title).toList();
    if (cuts >= CUTS_FOR_ALL_KINDS && !missed.isEmpty())
      found.add("the cuts show too little, since none met " + missed);
    return found;
  }

  /** RocksDB's text log is never synced, so the losses of "others" show nothing. */
  private static EnumSet<FileKind> dataKinds() {
    return EnumSet.complementOf(EnumSet.of(FileKind.OTHERS));
  }
}
