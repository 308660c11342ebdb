package io.vertikv.redis.datatype.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.Sweeps;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.BufferedTx;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value is copied while some of its rows wait for the garbage collection. After that collection, the copy has the same rows as its source. */
class CopiedGarbageTest {
  private final StagingTx tx = new StagingTx();

  private void run(Object... words) {
    Args args = Args.of(0, WriteCommand.of(0, words).words().toArray(byte[][]::new));
    assertFalse(DataTable.COMMANDS.find(args).chosenBy(args).handler().run(tx, args) instanceof RespReply.Failure);
    tx.dropKept();
    tx.commit();
  }

  private static Key key(String name) { return new Key(0, name.getBytes(StandardCharsets.US_ASCII)); }

  private List<String> rowsOf(String name) {
    KeyRange rows = RedisKeys.elements(key(name), Header.stored(tx, key(name)).generation());
    return BufferedTx.part(tx.data(), rows).keySet().stream()
        .map(row -> HexFormat.of().formatHex(RedisKeys.withinPart(key(name), row))).toList();
  }

  private void copyAndCollect(boolean inSteps) {
    int rowsWithGarbage = rowsOf("source").size();
    if (inSteps) tx.bytesAtOnceMax(1);
    run("COPY", "source", "copy");
    assertEquals(inSteps, Header.stored(tx, key("copy")).generation() == StagingTx.STAGED_GENERATION);
    while (!tx.reminders().isEmpty()) Sweeps.collect(tx, 100);

    assertNotEquals(rowsWithGarbage, rowsOf("source").size());
    assertEquals(rowsOf("source").size(), rowsOf("copy").size());
    assertEquals(rowsOf("source"), rowsOf("copy"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSeriesKeepsNoDeletedChunks(boolean inSteps) {
    Random random = new Random(1);
    run("TS.CREATE", "source", "LABELS", "a", "b");
    for (int from = 0; from < 100_000; from += 10_000) {
      run("TS.MADD", IntStream.range(from, from + 10_000)
          .mapToObj(time -> List.<Object>of("source", time, random.nextDouble())).toList());
    }
    run("TS.DEL", "source", 0, 20_000);
    run("TS.DEL", "source", 40_000, 60_000);
    run("TS.DEL", "source", 80_000, 100_000);

    copyAndCollect(inSteps);
  }

  private void fillStream(int entries) {
    for (int i = 1; i <= entries; i++) run("XADD", "source", i + "-0", "field", "v".repeat(500));
  }

  /** With few entries left, the tree loses levels. */
  @ParameterizedTest
  @ValueSource(ints = {0, 20, 1_500})
  void aStreamKeepsNoTrimmedEntries(int entriesLeft) {
    fillStream(3_000);
    run("XTRIM", "source", "MAXLEN", entriesLeft);

    copyAndCollect(true);
  }

  @Test
  void aStreamKeepsNoDestroyedGroupsAndNoForgottenIds() {
    fillStream(500);
    for (String group : List.of("e", "d", "c", "b", "a")) {
      run("XGROUP", "CREATE", "source", group, 0);
      run("XREADGROUP", "GROUP", group, "consumer", "STREAMS", "source", ">");
      if (!group.equals("c")) continue;
      run("XADD", "source", "IDMP", "producer", "old", "*", "field", "value");
      run("XCFGSET", "source", "IDMP-MAXSIZE", 7);
      run("XADD", "source", "IDMP", "producer", "new", "*", "field", "value");
    }
    for (String group : List.of("e", "c", "a")) run("XGROUP", "DESTROY", "source", group);

    copyAndCollect(true);
  }
}
