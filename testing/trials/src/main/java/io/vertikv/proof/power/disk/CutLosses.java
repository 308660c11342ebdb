package io.vertikv.proof.power.disk;

import java.util.EnumMap;
import java.util.Map;

/** Sums up what power cuts have done to unsynced writes, by kind of file. For one thread. */
public final class CutLosses {
  /**
   * The sums for one kind of file.
   *
   * @param droppedSectors unsynced sectors whose newest bytes are gone
   * @param keptSectors unsynced sectors that have reached the disk
   * @param holes files that have kept an unsynced sector behind a dropped one
   * @param folderChanges creations, renames and removals that were undone
   */
  public record Counts(long droppedSectors, long keptSectors, long holes, long folderChanges) {
    static final Counts NONE = new Counts(0, 0, 0, 0);

    Counts plus(Counts other) {
      return new Counts(droppedSectors + other.droppedSectors, keptSectors + other.keptSectors, holes + other.holes,
          folderChanges + other.folderChanges);
    }
  }

  private final Map<FileKind, Counts> counts = new EnumMap<>(FileKind.class);

  void add(FileKind kind, Counts more) { counts.merge(kind, more, Counts::plus); }

  public void addAll(CutLosses more) { more.counts.forEach(this::add); }

  public Counts of(FileKind kind) { return counts.getOrDefault(kind, Counts.NONE); }

  public Counts total() { return counts.values().stream().reduce(Counts.NONE, Counts::plus); }
}
