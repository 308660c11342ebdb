package io.vertikv.proof.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The clients of the differential trial, with a real Redis. */
@Tag("slow")
class ServerClientsTest {
  /** Their refusals exceed the 16 KB that Redis' first buffer has before a timer shrinks that buffer. */
  private static final int COMMANDS = 600;
  private static final int PATIENCE_MILLIS = 20_000;

  @Test
  void aRedisWithAPasswordAnswersEveryCommandAfterAReset() throws IOException, InterruptedException {
    List<TestCommand> reads = Collections.nCopies(COMMANDS, TestCommand.of("GET", "k"));
    List<TestCommand> withReset = new ArrayList<>(reads);
    withReset.addFirst(TestCommand.of("reset"));
    try (RedisProcess redis = RedisProcess.start(Installed.orSkip(PeerProgram.REDIS_7_2), "--requirepass",
        Credentials.DEFAULT.password());
        ServerClients clients = new ServerClients(
            new Server("redis", List.of(redis.address()), Credentials.DEFAULT, true), PATIENCE_MILLIS)) {
      assertEquals(COMMANDS, refusals(clients.send(new Pipeline(0, withReset, 1, false, ""))));

      List<Value> last = clients.send(new Pipeline(0, reads, 1, true, ""));

      assertEquals(COMMANDS, refusals(last));
      assertEquals(Value.nothing("closed"), last.getLast());
    }
  }

  private static long refusals(List<Value> replies) {
    return replies.stream().filter(reply -> reply.isError() && reply.text().startsWith("NOAUTH")).count();
  }
}
