package io.vertikv.resp.session.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.table.BoundCommands;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeptKeysTest {
  private static final String LONGEST_KEPT = "x".repeat(Args.KEPT_KEY_BYTES_MAX);

  private final BoundCommands routes = new BoundCommands(
      new CommandTable(Stream.concat(DataCommands.TABLE.stream(), new Scripts(() -> 0).commands().stream())
          .filter(command -> command.handler() != null && command.subcommands().isEmpty()).toList()),
      Set.of(), _ -> true, () -> null);

  private static Args args(String line) {
    return Args.of(0,
        Stream.of(line.split(" ")).map(word -> word.getBytes(StandardCharsets.US_ASCII)).toArray(byte[][]::new));
  }

  private int bytes(String line) { return KeptKeys.bytes(routes.find(args(line)), args(line)); }

  @ParameterizedTest
  @CsvSource({"MSET a 1 b 2, true", "EVAL text 2 a b, true", "MSET a 1, false", "HSET h f v, false",
      "MGET a b c, false"})
  void onlyAWriteThatMayHaveSeveralKeysKeepsThem(String line, boolean wanted) {
    assertEquals(wanted, KeptKeys.areWanted(routes.find(args(line)), args(line)));
  }

  @Test
  void valuesAndTheArgumentsOfAScriptAreNotCharged() {
    assertEquals(bytes("MSET a 1 b 2"), bytes("MSET a " + LONGEST_KEPT + " b " + LONGEST_KEPT));
    assertEquals(bytes("EVAL text 1 a 1"), bytes("EVAL " + LONGEST_KEPT + " 1 a " + LONGEST_KEPT));
  }

  @Test
  void aKeptKeyIsChargedTwiceAndALongerOneNotAtAll() {
    int shortKeys = bytes("MSET a 1 b 2");
    assertEquals(shortKeys + 2 * (LONGEST_KEPT.length() - 1), bytes("MSET a 1 " + LONGEST_KEPT + " 2"));
    assertTrue(bytes("MSET a 1 x" + LONGEST_KEPT + " 2") < shortKeys);
  }

  /** The estimate is made before the command checks its arguments. */
  @Test
  void aScriptWithAWrongCountOfKeysIsChargedForNoKey() {
    for (String count : new String[]{"3", "-1", "many"})
      assertEquals(bytes("EVAL text 0 a b"), bytes("EVAL text " + count + " a b"));
  }
}
