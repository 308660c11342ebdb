package io.vertikv.transfer.partial;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.WriteCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which commands of a backup a partial restore must replay. */
class NeededCommandsTest {
  private static WriteCommand command(int db, String line) { return WriteCommand.of(db, List.of(line.split(" ", -1))); }

  @Test
  void aMovedKeyIsNeededInItsFormerDatabaseAndAFunctionIsNot() {
    NeededCommands needed = new NeededCommands(List.of(1), List.of("wanted"));
    assertFalse(needed.needs(command(0, "SET wanted 1")));
    needed.survey(command(0, "MOVE wanted 1"));
    assertTrue(needed.needs(command(0, "SET wanted 1")));
    assertFalse(needed.needs(command(0, "FUNCTION FLUSH")));
  }

  @Test
  void aSwapDoesNotNarrowARestoreOfAllDatabases() {
    NeededCommands needed = new NeededCommands(List.of(), List.of("wanted"));
    needed.survey(command(0, "SWAPDB 0 1"));
    assertTrue(needed.needs(command(2, "SET wanted 1")));
  }

  @Test
  void anUnknownOrMalformedCommandIsLeftToTheReplay() {
    NeededCommands needed = new NeededCommands(List.of(), List.of("wanted"));
    assertTrue(needed.needs(command(0, "NOSUCH other")));
    assertTrue(needed.needs(command(0, "SET other")));
  }

  @Test
  void withTooManyLinkedNamesAllKeysAreNeeded() {
    NeededCommands needed = new NeededCommands(List.of(), List.of("wanted"));
    assertFalse(needed.needs(command(0, "SET other 1")));
    needed.survey(WriteCommand.of(0, "RENAME", new byte[32 << 20], "b"));
    needed.survey(command(0, "RENAME other wanted"));
    assertTrue(needed.needs(command(0, "SET other 1")));
  }
}
