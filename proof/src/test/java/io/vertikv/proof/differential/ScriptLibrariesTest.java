package io.vertikv.proof.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * cjson, cmsgpack, struct, bit and the conversions of values beside a real Redis, to the letter. Where there is none, the session scripts hold what one has answered.
 * {@code -Dlibraries.seed=N} begins elsewhere.
 */
class ScriptLibrariesTest {
  private static final int SCRIPTS = 4_000;
  private static final int PATIENCE_MILLIS = 20_000;

  @Test
  void anyScriptAnswersWhatRedisAnswers() throws IOException, InterruptedException {
    Path program = Installed.orSkip(PeerProgram.REDIS_7_2);
    long seed = Long.getLong("libraries.seed", 1);
    try (RedisProcess process = RedisProcess.start(program);
        RunningNode node = RunningNode.start(Map.of());
        ServerClients redis = new ServerClients(List.of(process.address()), PATIENCE_MILLIS);
        ServerClients ours = new ServerClients(List.of(new InetSocketAddress(node.host(), node.port())),
            PATIENCE_MILLIS)) {
      List<String> differing = new ArrayList<>();
      for (long each = seed; each < seed + SCRIPTS; each++) {
        Pipeline script = new Pipeline(0, List.of(TestCommand.of("EVAL", new LibraryDraw(each).script(), "0")), 1,
            false,
            "");
        List<Value> wanted = redis.send(script);
        List<Value> answered = ours.send(script);
        if (!wanted.equals(answered))
          differing.add("seed " + each + ": " + script.requests().getFirst().words().get(1) + "\n  redis " + wanted
              + "\n  ours  " + answered);
      }
      assertEquals(List.of(), differing);
    }
  }
}
