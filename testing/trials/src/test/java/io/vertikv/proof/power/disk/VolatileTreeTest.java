package io.vertikv.proof.power.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Exactly which states a cut can leave. A file is shown with a letter for each sector, and a dot for a sector of zeros. */
class VolatileTreeTest {
  private static final int SECTOR = FileSectors.SECTOR_BYTES;

  private static Set<String> statesAfter(Consumer<VolatileTree> work) {
    Set<String> states = new TreeSet<>();
    SplittableRandom random = new SplittableRandom(1);
    for (int cut = 0; cut < 2_000; cut++) {
      VolatileTree tree = new VolatileTree();
      work.accept(tree);
      tree.cut(random, new CutLosses());
      String state = shown(tree.root());
      tree.cut(random, new CutLosses());
      assertEquals(state, shown(tree.root()), "what a cut leaves is synced");
      states.add(state);
    }
    return states;
  }

  private static String shown(Inode inode) {
    if (inode.isFolder()) {
      return inode.entries.entrySet().stream().map(entry -> entry.getKey() + "=" + shown(entry.getValue()))
          .collect(Collectors.joining(" "));
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) inode.contents.size());
    inode.contents.read(0, bytes);
    return new String(bytes.array(), US_ASCII).replace('\0', '.').replaceAll("(.)\\1{511}", "$1");
  }

  private static Inode file(VolatileTree tree, String name, String sectors) {
    Inode file = tree.create(tree.root(), name, Inode.FILE);
    write(file, 0, sectors);
    return file;
  }

  private static Inode synced(VolatileTree tree, String name, String sectors) {
    Inode file = file(tree, name, sectors);
    tree.sync(file);
    return file;
  }

  private static void write(Inode file, long sector, String sectors) {
    file.contents.write(sector * SECTOR,
        ByteBuffer.wrap(sectors.replaceAll("\\p{ASCII}", "$0".repeat(SECTOR)).getBytes(US_ASCII)));
  }

  @Test
  void aSyncedFileKeepsItsBytesAndItsName() {
    assertEquals(Set.of("f=ab"), statesAfter(tree -> synced(tree, "f", "ab")));
  }

  @Test
  void anAppendKeepsAnySubsetOfItsSectorsOrTheOldSize() {
    assertEquals(Set.of("f=a", "f=a..", "f=ab.", "f=a.c", "f=abc"),
        statesAfter(tree -> write(synced(tree, "f", "a"), 1, "bc")));
  }

  @Test
  void anOverwrittenSectorHasAnyOfItsContents() {
    assertEquals(Set.of("f=ax", "f=bx", "f=cx"), statesAfter(tree -> {
      Inode file = synced(tree, "f", "ax");
      write(file, 0, "b");
      write(file, 0, "c");
    }));
  }

  @Test
  void bytesAfterATruncationDoNotMixWithTheOldOnes() {
    assertEquals(Set.of("f=ab", "f=a", "f=a.", "f=ac"), statesAfter(tree -> {
      Inode file = synced(tree, "f", "ab");
      file.contents.resize(SECTOR);
      write(file, 1, "c");
    }));
  }

  @Test
  void folderChangesAreLostFromTheLastOneBackwards() {
    assertEquals(Set.of("f=a g=b", "g=a", "g=a h=a", "h=a"), statesAfter(tree -> {
      Inode file = synced(tree, "f", "a");
      synced(tree, "g", "b");
      tree.rename(tree.root(), "f", tree.root(), "g");
      tree.link(file, tree.root(), "h");
      tree.remove(tree.root(), "g");
    }));
  }

  @Test
  void theSyncOfAFolderKeepsARenameButNotTheBytes() {
    assertEquals(Set.of("f=", "f=.", "f=b"), statesAfter(tree -> {
      synced(tree, "f", "a");
      file(tree, "new", "b");
      tree.rename(tree.root(), "new", tree.root(), "f");
      tree.sync(tree.root());
    }));
  }

  @Test
  void theCountsAreThoseOfTheStateThatIsLeft() {
    SplittableRandom random = new SplittableRandom(1);
    for (int cut = 0; cut < 100; cut++) {
      VolatileTree tree = new VolatileTree();
      Inode file = synced(tree, "f", "a");
      write(file, 1, "bc");
      CutLosses losses = new CutLosses();
      tree.cut(random, losses);
      long kept = shown(file).replace(".", "").length() - 1L;
      assertEquals(new CutLosses.Counts(2 - kept, kept, shown(file).equals("a.c") ? 1 : 0, 0),
          losses.of(FileKind.OTHERS));
    }
  }

  @Test
  void filesAreCountedByTheirPlaceInADataFolder() {
    assertEquals(List.of(FileKind.values()),
        Stream.of("/log/0000000000000001.log", "/engine/000004.log", "/engine/000009.sst",
            "/engine/MANIFEST-000005", "/search/1/segments_2", "/engine/LOG").map(FileKind::of).toList());
  }
}
