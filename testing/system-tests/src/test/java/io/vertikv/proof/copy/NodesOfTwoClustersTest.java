package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.HOST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The option --nodes with an address too many. */
@Timeout(120)
@Tag("slow")
class NodesOfTwoClustersTest {
  private static List<String> nodes(Object... addresses) {
    return List.of("--nodes", addresses[0] + "," + addresses[1], "--user", BackedUpNode.OPERATOR);
  }

  @Test
  void everyCommandRefusesThem(@TempDir Path folder) throws IOException {
    try (BackedUpNode a = new BackedUpNode(Shape.BARE, Map.of());
        BackedUpNode b = new BackedUpNode(Shape.BARE, Map.of())) {
      a.run("SET k 1");
      BackupRun.start("create", folder, nodes(a.server(), "localhost:" + a.running().port())).expect(0, "1 key");
      a.run("SET k 2");
      for (List<Object> command : List.<List<Object>>of(List.of("create", folder), List.of("archive", folder),
          List.of("create", folder, "--on-nodes"), List.of("restore", folder, "--replace"),
          List.of("restore", folder, "--match", "k", "--overwrite"), List.of("status"), List.of("unschedule"),
          List.of("jobs", "list"), List.of("accept-restore")))
        BackupRun.start(command, nodes(a.server(), b.server())).expect(1, "are not nodes of the same cluster");
      BackupRun.start("status", nodes(b.server(), a.server())).expect(1, "are not nodes of the same cluster");
      assertEquals(List.of("2", "nil"), List.of(a.run("GET k"), b.run("GET k")));
    }
  }

  @Test
  void aNodeThatStartsLaterIsComparedBeforeAFailover() throws IOException {
    int port = ChaosPorts.free(1).getFirst().admin();
    RespLink.Opener cluster;
    try (BackedUpNode a = new BackedUpNode(Shape.BARE, Map.of())) {
      cluster = CommandLine
          .populateCommand(new ClusterOptions(), nodes(a.server(), HOST + ":" + port).toArray(String[]::new)).connect();
      cluster.open().close();
    }
    try (BackedUpNode b = new BackedUpNode(Shape.BARE, Map.of("port", "" + port))) {
      assertEquals(port, b.server().port());
      b.run("SET k 1");
      assertThrows(IOException.class, cluster::open);
    }
  }
}
