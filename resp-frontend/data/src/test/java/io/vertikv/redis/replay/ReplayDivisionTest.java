package io.vertikv.redis.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.ReplayedCommands;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.region.direct.CopiedRow;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplayDivisionTest {
  private final GatheredTx tx = new GatheredTx(KeySpaces.UNITS, SharedSettings.NONE, 1, 1, ClusterVersion.newest());

  private static Args command(int db, String line) {
    return Args.of(db,
        Stream.of(line.split(" ", -1)).map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new));
  }

  private List<String> delegated(String... lines) {
    tx.delegateIf(_ -> true);
    // The keys of a RENAME are read, since they may be linked to others. Here they are absent.
    tx.known().share(_ -> null);
    tx.known().copyFrom(_ -> new CopiedRow(null, 0, 1, 0));
    ReplayDivision division = ReplayDivision.of(tx, Stream.of(lines).map(line -> command(0, line)).toList());
    return IntStream.range(0, lines.length).filter(i -> !division.runsHere(i)).mapToObj(i -> lines[i]).toList();
  }

  @Test
  void aKeyThatIsNamedWithAnotherStaysAtTheCoordinatorWithAllItsCommands() {
    assertEquals(List.of("HSET c f v", "RAW.SET a 1"),
        delegated("SET a 1", "HSET c f v", "RENAME a b", "APPEND b 2", "RAW.SET a 1", "NOSUCH c", "SET c"));
  }

  @Test
  void aCommandThatTouchesKeysWhichItDoesNotNameKeepsAllAtTheCoordinator() {
    assertEquals(List.of(), delegated("SET a 1", "MOVE b 1"));
    assertEquals(List.of(), delegated("SET a 1", "SORT list BY * STORE sorted"));
    assertEquals(List.of(), delegated("SET a 1", "TS.ADD b 1 1"));
  }

  @Test
  void notificationsKeepAllAtTheCoordinator() {
    tx.tally().events().want(1);
    assertEquals(List.of(), delegated("SET a 1"));
  }

  @Test
  void aDelegatedCommandKeepsItsBytes() {
    assertEquals("0703" + "03534554" + "0161" + "00",
        HexFormat.of().formatHex(ReplayedCommands.encode(command(7, "SET a "))));
  }
}
