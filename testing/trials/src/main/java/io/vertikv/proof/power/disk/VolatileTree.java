package io.vertikv.proof.power.disk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Folders and files, with what is unsynced of them. For one thread at a time.
 *
 * <p>ext4 and XFS keep the changes of all folders in one journal. So each creation, rename and removal is atomic, a cut loses only the
 * latest ones, and the sync of a new file also stores its name. Here a sync stores no more of the journal than it must: up to the
 * creation of a file, or up to the last change of a folder. A rename does not sync the file's bytes, as in XFS.
 */
final class VolatileTree {
  private static final int ROOT_PERMISSIONS = 0x1ED;

  /** A name in a folder, and its inode before a change. Null: the name was free. */
  private record Name(Inode folder, String name, Inode earlier) {}

  private record Change(long number, FileKind kind, List<Name> names) {}

  private final Inode root = new Inode(1, Inode.FOLDER | ROOT_PERMISSIONS);
  private final Deque<Change> unsynced = new ArrayDeque<>();
  private long inodes = 1;
  private long changes;

  VolatileTree() { root.links = 1; }

  Inode root() { return root; }

  Inode create(Inode folder, String name, int mode) {
    Inode made = new Inode(++inodes, mode);
    link(made, folder, name);
    made.neededChange = changes;
    return made;
  }

  void link(Inode inode, Inode folder, String name) { record(inode, List.of(set(folder, name, inode))); }

  void remove(Inode folder, String name) {
    Name removed = set(folder, name, null);
    record(removed.earlier(), List.of(removed));
  }

  void rename(Inode folder, String name, Inode newFolder, String newName) {
    Name removed = set(folder, name, null);
    record(removed.earlier(), List.of(removed, set(newFolder, newName, removed.earlier())));
  }

  private void record(Inode subject, List<Name> names) {
    unsynced.add(new Change(++changes, subject.kind(), names));
    for (Name name : names) name.folder().neededChange = changes;
  }

  private static Name set(Inode folder, String name, Inode inode) {
    Inode earlier = inode == null ? folder.entries.remove(name) : folder.entries.put(name, inode);
    if (earlier != null) earlier.links--;
    if (inode != null) {
      inode.links++;
      inode.path = folder.path + "/" + name;
    }
    return new Name(folder, name, earlier);
  }

  void sync(Inode inode) {
    inode.contents.sync();
    inode.wasSynced = true;
    while (!unsynced.isEmpty() && unsynced.getFirst().number() <= inode.neededChange) unsynced.removeFirst();
  }

  /** Draws one of the states that the disk may have, which is synced from then on. */
  void cut(RandomGenerator random, CutLosses losses) {
    for (int lost = random.nextInt(unsynced.size() + 1); lost > 0; lost--) {
      Change change = unsynced.removeLast();
      for (Name name : change.names().reversed()) set(name.folder(), name.name(), name.earlier());
      losses.add(change.kind(), new CutLosses.Counts(0, 0, 0, 1));
    }
    unsynced.clear();
    cutContents(root, random, losses);
  }

  private static void cutContents(Inode inode, RandomGenerator random, CutLosses losses) {
    losses.add(inode.kind(), inode.contents.cut(random));
    for (Inode entry : inode.entries.values()) cutContents(entry, random, losses);
  }
}
