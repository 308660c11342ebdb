package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.placement.TestLoop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A store without a replica of the placement group, among 99 others, of which only those in {@link #answers} know a leader. */
class PlacementClientTest {
  private static final int OTHERS = 99;
  private static final long PATIENCE_MILLIS = 3_000;

  private final TestLoop loop = new TestLoop();
  private final Map<Long, PlacementAnswer> answers = new HashMap<>();
  private final Map<Long, Transport.RequestFailure> failures = new HashMap<>();
  private final List<Long> asked = new ArrayList<>();
  private final List<PlacementAnswer> heard = new ArrayList<>();
  private final Queue<Runnable> wire = new ArrayDeque<>();
  private long turns;
  private final PlacementClient client = new PlacementClient(loop, new Stores(),
      new PlacementClient.LeaderHints(OTHERS + 1, () -> 0, () -> 1 + turns++ % OTHERS), null);

  @Test
  void oneRequestFindsTheLeaderAndTheNextGoesThereAtOnce() {
    failures.put(2L, Transport.RequestFailure.NOT_SENT);
    answers.put(70L, new PlacementAnswer.Elsewhere(90));
    answers.put(90L, new PlacementAnswer.Text("found"));
    ask();
    deliver();
    assertEquals(71, asked.size());
    ask();
    deliver();
    assertEquals(72, asked.size());
    assertEquals(List.of(new PlacementAnswer.Text("found"), new PlacementAnswer.Text("found")), heard);
  }

  @Test
  void withoutALeaderOneRequestAtATimeAsksEachStoreOnce() {
    ask();
    ask();
    ask();
    deliver();
    assertEquals(3, heard.size());
    heard.forEach(answer -> assertInstanceOf(PlacementAnswer.NotNow.class, answer));
    assertEquals(OTHERS, asked.size());
    ask();
    deliver();
    assertEquals(2 * OTHERS, asked.size());
  }

  @Test
  void aRequestThatMayHaveHadAnEffectGoesNoFurther() {
    failures.put(2L, Transport.RequestFailure.LOST);
    answers.put(4L, new PlacementAnswer.NotNow("the leader has changed meanwhile"));
    ask();
    deliver();
    assertEquals(List.of(1L, 2L), asked);
    ask();
    deliver();
    assertEquals(List.of(1L, 2L, 3L, 4L), asked);
    assertEquals(2, heard.size());
  }

  @Test
  void aSearchEndsAtItsDeadline() {
    ask();
    loop.pass(PATIENCE_MILLIS);
    deliver();
    assertEquals(List.of(1L), asked);
    assertEquals(1, heard.size());
  }

  private void ask() { client.ask(new PlacementRequest.Question("where"), PATIENCE_MILLIS, heard::add); }

  private void deliver() {
    while (!wire.isEmpty()) wire.remove().run();
  }

  private final class Stores implements Transport {
    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      asked.add(store);
      wire.add(() -> {
        if (failures.containsKey(store)) reply.failed(failures.get(store));
        else reply.answered(PlacementWire.encode(answers.getOrDefault(store, new PlacementAnswer.Elsewhere(0))));
      });
    }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no Raft here"); }

    @Override
    public void flush() {}
  }
}
