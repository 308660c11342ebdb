package io.vertikv.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What becomes of guarded writes whose block the cluster refuses. */
class GuardedWritesTest {
  private static final String ABORTED = "-EXECABORT too large";
  /** The replies of a block without commands, by which the guard finds out that it may run blocks. */
  private static final List<Object> EMPTY_BLOCK = List.of(List.of());

  private final CannedServer node = new CannedServer().on("", "+OK").on("A", "+a").on("B", "+b");

  private List<String> send(String... names) throws IOException {
    List<WriteCommand> commands = Stream.of(names).map(name -> WriteCommand.of(0, name)).toList();
    List<String> replies = new ArrayList<>();
    for (RespReply reply : new GuardedWrites(node.link()).send(commands)) replies.add(ReplyParts.text(reply));
    return replies;
  }

  /** The requests after the empty block, without those on the checkpoint. */
  private String requests() {
    return node.heard("").stream().filter(line -> !line.startsWith("REPLAY")).skip(2).collect(Collectors.joining(" "));
  }

  @Test
  void aRefusedBlockIsSplitAndOnlyTheCommandThatFitsNoBlockIsSentWithoutOne() throws IOException {
    node.on("EXEC", EMPTY_BLOCK, ABORTED, ABORTED, List.of(List.of(), "+b in a block"));
    assertEquals(List.of("a", "b in a block"), send("A", "B"));
    assertEquals("MULTI A B EXEC MULTI A EXEC A MULTI B EXEC", requests());
  }

  @Test
  void aBlockThatIsRefusedForTheMomentKeepsItsGuard() throws IOException {
    node.on("A", "-BUSY now", "+QUEUED")
        .on("EXEC", EMPTY_BLOCK, ABORTED, List.of(List.of(), "-TRYAGAIN later"), List.of(List.of(), "+a in a block"));
    assertEquals(List.of("a in a block"), send("A"));
    assertEquals("MULTI A EXEC MULTI A EXEC MULTI A EXEC", requests());
  }
}
