package io.vertikv.transfer.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandStreamTest {
  /** The stream of commands that have commas between them. */
  private static CommandStream stream(String lines) {
    ByteWriter out = new ByteWriter();
    for (String line : lines.split(",", -1))
      RespLink.encode(WriteCommand.of(0, List.of(line.split(" ", -1))).words(), out);
    return new CommandStream(new ByteSource(new ByteArrayInputStream(out.toByteArray())), 0);
  }

  private static String shown(List<WriteCommand> commands) {
    return commands.stream()
        .map(command -> command.words().stream().map(word -> new String(word, UTF_8)).collect(Collectors.joining(" ")))
        .collect(Collectors.joining(","));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SCRIPT LOAD abc,EVALSHA A9993E364706816ABA3E25717850C26C9CD0D89D 1 k | EVAL abc 1 k
      EVAL abc 0,EVALSHA a9993e364706816aba3e25717850c26c9cd0d89d 0        | EVAL abc 0,EVAL abc 0
      SCRIPT FLUSH SYNC,EVALSHA 12 0                                       | EVALSHA 12 0
      XADD s NOMKSTREAM MAXLEN 5 IDMP p i 1-1 f v | XADD s NOMKSTREAM MAXLEN 5 1-1 f v,XIDMPRECORD s p i 1-1
      XADD s IDMP p i 1-1 f v g                   | XADD s IDMP p i 1-1 f v g
      """)
  void commandsThatDependOnTheMastersStateAreRewritten(String sent, String applied) throws IOException {
    assertEquals(applied, shown(stream("MULTI," + sent + ",EXEC").next()));
  }

  @Test
  void aLargeBlockComesInPieces() throws IOException {
    CommandStream stream = stream("MULTI,DEL a,DEL b,EXEC");
    assertEquals("DEL a", shown(stream.next(50)));
    assertTrue(stream.isInBlock());
    assertEquals("DEL b", shown(stream.next(50)));
    assertFalse(stream.isInBlock());
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT", "SELECT one"})
  void aSelectWithoutANumberIsDamage(String line) {
    assertThrows(StreamCorruptedException.class, () -> stream(line).next());
  }
}
