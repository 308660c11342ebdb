package io.vertikv.proof.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.TrialFailed;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The client that reads keys back must notice every wrong reply. Key 1 has a large value, and key 2 a small one. */
class KeyPipelineTest {
  private static final SeededKeys KEYS = SeededKeys.spread(1);

  private static String reply(SeededKeys keys, long index) {
    byte[] value = new byte[SeededKeys.LARGE_BYTES];
    int bytes = keys.putValue(index, value, 0);
    return "$" + bytes + "\r\n" + new String(value, 0, bytes, StandardCharsets.ISO_8859_1) + "\r\n";
  }

  /** Asks for the keys 1 and 2 at a server that sends these replies. */
  private static Optional<String> getBoth(String replies) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        KeyPipeline pipeline = KeyPipeline.connect(server.getLocalPort(), Credentials.NONE, KeyPipeline.Verb.GET, KEYS,
            2);
        Socket accepted = server.accept()) {
      accepted.getOutputStream().write(replies.getBytes(StandardCharsets.ISO_8859_1));
      accepted.shutdownOutput();
      return pipeline.exchange(index -> index, 1, 2);
    }
  }

  @Test
  void theRightValuesPass() throws IOException {
    assertEquals(Optional.empty(), getBoth(reply(KEYS, 1) + reply(KEYS, 2)));
  }

  @Test
  void anErrorIsReturnedSoThatTheBatchCanBeSentAgain() throws IOException {
    assertEquals(Optional.of("-TRYAGAIN later"), getBoth("-TRYAGAIN later\r\n" + reply(KEYS, 2)));
  }

  @Test
  void aMissingKeyOrAnotherValueFailsTheTrial() {
    StringBuilder damaged = new StringBuilder(reply(KEYS, 1));
    int last = damaged.length() - 3;
    damaged.setCharAt(last, (char) (damaged.charAt(last) ^ 1));
    for (String wrong : new String[]{"$-1\r\n", reply(KEYS, 0), reply(SeededKeys.spread(2), 1), damaged.toString()}) {
      TrialFailed failed = assertThrows(TrialFailed.class, () -> getBoth(wrong + reply(KEYS, 2)));
      assertTrue(failed.getMessage().contains("(key 1) has a wrong reply"), failed.getMessage());
    }
  }

  @Test
  void aMissingReplyIsNoSuccess() {
    assertThrows(EOFException.class, () -> getBoth(reply(KEYS, 1)));
  }
}
