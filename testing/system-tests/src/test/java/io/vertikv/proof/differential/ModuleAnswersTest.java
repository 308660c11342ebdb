package io.vertikv.proof.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with many regions gives the replies that {@code trial record-answers} has got from Redis 8.8 with its modules. */
@Tag("slow")
@Timeout(180)
class ModuleAnswersTest {
  /** Of the rounds of a type. */
  private static final int UNFINISHED_MAX = 10;
  private static final int COMMANDS_MIN = 2_000;

  @AutoClose
  private static Nodes node;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    node = Nodes.start(Shape.PRODUCTION, 1, Map.of("server.cluster-mode", "false"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TSDB-TYPE", "CMSk-TYPE", "TopK-TYPE", "TDIS-TYPE"})
  void generatedCommandsHaveTheRepliesOfRedis(String type) throws IOException {
    try (InputStream file = getClass().getResourceAsStream("/answers/" + type + ".gz")) {
      RecordedAnswers.Replay replay = RecordedAnswers.replay(file,
          new Server("node", node.doors(), Shape.PRODUCTION.login(), false));
      assertEquals(List.of(), replay.differences());
      assertTrue(replay.commands() >= COMMANDS_MIN && replay.unfinished() <= UNFINISHED_MAX, replay.toString());
    }
  }
}
