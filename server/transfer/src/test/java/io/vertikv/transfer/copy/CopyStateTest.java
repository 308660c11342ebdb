package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.copy.CopyState.WholeMoment;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end of a backup never lies within a commit that a standby applies in parts. */
class CopyStateTest {
  private static final class WithoutPauses implements CopyRuntime {
    @Override
    public long nanoTime() { return 0; }

    @Override
    public void pause(long millis) {}

    @Override
    public Signal newSignal() { return SYSTEM.newSignal(); }

    @Override
    public Task start(String name, Runnable work) { return SYSTEM.start(name, work); }

    @Override
    public RandomGenerator random() { return SYSTEM.random(); }

    @Override
    public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) throws IOException {
      throw new IOException("there is no network");
    }
  }

  /** The replies to one look at a standby. */
  private static String look(int gaps, boolean partial) {
    String role = "{\"phase\":\"FOLLOWING\",\"gaps\":" + gaps + ",\"partial\":" + partial + "}";
    String settings = new String(new ByteWriter().u8(4).u64(7).sized(role.getBytes(ISO_8859_1)).toByteArray(),
        ISO_8859_1);
    return "*2\r\n:1\r\n$" + settings.length() + "\r\n" + settings + "\r\n$0\r\n\r\n";
  }

  private static String timestamp(long ts) { return ":" + ts + "\r\n+OK\r\n"; }

  private static long wholeMoment(String replies) throws IOException {
    RespLink link = new RespLink(new ByteArrayInputStream(replies.getBytes(ISO_8859_1)),
        OutputStream.nullOutputStream(), () -> {});
    RespLink.Opener opener = () -> link;
    try (ClusterLink cluster = new ClusterLink(opener.in(new WithoutPauses()), Duration.ofNanos(-1))) {
      return CopyState.wholeMoment(cluster).ts();
    }
  }

  @Test
  void aTimestampCountsOnlyIfNoCommitWasInPartsAroundIt() throws IOException {
    String within = look(1, true);
    String asOneBegins = look(1, false) + timestamp(10) + look(2, true);
    String aroundAWholeOne = look(2, false) + timestamp(20) + look(3, false);
    assertEquals(30,
        wholeMoment(within + asOneBegins + aroundAWholeOne + look(3, false) + timestamp(30) + look(3, false)));
  }

  @Test
  void onlyARestoreBetweenTwoMomentsIsAGapAtAPrimary() {
    WholeMoment first = new WholeMoment(10, new CopyState("", "finished 5"));
    assertFalse(new WholeMoment(20, new CopyState("", "finished 5")).mayHaveGapSince(first));
    assertTrue(new WholeMoment(20, new CopyState("", "finished 15")).mayHaveGapSince(first));
  }

  @Test
  void aCommitThatStaysInPartsFailsTheBackup() {
    Refusal refusal = assertThrows(Refusal.class, () -> wholeMoment(look(1, true).repeat(1_000)));
    assertTrue(refusal.is(ErrorKind.INCOMPLETE_COPY) && !refusal.isPassing(), refusal.getMessage());
  }

  @Test
  void aClusterFromBeforeStandbysIsWholeAndServesItsClients() throws IOException {
    ClusterLink old = new CannedServer().link();
    assertEquals(0, CopyState.loadedAt(old));
    assertEquals("", CopyState.checkpoint(old, "name"));
    assertFalse(CopyState.admitClients(old));
    assertTrue(CopyState.refuseClients(old).orElseThrow().startsWith("the cluster version is below"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      -ERR other | ''         | ''                       | ''           | ERR other
      -NOPERM no | ''         | vertikv_standby_lag_ms:0 | ''           | needs +standby
      -NOPERM no | unfinished | role:master              | ''           | LOADING
      -NOPERM no | -NOPERM no | role:master              | unfinished   | LOADING
      -NOPERM no | -NOPERM no | role:master              | -READONLY no | needs +standby
      -NOPERM no | -ERR other | role:master              | ''           | ERR other
      """)
  void dataIsNotTakenForWholeIfThatCannotBeSeen(String role, String checkpoint, String info, String replay,
      String why) {
    CannedServer node = new CannedServer().on("STANDBY GET", role).on("STANDBY CHECKPOINT", checkpoint).on("INFO", info)
        .on("REPLAY", replay);
    assertFails(why, () -> CopyState.requireComplete(node.link()));
  }

  @Test
  void aRestoreGoesOnBesideClientsOnlyIfItsUserMayNotRefuseThem() throws IOException {
    CannedServer node = new CannedServer().on("STANDBY WRITER", "-NOPERM writer", "+OK", "+OK", "-TRYAGAIN later")
        .on("STANDBY GET", "-NOPERM get", "-ERR other");
    assertEquals(Optional.of("NOPERM writer"), CopyState.refuseClients(node.link()));
    assertEquals(Optional.of("NOPERM get"), CopyState.refuseClients(node.link()));
    assertFails("ERR other", () -> CopyState.refuseClients(node.link()));
    assertFails("TRYAGAIN", () -> CopyState.refuseClients(node.link()));
  }

  @Test
  void aUserWhoMayNotReadTheRoleLearnsThatClientsAreStillRefused() throws IOException {
    CannedServer node = new CannedServer().on("STANDBY GET", "-ERR other", "-NOPERM no").on("ROLLBACK", "+OK")
        .on("BEGIN", 5, "-" + ErrorKind.INCOMPLETE_COPY.text("a restore"));
    assertFails("ERR other", () -> CopyState.admitClients(node.link()));
    assertFalse(CopyState.admitClients(node.link()));
    assertFails("LOADING", () -> CopyState.admitClients(node.link()));
  }

  @Test
  void theWaitForANodeThatStaysLoadingEnds() throws IOException {
    CannedServer node = new CannedServer().on("INFO", "# Persistence\nloading:1");
    CopyState.awaitServing(node.link());
    assertEquals(Duration.ofSeconds(30).toNanos(), node.runtime().nanoTime());
  }
}
