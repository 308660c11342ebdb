package io.vertikv.search.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoveredKeysTest {
  private static final String LETTERS = "ab\0\u00ff";

  private int comparisons;

  private static IndexedKeys index(int db, List<String> prefixes) {
    return new IndexedKeys(db, IndexSpec.of(1, "i", Stream.of(Stream.of("PREFIX", "" + prefixes.size()),
        prefixes.stream(), Stream.of("SCHEMA", "t", "TAG")).flatMap(words -> words).map(Bytes::utf8).toList()));
  }

  private static byte[] header(int db, String name) { return RedisKeys.header(db, Bytes.utf8(name).array()); }

  private CoveredKeys counting(int indexes) {
    return new CoveredKeys(IntStream.range(0, indexes).mapToObj(each -> index(0, List.of("p" + each + ":"))).toList(),
        (first, firstFrom, firstTo, second, secondFrom, secondTo) -> {
          comparisons++;
          return Arrays.mismatch(first, firstFrom, firstTo, second, secondFrom, secondTo);
        });
  }

  @Test
  void aWriteIsComparedWithTenOfAThousandPrefixes() {
    CoveredKeys keys = counting(1000);
    for (String name : List.of("", "other", "p", "p500", "p999;", "q", "p0:", "p500:key")) {
      comparisons = 0;
      assertEquals(name.contains(":"), keys.follows(Span.whole(header(0, name)), null), name);
      assertTrue(comparisons > 0 && comparisons <= 10, name + ": " + comparisons);
    }
    comparisons = 0;
    assertEquals(1, keys.changedHeaders(List.of(header(0, "p7:key"))).size());
    assertTrue(comparisons <= 10, comparisons + " comparisons");
  }

  @Test
  void rowsOfOtherDatabasesAndElementsAreComparedWithNone() {
    CoveredKeys keys = counting(1000);
    assertFalse(keys.follows(Span.whole(header(1, "p1:")), null));
    assertFalse(keys.follows(Span.whole(RedisKeys.numbered(new Key(0, Bytes.utf8("p1:").array()), 7, 1)), null));
    assertEquals(0, comparisons);
  }

  private static String word(Random random, int lengthMax) {
    return random.ints(random.nextInt(lengthMax + 1), 0, LETTERS.length()).mapToObj(at -> "" + LETTERS.charAt(at))
        .collect(Collectors.joining());
  }

  @Test
  void itFindsTheIndexesThatATestOfEachFinds() {
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      List<IndexedKeys> all = Stream.generate(() -> index(random.nextInt(3),
          Stream.generate(() -> word(random, 3)).limit(1 + random.nextInt(3)).toList())).limit(random.nextInt(20))
          .toList();
      List<byte[]> rows = new ArrayList<>(List.of(RedisKeys.catalog(0), RedisKeys.users(), RedisKeys.meta("name\0")));
      Stream.generate(() -> word(random, 4)).distinct().limit(30).map(name -> new Key(random.nextInt(3),
          Bytes.utf8(name).array())).forEach(key -> rows.addAll(List.of(key.header(), RedisKeys.numbered(key, 7, 0))));
      CoveredKeys keys = new CoveredKeys(all);
      Map<IndexedKeys, List<byte[]>> found = keys.changedHeaders(rows);
      for (IndexedKeys index : all)
        assertEquals(rows.stream().filter(index::isHeader).toList(), found.getOrDefault(index, List.of()));
      for (byte[] row : rows) {
        Span inEntry = new Span().of(new ByteWriter().u8(9).raw(row).u8(9).toByteArray(), 1, row.length);
        assertEquals(all.stream().anyMatch(index -> index.isHeader(row)), keys.follows(inEntry, null));
      }
    }
  }
}
