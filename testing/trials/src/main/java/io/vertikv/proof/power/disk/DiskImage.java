package io.vertikv.proof.power.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The files of a {@link VolatileTree} at one moment. Sectors are shared with the tree, so an image is cheap. Immutable. */
public final class DiskImage {
  private final List<Path> folders = new ArrayList<>();
  private final Map<Path, FileSectors> files = new HashMap<>();

  DiskImage(Inode root) { add(Path.of(""), root); }

  private void add(Path path, Inode inode) {
    if (inode.isFolder()) folders.add(path);
    else files.put(path, inode.contents.copy());
    inode.entries.forEach((name, entry) -> add(path.resolve(name), entry));
  }

  /** Creates this folder on a real disk, with all files. */
  public void saveAs(Path root) throws IOException {
    for (Path folder : folders) Files.createDirectories(root.resolve(folder));
    for (Map.Entry<Path, FileSectors> file : files.entrySet()) file.getValue().saveAs(root.resolve(file.getKey()));
  }
}
