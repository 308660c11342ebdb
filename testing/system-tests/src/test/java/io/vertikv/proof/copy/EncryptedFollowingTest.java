package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.store.rpc.net.TestAuthority;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertikv.transfer.copy.RedisServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Two clusters that reach each other only over TLS, with certificates of one authority. */
@Timeout(120)
@Tag("slow")
class EncryptedFollowingTest {
  @TempDir
  private Path files;
  private List<ChaosPorts> ports;

  @BeforeEach
  void prepare() throws IOException {
    new TestAuthority("ours").writeTo(files, true);
    ports = ChaosPorts.free(2);
  }

  private int tlsPort(int index) { return ports.get(index).node(); }

  private RunningNode start(int index) {
    String certificate = files.resolve("store.pem").toString();
    String key = files.resolve("store.key").toString();
    String authority = files.resolve("authority.pem").toString();
    return RunningNode.start(Shape.BARE,
        Map.of("tls.port", Integer.toString(tlsPort(index)), "tls.cert-file", certificate, "tls.key-file", key,
            "tls.ca-cert-file", authority, "replication.tls", "true", "replication.tls-ca", authority,
            "replication.tls-cert", certificate, "replication.tls-key", key));
  }

  private static void ctl(RunningNode node, String... words) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    assertEquals(0, new CommandLine(new CtlCommand()).setOut(out).setErr(out).execute(Stream
        .concat(Stream.of(words), Stream.of("--admin", LocalServer.HOST + ":" + node.adminPort()))
        .toArray(String[]::new)),
        said::toString);
  }

  @Test
  void aNodeFollowsAMasterButNoServerOfAnotherAuthority(@TempDir Path foreign) throws IOException {
    try (RunningNode source = start(0); RunningNode target = start(1)) {
      new LocalServer(source).call("SET", "k", "v");
      LocalServer replica = new LocalServer(target);
      replica.follow(new LocalServer(tlsPort(0)));
      assertEquals("v", replica.text("GET", "k"));

      new TestAuthority("foreign").writeTo(foreign, true);
      RedisServer distrusted = new RedisServer(LocalServer.HOST, tlsPort(0), "", "",
          RedisServer.tls(foreign.resolve("authority.pem").toString(), "", ""));
      assertInstanceOf(SSLException.class, assertThrows(IOException.class, distrusted::open).getCause());
    }
  }

  @Test
  void aStandbyTakesOverAndIsFollowedByItsFormerPrimary() throws IOException {
    try (RunningNode first = start(0); RunningNode second = start(1)) {
      new LocalServer(first).call("SET", "k", "before");
      ctl(second, "follow", "--standby", "--wait", LocalServer.HOST + ":" + tlsPort(0));
      ctl(second, "standby", "switchover");
      assertEquals("before", new LocalServer(second).text("SET", "k", "after", "GET"));
      MoveTrial.await(() -> new LocalServer(first).text("GET", "k").equals("after"));
    }
  }
}
