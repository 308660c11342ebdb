package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.clients.NodeExtension;
import io.vertikv.proof.clients.RunningNode;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.server.copy.BulkLoader;
import java.io.IOException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(NodeExtension.class)
@Timeout(60)
class BulkLoaderTest {
  private final RunningNode node;

  BulkLoaderTest(RunningNode node) { this.node = node; }

  /** With few commands the load would end as if all were stored; with many it would wait for the dead thread. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5_000})
  void aThreadThatDiesFailsTheLoad(int commands) throws IOException {
    Error death = new OutOfMemoryError("made by the test");
    try (BulkLoader loader = new BulkLoader(MoveTrial.local(node.port()), 1, _ -> { throw death; })) {
      IOException failure = assertThrows(IOException.class, () -> {
        for (int i = 0; i < commands; i++) loader.add(WriteCommand.of(0, "INCRBY", "key", "no number"));
        loader.finish();
      });
      assertSame(death, failure.getCause());
    }
  }
}
