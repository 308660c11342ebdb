package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.copy.CannedServer;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterConnectionTest {
  @TempDir
  Path scratch;
  /** Knows no REPLCONF. */
  @AutoClose
  private final CannedServer master = new CannedServer().on("PING", "+PONG");

  private MasterConnection.Start begin(String answer, String replicationId) throws IOException {
    try (MasterConnection connection = new MasterConnection(master.on("PSYNC", answer).listen(), scratch)) {
      return connection.begin(1, replicationId, 7);
    }
  }

  @Test
  void theStreamKeepsItsIdUnlessTheMasterNamesANewOne() throws IOException {
    assertEquals(new MasterConnection.Start(false, "old", 7), begin("+CONTINUE", "old"));
    assertEquals(new MasterConnection.Start(false, "new", 7), begin("+CONTINUE new", "old"));
  }

  @Test
  void aMasterMayNotContinueAStreamThatWasNeverBegun() {
    assertThrows(ProtocolException.class, () -> begin("+CONTINUE", null));
    assertThrows(ProtocolException.class, () -> begin("+OK", "old"));
  }

  @Test
  void theReaderGetsAllBytesBeforeTheEndOfTheConnection() throws IOException {
    Spool spool = new Spool(scratch, "spool");
    try (spool) {
      spool.append(new byte[]{-1});
      assertFalse(spool.hasEnded());
      spool.end(new EOFException("closed"));
      assertTrue(spool.hasEnded());
      assertEquals(255, spool.read());
      assertFails("closed", spool::read);
    }
    assertFails("the reader has stopped", () -> spool.append(new byte[1]));
  }
}
