package io.vertikv.redis.index;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class IndexCatalogTest {
  private static final IndexSpec INDEX = IndexSpec.of(7, "i", DefinitionParserTest.words("SCHEMA a TAG"));
  private static final IndexCatalog CATALOG = IndexCatalog.EMPTY.with(INDEX).withAlias("x", INDEX);

  private final MemoryTx tx = new MemoryTx();

  private static byte[] row(String body) {
    return Header.of(ValueType.STRING, Encoding.PLAIN, 0, HexFormat.of().parseHex(body)).bytes();
  }

  private static String body(long revision) {
    return "01" + HexFormat.of().toHexDigits(revision) + "01" + "0000000000000007" + "0169" + "03" + "06534348454d41"
        + "0161" + "03544147" + "01" + "0178" + "0169";
  }

  @Test
  void theStoredBytesArePinned() {
    CATALOG.store(tx, 3);
    byte[] stored = tx.get(RedisKeys.catalog(3));
    assertArrayEquals(row(body(IndexCatalog.revisionOf(stored))), stored);
    assertEquals(new IndexCatalog(9, CATALOG.indexes(), CATALOG.aliases()), IndexCatalog.decode(row(body(9))));
  }

  @Test
  void anotherVersionAndTrailingBytesAreRefused() {
    assertThrows(MalformedBytes.class, () -> IndexCatalog.decode(row("02" + body(9).substring(2))));
    assertThrows(MalformedBytes.class, () -> IndexCatalog.decode(row(body(9) + "00")));
  }

  @Test
  void eachChangeHasAnotherRevision() {
    CATALOG.store(tx, 0);
    IndexCatalog first = IndexCatalog.read(tx, 0);
    first.withoutAlias("x").store(tx, 0);
    assertNotEquals(first.revision(), IndexCatalog.read(tx, 0).revision());
  }

  @Test
  void aDroppedIndexLeavesNoAliasAndNoRow() {
    assertEquals(INDEX, CATALOG.find("x"));
    CATALOG.store(tx, 0);
    assertEquals(IndexCatalog.EMPTY, CATALOG.without(INDEX));
    CATALOG.without(INDEX).store(tx, 0);
    assertNull(tx.get(RedisKeys.catalog(0)));
  }

  @Test
  void anAliasCannotHideAnIndex() {
    assertEquals("Alias conflicts with an existing index name",
        assertThrows(CommandError.class, () -> CATALOG.withAlias("i", INDEX)).text());
  }

  @Test
  void aCatalogThatIsTooLargeIsNotStored() {
    IndexSpec large = IndexSpec.of(8, "j", DefinitionParserTest.words("SCHEMA " + "a".repeat(1 << 20) + " TAG"));
    assertThrows(CommandError.class, () -> CATALOG.with(large).store(tx, 0));
    assertNull(tx.get(RedisKeys.catalog(0)));
  }
}
