package io.vertikv.proof.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class PgbenchCommandTest {
  @Test
  void bothServersUseReadCommittedUnlessItIsTurnedOff() {
    assertEquals("read committed", level());
    assertEquals("read committed", level("--read-committed"));
    assertEquals("serializable", level("--no-read-committed"));
  }

  private static String level(String... options) {
    return CommandLine.populateCommand(new PgbenchCommand(), options).level();
  }
}
