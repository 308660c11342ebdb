package io.vertikv.transfer.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.WriteCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is left of the commands of an append only file when only some keys are wanted. */
class KeySelectionTest {
  private static List<String> listOf(String word) { return word == null ? List.of() : List.of(word); }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      1 |    |      | FLUSHALL                | FLUSHALL
      1 |    |      | FLUSHDB                 |
      0 |    |      | FLUSHDB                 | FLUSHDB
      0 |    |      | SWAPDB 0 1              | lost
      0 |    |      | MOVE a 1                | lost
      0 |    |      | COPY a b DB 1           | lost
      0 |    |      | COPY a b REPLACE        | COPY a b REPLACE
        | a* |      | MOVE a 1                | MOVE a 1
        | a* |      | EVAL script 0           | lost
        | a* |      | FUNCTION FLUSH          |
      0 |    |      | FT._DROPINDEXIFX i      | FT._DROPINDEXIFX i
      1 |    |      | FT._DROPINDEXIFX i      |
        | a* |      | FT._DROPINDEXIFX i      |
        |    | hash | FT._DROPINDEXIFX i      |
      0 |    |      | OTHER.ADD a             | OTHER.ADD a
      1 |    |      | OTHER.ADD a             |
      0 |    |      | SET a                   | SET a
        | a* |      | DEL a1 b a2             | DEL a1 a2
        | a* |      | MSET b 1 a 2 c 3        | MSET a 2
        | a* |      | SET b 1                 |
        | a* |      | RENAME b a              | lost
        |    | hash | MSET a 1 b 2            | DEL a b
        |    | hash | SUNIONSTORE a b c       | DEL a
        |    | hash | BITOP NOT a b           | DEL a
        |    | hash | MSETEX 2 a 1 b 2 PXAT 5 | DEL a b
        |    | hash | GEORADIUS a 0 0 1 m STORE b | DEL b
        |    | hash | GEORADIUSBYMEMBER a x 1 m STOREDIST b | DEL b
        |    | hash | RESTORE a 0 \16list REPLACE | DEL a
        |    | list | RESTORE a 0 \16list REPLACE | RESTORE a 0 \16list REPLACE
        |    | list | RESTORE a 0 unknown     | RESTORE a 0 unknown
        |    | hash | RPUSH a 1               |
        |    | hash | PERSIST a               | PERSIST a
      """)
  void aCommandIsCutDownToTheWantedKeysOrNamedAsLost(Integer db, String pattern, String type, String line,
      String left) {
    KeySelection selection = new KeySelection(db == null ? List.of() : List.of(db), listOf(pattern), listOf(type));
    List<String> outcome = new ArrayList<>();
    WriteCommand kept = selection.of(WriteCommand.of(0, List.of(line.split(" ", -1))), _ -> outcome.add("lost"));
    if (kept != null)
      outcome.add(kept.words().stream().map(word -> new String(word, UTF_8)).collect(Collectors.joining(" ")));
    assertEquals(listOf(left), outcome);
  }

  @Test
  void anUnknownTypeIsRefusedWithTheKnownOnes() {
    String message = assertThrows(IllegalArgumentException.class,
        () -> new KeySelection(List.of(), List.of(), List.of("table"))).getMessage();
    assertTrue(message.startsWith("--type table: must be one of ") && message.contains("zset"), message);
  }
}
