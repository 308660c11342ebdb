package io.vertikv.search.lucene;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.IndexStorage;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.naive.NaiveStorage;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lucene's index answers generated queries like the one that tests every document. For a longer run, set {@code -Dsearch.seeds}. */
class NaiveAgreementTest {
  private static final int SEEDS = Integer.getInteger("search.seeds", 2);
  private static final int ROUNDS = 25;
  private static final int QUERIES_PER_ROUND = 20;
  private static final List<String> SCORERS = List.of("BM25STD", "BM25STD", "BM25", "TFIDF", "DISMAX", "DOCSCORE");

  @TempDir
  Path folder;

  @Test
  @Tag("slow")
  void bothAgreeAfterWritesExpiryDeletedRangesAndRestarts() {
    for (int seed = 0; seed < SEEDS; seed++) {
      IndexFixture.LimitedMemory memory = new IndexFixture.LimitedMemory(64 << 20);
      try (LuceneStorage storage = new LuceneStorage(folder.resolve("seed" + seed), memory)) {
        new Run(seed, storage).run();
      }
    }
  }

  @Test
  void scoresAreTheSameInFilesAndInTheHeap() {
    GeneratedSearches searches = new GeneratedSearches(0);
    IndexFixture fixture = new IndexFixture(searches.definition());
    try (LuceneStorage storage = new LuceneStorage(folder, new IndexFixture.LimitedMemory(64 << 20));
        SearchIndex lucene = fixture.open(storage);
        SearchIndex naive = fixture.open(new NaiveStorage())) {
      for (int i = 0; i < 60; i++) {
        fixture.write("HSET", "k" + i, "t", "running cats ".repeat(i % 5) + "dog", "u", i % 3 == 0 ? "run" : "cat dog");
        if (i % 4 == 3) fixture.write("HSET", "k" + i / 2, "t", "runs");
        if (i % 9 == 8) fixture.write("DEL", "k" + i / 3);
        if (i % 25 == 20) lucene.commit(new byte[0]);
      }
      try (SearchView expected = naive.view(); SearchView actual = lucene.view()) {
        for (String scorer : List.of("BM25STD", "BM25STD.TANH", "BM25", "TFIDF", "TFIDF.DOCNORM")) {
          SearchQuery query = fixture.query("run | ca* | @u:(cat dog)=>{$weight: 3}", "SCORER", scorer);
          assertEquals(hits(fixture.scope(expected, IndexFixture.DATABASE), query),
              hits(fixture.scope(actual, IndexFixture.DATABASE), query), scorer);
        }
      }
    }
  }

  @Test
  void whatIsRememberedOfCountsFollowsDeletionsAndRanges() {
    IndexFixture fixture = new IndexFixture("SCHEMA t TEXT WEIGHT 2 u TEXT a TAG b TAG c TAG n NUMERIC");
    List<KeyRange> half = List
        .of(new KeyRange(RedisKeys.database(0).start(), RedisKeys.databaseFrom(0, KeyHash.SLOTS / 2, 0).start()));
    // The documents of so many patterns are too large to be kept from their counts until the search.
    String many = String.join("|", Collections.nCopies(400, "w'comm?n'"));
    try (LuceneStorage storage = new LuceneStorage(folder, new IndexFixture.LimitedMemory(64 << 20));
        SearchIndex lucene = fixture.open(storage);
        SearchIndex naive = fixture.open(new NaiveStorage())) {
      for (int i = 0; i < 1500; i++) fixture.write("HSET", "k" + i, "t", "common word" + i % 3, "u", "word" + i % 5);
      for (int step = 0; step < 6; step++) {
        if (step % 2 == 0) lucene.commit(new byte[0]);
        fixture.write("DEL", "k" + step);
        fixture.write("HSET", "k" + (100 + step), "t", "word1", "u", "other");
        try (SearchView expected = naive.view(); SearchView actual = lucene.view()) {
          List<KeyRange> ranges = step < 5 ? IndexFixture.DATABASE : half;
          SearchQuery query = fixture.query(step == 4 ? "word1 (" + many + ")" : "common | word1 | @u:word* | -oth*");
          List<String> hits = hits(fixture.scope(expected, ranges), query);
          assertTrue(hits.size() > 500, "step " + step);
          assertEquals(hits, hits(fixture.scope(actual, ranges), query), "step " + step);
        }
      }
    }
  }

