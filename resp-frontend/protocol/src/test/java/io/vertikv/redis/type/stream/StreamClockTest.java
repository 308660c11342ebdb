package io.vertikv.redis.type.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.memory.DataTable;
import io.vertikv.resp.script.TableTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times of a consumer group after the clock was set back behind the last delivery. */
class StreamClockTest {
  private final TableTarget target = new TableTarget(DataTable.COMMANDS);

  private String run(String command) throws IOException {
    var words = Arrays.stream(command.split(" ")).map(word -> word.getBytes(StandardCharsets.UTF_8)).toList();
    return String.join(" ", target.send(1, words)).replaceAll("\\d+\\) +|\\(integer\\) |\"", "").replaceAll(" +", " ");
  }

  @BeforeEach
  void deliverAnEntry() throws IOException {
    run("XADD s 1-1 f v");
    run("XGROUP CREATE s g 0");
    run("XREADGROUP GROUP g c STREAMS s >");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 41_005})
  void aConsumerHasJustBeenActive(int millis) throws IOException {
    target.tx().advance(-millis);
    assertEquals("name c pending 1 idle 0 inactive 0", run("XINFO CONSUMERS s g"));
  }

  @Test
  void aPendingEntryHasJustBeenDelivered() throws IOException {
    target.tx().advance(-41_005);
    assertEquals("1-1 c 0 1", run("XPENDING s g - + 1"));
    String claimed = run("XREADGROUP GROUP g other CLAIM 0 STREAMS s >");
    assertTrue(claimed.endsWith("f v 0 1"), claimed);
  }
}
