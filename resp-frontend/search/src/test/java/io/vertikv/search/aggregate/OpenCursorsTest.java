package io.vertikv.search.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OpenCursorsTest {
  private static final AggregateCursor.Owner OWNER = new AggregateCursor.Owner("ada", 0, "alias");
  private static final long SECOND = 1_000_000_000;

  private final DividedIndex.CountedMemory memory = new DividedIndex.CountedMemory();
  private final OpenCursors cursors = new OpenCursors(memory, new SplittableRandom(1));

  private static AggregateCursor cursor(long indexId, int rowBytes) {
    RespReply row = RespReply.bulk(new byte[rowBytes]);
    return AggregateCursor.open(OWNER, Args.of(0),
        CursorRows.whole(new CursorRows.Source(indexId, "index", 1, 1000), 2, List.of(row, row)));
  }

  @Test
  void aCursorBelongsToItsUserDatabaseAndIndex() {
    long id = cursors.add(cursor(1, 1), 0);
    assertNull(cursors.beginRead(id, new AggregateCursor.Owner("bob", 0, "alias"), 0));
    assertNull(cursors.beginRead(id, new AggregateCursor.Owner("ada", 1, "alias"), 0));
    assertNull(cursors.beginRead(id, new AggregateCursor.Owner("ada", 0, "other"), 0));
    assertNotNull(cursors.beginRead(id, new AggregateCursor.Owner("ada", 0, "index"), 0));
    assertNull(cursors.beginRead(id, OWNER, 0), "one read at a time");
  }

  @Test
  void anIdleCursorEndsAndReturnsItsMemory() {
    long id = cursors.add(cursor(1, 1), 0);
    AggregateCursor read = cursors.beginRead(id, OWNER, SECOND);
    assertEquals(0, cursors.removeIdle(5 * SECOND));
    cursors.endRead(id, read, 5 * SECOND);
    assertEquals(0, cursors.removeIdle(6 * SECOND));
    assertEquals(read.heapBytes(), memory.taken);

    assertNull(cursors.beginRead(id, OWNER, 6 * SECOND + 1));
    assertEquals(1, cursors.removeIdle(6 * SECOND + 1));
    assertEquals(0, memory.taken);
  }

  @Test
  void aCursorThatIsDeletedDuringAReadStaysDeleted() {
    long id = cursors.add(cursor(1, 1), 0);
    AggregateCursor read = cursors.beginRead(id, OWNER, 0);
    cursors.remove(id);
    cursors.endRead(id, read, 0);
    assertFalse(cursors.has(id, OWNER, 0));
    assertEquals(0, memory.taken);
  }

  @Test
  void theNumberOfCursorsIsLimitedForEachIndexAndForTheNode() {
    for (int i = 0; i < OpenCursors.CURSORS_MAX; i++) cursors.add(cursor(i / OpenCursors.PER_INDEX_MAX, 1), 0);
    assertEquals("INDEX_CURSOR_LIMIT of 128 has been reached for an index",
        assertThrows(CommandError.class, () -> cursors.add(cursor(0, 1), 0)).text());
    assertEquals("ERR a node has at most 4096 cursors",
        assertThrows(CommandError.class, () -> cursors.add(cursor(-1, 1), 0)).text());
    cursors.add(cursor(0, 1), 2 * SECOND);
    assertEquals(cursor(0, 1).heapBytes(), memory.taken);
  }

  @Test
  void cursorsHoldAtMostAQuarterOfTheMemory() {
    memory.bytesMax = 1_000_000;
    long id = cursors.add(cursor(1, 100_000), 0);
    assertThrows(CommandError.class, () -> cursors.add(cursor(1, 100_000), 0));
    cursors.remove(id);
    cursors.add(cursor(1, 100_000), 0);
  }
}
