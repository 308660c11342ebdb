package io.vertikv.search.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Span;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IndexedKeysTest {
  @Test
  void onlyTheHeadersOfItsDatabaseAndPrefixesAreCovered() {
    IndexedKeys keys = keys("a:", "b\0");

    assertTrue(keys.isHeader(header(3, "a:")));
    assertTrue(keys.isHeader(header(3, "b\0c")));
    assertFalse(keys.isHeader(header(3, "a")));
    // The end of an escaped name begins with a zero byte too.
    assertFalse(keys.isHeader(header(3, "b")));
    assertFalse(keys.isHeader(header(0, "a:1")));
    assertFalse(keys.isHeader(RedisKeys.element(new Key(3, Bytes.utf8("a:1").array()), 7, new byte[]{0})));
    assertFalse(keys("").isHeader(RedisKeys.catalog(3)));
  }

  @Test
  void theIndexOfLabelsHearsOfStagedRowsThatAreTakenOverButOfNoHeader() {
    IndexedKeys labels = new IndexedKeys(3, LabelIndex.definition(3));
    CoveredKeys keys = new CoveredKeys(List.of(labels));
    Key key = new Key(3, Bytes.utf8("s").array());
    byte[] stage = RedisKeys.stage(key, -7);
    Span value = Span.whole(new byte[]{1});

    assertTrue(keys.follows(Span.whole(stage), null));
    assertFalse(keys.follows(Span.whole(stage), value));
    assertFalse(keys.follows(Span.whole(key.header()), value));
    assertEquals(List.of(Bytes.of(key.header())),
        keys.changedHeaders(List.of(stage, header(3, "other"), RedisKeys.stage(new Key(4, key.name()), -7)))
            .get(labels).stream().map(Bytes::of).toList());
  }

  @Test
  void aWholeHashTagConfinesTheKeysToItsSlot() {
    assertEquals(List.of(RedisKeys.slot(3, 15495)), keys("x{a}:", "{a}").ranges());
    for (String prefix : List.of("{a", "{}{a}", "}a{"))
      assertEquals(List.of(RedisKeys.database(3)), keys("{a}", prefix).ranges(), prefix);
  }

  @Test
  void theBytesOfAListArePinned() {
    byte[] list = new ChangeLists.Changes(List.of(RedisKeys.database(3)), List.of(new byte[]{7})).encode();

    assertEquals("01 01 03640003 03640004 01 0107".replace(" ", ""), HexFormat.of().formatHex(list));
    assertEquals(List.of(RedisKeys.database(3)), ChangeLists.Changes.decode(list).ranges());
    assertEquals("78 0000000000000005 01 0000000000000009".replace(" ", ""),
        HexFormat.of().formatHex(IndexRecords.list(5, 9)));
  }

  private static byte[] header(int db, String name) { return RedisKeys.header(db, Bytes.utf8(name).array()); }

  private static IndexedKeys keys(String... prefixes) {
    return new IndexedKeys(3, IndexSpec.of(1, "i", Stream.of(Stream.of("PREFIX", "" + prefixes.length),
        Stream.of(prefixes), Stream.of("SCHEMA", "t", "TAG")).flatMap(words -> words).map(Bytes::utf8).toList()));
  }
}
