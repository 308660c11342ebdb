package io.vertikv.transfer.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.copy.WindowSize;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** What a standby reads from its primary. */
class PrimaryReadersTest {
  private final CannedServer primary = new CannedServer().on("STANDBY", "").on("REPLAY", "aaaaaaaa")
      .on("STANDBY GET", CannedServer.settings(WriteFence.CLIENTS, "")).on("STANDBY NODES", List.of())
      .on("BEGIN", 1).on("ROLLBACK", "+OK");
  private final List<RedisServer> connected = new ArrayList<>();
  private final ManualRuntime runtime = new ManualRuntime(server -> {
    connected.add(server);
    return primary.open();
  });

  private PeerCluster peer(SSLContext tls) {
    ClusterRole role = ClusterRole.of(SharedSettings.NONE).withPeer("", "primary:1", tls != null);
    return new PeerCluster(new StandbyNode(1, primary.in(runtime), null, null, () -> tls, () -> 1), () -> role,
        () -> new RedisReplication.MasterLogin("", ""));
  }

  private FeedBatch read(int commitsPerPage, int valueBytes, int fullPages) throws IOException {
    List<Object> commands = List.of(List.of(0, "SET", "k", "v".repeat(valueBytes)));
    primary.answering("CHANGES", line -> {
      int page = Integer.parseInt(line.split(" ", -1)[1]) + 1;
      return List.of(page, Collections.nCopies(page > fullPages ? 0 : commitsPerPage, List.of(page, commands)));
    });
    try (FeedReader reader = new FeedReader(peer(null), "lease", null)) {
      return reader.read(TimelinePosition.withoutId(0));
    }
  }

  @Test
  void aBatchGoesOnAfterAPageWithTheMostCommits() throws IOException {
    FeedBatch batch = read(10_000, 1, 1);
    assertEquals(List.of(2L, 10_000, false), List.of(batch.until().ts(), batch.commits().size(), batch.full()));
  }

  @Test
  void aBatchEndsAtItsLimitOfBytesAndSaysThatMoreWaits() throws IOException {
    FeedBatch batch = read(1, 2 << 20, 100);
    assertTrue(batch.full());
    assertEquals(Math.ceilDiv(WindowSize.STANDBY_BYTES_MAX, 2 << 20), batch.commits().size());
    assertEquals(batch.commits().getLast().ts(), batch.until().ts());
  }

  @Test
  void aRoleWithTlsConnectsWithIt() throws IOException, GeneralSecurityException {
    SSLContext tls = SSLContext.getInstance("TLS");
    peer(tls).open().close();
    assertSame(tls, connected.getFirst().tls());
  }

  @Test
  void aSlowLookIsNotRepeatedAndItsLateOutcomeDoesNotRelieveTheWorker() throws IOException {
    try (PrimaryLookout lookout = new PrimaryLookout(peer(null), _ -> true)) {
      lookout.workerHasRead();
      for (int second = 1; second <= 3; second++) {
        runtime.pass(1_000);
        assertFalse(lookout.mustWorkerRead(false, false));
      }
      assertEquals(1, runtime.threads());
      runtime.pass(1_000);
      assertTrue(lookout.mustWorkerRead(false, false));
      runtime.run("standby lookout");
      assertTrue(lookout.mustWorkerRead(false, false));
    }
  }

  @Test
  void aNodeThatStopsBeforeItHasStartedBeginsNoThread() {
    StandbyNode node = new StandbyNode(1, primary.in(runtime), null, null, null, null);
    StandbyRoster roster = new StandbyRoster(node, Optional::empty);
    roster.stop();
    roster.start();
    StandbyWatch watch = new StandbyWatch(node, Optional::empty);
    watch.stop();
    watch.start();
    assertEquals(0, runtime.threads());
  }
}
