package io.vertikv.resp.eval;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class LibrariesTest {
  private final MemoryTx tx = new MemoryTx();

  private static Library library(String name, String... functions) {
    byte[] text = ("#!lua name=" + name + "\n").getBytes(StandardCharsets.US_ASCII);
    List<LibraryFunction> all = java.util.Arrays.stream(functions)
        .map(function -> new LibraryFunction(function, function.equals("f") ? new byte[]{'d'} : null, 5)).toList();
    return new Library(name, Script.hash(text), text, all);
  }

  @Test
  void theyAreStoredLikeThis() {
    Libraries all = Libraries.NONE.with(library("a", "f", "g"));
    assertEquals("01 01 01 61 0d 23216c7561206e616d653d610a 02 01 66 05 02 64 01 67 05 00".replace(" ", ""),
        HexFormat.of().formatHex(all.toByteArray()));
    Libraries read = Libraries.decode(all.toByteArray(), 0, all.bytes());
    assertEquals(all.digest(), read.digest());
    assertArrayEquals(new byte[]{'d'}, read.function("F").function().description());
    assertNull(read.function("g").function().description());
  }

  @Test
  void whatAreNoneIsRefused() {
    for (String bytes : new String[]{"0200", "0101", "01ffffff7f", "010000", "0101016101"}) {
      byte[] wrong = HexFormat.of().parseHex(bytes);
      assertThrows(MalformedBytes.class, () -> Libraries.decode(wrong, 0, wrong.length), bytes);
    }
  }

  @Test
  void aFunctionBelongsToOneLibrary() {
    Libraries all = Libraries.NONE.with(library("a", "f")).with(library("b", "g"));
    assertThrows(CommandError.class, () -> all.with(library("b", "F")));
    assertEquals("a", all.with(library("a", "f", "h")).function("h").library().name());
    assertNull(all.without("a").function("f"));
  }

  @Test
  void tooManyAreNotStored() {
    byte[] text = new byte[Libraries.BYTES_MAX];
    Libraries all = Libraries.NONE.with(new Library("a", "", text, List.of()));
    assertThrows(CommandError.class, all::toByteArray);
  }

  @Test
  void aTransactionFindsThoseOfItsMomentWhateverANodeKnows() {
    StoredLibraries here = new StoredLibraries();
    StoredLibraries there = new StoredLibraries();
    here.change(tx, here.at(tx).with(library("a", "f")));
    assertEquals(1, there.at(tx).functionCount());
    int before = tx.savepoint();
    there.change(tx, there.at(tx).with(library("b", "g")));
    assertEquals(2, here.at(tx).functionCount());
    tx.rollbackTo(before);
    assertEquals(1, here.at(tx).functionCount());
    assertEquals(1, there.at(tx).functionCount());
  }

  @Test
  void theRecordIsReadOnce() {
    StoredLibraries here = new StoredLibraries();
    new StoredLibraries().change(tx, Libraries.NONE.with(library("a", "f")));
    Libraries first = here.at(tx);
    tx.data().clear();
    assertEquals(first, here.at(tx));
  }

  @Test
  void theyOutliveAllKeysAndSwapsOfDatabases() {
    StoredLibraries here = new StoredLibraries();
    here.change(tx, Libraries.NONE.with(library("a", "f")));
    Keyspace.clearAll(tx, 16, KeyRange.ALL);
    DatabaseNumbers.swap(tx, 0, 1);
    assertEquals(1, new StoredLibraries().at(tx).functionCount());
    Bytes settled = tx.settings().content();
    here.change(tx, Libraries.NONE);
    assertNotEquals(settled, tx.settings().content());
    assertEquals(0, tx.data().size());
    assertArrayEquals(new int[]{1, 0}, DatabaseNumbers.of(tx.settings()).toArray());
  }
}
