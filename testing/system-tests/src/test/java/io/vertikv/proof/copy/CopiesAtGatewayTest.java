package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jobs and orders to follow at a cluster of a store and a gateway. */
@Timeout(120)
@Tag("slow")
class CopiesAtGatewayTest {
  private final List<ChaosPorts> ports = ChaosPorts.free(2);
  @AutoClose
  private final RunningNode first = start(0, "all");
  @AutoClose
  private final RunningNode second = start(1, "gateway");
  private final LocalServer store = new LocalServer(first);
  private final LocalServer gateway = new LocalServer(second);

  CopiesAtGatewayTest() throws IOException {}

  private RunningNode start(int index, String roles) {
    return RunningNode.start(Shape.BARE,
        Map.of("roles", roles, "join", LocalServer.HOST + ":" + ports.getFirst().node(),
            "node-port", Integer.toString(ports.get(index).node())));
  }

  @Test
  void jobsThatAGatewayTakesAreDoneByTheStores(@TempDir Path folder) throws IOException {
    Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    gateway.call("SET", "k", "saved");
    try (ClusterLink link = new ClusterLink(gateway)) {
      JobClient jobs = new JobClient(link);
      jobs.follow(jobs.submit(ClusterJobs.JobKind.BACKUP, folder.toString(), Map.of()), report);
      gateway.call("SET", "k", "later");
      jobs.follow(jobs.submit(ClusterJobs.JobKind.RESTORE, folder.toString(), Map.of("replace", "yes")), report);
      assertEquals("saved", ReplyParts.text(link.call("GET", "k")));
      assertEquals(0, report.losses());
      assertFalse(jobs.status().containsKey("folder"));
    }
  }

  @Test
  void forceAtANodeThatHasReachedNoMasterDoesNotEndTheFullCopyOfAnother() throws IOException {
    try (PlayedMaster refusing = new PlayedMaster(); PlayedMaster slow = new PlayedMaster()) {
      refusing.replies.put("PSYNC", "-NOMASTERLINK wait\r\n");
      slow.replies.put("PSYNC", PlayedMaster.FULL_COPY.substring(0, PlayedMaster.FULL_COPY.length() - 9));
      gateway.call("REPLICAOF", LocalServer.HOST, refusing.address().port());
      store.call("REPLICAOF", LocalServer.HOST, slow.address().port());
      store.awaitInfo("persistence", "\nloading:1");

      assertHas(gateway.refusal("REPLICAOF", "NO", "ONE", "FORCE"), "nothing was copied");

      assertHas(store.refusal("GET", "k"), "LOADING");
      assertHas(store.refusal("REPLICAOF", "NO", "ONE", "FORCE"), "is incomplete");
      assertEquals(RespReply.NIL, store.call("GET", "k"));
    }
  }
}
