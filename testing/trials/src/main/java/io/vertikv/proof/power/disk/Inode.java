package io.vertikv.proof.power.disk;

import java.util.SortedMap;
import java.util.TreeMap;

/** A file or a folder of a {@link VolatileTree}, which changes its fields. */
final class Inode {
  static final int FOLDER = 0x4000;
  static final int FILE = 0x8000;
  static final int PERMISSIONS = 0xFFF;

  final long number;
  /** Stands for all three of its times, since no node depends on a time of change. */
  final long madeSeconds = System.currentTimeMillis() / 1000;
  /** Empty for a folder. */
  final FileSectors contents = new FileSectors();
  /** Empty for a file. */
  final SortedMap<String, Inode> entries = new TreeMap<>();
  int mode;
  int links;
  /** The name that it got last. */
  String path = "";
  /** A sync stores the tree's folder changes up to this one. */
  long neededChange;
  boolean wasSynced;

  Inode(long number, int mode) {
    this.number = number;
    this.mode = mode;
  }

  boolean isFolder() { return (mode & FOLDER) != 0; }

  FileKind kind() { return FileKind.of(path); }
}
