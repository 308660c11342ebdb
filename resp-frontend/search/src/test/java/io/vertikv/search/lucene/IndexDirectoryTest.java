package io.vertikv.search.lucene;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class IndexDirectoryTest {
  private static final byte[] RECORD = {1};

  @TempDir
  Path folder;
  private final SearchMemory memory = new IndexFixture.LimitedMemory(12 << 20);

  private long mappings() throws IOException {
    String own = folder.toRealPath().toString();
    return Files.readAllLines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.contains(own)).count();
  }

  @Test
  void changedDeadlinesLeaveNoMappingBehind() throws IOException {
    IndexFixture fixture = new IndexFixture("SCHEMA t TAG");
    try (LuceneStorage storage = new LuceneStorage(folder, memory); SearchIndex index = fixture.open(storage)) {
      // The segment is too large to be rewritten for its deadlines.
      for (int i = 0; i < 50; i++) fixture.write("HSET", "k" + i, "t", randomText(i));
      index.commit(RECORD);
      fixture.write("EXPIRE", "k0", 1000);
      index.commit(RECORD);
      long first = mappings();
      assertTrue(first > 1, "the deadlines have files of their own");
      for (int round = 1; round <= 10; round++) {
        fixture.write("EXPIRE", "k0", 1000 + round);
        index.commit(RECORD);
        assertEquals(first, mappings(), "round " + round);
      }
    }
    assertEquals(0, mappings());
  }

  private static String randomText(int seed) {
    return new Random(seed).ints(5000, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());
  }

  @Test
  @Timeout(30)
  void aSmallIndexComesDownToOneFileAfterEachCommit() throws IOException {
    IndexFixture fixture = new IndexFixture("SCHEMA t TEXT");
    try (LuceneStorage storage = new LuceneStorage(folder, memory); SearchIndex index = fixture.open(storage)) {
      for (int round = 0; round < 6; round++) {
        if (round % 2 == 0) fixture.write("HSET", "k" + round, "t", "word");
        fixture.write("EXPIRE", "k0", 1000 + round);
        index.commit(RECORD);
        while (mappings() != 1) assertFalse(Thread.interrupted(), "a merge thread should leave one file");
      }
      assertEquals(3, fixture.find(index, "word").size());
    }
  }

  @Test
  void aViewWithoutMappingsOutlivesItsFilesAndTheReuseOfTheirNames() throws IOException {
    IndexFixture fixture = new IndexFixture("SCHEMA t TEXT");
    try (LuceneStorage storage = new LuceneStorage(folder, memory, new MappingBudget(0))) {
      SearchIndex index = fixture.open(storage);
      for (int i = 0; i < 2000; i++) fixture.write("HSET", "k" + i, "t", "word" + i);
      index.commit(RECORD);
      try (SearchView view = index.view()) {
        index.close();
        fixture.indexes.clear();
        storage.discard(fixture.definition.id());
        view.verify(() -> false);
        try (SearchIndex again = fixture.open(storage)) {
          fixture.write("HSET", "other", "t", "word");
          again.commit(RECORD);
          view.verify(() -> false);
        }
      }
      storage.discard(fixture.definition.id());
      assertEquals(List.of(), files());
    }
  }

  @Test
  void aFileSystemWithoutHardLinksGetsCopies() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("disk.zip"), Map.of("create", "true"));
        IndexDirectory directory = new IndexDirectory(zip.getPath("/index"), new MappingBudget(0),
            new FileLinks(zip.getPath("/links")))) {
      Path file = Files.writeString(zip.getPath("/index/file"), "a");
      assertThrows(UnsupportedOperationException.class, () -> Files.createLink(zip.getPath("/link"), file));
      try (IndexInput input = directory.openInput("file", IOContext.DEFAULT)) {
        directory.deleteFile("file");
        Files.writeString(file, "b");
        assertEquals('a', input.readByte());
      }
      try (Stream<Path> left = Files.list(zip.getPath("/links"))) {
        assertEquals(List.of(), left.toList());
      }
    }
  }

  @Test
  void aStartRemovesTheLinksThatACrashHasLeft() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "content");
    new FileLinks(folder.resolve("links")).to(file);
    new LuceneStorage(folder, memory).close();
    assertEquals(List.of(file), files());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void indexesBeyondTheBudgetAreWrittenAndSearchedWithoutMappings() throws IOException {
    IndexFixture fixture = new IndexFixture(
        "SCHEMA t TEXT n NUMERIC v VECTOR HNSW 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2");
    try (LuceneStorage storage = new LuceneStorage(folder, memory, new MappingBudget(4))) {
      for (int id = 1; id <= 5; id++)
        fixture.indexes.add(storage.open(IndexSpec.of(id, "i", fixture.definition.words())));
      for (int round = 0; round < 4; round++) {
        for (int i = 100 * round; i < 100 * round + 100; i++)
          fixture.write("HSET", "k" + i, "t", "word" + i, "n", i, "v", new float[]{i, 1});
        fixture.write("EXPIRE", "k0", 1000 + round);
        fixture.indexes.forEach(index -> index.commit(RECORD));
        // Each of the two merge threads may exceed the budget by a file.
        assertTrue(mappings() <= 5, mappings() + " mappings");
      }
      for (SearchIndex index : fixture.indexes) {
        assertEquals(List.of("k77"), fixture.find(index, "word77 @n:[70 300]"));
        assertEquals(List.of("k250"), fixture.find(index, "*=>[KNN 1 @v $v]", "PARAMS", 2, "v", new float[]{250, 1}));
        index.close();
      }
      fixture.indexes.clear();
      try (SearchIndex again = fixture.open(storage)) {
        assertEquals(400, fixture.find(again, "*").size());
        assertTrue(mappings() > 0, "closed files give their mappings back");
      }
    }
  }
}
