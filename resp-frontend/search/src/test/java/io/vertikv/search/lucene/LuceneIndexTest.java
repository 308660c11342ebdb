package io.vertikv.search.lucene;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.IndexStorage;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.vector.FirstFormatWriter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LuceneIndexTest {
  private static final byte[] RECORD = {1, 2, -1};

  @TempDir
  Path folder;
  private final IndexFixture.LimitedMemory memory = new IndexFixture.LimitedMemory(12 << 20);
  private final IndexFixture fixture = new IndexFixture("SCHEMA t TEXT g TAG n NUMERIC");
  private LuceneStorage storage;

  @BeforeEach
  void makeStorage() { storage = new LuceneStorage(folder.resolve("search"), memory); }

  @AfterEach
  void closeAll() {
    fixture.indexes.forEach(SearchIndex::close);
    storage.close();
  }

  private SearchIndex reopened() {
    fixture.indexes.removeLast().close();
    return fixture.open(storage);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @Test
  void aStorageWithoutIndexesLoadsNoLuceneAndMakesNoFolder() throws ReflectiveOperationException, IOException {
    List<String> asked = new ArrayList<>();
    ClassLoader hiding = new ClassLoader(getClass().getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        asked.add(name);
        if (name.startsWith("io.vertikv.search.lucene.")) throw new ClassNotFoundException(name);
        return super.loadClass(name, resolve);
      }
    };
    URL[] classes = {LuceneStorage.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader loader = new URLClassLoader(classes, hiding)) {
      Class<?> fresh = loader.loadClass(LuceneStorage.class.getName());
      IndexStorage idle = (IndexStorage) fresh.getConstructor(Path.class, SearchMemory.class)
          .newInstance(folder.resolve("idle"), memory);
      assertEquals(List.of(), idle.ids());
      idle.discard(7);
      fresh.getMethod("close").invoke(idle);
    }
    assertTrue(asked.contains(WriterBuffers.class.getName()));
    assertEquals(List.of(), asked.stream().filter(name -> name.startsWith("org.apache.lucene")).toList());
    assertFalse(Files.exists(folder.resolve("idle")));
  }

  @Test
  void onlyWhatWasCommittedSurvives() {
    SearchIndex index = fixture.open(storage);
    assertNull(index.committedRecord());
    fixture.write("HSET", "a", "t", "kept");
    index.commit(RECORD);
    fixture.write("HSET", "b", "t", "lost");
    try (SearchView before = index.view()) {
      SearchIndex again = reopened();
      assertArrayEquals(RECORD, again.committedRecord());
      assertEquals(List.of("a"), fixture.find(again, "*"));
      assertEquals(List.of("a", "b"), fixture.find(before, "*"));
    }
    assertEquals(List.of(1L), storage.ids());
    fixture.indexes.removeLast().close();
    storage.discard(1);
    assertEquals(List.of(), storage.ids());
    assertEquals(0, memory.taken());
  }

  @Test
  void aQueryAfterEachOfAHundredWritesCausesNoRefresh() throws IOException {
    SearchIndex index = fixture.open(storage);
    for (int i = 0; i < 100; i++) fixture.write("HSET", "k" + i, "t", "old");
    index.commit(RECORD);
    List<Path> committed = files();
    for (int i = 1; i <= 100; i++) {
      fixture.write("HSET", "k" + (i - 1), "t", "new");
      assertEquals(List.of(i, 100 - i), List.of(fixture.find(index, "new").size(), fixture.find(index, "old").size()));
    }
    assertEquals(committed, files());
  }

  @Test
  void writesThatChangeNoIndexedValueAddNoDocument() throws IOException {
    SearchIndex index = fixture.open(storage);
    for (int i = 0; i < 1500; i++) fixture.write("HSET", "k" + i, "t", "same");
    index.commit(RECORD);
    List<Path> committed = files();
    for (int i = 0; i < 1500; i++) {
      fixture.write("HSET", "k" + i, "t", "same", "other", i);
      fixture.write("SET", "string" + i, "x");
      if (i < 1000) fixture.write("PEXPIRE", "k" + i, 10);
    }
    index.view().close();
    assertEquals(committed, files());
    for (int i = 1000; i < 1499; i++) fixture.write("PEXPIRE", "k" + i, 10);
    fixture.rows.advance(11);
    try (SearchView view = index.view()) {
      assertEquals(List.of("k1499"), fixture.find(view, "same"));
      assertEquals(1500, view.figures(fixture.scope(view, IndexFixture.DATABASE)).records());
    }
    assertEquals(1, files().stream().filter(file -> file.toString().endsWith(".si")).count());
  }

  @Test
  void aChangedOrMissingFileIsDamage() throws IOException {
    SearchIndex index = fixture.open(storage);
    for (int i = 0; i < 50; i++) fixture.write("HSET", "k" + i, "t", "word" + i);
    index.commit(RECORD);
    fixture.indexes.removeLast().close();
    for (Path file : files()) {
      byte[] right = Files.readAllBytes(file);
      for (int eighth = 0; eighth < 8; eighth++) {
        byte[] wrong = right.clone();
        wrong[right.length * eighth / 8] ^= 0x55;
        Files.write(file, wrong);
        assertThrows(DamagedIndex.class, () -> fixture.open(storage), file + ", eighth " + eighth);
      }
      Files.write(file, Arrays.copyOf(right, right.length / 2));
      assertThrows(DamagedIndex.class, () -> fixture.open(storage), file + " is cut");
      Files.delete(file);
      if (!file.getFileName().toString().startsWith("segments"))
        assertThrows(DamagedIndex.class, () -> fixture.open(storage), file + " is missing");
      Files.write(file, right);
    }
    assertEquals(List.of("k7"), fixture.find(fixture.open(storage), "word7"));
  }

  @Test
  void filesOfAnotherLayoutAreNoDamageAndOpenAsAnEmptyIndex() throws IOException {
    SearchIndex index = fixture.open(storage);
    fixture.write("HSET", "old", "t", "word");
    index.commit(RECORD);
    fixture.indexes.removeLast().close();
    try (Directory directory = FSDirectory.open(files().getFirst().getParent());
        IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(null))) {
      writer.setLiveCommitData(Map.of("layout", "1", "record", "AQL/").entrySet());
    }

    index = fixture.open(storage);
    assertNull(index.committedRecord());
    assertEquals(List.of(), files().stream().filter(file -> file.toString().endsWith(".si")).toList());
    fixture.write("HSET", "new", "t", "word");
    index.commit(RECORD);
    index = reopened();
    assertArrayEquals(RECORD, index.committedRecord());
    assertEquals(List.of("new"), fixture.find(index, "word"));
  }

  /** The indexes of release 1.1.0 have such graphs. */
  @Test
  void graphsOfAnotherLayoutNeedNoReader() throws IOException {
    IndexFixture vectors = new IndexFixture("SCHEMA v VECTOR HNSW 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2");
    try (SearchIndex index = vectors.open(storage)) {
      vectors.write("HSET", "old", "v", new float[]{1, 2});
      index.commit(RECORD);
    }
    Path own = files().getFirst().getParent();
    FirstFormatWriter.convertToUnknown(own);
    assertThrows(DamagedIndex.class, () -> vectors.open(storage));
    try (Directory directory = FSDirectory.open(own);
        IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(null))) {
      writer.setLiveCommitData(Map.of("layout", "1", "record", "AQL/").entrySet());
    }
    try (SearchIndex index = vectors.open(storage)) {
      assertNull(index.committedRecord());
    }
  }

  @Test
  void aMergeAsksForOneMoreCommit() throws IOException {
    SearchIndex index = fixture.open(storage);
    for (int i = 0; i < 2; i++) {
      assertFalse(index.hasMergedSinceCommit());
      fixture.write("HSET", "k" + i, "t", "word");
      index.commit(RECORD);
    }
    // The merge runs on another thread.
    assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
      while (!index.hasMergedSinceCommit()) assertEquals(2, fixture.find(index, "word").size());
    });
    index.commit(RECORD);
    assertFalse(index.hasMergedSinceCommit());
    assertEquals(1, files().stream().filter(file -> file.toString().endsWith(".si")).count());
  }

  @Test
  void anExpiredFieldDoesNotMakeAllLaterQueriesLookForMore() {
    SearchIndex index = fixture.open(storage);
    for (int i = 1; i <= 2; i++) {
      fixture.write("HSET", "k" + i, "t", "word", "g", "tag");
      fixture.write("HPEXPIRE", "k" + i, 10 * i, "FIELDS", 1, "t");
    }
    index.commit(RECORD);
    long lastMillis = fixture.rows.expiryMillis() + 20;
    fixture.rows.advance(11);
    for (int query = 0; query < 2; query++) {
      try (SearchView view = index.view()) {
        view.withExpiredFields(fixture.rows.expiryMillis(), key -> index.update(key, fixture.rows));
      }
    }
    try (SearchView view = index.view()) {
      assertEquals(List.of("k2"), fixture.find(view, "word"));
      assertEquals(lastMillis, view.fieldDeadlineMillis());
    }
  }

  @Test
  void aCancelledVerificationReadsNoFurtherSegment() throws IOException {
    SearchIndex index = fixture.open(storage);
    fixture.write("HSET", "k", "t", "word");
    index.commit(RECORD);
    Path file = files().stream().filter(each -> each.toString().endsWith(".cfs")).findFirst().orElseThrow();
    Files.write(file, new byte[(int) Files.size(file)], StandardOpenOption.WRITE);
    try (SearchView view = index.view()) {
      view.verify(() -> true);
      assertThrows(DamagedIndex.class, () -> view.verify(() -> false));
    }
  }

  @Test
  void aCostlyPatternOverFewTermsMeetsTheTimeLimit() {
    SearchIndex index = fixture.open(storage);
    fixture.write("HSET", "k", "t", "a".repeat(900), "g", "a".repeat(900));
    String pattern = "w'*" + "a".repeat(500) + "b'";
    for (int inFiles = 0; inFiles < 2; inFiles++, index.commit(RECORD)) {
      for (String text : List.of(pattern, "@g:{" + pattern + "}")) {
        try (SearchView view = index.view()) {
          QueryScope late = new QueryScope(view, 0, fixture.rows, IndexFixture.DATABASE, true, 1,
              new QueryBudget(memory, () -> 1, 0, () -> false));
          assertEquals(QueryBudget.TIMED_OUT,
              assertThrows(CommandError.class, () -> view.search(late, fixture.query(text), _ -> {})));
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void manyIndexesShareAThirdOfTheMemory() {
    for (int id = 1; id <= 12; id++)
      fixture.indexes.add(storage.open(IndexFixture.definition(id, "SCHEMA t TEXT g TAG n NUMERIC")));
    for (int i = 0; i < 300; i++) fixture.write("HSET", "k" + i, "g", i + "x".repeat(2000), "t", "word");
    assertTrue(memory.mostTaken() > memory.bytesMax() / 4 && memory.mostTaken() <= memory.bytesMax() / 3,
        memory.mostTaken() + " bytes");
    for (SearchIndex index : fixture.indexes) assertEquals(300, fixture.find(index, "word").size());
    fixture.indexes.forEach(index -> index.commit(RECORD));
    assertEquals(0, memory.taken());
  }

  @Test
  void aPatternMayFitAnyNumberOfWordsExceptInAPhrase() {
    SearchIndex index = fixture.open(storage);
    for (int i = 0; i < 1100; i++) fixture.write("HSET", "k" + i, "t", "first word" + i);
    assertEquals(1100, fixture.find(index, "first word*").size());
    assertEquals("ERR with SLOP or INORDER, a pattern may fit at most 1024 words",
        assertThrows(CommandError.class, () -> fixture.find(index, "first word*", "SLOP", 0)).text());
  }

  @Test
  void aWordOverLucenesLimitHidesNothing() {
    SearchIndex index = fixture.open(storage);
    String text = "東京の天気".repeat(2_600);
    fixture.write("HSET", "fits", "t", "x".repeat(32_766));
    fixture.write("HSET", "long", "t", "x".repeat(32_767));
    fixture.write("HSET", "rain", "t", "weather " + text + "雨");
    fixture.write("HSET", "snow", "t", text + "雪 weather");
    index.commit(RECORD);
    try (SearchView view = index.view()) {
      assertEquals(List.of("fits", "long", "rain", "snow"), fixture.find(view, "-other"));
      assertEquals(List.of("rain", "snow"), fixture.find(view, "weather"));
      assertEquals(List.of("rain", "snow"), fixture.find(view, "東京*"));
      assertEquals(List.of("snow"), fixture.find(view, text + "雪"));
      assertEquals(List.of("long"), fixture.find(view, "X".repeat(32_767)));
    }
  }

  @Test
  void aFailureOfAKeyIsCounted() {
    SearchIndex index = fixture.open(storage);
    fixture.write("HSET", "fits", "n", "1");
    fixture.write("HSET", "fails", "n", "one");
    index.commit(RECORD);
    try (SearchView view = index.view()) {
      assertEquals(List.of("fits"), fixture.find(view, "-other"));
      SearchView.Figures figures = view.figures(fixture.scope(view, IndexFixture.DATABASE));
      assertEquals("1 1 fails Invalid numeric value: 'one'", figures.documents() + " " + figures.failures()
          + " " + new String(figures.lastErrorKey(), StandardCharsets.UTF_8) + " " + figures.lastError());
    }
  }
}
