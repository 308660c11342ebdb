package io.vertikv.proof.sim.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncrementRepliesTest {
  private final List<String> acknowledged = new ArrayList<>();
  private final IncrementReplies replies = new IncrementReplies((key, count) -> acknowledged.add(key + "=" + count));

  private void queue(String... keys) {
    replies.answered(List.of("MULTI"), new WireReply.Text("OK"));
    for (String key : keys) replies.answered(List.of("INCR", key), new WireReply.Text("QUEUED"));
  }

  private void exec(long first, long second) {
    replies.answered(List.of("EXEC"),
        new WireReply.Items(List.of(new WireReply.Number(first), new WireReply.Number(second))));
  }

  @Test
  void theCountsOfABlockBelongToTheKeysThatItHasQueued() {
    queue("a", "a");
    exec(1, 2);
    replies.answered(List.of("INCR", "b"), new WireReply.Number(1));
    queue("c", "b");
    exec(1, 2);
    assertEquals(List.of("a=1", "a=2", "b=1", "c=1", "b=2"), acknowledged);
  }

  @Test
  void aBlockThatFailsOrLosesItsConnectionAcknowledgesNothing() {
    queue("a", "b");
    replies.answered(List.of("EXEC"), new WireReply.Failure("EXECABORT"));
    queue("c");
    queue("d", "e");
    exec(3, 4);
    assertEquals(List.of("d=3", "e=4"), acknowledged);
  }
}
