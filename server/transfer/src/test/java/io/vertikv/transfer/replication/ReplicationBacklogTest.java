package io.vertikv.transfer.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicationBacklogTest {
  private final ReplicationBacklog backlog = new ReplicationBacklog(10);

  @Test
  void aReplicaGoesOnOnlyFromAnOffsetThatIsKept() {
    for (String chunk : List.of("ab", "cd", "ef")) backlog.add(chunk.getBytes(UTF_8), 12);
    assertEquals(List.of("d", "ef"),
        backlog.behind(13).orElseThrow().stream().map(rest -> new String(rest, UTF_8)).toList());
    assertEquals(Optional.of(List.of()), backlog.behind(16));
    assertEquals(Optional.empty(), backlog.behind(11));
    assertEquals(Optional.empty(), backlog.behind(17));
  }

  @Test
  void bytesThatAreNotAcknowledgedAreDroppedAtTheLimit() {
    byte[] chunk = new byte[1 << 20];
    while (backlog.end() - 10 <= ReplicationBacklog.BYTES_MAX) backlog.add(chunk, 0);
    assertEquals(Optional.empty(), backlog.behind(10 + chunk.length - 1));
    assertTrue(backlog.behind(backlog.end() - 1).isPresent());
  }
}
