package io.vertikv.search.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.search.aggregate.DividedIndex;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DocumentRemovalTest {
  private final MemoryTx tx = new MemoryTx();

  private RespReply run(String command) {
    Args args = DividedIndex.args(command);
    return DataTable.COMMANDS.find(args).handler().run(tx, args);
  }

  private int delete(String... definition) {
    return DocumentRemoval.deleteDocuments(tx, IndexSpec.of(1, "i", Stream.of(definition).map(Bytes::utf8).toList()),
        Stream.of("a", "b", "c", "d", "gone").map(name -> new Key(0, Bytes.utf8(name).array())).toList());
  }

  @Test
  void aKeyThatIsNoLongerOfTheIndexStays() {
    List.of("HSET a n 1", "HSET b n 0", "SET c text", "JSON.SET d $ {}").forEach(this::run);
    assertEquals(1, delete("FILTER", "@n>0", "SCHEMA", "n", "NUMERIC"));
    assertEquals(RespReply.integer(3), run("EXISTS b c d"));
    assertEquals(1, delete("SCHEMA", "n", "NUMERIC"));
    assertEquals(RespReply.integer(2), run("EXISTS c d"));
    assertEquals(RespReply.integer(0), run("EXISTS a b"));
  }
}
