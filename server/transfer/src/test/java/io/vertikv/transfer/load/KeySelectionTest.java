package io.vertikv.transfer.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is left of the commands of an append only file when only some keys are wanted. */
class KeySelectionTest {
  private static List<String> listOf(String word) { return word == null ? List.of() : List.of(word.split(",", -1)); }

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
        |    | zset | SADD s 1; ZUNIONSTORE d 2 z s | lost
        |    | zset | SADD s 1; ZINTERSTORE d 2 z s | lost
        |    | zset | SADD s 1; ZDIFFSTORE d 2 z s | lost
        |    | zset | SADD s 1; COPY s t; ZUNIONSTORE d 1 t | COPY s t; lost
        |    | zset | SADD s 1; ZUNIONSTORE s 2 y z | ZUNIONSTORE s 2 y z
        |    | zset,set | SADD s 1; ZUNIONSTORE d 1 s | SADD s 1; ZUNIONSTORE d 1 s
        |    | set  | ZUNIONSTORE d 1 s       | DEL d
        |    | set  | SORT s STORE d          | DEL d
        |    | list | SADD s 1; SORT s STORE d | lost
        |    | list | SADD s 1; SORT l STORE d | SORT l STORE d
        |    | list | SET w1 1; SORT l BY w* STORE d | DEL w1; lost
        |    | list | HSET w1 f 1; SORT l GET w*->f STORE d | lost
        |    | list | HSET h f 1; SORT l BY w* STORE d | SORT l BY w* STORE d
        | a* |      | SORT a BY w* STORE a2   | lost
        | a* |      | SORT a get # get * STORE a2 | lost
        | a? |      | SORT a1 BY a1* STORE a2 | lost
        | a* |      | SORT a BY aw* GET # STORE a2 | SORT a BY aw* GET # STORE a2
        | a* |      | SORT a BY nosort STORE a2 | SORT a BY nosort STORE a2
        | a* |      | SORT a BY w* STORE b    |
        | a* |      | SUNIONSTORE b a         |
        | a* |      | COPY a b                |
        | a* |      | COPY b a                | lost
        | a* |      | RENAME a b              | lost
        | a* |      | RENAME a a2             | RENAME a a2
        |    | hash | COPY a b                | COPY a b
        |    | hash | COPY a b REPLACE        | DEL b; COPY a b REPLACE
        |    | hash | COPY a a DB 1 REPLACE   | 1:DEL a; COPY a a DB 1 REPLACE
        |    | hash | COPY a a REPLACE        | COPY a a REPLACE
        |    | hash | RENAME a b              | DEL b; COPY a b REPLACE; DEL a
        |    | hash | RENAMENX a b            | COPY a b REPLACE; DEL a
        |    | hash | RENAME a a              |
        |    | TSDB-TYPE | RENAME a b         | DEL b; RENAME a b
        |    | hash | MOVE a 1                | MOVE a 1
        |    | hash | DELEX a                 | DELEX a
        |    | hash | EVAL script 0           | lost
        |    | hash | EVALSHA digest 0        | lost
        |    | hash | RESTORE a 0 \7\201E\342R8\337\221,\3body | DEL a
        |    | ReJSON-RL | RESTORE a 0 \7\201E\342R8\337\221,\3body | RESTORE a 0 \7\201E\342R8\337\221,\3body
      """)
  void aCommandIsCutDownToTheWantedKeysOrNamedAsLost(Integer db, String pattern, String type, String line,
      String left) {
    KeySelection selection = new KeySelection(db == null ? List.of() : List.of(db), listOf(pattern), listOf(type));
    List<String> outcome = new ArrayList<>();
    CommandSelection commands = new CommandSelection(selection, _ -> outcome.add("lost"));
    for (String each : line.split("; ", -1)) commands.of(command(each)).forEach(kept -> outcome.add(shown(kept)));
    assertEquals(left == null ? "" : left, String.join("; ", outcome));
  }

  private static WriteCommand command(String line) {
    return new WriteCommand(0, Stream.of(line.split(" ", -1)).map(word -> word.getBytes(ISO_8859_1)).toList());
  }

  private static String shown(WriteCommand command) {
    return (command.db() == 0 ? "" : command.db() + ":")
        + command.words().stream().map(word -> new String(word, ISO_8859_1)).collect(Collectors.joining(" "));
  }

  @Test
  void withTooManySkippedKeysEverySourceMayBeOne() {
    List<String> lost = new ArrayList<>();
    CommandSelection commands = new CommandSelection(new KeySelection(List.of(), List.of(), List.of("zset")),
        lost::add);
    WriteCommand union = command("ZUNIONSTORE d 1 z");
    commands.meet(0, new byte[1], ValueType.SET);
    assertEquals(List.of(union), commands.of(union));
    commands.meet(0, new byte[(int) SkippedKeys.NAME_BYTES_MAX], ValueType.SET);
    assertEquals(List.of(), commands.of(union));
    assertEquals(List.of("\"ZUNIONSTORE\" \"d\": it may concern both keys that are wanted and others"), lost);
  }

  @Test
  void anUnknownTypeIsRefusedWithTheKnownOnes() {
    String message = assertThrows(IllegalArgumentException.class,
        () -> new KeySelection(List.of(), List.of(), List.of("table"))).getMessage();
    assertTrue(message.startsWith("--type table: must be one of ") && message.contains("zset"), message);
  }

  @Test
  void aNameThatIsNotKeptForLackOfMemoryStillCountsAsSkipped() {
    SkippedKeys skipped = new SkippedKeys();
    skipped.add(new byte[(int) SkippedKeys.NAME_BYTES_MAX], ValueType.SET);
    skipped.add(new byte[1], ValueType.LIST);
    assertTrue(skipped.mayHaveCollection(new byte[1]) && skipped.hasAny(ValueType.LIST));
  }
}
