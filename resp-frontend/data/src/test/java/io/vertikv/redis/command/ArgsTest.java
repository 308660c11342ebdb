package io.vertikv.redis.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.vertikv.redis.type.Key;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgsTest {
  private final Key earlier = command(0, "list").shareKey(null);

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.US_ASCII); }

  private static Args command(int db, String key) { return Args.of(db, bytes("LPUSH"), bytes(key), bytes("t")); }

  @Test
  void commandsOnTheSameKeyShareIt() {
    Args args = command(0, "list");
    args.shareKey(earlier);
    assertSame(earlier, args.key(1));
  }

  @ParameterizedTest
  @CsvSource({"1, list", "0, lis", "0, lists", "0, lisT", "0, ''"})
  void anotherNameOrDatabaseGetsItsOwnKey(int db, String name) {
    Args args = command(db, name);
    args.shareKey(earlier);
    assertEquals(new Key(db, bytes(name)), args.key(1));
  }
}
