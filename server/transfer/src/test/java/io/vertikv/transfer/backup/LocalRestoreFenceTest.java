package io.vertikv.transfer.backup;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a restore that is no job changes the write fence. */
class LocalRestoreFenceTest {
  private static final String RESTORING = RestoreMark.addedTo("");

  private final CannedServer cluster = new CannedServer().on("STANDBY SET", "+OK").on("RETENTION LIST", List.of())
      .on("STANDBY GET", CannedServer.settings(WriteFence.LOCAL_RESTORE_TOKEN_MAX, RESTORING)).on("INFO", "");

  @Test
  void theTokenOfARestoreThatHasALeaseIsNotRevoked() throws IOException {
    cluster.on("RETENTION LIST", List.of(List.of("name", "restore-1", "kinds", "", "from", 1)));
    LocalRestoreFence.revoke(cluster.link(), "restore-2");
    assertEquals(List.of(), cluster.heard("STANDBY SET"));
    LocalRestoreFence.revoke(cluster.link(), "restore-1");
    assertEquals(1, cluster.heard("STANDBY SET").size());
  }

  @Test
  void aRestoreDoesNotRenewItsTokenWhenTheFenceHasAnother() throws IOException {
    cluster.on("RETENTION RENEW", "+OK").on("STANDBY WRITER", "+OK").on("SET", "-UNKNOWN perhaps");
    LeaseKeeper lease = LeaseKeeper.keep(cluster, "restore-1", 0);
    lease.leave();
    ClusterLink writing = new ClusterLink(LocalRestoreFence.take(cluster, cluster.link(), lease).writer());
    assertFails("the write fence has another token", () -> writing.call("SET", "k", "v"));
    assertEquals(1, cluster.heard("STANDBY SET").size());
  }

  @Test
  void aChangeIsGivenUpIfTheSettingsNeverStandStill() {
    cluster.on("STANDBY SET", "-" + ErrorKind.ROLE_CHANGED.text());
    assertFails("role has changed", () -> LocalRestoreFence.revoke(cluster.link(), ""));
    assertEquals(100, cluster.heard("STANDBY SET").size());
  }

  @Test
  void withoutATokenAFailedRestoreLetsClientsInOnlyIfItHasChangedNothing() throws IOException {
    LocalRestoreWork work = new LocalRestoreWork(null, null);
    cluster.on("REPLAY", "unfinished", "");
    assertTrue(work.cancelWrites(cluster.link()));
    assertEquals(List.of(), cluster.heard("STANDBY SET"));
    assertTrue(work.cancelWrites(cluster.link()));
    assertEquals(List.of("STANDBY SET " + RESTORING + " 0 "), cluster.heard("STANDBY SET"));
  }
}
