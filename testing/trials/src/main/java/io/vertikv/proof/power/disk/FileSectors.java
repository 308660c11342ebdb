package io.vertikv.proof.power.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The bytes of a file, and the states that it may have on the disk. Each sector is stored whole, with any contents that it has had since
 * the last sync, whatever becomes of the others. The size is any that the file has had since then. A truncation is stored before the
 * writes that follow it, because those go to new blocks.
 */
final class FileSectors {
  static final int SECTOR_BYTES = 512;
  private static final int PAGE_SECTORS = 8;
  private static final byte[] ZEROS = new byte[SECTOR_BYTES];

  /** A sector's array is never changed, so states share it. Sectors beyond the list are zeros. */
  private List<byte[]> sectors = new ArrayList<>();
  private long size;
  /** The earlier contents of each unsynced sector, from the synced one on. */
  private SortedMap<Integer, List<byte[]>> earlierSectors = new TreeMap<>();
  private List<Long> earlierSizes = new ArrayList<>();
  /** Null unless a truncation is unsynced. */
  private FileSectors beforeTruncation;

  long size() { return size; }

  /** Copies as many bytes as the file has, and the buffer takes. */
  void read(long offset, ByteBuffer into) {
    for (long at = offset; at < size && into.hasRemaining();) {
      int within = (int) (at % SECTOR_BYTES);
      int bytes = (int) Math.min(Math.min(SECTOR_BYTES - within, into.remaining()), size - at);
      into.put(sector(indexOf(at)), within, bytes);
      at += bytes;
    }
  }

  /** The present bytes, as a synced file. */
  FileSectors copy() {
    FileSectors copy = new FileSectors();
    copy.sectors = new ArrayList<>(sectors);
    copy.size = size;
    return copy;
  }

  /** Writes no sectors of zeros, since a node reserves far more than it fills. */
  void saveAs(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      for (int index = 0; index < sectors.size(); index++) {
        if (Arrays.equals(sector(index), ZEROS)) continue;
        file.seek((long) index * SECTOR_BYTES);
        file.write(sector(index));
      }
      file.setLength(size);
    }
  }

  void write(long offset, ByteBuffer from) {
    long at = offset;
    while (from.hasRemaining()) {
      int index = indexOf(at);
      int within = (int) (at % SECTOR_BYTES);
      int bytes = Math.min(SECTOR_BYTES - within, from.remaining());
      byte[] changed = sector(index).clone();
      from.get(changed, within, bytes);
      if (!Arrays.equals(changed, sector(index))) {
        earlierSectors.computeIfAbsent(index, _ -> new ArrayList<>(1)).add(sector(index));
        set(index, changed);
      }
      at += bytes;
    }
    growTo(at);
  }

  void growTo(long bytes) {
    if (bytes <= size) return;
    earlierSizes.add(size);
    size = bytes;
  }

  void resize(long bytes) {
    if (bytes >= size) {
      growTo(bytes);
      return;
    }
    FileSectors before = new FileSectors();
    before.take(this);
    before.sectors = new ArrayList<>(sectors);
    beforeTruncation = before;
    earlierSizes = new ArrayList<>();
    earlierSectors = new TreeMap<>(earlierSectors.headMap(indexOf(bytes + SECTOR_BYTES - 1)));
    earlierSectors.replaceAll((_, contents) -> new ArrayList<>(contents));
    endAt(bytes);
    earlierSectors.computeIfPresent(indexOf(bytes),
        (_, contents) -> new ArrayList<>(contents.stream().map(each -> zeroedFrom(each, bytes)).toList()));
  }

  void sync() {
    earlierSectors.clear();
    earlierSizes.clear();
    beforeTruncation = null;
  }

  /** Draws one of the states that the disk may have, which is synced from then on. */
  CutLosses.Counts cut(RandomGenerator random) {
    SortedMap<Integer, byte[]> newest = new TreeMap<>();
    for (int index : earlierSectors.keySet()) newest.put(index, sector(index));
    while (beforeTruncation != null && random.nextBoolean()) take(beforeTruncation);
    dropSectors(random);
    // The new size is drawn most often, since only that shows the holes.
    endAt(earlierSizes.isEmpty() || random.nextBoolean() ? size : oldestOrAny(earlierSizes, random));
    sync();
    return compareWith(newest);
  }

  /** A file keeps nothing, about half or most of its unsynced bytes, in whole pages or in single sectors. */
  private void dropSectors(RandomGenerator random) {
    int oneDroppedIn = List.of(1, 2, 2, 8).get(random.nextInt(4));
    int unitSectors = random.nextBoolean() ? 1 : PAGE_SECTORS;
    int unit = -1;
    boolean dropped = false;
    for (Map.Entry<Integer, List<byte[]>> sector : earlierSectors.entrySet()) {
      if (sector.getKey() / unitSectors != unit) dropped = random.nextInt(oneDroppedIn) == 0;
      unit = sector.getKey() / unitSectors;
      if (dropped) set(sector.getKey(), oldestOrAny(sector.getValue(), random));
    }
  }

  private static <T> T oldestOrAny(List<T> states, RandomGenerator random) {
    return states.get(random.nextBoolean() ? 0 : random.nextInt(states.size()));
  }

  private CutLosses.Counts compareWith(SortedMap<Integer, byte[]> newest) {
    long dropped = 0;
    boolean hole = false;
    for (Map.Entry<Integer, byte[]> sector : newest.entrySet()) {
      if (!Arrays.equals(sector.getValue(), sector(sector.getKey()))) dropped++;
      else hole |= dropped > 0;
    }
    return new CutLosses.Counts(dropped, newest.size() - dropped, hole ? 1 : 0, 0);
  }

  private void take(FileSectors other) {
    sectors = other.sectors;
    size = other.size;
    earlierSectors = other.earlierSectors;
    earlierSizes = other.earlierSizes;
    beforeTruncation = other.beforeTruncation;
  }

  /** Bytes beyond the size must be zeros, for when the file grows again. */
  private void endAt(long bytes) {
    size = bytes;
    int last = indexOf(bytes);
    if (last >= sectors.size()) return;
    sectors.subList(last + 1, sectors.size()).clear();
    set(last, zeroedFrom(sector(last), bytes));
  }

  private static byte[] zeroedFrom(byte[] sector, long offset) {
    return Arrays.copyOf(Arrays.copyOf(sector, (int) (offset % SECTOR_BYTES)), SECTOR_BYTES);
  }

  private byte[] sector(int index) { return index < sectors.size() ? sectors.get(index) : ZEROS; }

  private void set(int index, byte[] contents) {
    while (sectors.size() <= index) sectors.add(ZEROS);
    sectors.set(index, contents);
  }

  private static int indexOf(long offset) { return Math.toIntExact(offset / SECTOR_BYTES); }
}
