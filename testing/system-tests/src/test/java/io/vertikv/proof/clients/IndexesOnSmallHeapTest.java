package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node gets more indexes than its heap can hold: by a restore, and by a start with less memory. */
@Tag("slow")
class IndexesOnSmallHeapTest {
  private static final int PER_DATABASE = 150;
  private static final String NO_ROOM = "TRYAGAIN the heap of a node has no room for the index";

  @TempDir
  Path folder;

  private NodeProcess start(int heapMegabytes) throws IOException, InterruptedException {
    return NodeProcess.start(Shape.BARE, NodeProcess.memoryFlags(heapMegabytes, folder), folder.resolve("data"),
        folder.resolve("log"), List.of());
  }

  /** Sends a command for each index of so many databases, and counts the replies. */
  private static Map<String, Integer> forEach(Dialogue client, int databases, IntFunction<String> command)
      throws IOException {
    Map<String, Integer> replies = new TreeMap<>();
    for (int db = 0; db < databases; db++) {
      assertEquals("OK", client.ask("SELECT " + db));
      for (int i = 0; i < PER_DATABASE; i++) client.wire().write(List.of(command.apply(i).split(" ")));
      client.wire().flush();
      for (int i = 0; i < PER_DATABASE; i++) {
        String reply = client.read();
        replies.merge(reply.contains(NO_ROOM) ? NO_ROOM : reply, 1, Integer::sum);
      }
    }
    return replies;
  }

  private static void restore(Dialogue client, int databases) throws IOException {
    assertEquals("OK", client.ask("STANDBY WRITER RESTORE"));
    forEach(client, databases, i -> "HSET p" + i + ":a t word");
    assertEquals(Set.of("OK"),
        forEach(client, databases, i -> "FT._CREATEIFNX i" + i + " PREFIX 1 p" + i + ": SCHEMA t TEXT").keySet());
  }

  private static Map<String, Integer> hits(Dialogue client, int databases) throws IOException {
    return forEach(client, databases, i -> "FT.SEARCH i" + i + " word LIMIT 0 0");
  }

  @Test
  void aRestoreOfTooManyIndexesLeavesTheNodeServing() throws IOException, InterruptedException {
    try (NodeProcess node = start(96); Dialogue client = Dialogue.with(node.awaitPort())) {
      restore(client, 16);
      Map<String, Integer> hits = hits(client, 16);
      assertEquals(Set.of("1", NO_ROOM), hits.keySet());
      assertTrue(hits.get("1") > 500, hits::toString);
    }
  }

  @Test
  void anIndexThatWasLeftOutForOneRunMissesNoWriteOfThatRun() throws IOException, InterruptedException {
    try (NodeProcess node = start(128); Dialogue client = Dialogue.with(node.awaitPort())) {
      restore(client, 4);
      assertEquals(Map.of("1", 4 * PER_DATABASE), hits(client, 4));
      node.terminate();
    }
    try (NodeProcess node = start(96); Dialogue client = Dialogue.with(node.awaitPort())) {
      forEach(client, 4, i -> "HSET p" + i + ":b t word");
      assertEquals(Set.of("2", NO_ROOM), hits(client, 4).keySet());
      node.terminate();
    }
    try (NodeProcess node = start(128); Dialogue client = Dialogue.with(node.awaitPort())) {
      assertEquals(Map.of("2", 4 * PER_DATABASE), hits(client, 4));
    }
  }
}
