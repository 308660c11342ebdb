package io.vertikv.proof.run;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A wait for nodes says what it has heard last, also when a test's timeout interrupts it. */
@Timeout(120)
class EndedWaitsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir
  private Path folder;

  @Test
  void aNodeThatEndsStopsTheWaitForTheOthersAndIsQuoted() throws Exception {
    try (NodeProcess waiting = script("waiting", "echo waiting for the founders; read line")) {
      List<NodeProcess> alone = List.of(waiting);
      assertTrue(Poll.until(PATIENCE, 10,
          () -> messageWhenInterrupted(() -> NodeProcess.awaitServing(alone)).endsWith("waiting for the founders")));
      try (NodeProcess refused = script("refused", "echo the port is taken")) {
        String message = assertThrows(TrialFailed.class, () -> NodeProcess.awaitServing(List.of(waiting, refused)))
            .getMessage();
        assertTrue(message.contains("waiting for the founders") && message.contains("the port is taken"), message);
      }
    }
  }

  @Test
  void anInterruptedSplitHasTheLastAnswer() throws Exception {
    byte[] body = "{\"error\":\"not now\"}".getBytes(StandardCharsets.UTF_8);
    HttpServer admin = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/",
        exchange -> {
          exchange.sendResponseHeaders(503, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    admin.start();
    try (EvenSplit split = new EvenSplit(8, admin.getAddress().getPort(), Credentials.NONE)) {
      assertTrue(Poll.until(PATIENCE, 10, () -> messageWhenInterrupted(split::await).contains("not now")));
    } finally {
      admin.stop(0);
    }
  }

  private NodeProcess script(String name, String commands) throws IOException {
    return NodeProcess.launch(List.of("sh", "-c", commands), folder.resolve(name));
  }

  private static String messageWhenInterrupted(Executable wait) {
    Thread.currentThread().interrupt();
    return assertThrows(InterruptedException.class, wait).getMessage();
  }
}