  /** A doubled key is there twice. */
  private static List<String> hits(QueryScope scope, SearchQuery query) {
    List<String> hits = new ArrayList<>();
    scope.view().search(scope, query, match -> hits.add(shown(match.name().toByteArray()) + " " + match.score() + " "
        + (query.distances().isEmpty() ? "" : match.distance(0)) + " " + match.number(5) + " "
        + Arrays.toString(match.sortText(1)) + Arrays.toString(match.sortText(4))));
    Collections.sort(hits);
    return hits;
  }

  private static String shown(byte[] name) {
    String text = new String(name, StandardCharsets.UTF_8);
    return text.length() > 10 ? "long" + text.replace("k", "") : text;
  }

  private static final class Run {
    private final String seed;
    private final GeneratedSearches searches;
    private final IndexFixture fixture;
    private final List<IndexStorage> storages;
    private int answered;

    Run(int seed, LuceneStorage lucene) {
      this.seed = "seed " + seed + " (-Dsearch.seeds=" + (seed + 1) + ")";
      searches = new GeneratedSearches(seed);
      fixture = new IndexFixture(searches.definition());
      storages = List.of(new NaiveStorage(), lucene);
    }

    void run() {
      storages.forEach(fixture::open);
      for (int round = 0; round < ROUNDS; round++) {
        write(round == 0 || searches.below(8) == 0 ? 700 : searches.below(30));
        disturb();
        reindexExpiredFields();
        try (SearchView naive = fixture.indexes.getFirst().view();
            SearchView lucene = fixture.indexes.getLast().view()) {
          // Neither view may see these.
          write(searches.below(5));
          for (int i = 0; i < QUERIES_PER_ROUND; i++) compare(naive, lucene);
        }
      }
      fixture.indexes.forEach(SearchIndex::close);
      assertTrue(answered > ROUNDS * QUERIES_PER_ROUND / 3, seed + ": only " + answered + " queries had hits");
    }

    private void write(int count) { for (int i = 0; i < count; i++) fixture.write(searches.write()); }

    private void disturb() {
      fixture.rows.advance(searches.below(10));
      switch (searches.below(10)) {
        case 0, 1 -> fixture.indexes.forEach(index -> index.commit(new byte[]{1}));
        case 2 -> {
          KeyRange range = searches.ranges().getFirst();
          fixture.indexes.forEach(index -> index.delete(range));
        }
        case 3 -> {
          if (searches.below(4) > 0) fixture.indexes.forEach(index -> index.commit(new byte[]{2}));
          fixture.indexes.forEach(SearchIndex::close);
          fixture.indexes.clear();
          storages.forEach(fixture::open);
        }
        default -> {}
      }
    }

    private void reindexExpiredFields() {
      long nowMillis = fixture.rows.expiryMillis();
      List<Set<Key>> expired = new ArrayList<>();
      for (SearchIndex index : fixture.indexes) {
        try (SearchView view = index.view()) {
          expired.add(new HashSet<>());
          if (view.fieldDeadlineMillis() < nowMillis) view.withExpiredFields(nowMillis, expired.getLast()::add);
        }
        expired.getLast().forEach(key -> index.update(key, fixture.rows));
      }
      assertEquals(expired.getFirst(), expired.getLast(), seed);
    }

    private void compare(SearchView naive, SearchView lucene) {
      List<KeyRange> ranges = searches.below(2) == 0 ? IndexFixture.DATABASE : searches.ranges();
      QueryScope expected = fixture.scope(naive, ranges);
      QueryScope actual = fixture.scope(lucene, ranges);
      String text = searches.query();
      List<Object> options = searches.options();
      Collections.addAll(options, "SCORER", SCORERS.get(searches.below(SCORERS.size())));
      SearchQuery query = fixture.query(text, options.toArray());
      List<String> hits = hits(expected, query);
      assertEquals(hits, hits(actual, query), seed + ": " + text + " " + options);
      assertEquals(naive.count(expected, query), lucene.count(actual, query), seed + ": " + text);
      if (!hits.isEmpty()) answered++;
      if (searches.below(5) == 0) assertEquals(summary(expected), summary(actual), seed);
    }

    private static String summary(QueryScope scope) {
      SearchView.Figures figures = scope.view().figures(scope);
      Set<Bytes> tags = new TreeSet<>();
      scope.view().tags(scope, 4, tags::add);
      return figures.documents() + " " + figures.failures() + " " + (figures.lastError() == null) + " " + tags;
    }
  }
}
